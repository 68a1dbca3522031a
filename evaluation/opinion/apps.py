from django.apps import AppConfig


class OpinionConfig(AppConfig):
    name = "evaluation.opinion"
    label = "opinion"

    def ready(self) -> None:
        from evaluation.opinion import asks  # noqa: F401, PLC0415 - models wait for all apps
