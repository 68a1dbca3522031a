from django.apps import AppConfig

from voting.hooks import COUNT_VOIDED


class SingleConfig(AppConfig):
    name = "evaluation.cycle.single"
    label = "single"

    def ready(self) -> None:
        from evaluation.cycle.single import counts, reversals  # noqa: F401, PLC0415 - they need the loaded models

        COUNT_VOIDED.register(counts.count_voided)
