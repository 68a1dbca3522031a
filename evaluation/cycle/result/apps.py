from django.apps import AppConfig


class ResultConfig(AppConfig):
    name = "evaluation.cycle.result"
    label = "result"

    def ready(self) -> None:
        from evaluation.cycle.report.presenters import report  # noqa: PLC0415
        from evaluation.cycle.result import queries, raised_counts, reversals  # noqa: F401, PLC0415 - they need the models

        report.own_results = queries.own_told
