"""A problem's wording is the one that was passed on: a change on either side reaches the other."""

from collections.abc import Sequence
from hashlib import sha256
from typing import Any

from django.db.models import Model, Q
from django.utils.text import Truncator

from evaluation.base.core.free_text.personal_details import MASK
from evaluation.base.core.models import Notice
from evaluation.base.core.per_save import forget_reads, once_per_save
from evaluation.base.core.recording import in_person
from evaluation.base.core.texts import bare
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.transitions import CHANGE_REMARK
from evaluation.cycle.opinion.models import Opinion, OpinionTopic
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.raised import Origin, keys_of
from evaluation.cycle.rectification.states import Outcome
from evaluation.cycle.result.letters import Told
from evaluation.cycle.result.models import Handover, RemarkState, Result
from evaluation.cycle.result.raised.actions import reword_raised
from evaluation.cycle.result.raised.gathering import Origin as Source
from evaluation.cycle.result.raised.gathering import Raised, RaisedState, everything_raised, passed_on
from evaluation.cycle.result.raised.transitions import REWORD_RAISED
from evaluation.cycle.result.transitions import SORT_REMARKS
from evaluation.work.suggestion.actions.common import update_search_index
from evaluation.work.suggestion.states import State

NOT_WORDED = "（问题表述待重新确定）"


def source_of(row: Item | Decision) -> Source | None:
    return row.opinion or row.written or row.remark


def referred_to(source: Source | None) -> str:
    """Return the body to which it was referred; empty if it was not. The three tables name that state alike."""
    return source.state_reason if source and source.state == OpinionState.REFERRED else ""


def set_aside_for(source: Source | None) -> str:
    """Return the reason for which it was set aside; empty if it was not."""
    return source.state_reason if source and source.state in {OpinionState.SET_ASIDE, RemarkState.WITHHELD} else ""


def cause_to_end(item: Item) -> str:
    """Return what its history says if it is dropped because of its source, without the office's reason; else empty."""
    source = source_of(item)
    return "原意见已转交有关机关处理" if referred_to(source) else "原意见不予采纳" if set_aside_for(source) else ""


def _subject_id(source: Source) -> int | None:
    """Return whom it is about. An opinion can be about nobody, and is then nobody's problem."""
    return source.agenda_item.assessment_id if isinstance(source, Remark) else source.assessment_id


def standing_words(source: Source) -> str:
    """The words in which it is passed on as a problem; empty if it is not."""
    about = _subject_id(source)
    return _standing_about(about).get(source, "") if about else ""


@once_per_save
def _standing_about(assessment: int) -> dict[Source, str]:
    return _standing([assessment])


def _standing(assessments: Sequence[int]) -> dict[Source, str]:
    """What was said in the hall may be listed without being marked as a problem."""
    entries = (raised for of_one in passed_on(assessments).values() for raised in of_one)
    listable = (raised for raised in entries if raised.is_problem or _is_said_to_deputy(raised))
    return {raised.origin: raised.title or raised.wording for raised in listable}


def _is_said_to_deputy(raised: Raised) -> bool:
    return isinstance(raised.origin, Remark) and not raised.is_public


def pass_on_wording(origin: Origin | None, wording: str, by: Membership) -> None:
    """Make the office's wording of a problem the one that is passed on, unless the source's year is over.

    The words of another source only say that both are one problem: each voter's stay as they are.
    """
    if not isinstance(origin, Source) or not is_wording(wording) or not (number := _subject_id(origin)):
        return
    standing = _standing_about(number)
    if not standing.get(origin) or bare(wording) in map(bare, standing.values()):
        return
    about = Assessment.objects.get(pk=number)
    if allowed(in_person(by), REWORD_RAISED, about):
        reword_raised(assessment=about, origin=origin, text=wording, by=in_person(by))
        forget_reads()


def digest_of(words: str) -> str:
    return sha256(words.encode()).hexdigest()[:16] if words else ""


def taken_from(origin: Origin | None, wording: str, *, by_office: bool = True) -> dict[str, Any]:
    """The fields of an item or a decision that say how its wording stands to its source."""
    if not isinstance(origin, Source):
        return {}
    source = type(origin).objects.get(pk=origin.pk)
    words = standing_words(source)
    offered = {bare(text) for text in (words, source.text, getattr(source, "original", ""))}
    return {"source_digest": digest_of(words), "is_borrowed": not by_office or bare(wording) in offered}


