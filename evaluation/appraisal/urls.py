from django.urls import path

from evaluation.appraisal import views

urlpatterns = [
    path("duty-file/<int:number>/", views.duty_file, name="duty_file"),
    path("duty-file/<int:number>/paper/", views.duty_file_paper, name="duty_file_paper"),
    path("appraisals/", views.appraisals, name="appraisals"),
    path("appraisals/allowances/", views.allowances, name="allowances"),
    path("appraisals/files/", views.duty_files, name="duty_files"),
    path("appraisals/files/make/", views.make_duty_files, name="make_duty_files"),
    path("appraisals/files/progress/", views.duty_files_progress, name="duty_files_progress"),
    path("appraisals/term/", views.term_change, name="term_change"),
    path("appraisals/term/end-accounts/", views.end_old_accounts, name="end_old_accounts"),
    path("appraisals/earlier/", views.take_earlier_years, name="take_earlier_years"),
    path("appraisals/<slug:code>/", views.appraisal, name="appraisal"),
    path("appraisals/<slug:code>/ratings/", views.take_ratings, name="take_ratings"),
    path("appraisals/<slug:code>/work-out/", views.work_out_anew, name="work_out_appraisal"),
    path("appraisals/<slug:code>/finalise/", views.finalise_appraisal, name="finalise_appraisal"),
]
