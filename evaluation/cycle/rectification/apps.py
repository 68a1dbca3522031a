from django.apps import AppConfig


class RectificationConfig(AppConfig):
    name = "evaluation.cycle.rectification"
    label = "rectification"

    def ready(self) -> None:
        from evaluation.base.core.audit import on_event  # noqa: PLC0415 - they need the loaded models
        from evaluation.cycle.rectification import links, open_points, reversals  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.papers import office_words  # noqa: F401, PLC0415
        from evaluation.cycle.rectification.problems import following  # noqa: PLC0415
        from evaluation.cycle.rectification.sheets import unconfirmed  # noqa: F401, PLC0415

        on_event(following.on_source_event)
