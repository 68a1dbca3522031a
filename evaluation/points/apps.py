from django.apps import AppConfig


class PointsConfig(AppConfig):
    name = "evaluation.points"
    label = "points"

    def ready(self) -> None:
        from evaluation.points import todos  # noqa: F401, PLC0415 - registers to-dos once models are loaded
