from django.apps import AppConfig

from evaluation.base.roster.signals import seats_changed


class DutyConfig(AppConfig):
    name = "evaluation.work.duty"
    label = "duty"

    def ready(self) -> None:
        """Register prompts and to-dos, which need the models to be loaded."""
        from evaluation.work.duty import asks, feeds, reversals, todos  # noqa: F401, PLC0415
        from evaluation.work.duty.attendance.seating import follow_seats  # noqa: PLC0415

        seats_changed.connect(follow_seats)
