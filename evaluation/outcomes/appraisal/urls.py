from django.urls import path

from evaluation.outcomes.appraisal.commending.views import commend, commend_in_plan
from evaluation.outcomes.appraisal.views import confirming as fixing_views
from evaluation.outcomes.appraisal.views import yearly as views

urlpatterns = [
    path("duty-file/<int:number>/", views.duty_file, name="duty_file"),
    path("duty-file/<int:number>/paper/", views.duty_file_paper, name="duty_file_paper"),
    path("outstanding/<int:year>/", commend, name="commend"),
    path("outstanding/plan/<slug:code>/", commend_in_plan, name="commend_in_plan"),
    path("appraisals/", views.appraisals, name="appraisals"),
    path("appraisals/allowances/", views.allowances, name="allowances"),
    path("appraisals/files/", views.duty_files, name="duty_files"),
    path("appraisals/files/make/", views.make_duty_files, name="make_duty_files"),
    path("appraisals/files/progress/", views.duty_files_progress, name="duty_files_progress"),
    path("appraisals/term/end-accounts/", views.end_old_accounts, name="end_old_accounts"),
    path("appraisals/earlier/", views.take_earlier_years, name="take_earlier_years"),
    path("appraisals/<slug:code>/", views.appraisal, name="appraisal"),
    path("appraisals/<slug:code>/papers/<slug:kind>/", views.appraisal_paper, name="appraisal_paper"),
    path("appraisals/<slug:code>/ratings/", views.take_ratings, name="take_ratings"),
    path("appraisals/<slug:code>/work-out/", views.work_out_anew, name="work_out_appraisal"),
    path("appraisals/<slug:code>/finalise/", views.finalise_appraisal, name="finalise_appraisal"),
    path("appraisals/<slug:code>/rules/", fixing_views.edit_scheme, name="edit_appraisal_rules"),
    path("appraisals/<slug:code>/cases/", fixing_views.decide_cases, name="decide_appraisal_cases"),
    path("appraisals/<slug:code>/check/", fixing_views.ask_to_check, name="ask_to_check_appraisal"),
    path("appraisals/<slug:code>/check/end/", fixing_views.end_check, name="end_appraisal_check"),
    path("appraisals/<slug:code>/confirm/", fixing_views.confirm_appraisal, name="confirm_appraisal"),
    path("appraisals/<slug:code>/reopen/", fixing_views.reopen_appraisal, name="reopen_appraisal"),
    path("appraisals/<slug:code>/own/", fixing_views.own_appraisal, name="own_appraisal"),
    path("appraisals/<slug:code>/of/<int:number>/", fixing_views.deputy_appraisal, name="deputy_appraisal"),
    path("appraisals/<slug:code>/of/<int:number>/exempt/", fixing_views.set_exemption, name="set_exemption"),
    path(
        "appraisals/<slug:code>/of/<int:number>/object/", fixing_views.object_to_appraisal, name="object_to_appraisal"
    ),
    path("appraisals/objections/<int:number>/", fixing_views.appraisal_objection, name="appraisal_objection"),
    path(
        "appraisals/objections/<int:number>/reply/",
        fixing_views.reply_to_appraisal_objection,
        name="reply_to_appraisal_objection",
    ),
]
