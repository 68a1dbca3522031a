from django.urls import path

from evaluation.outcomes.figures.returns import views

urlpatterns = [
    path("returns/in/", views.returns_in, name="returns_in"),
    path("returns/in/preview/", views.returns_preview, name="returns_preview"),
    path("returns/in/typed/", views.return_typed, name="return_typed"),
    path("returns/in/deputies/", views.returned_deputies, name="returned_deputies"),
    path("returns/received/<str:code>/", views.office_return, name="office_return"),
]
