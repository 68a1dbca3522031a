from django.apps import AppConfig


class ReviewConfig(AppConfig):
    name = "evaluation.cycle.review"
    label = "review"

    def ready(self) -> None:
        from evaluation.cycle.archive import unfinished  # noqa: PLC0415 - needs the models
        from evaluation.cycle.review import deliveries, reversals, sealing, todos  # noqa: F401, PLC0415 - they register

        unfinished.ALSO_FIRST.append(sealing.awaited_ratings)
