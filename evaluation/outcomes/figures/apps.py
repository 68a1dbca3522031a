from django.apps import AppConfig

from evaluation.base.roster.hooks import REPORT_SOURCES
from evaluation.cycle.archive.hooks import (
    GRADES_LEAVING,
    HAS_RETURNED_RESULT,
    HAS_STALE_FIGURES,
    STATED_YEAR,
    SUMMARY_OF_RETURNS,
)


class FiguresConfig(AppConfig):
    name = "evaluation.outcomes.figures"
    label = "figures"

    def ready(self) -> None:
        from evaluation.base.roster.seats.reported import Origin  # noqa: PLC0415
        from evaluation.outcomes.figures.county import papers, report_upward  # noqa: PLC0415
        from evaluation.outcomes.figures.county import reversals as of_offices  # noqa: F401, PLC0415
        from evaluation.outcomes.figures.returns import own_deputies, returned_reports, reversals  # noqa: F401, PLC0415
        from evaluation.outcomes.figures.term import reversals as of_terms  # noqa: F401, PLC0415

        GRADES_LEAVING.register(report_upward.grades_leaving)
        STATED_YEAR.register(report_upward.stated_year)
        HAS_STALE_FIGURES.register(report_upward.has_stale_figures)
        SUMMARY_OF_RETURNS.register(papers.summary_file)
        HAS_RETURNED_RESULT.register(own_deputies.has_result_of)
        REPORT_SOURCES[Origin.RETURNED] = returned_reports.SOURCE
