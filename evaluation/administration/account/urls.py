from django.urls import path

from evaluation.administration.account import directory_views, views

urlpatterns = [
    path("account/", views.account, name="account"),
    path("account/data/", views.my_data, name="my_data"),
    path("account/sessions/end/", views.end_session, name="end_session"),
    path("account/second-factor/", views.second_factor, name="second_factor"),
    path("account/second-factor/stop/", views.stop_second_factor, name="stop_second_factor"),
    path("sign-in/code/", views.ask_code, name="ask_code"),
    path("sign-in/directory/", directory_views.ask_directory, name="ask_directory"),
    path("sign-in/directory/back/", directory_views.back_from_directory, name="oidc_authentication_callback"),
]
