from django.apps import AppConfig


class LibraryConfig(AppConfig):
    name = "evaluation.work.library"
    label = "library"

    def ready(self) -> None:
        """Register reading to-dos, which need the models to be loaded."""
        from evaluation.work.library import reversals, todos  # noqa: F401, PLC0415
