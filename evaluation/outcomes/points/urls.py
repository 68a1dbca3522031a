from django.urls import path

from evaluation.outcomes.points import views

urlpatterns = [
    path("points/", views.points, name="points"),
    path("points/of/<int:number>/", views.points_of, name="points_of"),
    path("points/enter/", views.enter_points, name="enter_points"),
    path("points/ledger/", views.import_ledger, name="import_ledger"),
    path("points/balances/", views.import_ledger, {"balances": True}, name="import_balances"),
    path("points/count/", views.count_now, name="count_now"),
    path("points/counting/", views.counting, name="counting"),
    path("points/quarters/", views.quarters, name="quarters"),
    path("points/quarters/<slug:code>/", views.quarter, name="quarter"),
    path("points/quarters/<slug:code>/sheet/", views.quarter_sheet, name="quarter_sheet"),
    path("points/quarters/<slug:code>/publish/", views.publish_quarter, name="publish_quarter"),
    path("points/groups/", views.points_of_groups, name="points_of_groups"),
    path("points/rules/", views.points_rules, name="points_rules"),
    path("points/rules/draw-up/", views.draw_up_table, name="draw_up_table"),
    path("points/rules/<slug:code>/", views.points_table, name="points_table"),
    path("points/rules/<slug:code>/edit/", views.edit_points, name="edit_points"),
    path("points/rules/<slug:code>/try/", views.try_points, name="try_points"),
    path("points/rules/<slug:code>/adopt/", views.adopt_points, name="adopt_points"),
    path("points/rules/<slug:code>/discard/", views.discard_points, name="discard_points"),
]
