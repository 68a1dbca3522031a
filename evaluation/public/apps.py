from django.apps import AppConfig


class PublicConfig(AppConfig):
    name = "evaluation.public"
    label = "public"

    def ready(self) -> None:
        """Register prompts, which need the models to be loaded."""
        from evaluation.public import asks, reversals  # noqa: F401, PLC0415
