from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.hooks import FINAL_OFFICE_PAPERS
from evaluation.cycle.archive.keeping.final_step import FinalPapers, FinalStep, FinalSteps, step_name
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.papers import points_sheet
from evaluation.outcomes.points.states import QuarterState
from evaluation.outcomes.points.transitions import PUBLISH, TAKE_BACK_PUBLICATION


def _published_sheet(congress: Congress, code: str) -> Paper | None:
    quarter = Quarter.objects.filter(congress=congress, code=code, state=QuarterState.PUBLISHED).first()
    return points_sheet(quarter) if quarter else None


def _publications(congress: Congress) -> FinalSteps:
    published = Quarter.objects.filter(congress=congress, state=QuarterState.PUBLISHED)
    return {
        f"points_sheet-{code}": FinalStep(step_name(at)) for code, at in published.values_list("code", "published_at")
    }


OFFICE_PAPERS["points_sheet"] = _published_sheet
FINAL_OFFICE_PAPERS["points_sheet"] = FinalPapers(_publications, after={PUBLISH.name, TAKE_BACK_PUBLICATION.name})
