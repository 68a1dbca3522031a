from django.apps import AppConfig


class LibraryConfig(AppConfig):
    name = "evaluation.library"
    label = "library"

    def ready(self) -> None:
        """Register reading to-dos, which need the models to be loaded."""
        from evaluation.library import reversals, todos  # noqa: F401, PLC0415
