from django.apps import AppConfig

from evaluation.base.roster.hooks import REPORT_SOURCES
from evaluation.cycle.report.hooks import OWN_RESULTS


class ResultConfig(AppConfig):
    name = "evaluation.cycle.result"
    label = "result"

    def ready(self) -> None:
        from evaluation.base.roster.seats.reported import Origin  # noqa: PLC0415 - these need the models
        from evaluation.cycle.result import held_reports, queries, raised_counts, reversals  # noqa: F401, PLC0415

        OWN_RESULTS.register(queries.own_told)
        REPORT_SOURCES[Origin.HELD] = held_reports.SOURCE
