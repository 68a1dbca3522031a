"""Documents about suggestions. They are always in Chinese, whatever the user's language."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import date
from typing import Any

from django.utils import timezone

from documents import zipping
from documents.bundle import safe_name
from documents.bundle.content import safe_stem
from documents.facts import (
    NOT_ISSUED,
    HandOverList,
    HandOverNotice,
    HandOverRow,
    Letter,
    Paper,
    SignerRow,
    SuggestionFeedback,
    SuggestionReminder,
    SuggestionReply,
    SuggestionSheet,
)
from documents.names import distinct_names
from evaluation.base.core.hooks import RENDER_FOR_OFFICE
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office, staff_office_of
from evaluation.work.suggestion.deadlines import due_on
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.queries import RuleBook, open_promise, signers_of
from evaluation.work.suggestion.states import WITH_THE_DEPARTMENT, State, SuggestionKind

NOT_ENTERED = ("（正文未录入，原件存人大机关。）",)


def suggestion_sheet(one: Suggestion) -> SuggestionSheet:
    """代表建议表: the form sent to the handling unit."""
    missing = () if one.proposal.strip() or one.state == State.DRAFT else NOT_ENTERED
    return SuggestionSheet(
        **_about(one),
        made_on=_raised_on(one),
        is_motion=one.kind == SuggestionKind.MOTION,
        wished=one.wished,
        situation=_paragraphs(one.situation) or missing,
        proposal=_paragraphs(one.proposal),
    )


def _raised_on(suggestion: Suggestion) -> date | None:
    submission = suggestion.steps.filter(action="suggestion.submit").last()
    return timezone.localdate(submission.at) if submission else suggestion.clock_from


def suggestion_reply(one: Suggestion, turn: int | None = None) -> SuggestionReply | None:
    """代表建议答复: the latest reply or that of `turn`, as it was issued. None if there is none."""
    main = one.merged_into or one  # merged suggestions share a reply but each gets its own letter
    reply = (main.replies.filter(turn=turn) if turn else main.replies).select_related("department").last()
    if reply is None:
        return None
    department = reply.department.name if reply.department else _lead(main)
    issued_on = timezone.localdate(reply.made_at)
    frame = Letter(  # issued and signed by the unit, with a copy to the congress office
        number=reply.document_number,
        masthead=f"{department}文件",
        copied_to=staff_office_of(one.congress),
        printed_by=department,
        printed_on=issued_on,
        mark=f"{reply.letter}类" if reply.letter else "",
    )
    return SuggestionReply(
        **_about(one, issued_on.year),
        made_on=issued_on,
        department=department,
        class_letter=reply.letter,
        letter=frame if reply.document_number else NOT_ISSUED,
        answer=_paragraphs(reply.text) or NOT_ENTERED,
        asked=reply.contact,
        promise=reply.promise,
        promised_on=reply.promised_on,
    )


def suggestion_feedback(one: Suggestion) -> SuggestionFeedback | None:
    """办理情况反馈表, for deputies who answer on paper."""
    main = one.merged_into or one
    return SuggestionFeedback(**_about(one), made_on=None, department=_lead(main)) if main.replies.exists() else None


def suggestion_reminder(one: Suggestion) -> SuggestionReminder | None:
    """催办函: a reminder letter, available while something is due from the unit."""
    promise = open_promise(one) if one.state == State.PROMISED else None
    due = promise.due_on if promise else due_on(one, RuleBook(one.congress_id).on(one.clock_from))
    if due is None or one.state not in WITH_THE_DEPARTMENT:
        return None
    today = timezone.localdate()
    return SuggestionReminder(
        **_about(one),
        made_on=today,
        department=_lead(one),
        due_on=due,
        is_late=due < today,
        promise=promise.text if promise else "",
        supervisor=one.supervisor,
    )


def reminder_key(suggestion: Suggestion, due: date) -> str:
    """By which the archive knows the letter: one for each deadline."""
    return f"reminder-{suggestion.code}-{due:%Y%m%d}"


PAPERS: dict[str, Callable[[Suggestion], Paper | None]] = {
    "sheet": suggestion_sheet,
    "reply": suggestion_reply,
    "feedback": suggestion_feedback,
    "reminder": suggestion_reminder,
}


def hand_over_list(congress: Congress, suggestions: Iterable[Suggestion]) -> HandOverList:
    """代表建议交办清单: the assignment list, with deadlines and space for signatures."""
    today = timezone.localdate()
    return HandOverList(
        round=facts_of_office(congress, today.year), made_on=today, rows=_handed_over(congress, suggestions)
    )


def hand_over_list_of(congress: Congress, reference: str) -> HandOverList | None:
    """The list of everything that was assigned on one day (20260330); None if nothing was."""
    try:
        day = date.fromisoformat(reference)
    except ValueError:
        return None
    assigned = Suggestion.objects.filter(congress=congress, clock_from=day, handlings__leads=True).distinct()
    rows = assigned.prefetch_related("signers__mandate__deputy", "handlings__department").order_by(
        Natural("series"), "number"
    )
    return replace(hand_over_list(congress, rows), made_on=day) if rows and reference == f"{day:%Y%m%d}" else None


def hand_over_notice(congress: Congress, day: date) -> HandOverNotice:
    """代表建议交办通知: the notice to handling units, listing everything assigned on one day."""
    found = Suggestion.objects.filter(congress=congress, clock_from=day, state__in=WITH_THE_DEPARTMENT)
    rows = found.prefetch_related("signers__mandate__deputy", "handlings__department").order_by(
        Natural("series"), "number"
    )
    return HandOverNotice(round=facts_of_office(congress, day.year), made_on=day, rows=_handed_over(congress, rows))


def _handed_over(congress: Congress, suggestions: Iterable[Suggestion]) -> tuple[HandOverRow, ...]:
    book = RuleBook(congress.pk)
    return tuple(
        HandOverRow(
            suggestion_number=str(one.number),
            title=one.title,
            names=_names(one.signers.all()),
            lead=_lead(one),
            others="、".join(each.department.name for each in one.handlings.all() if not each.leads),
            due_on=due_on(one, book.on(one.clock_from)),
        )
        for one in suggestions
    )


def hand_over_files(congress: Congress, suggestions: Iterable[Suggestion]) -> bytes:
    """A zip with one folder per unit, containing the list to sign and its suggestion forms."""
    folders: dict[str, list[Suggestion]] = {}
    for one in suggestions:
        folders.setdefault(_lead(one), []).append(one)
    parts = []
    names = distinct_names([(safe_stem(department),) for department in folders])
    for folder, its in zip(names, folders.values(), strict=True):
        papers: dict[str, Paper] = {"00-交办清单": hand_over_list(congress, its)}
        papers |= {f"{one.number:03d}-{one.title}": suggestion_sheet(one) for one in its}
        parts += [
            (f"{folder}/{safe_name(name, ending='docx')}", RENDER_FOR_OFFICE.answer(congress, paper))
            for name, paper in papers.items()
        ]
    return zipping.pack(parts, compress=False)


def _about(one: Suggestion, year: int | None = None) -> dict[str, Any]:
    signers = tuple(
        SignerRow(
            name=each.mandate.distinct_name,
            group=each.mandate.group.name if each.mandate.group else "",
            phone=each.mandate.deputy.phone,
        )
        for each in signers_of(one)
        if not each.by_merger
    )
    return {
        "round": facts_of_office(one.congress, year or timezone.localdate().year),
        "title": one.title,
        "series": one.series,
        "suggestion_number": str(one.number or ""),
        "signers": signers,
    }


def _names(signers: Iterable[Signer]) -> str:
    return "、".join(each.mandate.distinct_name for each in signers if not each.by_merger)


def _lead(one: Suggestion) -> str:
    return next((each.department.name for each in one.handlings.all() if each.leads), "")


def _paragraphs(text: str) -> tuple[str, ...]:
    return tuple(line.strip() for line in text.splitlines() if line.strip())
