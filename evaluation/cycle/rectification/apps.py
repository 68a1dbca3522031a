from django.apps import AppConfig
from django.db.models.signals import pre_save

from evaluation.base.core.signals import event_logged


class RectificationConfig(AppConfig):
    name = "evaluation.cycle.rectification"
    label = "rectification"

    def ready(self) -> None:
        from evaluation.cycle.rectification import links, open_points, responsible, reversals  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.matters import reversals as of_matters  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.matters import todos  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.papers import office_words  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.problems import following, public  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.sheets import unconfirmed  # noqa: F401, PLC0415

        event_logged.connect(following.on_source_event)
        event_logged.connect(responsible.on_roster_event)
        pre_save.connect(responsible.before_assessment_saved, sender="plan.Assessment")
