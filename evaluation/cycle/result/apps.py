from django.apps import AppConfig

from evaluation.cycle.report.hooks import OWN_RESULTS


class ResultConfig(AppConfig):
    name = "evaluation.cycle.result"
    label = "result"

    def ready(self) -> None:
        from evaluation.cycle.result import queries, raised_counts, reversals  # noqa: F401, PLC0415 - they need the models

        OWN_RESULTS.register(queries.own_told)
