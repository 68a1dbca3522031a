from django.urls import path

from workflows.notices import views

urlpatterns = [
    path("notices/", views.list_notices, name="list_notices"),
    path("notices/read/", views.read_notices, name="read_notices"),
    path("notices/<int:number>/", views.open_notice, name="open_notice"),
    path("calls/", views.list_calls, name="list_calls"),
    path("calls/<int:number>/made/", views.make_call, name="make_call"),
    path("stuck/", views.list_stuck, name="list_stuck"),
    path("stuck/<int:number>/again/", views.send_again, name="send_again"),
    path("stuck/<int:number>/resolve/", views.resolve_job, name="resolve_job"),
    path("group-chats/", views.list_group_chats, name="list_group_chats"),
    path("group-chats/<int:number>/end/", views.end_group_chat, name="end_group_chat"),
    path("group-chats/<int:number>/test/", views.try_group_chat, name="try_group_chat"),
    path("settings/mail/", views.try_mail, name="try_mail"),
]
