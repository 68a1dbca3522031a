from django.apps import AppConfig


class RectificationConfig(AppConfig):
    name = "evaluation.rectification"
    label = "rectification"

    def ready(self) -> None:
        from evaluation.rectification import links, open_points  # noqa: F401, PLC0415 - they need the loaded models
