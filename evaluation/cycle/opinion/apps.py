from django.apps import AppConfig


class OpinionConfig(AppConfig):
    name = "evaluation.cycle.opinion"
    label = "opinion"

    def ready(self) -> None:
        from evaluation.cycle.opinion import asks  # noqa: F401, PLC0415 - models wait for all apps
