"""Saving a session's list in one go, and taking it back.

It writes what `record_paper`, `accept` and `hand_over` write, each on its day, but with a few statements for all
rows and one notification for each person. A test compares the two ways.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.core.files.base import ContentFile
from django.db import IntegrityError
from django.db.models import ProtectedError, Q
from django.urls import reverse
from django.utils import timezone

from evaluation.base.cases.models import Case, CaseText, Step
from evaluation.base.core import todos
from evaluation.base.core.forms.scans import read_scan
from evaluation.base.core.free_text.search import pairs_of
from evaluation.base.core.models import Notice, Recording, Scan
from evaluation.base.core.notices import announce
from evaluation.base.core.recording import (
    about_rows,
    happened_at,
    happened_on,
    recording,
    save_scans,
    withdraw_recordings,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Department, Deputy, Membership
from evaluation.base.roster.saving.undoing import Removal
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.models import Record
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.office import credit_key_signers
from evaluation.work.suggestion.actions.outcomes import check_outcomes_untouched, save_outcomes, undo_outcomes
from evaluation.work.suggestion.actions.raisers import source
from evaluation.work.suggestion.actions.taking_back import worked_with
from evaluation.work.suggestion.errors import NumberTaken, StillReferredTo
from evaluation.work.suggestion.intake.checking import ListedSuggestion
from evaluation.work.suggestion.intake.outcomes import Outcome
from evaluation.work.suggestion.intake.texts import parts_of
from evaluation.work.suggestion.models import Handling, IntakeFile, Signer, Suggestion
from evaluation.work.suggestion.queries import word_of
from evaluation.work.suggestion.series import between_after
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import ACCEPT, HAND_OVER, IMPORT, SIGN, SUBMIT, WRITE
from evaluation.work.suggestion.wording import ASSIGNED_FROM_LIST, RECORDED_FROM_LIST

Saved = list[tuple[Suggestion, ListedSuggestion]]


@action(IMPORT)
def import_list(
    *,
    congress: Congress,
    by: Membership,
    series: str,
    rows: Sequence[ListedSuggestion],
    updates: Sequence[tuple[Suggestion, Outcome]] = (),
    keys: Sequence[tuple[Suggestion, str, str]] = (),
) -> Logged[dict[str, Any]]:
    """Save checked rows, all or none. Returns what `undo_list` needs. Raises NumberTaken.

    `updates` are the replies and ratings of suggestions that were saved before, `keys` their supervision and
    supervisor.
    """
    known = {unit.name: unit for unit in Department.objects.filter(congress=congress)}
    names = dict.fromkeys(name for row in rows for name in row.units if name not in known)
    added = Department.objects.bulk_create(Department(congress=congress, name=name) for name in names)
    units = known | {unit.name: unit for unit in added}
    saved = [(_suggestion(congress, series, row), row) for row in rows]
    ids = [suggestion.pk for suggestion, _row in saved]
    for day in {row.raised_on for row in rows}:
        raised = [suggestion.pk for suggestion, row in saved if row.raised_on == day]
        Case.objects.filter(pk__in=raised).update(made_at=happened_at(recording(by, on=day)))
    _sign(saved, by)
    Handling.objects.bulk_create(
        Handling(suggestion=suggestion, department=units[name], leads=not place)
        for suggestion, row in saved
        for place, name in enumerate(row.units if row.handed_over_on else ())
    )
    CaseText.objects.bulk_create(CaseText(case=suggestion, pairs=_pairs(suggestion, row)) for suggestion, row in saved)
    last_step = _write_history(saved, by)
    todos.refresh(Suggestion, ids)
    if outcomes := [(suggestion, row.outcome) for suggestion, row in saved if row.outcome]:
        last_step = save_outcomes(outcomes, by)[-1]["steps"][-1]
    tell_listed(saved, units, by)
    undo: dict[str, Any] = {"suggestions": ids, "units": [unit.pk for unit in added], "last_step": last_step}
    undo["updates"] = save_outcomes(updates, by) if updates else []
    new_keys = [(suggestion, row.supervision, row.supervisor) for suggestion, row in saved if row.supervision]
    undo["keys"] = _mark_keys([*new_keys, *keys], by)
    return Logged(undo, {"series": series, "count": len(ids)})


def _suggestion(congress: Congress, series: str, row: ListedSuggestion) -> Suggestion:
    texts = IntakeFile.objects.filter(pk__in=row.files).exclude(text="").values_list("text", flat=True)
    situation, proposal = row.parts or parts_of("\n".join(texts) or row.text, row.title)
    try:
        return Suggestion.objects.create(
            congress=congress,
            term=row.mandates[0].term,
            title=clean_text(row.title, 100),
            situation=situation,
            proposal=proposal,
            series=between_after(series) if row.is_between_sessions else series,
            number=row.number,
            accepted_on=row.accepted_on,
            field=row.area,
            reply_by=row.reply_by,
            state=State.HANDED_OVER if row.handed_over_on else State.NUMBERED,
            clock_from=row.handed_over_on or row.raised_on,
            listed_units="" if row.handed_over_on else "\n".join(row.units),
        )
    except IntegrityError:  # a colleague took it since the preview
        raise NumberTaken(number=row.number) from None


def _sign(saved: Saved, by: Membership) -> None:
    signed_at = {day: happened_at(recording(by, on=day)) for day in {row.raised_on for _suggestion, row in saved}}
    signers = [
        (Signer(suggestion=suggestion, mandate=mandate, leads=not place, signed_at=signed_at[row.raised_on]), row)
        for suggestion, row in saved
        for place, mandate in enumerate(row.mandates)
    ]
    Signer.objects.bulk_create(signer for signer, _row in signers)
    records.record_many(
        records.Automatic(
            signer.mandate,
            DutyKind.SUGGESTION,
            row.raised_on,
            signer.suggestion.title,
            source(signer),
            Part.LEAD if signer.leads else Part.CO_SIGNER,
        )
        for signer, row in signers
    )


def _mark_keys(keys: Sequence[tuple[Suggestion, str, str]], by: Membership) -> list[tuple[int, str, str]]:
    """As `name_key`, on the day of acceptance. Returns the ID, supervision and supervisor of each that was marked."""
    marked = []
    for suggestion, supervision, supervisor in keys:
        unmarked = Suggestion.objects.filter(pk=suggestion.pk, supervision="")
        if unmarked.update(supervision=supervision, supervisor=supervisor):
            credit_key_signers(suggestion, suggestion.accepted_on or happened_on(by))
            marked.append((suggestion.pk, supervision, supervisor))
    return marked


def _unmark_keys(marked: Sequence[tuple[int, str, str]]) -> None:
    """One whose supervision somebody has changed since stays a key suggestion."""
    for pk, supervision, supervisor in marked:
        as_marked = Suggestion.objects.filter(pk=pk, supervision=supervision, supervisor=supervisor)
        if as_marked.update(supervision="", supervisor=""):
            records.take_back(f"{source(signer)}:key" for signer in Signer.objects.filter(suggestion=pk))


def _pairs(suggestion: Suggestion, row: ListedSuggestion) -> str:
    own = [
        suggestion.title,
        suggestion.situation,
        suggestion.proposal,
        str(row.number),
        word_of(suggestion.congress_id),
    ]
    names = [mandate.deputy.name for mandate in row.mandates]
    return pairs_of(*own, *names, *(row.units if row.handed_over_on else ()))


def _events(row: ListedSuggestion) -> Iterator[tuple[str, date, Deputy | None, str]]:
    """Action, day, for whom it is recorded, and the step's words."""
    yield from ((SIGN.name, row.raised_on, mandate.deputy, "") for mandate in row.mandates[1:])
    yield SUBMIT.name, row.raised_on, row.mandates[0].deputy, row.as_written
    yield ACCEPT.name, row.accepted_on, None, ""
    if row.handed_over_on:
        yield HAND_OVER.name, row.handed_over_on, None, join_words(row.units)


