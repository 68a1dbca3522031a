from django.urls import path

from evaluation.outcomes.figures.county import views

urlpatterns = [
    path("annual-return/", views.returns_home, name="returns_home"),
    path("subordinates/send/", views.send_down, name="send_down"),
    path("subordinates/blank.xlsx", views.blank_return, name="blank_return"),
    path("subordinates/summary.xlsx", views.returns_summary, name="returns_summary"),
    path("subordinates/report.docx", views.county_report, name="county_report"),
    path("annual-return/own/", views.own_return, name="own_return"),
    path("annual-return/own/figures/", views.own_figures, name="own_figures"),
    path("annual-return/not-passed-on/", views.downloads_unsent, name="downloads_unsent"),
]
