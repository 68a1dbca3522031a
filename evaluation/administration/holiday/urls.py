from django.urls import path

from evaluation.administration.holiday import views

urlpatterns = [path("holidays/", views.holidays, name="holidays")]
