from django.apps import AppConfig
from django.db.models.signals import post_migrate


class MeetingConfig(AppConfig):
    name = "evaluation.cycle.meeting"
    label = "meeting"

    def ready(self) -> None:
        from evaluation.base.core import audit  # noqa: PLC0415
        from evaluation.base.roster.seats.changes import on_seat_change  # noqa: PLC0415
        from evaluation.cycle.meeting.hooks import earlier_stages, events  # noqa: PLC0415
        from evaluation.cycle.meeting.hooks.staff_access import awaits_run_off, is_rated, staff_access  # noqa: PLC0415
        from voting.access import hooks  # noqa: PLC0415

        earlier_stages.add_conditions()
        hooks.staff_access, hooks.is_rated = staff_access, is_rated
        hooks.awaits_run_off = awaits_run_off
        audit.on_event(events.on_event)
        audit.on_event(events.on_amendment)
        on_seat_change(events.on_seat_change)
        post_migrate.connect(events.after_upgrade, sender=self)
