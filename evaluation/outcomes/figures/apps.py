from django.apps import AppConfig

from evaluation.base.roster.hooks import REPORTED_YEARS, REPORTS_ELSEWHERE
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
        from evaluation.outcomes.figures.county import papers, report_upward  # noqa: PLC0415
        from evaluation.outcomes.figures.county import reversals as of_offices  # noqa: F401, PLC0415
        from evaluation.outcomes.figures.returns import own_deputies, reversals  # noqa: F401, PLC0415 - they need the models

        GRADES_LEAVING.register(report_upward.grades_leaving)
        STATED_YEAR.register(report_upward.stated_year)
        HAS_STALE_FIGURES.register(report_upward.has_stale_figures)
        SUMMARY_OF_RETURNS.register(papers.summary_file)
        HAS_RETURNED_RESULT.register(own_deputies.has_result_of)
        REPORTED_YEARS.register(own_deputies.years_returned)
        REPORTS_ELSEWHERE.register(own_deputies.returned_about)
