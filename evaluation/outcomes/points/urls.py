from django.urls import path

from evaluation.outcomes.points.views import entering, ledger, ledgers, quarters, sources, tables

urlpatterns = [
    path("points/", ledger.points, name="points"),
    path("points/of/<int:number>/", ledger.points_of, name="points_of"),
    path("points/enter/", entering.enter_points, name="enter_points"),
    path("points/ledger/", entering.import_ledger, name="import_ledger"),
    path("points/balances/", entering.import_ledger, {"balances": True}, name="import_balances"),
    path("points/sources/<int:code>/", sources.points_sources, name="points_sources"),
    path("points/count/", ledger.count_now, name="count_now"),
    path("points/counting/", ledger.counting, name="counting"),
    path("points/quarters/", quarters.quarters, name="quarters"),
    path("points/quarters/<slug:code>/", quarters.quarter, name="quarter"),
    path("points/quarters/<slug:code>/sheet/", quarters.quarter_sheet, name="quarter_sheet"),
    path("points/quarters/<slug:code>/publish/", quarters.publish_quarter, name="publish_quarter"),
    path("points/groups/", ledgers.points_of_groups, name="points_of_groups"),
    path("points/rules/", tables.points_rules, name="points_rules"),
    path("points/rules/draw-up/", tables.draw_up_table, name="draw_up_table"),
    path("points/rules/<slug:code>/", tables.points_table, name="points_table"),
    path("points/rules/<slug:code>/edit/", tables.edit_points, name="edit_points"),
    path("points/rules/<slug:code>/try/", ledgers.try_points, name="try_points"),
    path("points/rules/<slug:code>/adopt/", tables.adopt_points, name="adopt_points"),
    path("points/rules/<slug:code>/discard/", tables.discard_points, name="discard_points"),
]
