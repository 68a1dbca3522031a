from django.apps import AppConfig


class RectificationConfig(AppConfig):
    name = "evaluation.rectification"
    label = "rectification"

    def ready(self) -> None:
        from evaluation.core.audit import on_event  # noqa: PLC0415 - they need the loaded models
        from evaluation.rectification import following, links, office_words, open_points, reversals  # noqa: F401, PLC0415

        on_event(following.on_source_event)
