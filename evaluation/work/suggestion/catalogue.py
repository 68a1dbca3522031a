from functools import partial

from documents.facts import Paper
from evaluation.base.core.hooks import OFFICE_PAPERS
from evaluation.base.core.papers import of_year
from evaluation.base.roster.models import Congress
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.suggestions import PAPERS, hand_over_list_of
from evaluation.work.suggestion.papers.yearly_report import handling_report
from evaluation.work.suggestion.states import State


def _about_suggestion(name: str, congress: Congress, code: str) -> Paper | None:
    """A draft is its deputy's own until it is submitted."""
    suggestion = Suggestion.objects.filter(congress=congress, code=code).exclude(state=State.DRAFT).first()
    return PAPERS[name](suggestion) if suggestion else None


OFFICE_PAPERS["handling_report"] = of_year(handling_report)
OFFICE_PAPERS["hand_over_list"] = hand_over_list_of
OFFICE_PAPERS.update(
    {f"suggestion_{name}": partial(_about_suggestion, name) for name in ("sheet", "reply", "feedback")}
)
