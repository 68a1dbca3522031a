from django.urls import path

from config.backups import views

urlpatterns = [
    path("settings/backup/", views.back_up, name="back_up"),
    path("settings/backup/key/", views.backup_key, name="backup_key"),
    path("settings/backup/key/keep/", views.keep_backup_key, name="keep_backup_key"),
    path("settings/backup/key/check/", views.check_backup_key, name="check_backup_key"),
    path("settings/backup/place/", views.choose_second_place, name="second_place"),
    path("settings/backup/carried/", views.carried_away, name="carried_away"),
    path("set-up/restore/", views.restore_backup, name="restore_backup"),
]
