from django.urls import path

from evaluation.cycle.rectification import overview
from evaluation.cycle.rectification.matters.views import matters_sheet
from evaluation.cycle.rectification.sheets import views as sheets
from evaluation.cycle.rectification.views import correcting, items, looking_up, ruling
from evaluation.cycle.rectification.views import items as views

urlpatterns = [
    path("rectification/", views.list_items, name="list_items"),
    path("rectification/of-plan/<slug:code>/measures/", sheets.measures_sheet, name="measures_sheet"),
    path("rectification/of-plan/<slug:code>/progress/", sheets.progress_sheet, name="progress_sheet"),
    path("rectification/of-plan/<slug:code>/matters/", matters_sheet, name="matters_sheet"),
    path("rectification/of-plan/<slug:code>/add/", sheets.add_rectification, name="add_rectification"),
    path("rectification/earlier-measures/", sheets.unconfirmed_sheet, name="unconfirmed_sheet"),
    path("rectification/close/", views.close_lists, name="close_lists"),
    path("rectification/overview/", overview.rectification_overview, name="rectification_overview"),
    path(
        "rectification/about/<slug:code>/decisions/<int:number>/take-back/",
        ruling.take_back_decision,
        name="take_back_decision",
    ),
    path("rectification/about/<slug:code>/", views.list_of, name="list_of_items"),
    path("rectification/about/<slug:code>/measures/", sheets.decide_problems, name="decide_problems"),
    path("rectification/about/<slug:code>/add/", views.add_item, name="add_item"),
    path("rectification/about/<slug:code>/close/", views.close_list, name="close_list"),
    path("rectification/about/<slug:code>/reopen/", views.reopen_list, name="reopen_list"),
    path("rectification/<slug:code>/", views.item, name="item"),
    path("rectification/<slug:code>/plan/", views.plan_item, name="plan_item"),
    path("rectification/<slug:code>/suggest/", views.suggest_item, name="suggest_item"),
    path("rectification/<slug:code>/progress/", views.report_progress, name="report_progress"),
    path("rectification/<slug:code>/evidence/<int:number>/", views.evidence, name="evidence"),
    path("rectification/<slug:code>/hand-in/", views.hand_in_item, name="hand_in_item"),
    path("rectification/<slug:code>/done/", views.finish_item, name="finish_item"),
    path("rectification/<slug:code>/return/", views.return_item, name="return_item"),
    path("rectification/<slug:code>/sign-off/", views.sign_off_item, name="sign_off_item"),
    path("rectification/<slug:code>/reopen/", views.reopen_item, name="reopen_item"),
    path("rectification/<slug:code>/end/", views.end_item, name="end_item"),
    path("rectification/<slug:code>/resume/", views.resume_item, name="resume_item"),
    path("rectification/<slug:code>/correct/", correcting.correct_item, name="correct_item"),
    path("rectification/<slug:code>/delete/", correcting.delete_item, name="delete_item"),
    path("rectification/<slug:code>/unlist/", ruling.unlist_item, name="unlist_item"),
    path("rectification/<slug:code>/approval/take-back/", ruling.take_back_approval, name="take_back_approval"),
    path("rectification/<slug:code>/disputes/", ruling.rule_on_disputes, name="rule_on_disputes"),
    path("rectification/<slug:code>/disputes/take-back/", ruling.take_back_ruling, name="take_back_ruling"),
    path("earlier-problems/<int:number>/", items.settle_earlier_problem, name="settle_earlier_problem"),
    path("look-up/", looking_up.look_up, name="look_up"),
    path("look-up/resolved/", looking_up.confirm_resolved, name="confirm_resolved"),
]
