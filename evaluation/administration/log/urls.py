from django.urls import path

from evaluation.administration.log import views

urlpatterns = [
    path("log/", views.event_log, name="event_log"),
    path("log/check/", views.check_event_log, name="check_event_log"),
    path("log/older/<int:number>/", views.older_events, name="older_events"),
    path("log/save/", views.save_event_log, name="save_event_log"),
]
