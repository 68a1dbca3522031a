from django.apps import AppConfig


class SingleConfig(AppConfig):
    name = "evaluation.cycle.single"
    label = "single"

    def ready(self) -> None:
        from evaluation.cycle.single import counts, reversals  # noqa: F401, PLC0415 - they need the loaded models
        from voting.access import hooks  # noqa: PLC0415

        hooks.count_voided = counts.count_voided
