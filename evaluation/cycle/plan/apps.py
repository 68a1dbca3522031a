from django.apps import AppConfig

from evaluation.base.roster.hooks import REPORTED_YEARS


class PlanConfig(AppConfig):
    name = "evaluation.cycle.plan"
    label = "plan"

    def ready(self) -> None:
        from evaluation.cycle.plan import reversals  # noqa: F401, PLC0415
        from evaluation.cycle.plan.selection.proposal import heard_in_rounds  # noqa: PLC0415 - needs the models

        REPORTED_YEARS.register(heard_in_rounds)
