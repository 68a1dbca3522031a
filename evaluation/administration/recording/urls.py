from django.urls import path

from evaluation.administration.recording import take_back, views

urlpatterns = [
    path("recorded/", views.list_recordings, name="list_recordings"),
    path("recorded/<slug:code>/", views.recording, name="recording"),
    path("recorded/<slug:code>/scans/<int:number>/", views.recording_scan, name="recording_scan"),
    path("recorded/<slug:code>/scans/", views.change_scans, name="change_scans"),
    path("recorded/<slug:code>/dispute/", views.dispute_recording, name="dispute_recording"),
    path("recorded/<slug:code>/answer/", views.answer_dispute, name="answer_dispute"),
    path("take-back/<str:name>/<int:number>/", take_back.take_back, name="take_back"),
]
