from django.urls import path

from evaluation.work.library import views

urlpatterns = [
    path("library/", views.library, name="library"),
    path("library/add/", views.add_text, name="add_text"),
    path("library/good-suggestions/", views.good_suggestions, name="good_suggestions"),
    path("library/<slug:code>/", views.text, name="text"),
    path("library/<slug:code>/read/", views.read_text, name="read_text"),
    path("library/<slug:code>/remove/", views.remove_text, name="remove_text"),
    path("library/<slug:code>/readers/", views.text_readers, name="text_readers"),
    path("library/<slug:code>/readers/record/", views.record_readers, name="record_readers"),
    path("library/<slug:code>/file/", views.text_file, name="text_file"),
]
