from django.apps import AppConfig
from django.db.models.signals import post_migrate

from evaluation.base.core.hooks import ENTERED_HOLIDAYS


class HolidayConfig(AppConfig):
    name = "evaluation.administration.holiday"
    label = "holiday"

    def ready(self) -> None:
        from evaluation.administration.holiday import actions, entered  # noqa: PLC0415

        ENTERED_HOLIDAYS.register(entered.current)
        post_migrate.connect(actions.follow_upgrade, sender=self)