def _write_history(saved: Saved, by: Membership) -> int:
    """Each step has its recording, so that a signer can dispute it. Returns the key of the last step."""
    entries, steps, sheets = [], [], []
    for suggestion, row in saved:
        for name, day, deputy, words in _events(row):
            entry = Recording(
                congress_id=by.congress_id,
                action=WRITE.name if name == SUBMIT.name else name,
                target_type="suggestion.suggestion",
                target_id=suggestion.pk,
                happened_on=day,
                entered_by=by,
                deputy=deputy,
                owner_name=deputy.distinct_name if deputy else "",
            )
            at = happened_at(recording(by, on=day))
            entries.append(entry)
            steps.append(Step(case=suggestion, by=by, action=name, words=words, at=at, recording=entry))
            sheets += [(entry, row)] if name == SUBMIT.name and (row.files or row.scans) else []
    Recording.objects.bulk_create(entries)
    Step.objects.bulk_create(steps)
    for entry, row in sheets:
        save_scans(entry, row.scans)
        save_files(entry, row.files)
    return max((step.pk for step in steps), default=0)


def save_files(entry: Recording, files: Sequence[int]) -> None:
    for file in IntakeFile.objects.filter(pk__in=files):
        with suppress(ValidationError):  # neither a document nor a picture, as the preview said
            save_scans(entry, [read_scan(ContentFile(bytes(file.data), file.name))])


