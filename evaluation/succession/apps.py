from django.apps import AppConfig


class SuccessionConfig(AppConfig):
    name = "evaluation.succession"
    label = "succession"

    def ready(self) -> None:
        from evaluation.succession import todos  # noqa: F401, PLC0415
