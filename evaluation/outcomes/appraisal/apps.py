from django.apps import AppConfig

from evaluation.base.core.signals import event_logged
from evaluation.base.roster.signals import seats_settled


class AppraisalConfig(AppConfig):
    name = "evaluation.outcomes.appraisal"
    label = "appraisal"

    def ready(self) -> None:
        from evaluation.outcomes.appraisal import reversals, todos  # noqa: F401, PLC0415 - they need the loaded models
        from evaluation.outcomes.appraisal.commending import overtaken  # noqa: F401, PLC0415
        from evaluation.outcomes.appraisal.working_out import follow_corrected_days, release_rows  # noqa: PLC0415

        event_logged.connect(follow_corrected_days)
        seats_settled.connect(release_rows)
