from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.core.papers import of_year
from evaluation.outcomes.figures.county.papers import report_by_reference
from evaluation.outcomes.figures.papers import annual_figures

OFFICE_PAPERS["annual_figures"] = of_year(annual_figures)
OFFICE_PAPERS["county_report"] = report_by_reference
