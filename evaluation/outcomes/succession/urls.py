from django.urls import path

from evaluation.outcomes.succession.views import exits, seats

urlpatterns = [
    path("term-change/", seats.term_change, name="term_change"),
    path("term-change/start/", seats.change_term, name="change_term"),
    path("term-change/stations/", seats.restaff_stations, name="restaff_stations"),
    path("by-elections/", seats.by_elections, name="by_elections"),
    path("by-elections/notice/", seats.mandates_notice, name="mandates_notice"),
    path("by-elections/seat/<int:number>/", seats.record_by_election, name="record_by_election"),
    path("by-elections/<slug:code>/take-back/", seats.take_back_by_election, name="take_back_by_election"),
    path("exits/", exits.exit_cases, name="exit_cases"),
    path("exits/grounds/", exits.set_grounds, name="set_grounds"),
    path("exits/open/<int:number>/", exits.open_case, name="open_exit_case"),
    path("exits/appraisal/<slug:code>/", exits.appraisal_flags, name="appraisal_flags"),
    path("exits/<slug:code>/", exits.exit_case, name="exit_case"),
    path("exits/<slug:code>/delete/", exits.delete_case, name="delete_exit_case"),
    path("exits/<slug:code>/papers/<slug:key>/", exits.exit_paper, name="exit_paper"),
    path("exits/<slug:code>/record/<slug:kind>/", exits.record_step, name="record_exit_step"),
    path("exits/<slug:code>/steps/<int:number>/", exits.correct_step, name="correct_exit_step"),
    path("exits/<slug:code>/steps/<int:number>/take-back/", exits.take_back_step, name="take_back_exit_step"),
]
