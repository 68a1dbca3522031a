from django.apps import AppConfig


class RecordingConfig(AppConfig):
    name = "evaluation.administration.recording"
    label = "recording"

    def ready(self) -> None:
        from evaluation.administration.recording import asks, reversals  # noqa: F401, PLC0415 - models wait for all apps
