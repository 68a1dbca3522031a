from django.apps import AppConfig


class FiguresConfig(AppConfig):
    name = "evaluation.outcomes.figures"
    label = "figures"

    def ready(self) -> None:
        from evaluation.base.roster.seats import reported  # noqa: PLC0415
        from evaluation.cycle.archive.papers import private_grades, stated_year  # noqa: PLC0415
        from evaluation.outcomes.figures.county import papers, report_upward  # noqa: PLC0415
        from evaluation.outcomes.figures.county import reversals as of_offices  # noqa: F401, PLC0415
        from evaluation.outcomes.figures.returns import own_deputies, reversals  # noqa: F401, PLC0415 - they need the models

        private_grades.leaving = report_upward.grades_leaving
        stated_year.of_plan = report_upward.stated_year
        stated_year.is_stale = report_upward.has_stale_figures
        stated_year.summary_file = papers.summary_file
        stated_year.has_result_of = own_deputies.has_result_of
        reported.SOURCES.append(own_deputies.years_returned)
        reported.RETURNED.append(own_deputies.returned_about)
