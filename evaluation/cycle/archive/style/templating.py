"""Papers in a congress's own wording, where it has one."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from functools import lru_cache

from documents.facts import FeedbackLetter, Paper, Round, kind_of
from documents.finals.changes import plain
from documents.papers import NAMES, render
from documents.templates import InvalidTemplate, Template, default_template
from documents.templates.finished import Doubt, doubt_of, has_few_placeholders
from documents.templates.required import find_missing
from documents.templates.sandboxed import open_template
from documents.vocabulary import DEPUTY
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.errors import NAMES_DEPUTIES, FinishedPaper, TakesNoTemplate
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.style.house_style import style_of
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.subjects import subject_value

NAMED = 6
OTHER_BALLOT = "其他票种"
DAYS_TO_OBJECT = "异议天数"
# never about deputies, so they take no template
OF_REVIEWS_ONLY = frozenset(
    {"investigation_report", "rating_rounds", "cover_letter", "decision_rules", "decision_notice"}
)


def own_template(congress: Congress, kind: str) -> OwnTemplate | None:
    """The congress's own template of this kind that stands; None for the standard one."""
    return OwnTemplate.objects.filter(congress=congress, kind=kind, given_up_at=None).last()


def own_templates(congress: Congress) -> dict[str, OwnTemplate]:
    """The congress's own templates that stand, by their kind."""
    standing = OwnTemplate.objects.filter(congress=congress, given_up_at=None).exclude(kind__in=OF_REVIEWS_ONLY)
    return {own.kind: own for own in standing.order_by("pk")}


def render_own(congress: Congress, paper: Paper) -> bytes:
    """The Word file of a paper in the congress's own wording, or in the standard one.

    A stored template that is a finished paper is passed over; the pages say so.
    """
    style, last = style_of(congress), _standing(congress.pk).get(kind_of(paper))
    if last is None or paper.subjects != DEPUTY:  # an office words its templates for deputies
        return render(paper, style=style)
    template, text = _compiled(*last)
    if _is_for_one_grade(paper, template):
        return render(paper, style=style)
    doubt = _doubt(congress, template, text) if has_few_placeholders(template) else None
    if doubt and doubt.is_finished:
        return render(paper, style=style)
    if isinstance(paper, FeedbackLetter) and DAYS_TO_OBJECT not in template.used:
        paper = paper.with_rule_as_last_day()
    return render(paper, template, style=style)


@once_per_page
def _standing(congress: int) -> dict[str, tuple[int, datetime]]:
    """Return the number and the time of upload of each template that stands, by its kind."""
    own = OwnTemplate.objects.filter(congress=congress, given_up_at=None).order_by("pk")
    return {kind: (number, at) for kind, number, at in own.values_list("kind", "pk", "uploaded_at")}


def _is_for_one_grade(paper: Paper, template: Template) -> bool:
    """A template that knows only one grade a name would print a wrong ballot, or an empty result."""
    is_other = isinstance(paper.round, Round) and paper.round.other_ballot
    return is_other and OTHER_BALLOT in default_template(template.kind).used - template.used


def checked_template(congress: Congress, kind: str, data: bytes) -> Template:
    """An uploaded template. Raises TakesNoTemplate, NotATemplate, FinishedPaper or InvalidTemplate."""
    if kind in OF_REVIEWS_ONLY:
        raise TakesNoTemplate
    template, text = _opened(kind, data, is_new=True)
    doubt = _doubt(congress, template, text)
    if not template.used:
        raise FinishedPaper
    if doubt and doubt.is_finished:
        raise FinishedPaper(why=NAMES_DEPUTIES, names=join_words(doubt.names[:NAMED]))
    if errors := find_missing(kind, template.used):
        raise InvalidTemplate(errors)
    return template


def doubted_templates(congress: Congress, kinds: Collection[str]) -> list[dict[str, object]]:
    """The congress's templates of these kinds that are, or may be, finished papers."""
    own = OwnTemplate.objects.filter(congress=congress, kind__in=kinds, given_up_at=None)
    doubted: list[dict[str, object]] = []
    for kind, template in {each.kind: each for each in own.defer("file").order_by("pk")}.items():
        if doubt := _doubt(congress, *_compiled(template.pk, template.uploaded_at)):
            doubted.append({**asdict(doubt), "kind": kind, "name": NAMES[kind], "names": doubt.names[:NAMED]})
    return doubted


def _doubt(congress: Congress, template: Template, text: str) -> Doubt | None:
    reported = Assessment.objects.filter(plan__congress=congress).order_by()
    return doubt_of(template, text, set(reported.values_list(subject_value("name"), flat=True)))


def _opened(kind: str, data: bytes, *, is_new: bool = False) -> tuple[Template, str]:
    opened = open_template(kind, data, is_new=is_new)
    return opened.template, "\n".join(map(plain, opened.lines))


@lru_cache(maxsize=64)
def _compiled(number: int, _uploaded_at: datetime) -> tuple[Template, str]:
    """With its text. Compiled once a process: a template never changes. After a restore its number may be reused."""
    own = OwnTemplate.objects.get(pk=number)
    return _opened(own.kind, bytes(own.file))
