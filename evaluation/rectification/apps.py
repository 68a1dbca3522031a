from django.apps import AppConfig


class RectificationConfig(AppConfig):
    name = "evaluation.rectification"
    label = "rectification"

    def ready(self) -> None:
        from evaluation.rectification import open_points  # noqa: F401, PLC0415 - registers it; models are there only now