def on_source_event(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Audit listener."""
    if action.startswith("opinion.") or action in {SORT_REMARKS.name, CHANGE_REMARK.name}:
        about = {row.pk for row in targets if isinstance(row, Assessment)}
        named = (row.assessment_id for row in targets if isinstance(row, Opinion | OpinionTopic | Result))
        about |= set(filter(None, named))
        about |= {row.agenda_item.assessment_id for row in targets if isinstance(row, Remark)}
        if about:
            follow_sources(about)


def follow_sources(assessments: set[int]) -> None:
    """Bring what was built on these subjects' opinions, remarks and comments in line with them, in later years too."""
    built_on = Q(opinion__assessment__in=assessments) | Q(written__assessment__in=assessments)
    built_on |= Q(remark__agenda_item__assessment__in=assessments)
    sources, changed = ("opinion", "written", "remark"), set()
    rows: list[Item | Decision] = [*Item.objects.filter(built_on).select_related(*sources)]
    rows += Decision.stored.filter(built_on).select_related(*sources)
    standing = _standing(list(assessments)) if rows else {}
    for row in rows:
        source = source_of(row)
        words = standing.get(source, "") if source else ""
        if source and not words and isinstance(row, Item) and not row.is_stale and _is_known(row, source):
            if isinstance(source, Opinion):  # its own text may never have been passed on, only its group's title
                continue
            words = getattr(source, "wording", "") or source.text
        if digest_of(words) != row.source_digest:
            _follow(row, words)
            changed.add(row.assessment_id)
    if changed:
        refresh(Assessment, changed)


def _is_known(item: Item, source: Source) -> bool:
    """Whether the deputy has had its words, so that referring it or setting it aside has nothing to keep from them."""
    if item.measure and referred_to(source):
        return True
    if not (about := _subject_id(source)):
        return False
    letters = Handover.objects.filter(result__assessment=about)
    told = {Told(*stored).key for letter in letters for stored in letter.told}
    gone = (RaisedState.REFERRED, RaisedState.SET_ASIDE)
    entries = everything_raised([about])[about] if told else []
    return any(raised.origin == source and raised.state in gone and raised.key in told for raised in entries)


def _follow(row: Item | Decision, words: str) -> None:
    is_printed = isinstance(row, Item) or row.outcome == Outcome.NOT_TAKEN_UP
    row.source_digest, row.is_stale = digest_of(words), not words or (row.is_borrowed and is_printed and MASK in words)
    former = row.problem
    if row.is_borrowed:
        row.problem = words or NOT_WORDED
    if isinstance(row, Item):
        row.lock_version += 1
        entitle(row)
        _redraft(row, former)
    elif not row.is_stale and _is_decided_anew(row):
        row.is_stale = True
    row.save()


def _redraft(item: Item, former: str) -> None:
    """A suggestion begins as a copy of the item's words. Once it is submitted, they are the deputy's."""
    draft = item.taken_up_as
    if draft and draft.state == State.DRAFT and former != item.problem:
        draft.situation = draft.situation.replace(former, item.problem)
        draft.title = item.title if draft.title in {former, Truncator(former).chars(60)} else draft.title
        draft.save(update_fields=["situation", "title"])
        update_search_index(draft)


def _is_decided_anew(decision: Decision) -> bool:
    """While it was out of sight."""
    if Decision.objects.filter(pk=decision.pk).exists():
        return False
    about, keys = decision.assessment, keys_of(decision)
    others: list[Item | Decision] = [*about.items.all(), *about.problem_decisions.all()]
    return any(keys & keys_of(row) for row in others if row != decision.part_of)


def entitle(item: Item) -> None:
    """Give the item, and the notices about it, the title that its wording calls for. The item is not saved."""
    item.title = Truncator(item.problem).chars(60)
    for notice in Notice.objects.filter(congress=item.congress_id, link__contains=f"/{item.code}/"):
        if notice.facts.get("problem", item.title) != item.title:
            notice.facts["problem"] = item.title
            notice.save(update_fields=["facts"])


def word_anew(item: Item, problem: str, by: Membership | None = None) -> None:
    """The office has read the item and gives it these words, which `by` passes on. The item is not saved."""
    source = source_of(item)
    if problem != item.problem:
        if by:
            pass_on_wording(source, problem, by)
            item.refresh_from_db(fields=["source_digest"])
        item.problem = problem
        item.is_borrowed = bool(taken_from(source, problem).get("is_borrowed") and source and standing_words(source))
        entitle(item)
    item.is_stale = item.is_stale and not is_wording(problem)


def is_wording(problem: str) -> bool:
    """Whether a paper can print it as the office's words."""
    return MASK not in problem and problem != NOT_WORDED
