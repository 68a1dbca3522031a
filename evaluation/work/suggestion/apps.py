from django.apps import AppConfig


class SuggestionConfig(AppConfig):
    name = "evaluation.work.suggestion"
    label = "suggestion"

    def ready(self) -> None:
        """Register to-dos and private titles, which need the models to be loaded."""
        from evaluation.work.suggestion import asks, privacy, reversals, todos  # noqa: F401, PLC0415
