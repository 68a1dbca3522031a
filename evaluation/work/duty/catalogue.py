from evaluation.base.core.papers import of_year, office_papers
from evaluation.work.duty.papers import work_plan

office_papers["work_plan"] = of_year(work_plan)
