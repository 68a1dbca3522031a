from django.apps import AppConfig

from evaluation.cycle.archive.hooks import CHECKS_BEFORE_SEALING


class ReviewConfig(AppConfig):
    name = "evaluation.cycle.review"
    label = "review"

    def ready(self) -> None:
        from evaluation.cycle.review import deliveries, reversals, sealing, todos  # noqa: F401, PLC0415 - they register

        CHECKS_BEFORE_SEALING.register(sealing.awaited_ratings)
