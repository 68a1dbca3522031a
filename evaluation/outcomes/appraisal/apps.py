from django.apps import AppConfig


class AppraisalConfig(AppConfig):
    name = "evaluation.outcomes.appraisal"
    label = "appraisal"

    def ready(self) -> None:
        from evaluation.base.core.audit import on_event  # noqa: PLC0415
        from evaluation.base.roster.seats.changes import on_seat_change  # noqa: PLC0415
        from evaluation.outcomes.appraisal import reversals, todos  # noqa: F401, PLC0415 - they need the loaded models
        from evaluation.outcomes.appraisal.working_out import follow_corrected_days, release_rows  # noqa: PLC0415

        on_event(follow_corrected_days)
        on_seat_change(release_rows)
