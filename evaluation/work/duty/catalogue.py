from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.core.papers import of_year
from evaluation.work.duty.papers import work_plan

OFFICE_PAPERS["work_plan"] = of_year(work_plan)
