"""What the office ticks or types once for all papers. It is kept, and destroyed, as typed sections are."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from django.db.models import Q

from documents.statements.substance import Cited, Substance
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.texts import bare
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.meeting.papers.minutes import for_the_record
from evaluation.cycle.meeting.states import MeetingState, RemarkKind
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.report.citing import Passages, marked_passages
from evaluation.cycle.report.states import MarkKind
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, Raised, RaisedState, everything_raised

EXAMPLE, SHORTCOMING = MarkKind.EXAMPLE.value, MarkKind.SHORTCOMING.value  # about a deputy
TICKED, OPINIONS = "ticked", "opinions"  # about a meeting: keys of what was raised, and the office's own words
# the paper with whose class of retention each is destroyed
KEPT_AS = {EXAMPLE: "duty_report", SHORTCOMING: "duty_report", TICKED: "comment_summary", OPINIONS: "comment_summary"}
NEXT_STEPS = {"key": "upward", "section": "next_steps"}
_PREFIX = "substance-"

Texts = dict[tuple[str, str], str]  # by the code of a deputy or meeting, and the section


class Said(NamedTuple):
    """One thing that was raised, in the words that a paper may print."""

    key: str
    words: str
    is_collected: bool


def key_of(code: str) -> str:
    return _PREFIX + code


@once_per_page
def stored_texts(plan: Plan) -> Texts:
    """Return all that is stored. The year's next steps stand under the key of its report."""
    rows = plan.typed_sections.filter(Q(key__startswith=_PREFIX) | Q(**NEXT_STEPS))
    return {(key.removeprefix(_PREFIX), name): text for key, name, text in rows.values_list("key", "section", "text")}


def meetings_heard(plan: Plan) -> list[Meeting]:
    """Return the meetings at which anybody reports."""
    return list(plan.meetings.filter(adds_to=None).exclude(state=MeetingState.CANCELLED).select_related("group"))


def what_was_said(assessments: Sequence[int], plans: Sequence[int] = ()) -> list[Said]:
    """Return what can be ticked as a main opinion, the problems first, with the opinions about nobody in `plans`.

    A question is none, unless it raises a problem or a public matter.
    """
    gathered = everything_raised(assessments, nobody_in=plans)
    entries = [raised for about in (*assessments, NO_SUBJECT) for raised in gathered[about]]
    opinions = (
        raised for raised in entries if raised.is_problem or raised.is_public or raised.source != RemarkKind.QUESTION
    )
    said = (
        Said(raised.key, _printable(raised), raised.is_collected)
        for raised in sorted(opinions, key=lambda row: not row.is_problem)
    )
    return [row for row in said if row.words]


def _printable(raised: Raised) -> str:
    """Return what was passed on. What was said in the hall stands in the minutes, so it need not wait for that."""
    if isinstance(raised.origin, Remark) and raised.state == RaisedState.WAITING:
        return raised.origin.wording or for_the_record(raised.origin)
    return raised.title or raised.wording


def cited_from(about: Assessment, texts: Texts, passages: Passages) -> Cited:
    """Return what was typed about one deputy, and what is marked in the deputy's report."""
    return Cited(
        name=about.subject.name,
        example=texts.get((about.code, EXAMPLE), ""),
        shortcoming=texts.get((about.code, SHORTCOMING), ""),
        example_passages=passages.get((about.code, EXAMPLE), ()),
        shortcoming_passages=passages.get((about.code, SHORTCOMING), ()),
    )


def substance_of(plan: Plan, meeting_code: str = "") -> Substance:
    """Return it for one meeting, or for all. A ticked opinion follows its wording, and goes if it is set aside."""
    texts = dict(stored_texts(plan))
    next_steps = texts.pop((NEXT_STEPS["key"], NEXT_STEPS["section"]), "")
    passages = marked_passages(plan)
    if not (texts or passages):
        return Substance(next_steps=next_steps)
    meetings = [meeting for meeting in meetings_heard(plan) if meeting_code in {"", meeting.code}]
    agenda = AgendaItem.objects.filter(meeting__in=meetings).order_by("meeting__starts_at", "meeting", "order")
    subjects = list(dict.fromkeys(item.assessment for item in agenda.select_related("assessment__mandate__deputy")))
    cited = (cited_from(about, texts, passages) for about in subjects)
    ticked = {key for meeting in meetings for key in texts.get((meeting.code, TICKED), "").split()}
    said = what_was_said([about.pk for about in subjects], [plan.pk]) if ticked else ()
    typed = [line for meeting in meetings for line in texts.get((meeting.code, OPINIONS), "").splitlines()]
    opinions = _each_once([*(row.words for row in said if row.key in ticked), *typed])
    of_the_meeting = {*map(bare, typed), *(bare(row.words) for row in said if not row.is_collected)}
    return Substance(
        cited=tuple(row for row in cited if row != Cited(row.name)),
        opinions=opinions,
        next_steps=next_steps,
        collected=tuple(opinion for opinion in opinions if bare(opinion) not in of_the_meeting),
    )


def _each_once(opinions: Iterable[str]) -> tuple[str, ...]:
    return tuple({bare(opinion): " ".join(opinion.split()) for opinion in opinions}.values())
