from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.roster.models import Congress
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.papers import points_sheet
from evaluation.outcomes.points.states import QuarterState


def _published_sheet(congress: Congress, code: str) -> Paper | None:
    quarter = Quarter.objects.filter(congress=congress, code=code, state=QuarterState.PUBLISHED).first()
    return points_sheet(quarter) if quarter else None


OFFICE_PAPERS["points_sheet"] = _published_sheet
