from evaluation.base.core.papers import of_year, office_papers
from evaluation.outcomes.figures.county.papers import report_by_reference
from evaluation.outcomes.figures.papers import annual_figures

office_papers["annual_figures"] = of_year(annual_figures)
office_papers["county_report"] = report_by_reference
