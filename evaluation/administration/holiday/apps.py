from django.apps import AppConfig
from django.db.models.signals import post_migrate


class HolidayConfig(AppConfig):
    name = "evaluation.administration.holiday"
    label = "holiday"

    def ready(self) -> None:
        from evaluation.administration.holiday import actions, entered  # noqa: PLC0415
        from evaluation.base.core import calendar  # noqa: PLC0415 - models wait for all apps

        calendar.take_entries_from(entered.current)
        post_migrate.connect(actions.follow_upgrade, sender=self)
