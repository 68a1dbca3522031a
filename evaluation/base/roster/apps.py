from django.apps import AppConfig

from evaluation.base.roster.hooks import REPORT_SOURCES


class RosterConfig(AppConfig):
    name = "evaluation.base.roster"
    label = "roster"

    def ready(self) -> None:
        from evaluation.base.roster import asks, reversals  # noqa: F401, PLC0415 - they need the loaded models
        from evaluation.base.roster.queries import imported_reports  # noqa: PLC0415 - these need the models
        from evaluation.base.roster.seats.reported import Origin  # noqa: PLC0415

        REPORT_SOURCES[Origin.IMPORTED] = imported_reports.SOURCE
