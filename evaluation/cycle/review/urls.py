from django.urls import path

from evaluation.cycle.review import views

urlpatterns = [
    path("reviews/", views.list_reviews, name="list_reviews"),
    path("reviews/new/", views.start_review, name="start_review"),
    path("reviews/<slug:code>/", views.review, name="review"),
    path("reviews/<slug:code>/again/", views.rate_again, name="rate_again"),
    path("reviews/about/<slug:code>/", views.review_subject, name="review_subject"),
    path("reviews/about/<slug:code>/record/", views.record_review_step, name="record_review_step"),
]
