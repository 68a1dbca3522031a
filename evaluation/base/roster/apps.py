from django.apps import AppConfig


class RosterConfig(AppConfig):
    name = "evaluation.base.roster"
    label = "roster"

    def ready(self) -> None:
        from evaluation.base.roster import asks, reversals  # noqa: F401, PLC0415 - they need the loaded models
