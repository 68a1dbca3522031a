from django.apps import AppConfig


class PlanConfig(AppConfig):
    name = "evaluation.cycle.plan"
    label = "plan"

    def ready(self) -> None:
        from evaluation.base.roster.seats.reported import SOURCES  # noqa: PLC0415
        from evaluation.cycle.plan import reversals  # noqa: F401, PLC0415
        from evaluation.cycle.plan.selection.proposal import heard_in_rounds  # noqa: PLC0415 - needs the models

        SOURCES.append(heard_in_rounds)
