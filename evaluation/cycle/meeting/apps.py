from django.apps import AppConfig
from django.db.models.signals import post_migrate

from evaluation.base.core.installation.phone_access import uses_https
from evaluation.base.core.signals import event_logged
from evaluation.base.roster.signals import seats_settled
from voting.hooks import AWAITS_RUN_OFF, IS_RATED, STAFF_ACCESS, USES_HTTPS, VOCABULARY


class MeetingConfig(AppConfig):
    name = "evaluation.cycle.meeting"
    label = "meeting"

    def ready(self) -> None:
        from evaluation.cycle.meeting.hall_access import close_with_meetings  # noqa: PLC0415
        from evaluation.cycle.meeting.receivers import earlier_stages, events  # noqa: PLC0415
        from evaluation.cycle.meeting.receivers.staff_access import (  # noqa: PLC0415
            awaits_run_off,
            is_rated,
            staff_access,
            vocabulary_at,
        )

        earlier_stages.add_conditions()
        STAFF_ACCESS.register(staff_access)
        IS_RATED.register(is_rated)
        AWAITS_RUN_OFF.register(awaits_run_off)
        VOCABULARY.register(vocabulary_at)
        USES_HTTPS.register(uses_https)
        event_logged.connect(close_with_meetings)
        event_logged.connect(events.on_event)
        event_logged.connect(events.on_amendment)
        seats_settled.connect(events.on_seat_change)
        post_migrate.connect(events.after_upgrade, sender=self)
