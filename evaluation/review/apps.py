from django.apps import AppConfig


class ReviewConfig(AppConfig):
    name = "evaluation.review"
    label = "review"

    def ready(self) -> None:
        from evaluation.review import todos  # noqa: F401, PLC0415 - registers its rule
