from django.apps import AppConfig

from evaluation.base.roster.hooks import END_OF_STAGE
from evaluation.base.roster.signals import department_renamed


class PlanConfig(AppConfig):
    name = "evaluation.cycle.plan"
    label = "plan"

    def ready(self) -> None:
        from evaluation.cycle.plan import reversals  # noqa: F401, PLC0415
        from evaluation.cycle.plan.actions.choosing import follow_renamed_unit  # noqa: PLC0415
        from evaluation.cycle.plan.stage_end import end_of_stage  # noqa: PLC0415

        END_OF_STAGE.register(end_of_stage)
        department_renamed.connect(follow_renamed_unit)