def tell_listed(saved: Saved, units: dict[str, Department], by: Membership) -> None:
    """Not outward: these things happened long ago, and calls about them would cost more than entering them."""
    if not saved:
        return
    members = Membership.objects.filter(congress=by.congress_id, ended_at=None)
    deputies = {mandate.deputy_id for _suggestion, row in saved for mandate in row.mandates}
    assigned = {
        units[name] for _suggestion, row in saved if row.handed_over_on and not row.outcome for name in row.units
    }
    for text, people in (
        (RECORDED_FROM_LIST, members.filter(deputy__in=deputies)),
        (ASSIGNED_FROM_LIST, members.filter(department__in=assigned)),
    ):
        announce(
            congress_id=by.congress_id,
            to=set(people.values_list("user", flat=True)),
            text=text,
            key=f"suggestion:{saved[0][0].pk}:listed",
            facts={"series": saved[0][0].series},
            link=reverse("suggestions"),
            outward=False,
        )


def check_list_untouched(undo: dict[str, Any]) -> None:
    """Raise ImportBuiltOn, naming the first suggestion that somebody has worked with."""
    check_outcomes_untouched(undo.get("updates", ()))
    changed = Step.objects.filter(case__in=undo["suggestions"], pk__gt=undo["last_step"]).values("case")
    used = Q(pk__in=changed) | Q(approval__isnull=False) | Q(merged__isnull=False)
    if first := Suggestion.objects.filter(used, pk__in=undo["suggestions"]).order_by("number").first():
        raise worked_with(first)


def undo_list(undo: dict[str, Any], by: Membership) -> None:
    """Call in a transaction. Raises ImportBuiltOn once anybody has worked with one of the suggestions."""
    ids = undo["suggestions"]
    made = Suggestion.objects.filter(pk__in=ids)
    list(made.select_for_update(of=("self",)).values_list("pk"))
    check_list_untouched(undo)
    undo_outcomes(undo.get("updates", ()))
    _unmark_keys(undo.get("keys", ()))
    if not ids:
        return
    records.take_back(source(signer) for signer in Signer.objects.filter(suggestion__in=ids))
    withdraw_recordings(Recording.objects.filter(about_rows(made), withdrawn_at=None))
    Notice.objects.filter(congress=by.congress_id, about=f"suggestion:{ids[0]}:listed").delete()
    made.delete()
    todos.refresh(Suggestion, ids)
    remove_unused_units(undo["units"])


def remove_unused_units(ids: Sequence[int]) -> None:
    for unit in Department.objects.filter(pk__in=ids, memberships=None):
        with suppress(ProtectedError):  # it has other work by now
            unit.delete()


def remove_listed(ids: Sequence[int], removal: Removal) -> None:
    """As `undo_list`, for the rows that a corrected list lacks. Raises StillReferredTo."""
    listed = Suggestion.objects.filter(pk__in=ids)
    sources = [source(signer) + mark for signer in Signer.objects.filter(suggestion__in=ids) for mark in ("", ":key")]
    removal.keep(Record.objects.filter(source__in=sources))
    records.take_back(sources)
    recordings = Recording.objects.filter(about_rows(listed), withdrawn_at=None)
    removal.delete(Scan.objects.filter(recording__in=recordings))
    removal.update(recordings, withdrawn_at=timezone.now())
    try:
        removal.delete(listed)
    except ProtectedError:
        raise StillReferredTo from None
