"""Saving what a corrected list changes in stored suggestions. Only a step that differs is recorded anew."""

from collections.abc import Sequence
from copy import copy
from datetime import date, datetime
from typing import Any

from django.db import IntegrityError
from django.db.models import Max, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.cases.changes import Change
from evaluation.base.cases.models import Case, CaseText, Promise, Step
from evaluation.base.cases.states import Outcome as PromiseOutcome
from evaluation.base.core.models import Recording, Scan
from evaluation.base.core.recording import about_rows, happened_at, recording
from evaluation.base.core.texts import clean_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Department, Mandate, Membership
from evaluation.base.roster.saving.undoing import Removal
from evaluation.work.duty.kinds import DutyKind, Part
from evaluation.work.duty.models import Record
from evaluation.work.duty.records import adding as records
from evaluation.work.suggestion.actions.common import update_search_index
from evaluation.work.suggestion.actions.importing import save_files, tell_listed
from evaluation.work.suggestion.actions.office import hand_over, take_back
from evaluation.work.suggestion.actions.outcomes import reply_values
from evaluation.work.suggestion.actions.raisers import go_on, source
from evaluation.work.suggestion.actions.taking_back import worked_with
from evaluation.work.suggestion.deadlines import reply_due
from evaluation.work.suggestion.errors import NumberTaken
from evaluation.work.suggestion.history import record_sources
from evaluation.work.suggestion.intake.checking import ListedSuggestion
from evaluation.work.suggestion.intake.corrections import Correction
from evaluation.work.suggestion.intake.outcomes import Outcome
from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.privacy import title_on_record
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.transitions import (
    ACCEPT,
    ANSWER,
    CLOSE_RATING,
    HAND_OVER,
    HANDLE_AGAIN,
    RATE,
    SIGN,
    SUBMIT,
)


def _parts(ids: Sequence[int]) -> dict[str, QuerySet[Any]]:
    """Return the rows of these suggestions that a correction may add to."""
    recordings = Recording.objects.filter(about_rows(Suggestion.objects.filter(pk__in=ids)), withdrawn_at=None)
    return {
        "steps": Step.objects.filter(case__in=ids),
        "signers": Signer.objects.filter(suggestion__in=ids),
        "handlings": Handling.objects.filter(suggestion__in=ids),
        "promises": Promise.objects.filter(case__in=ids),
        "scans": Scan.objects.filter(recording__in=recordings),
        "recordings": recordings,
    }


def save_corrections(corrections: Sequence[Correction], removal: Removal, by: Membership) -> dict[str, list[int]]:
    """Call in a transaction. `removal` keeps the rows as they were; the result names those that were added.

    Raises NumberTaken.
    """
    ids = [correction.stored.suggestion.pk for correction in corrections]
    parts, suggestions = _parts(ids), Suggestion.objects.filter(pk__in=ids)
    for rows in (
        Case.objects.filter(pk__in=ids),
        suggestions,
        CaseText.objects.filter(case__in=ids),
        *(rows for name, rows in parts.items() if name != "recordings"),
        Reply.objects.filter(suggestion__in=ids),
        Rating.objects.filter(signer__suggestion__in=ids),
    ):
        removal.keep(rows)
    parts["units"] = Department.objects.filter(congress=by.congress_id)
    before = {name: set(rows.values_list("pk", flat=True)) for name, rows in parts.items()}
    suggestions.update(number=None)  # two may change places
    joined = [_Corrector(correction, removal, by).save() for correction in corrections]
    tell_listed(joined, {unit.name: unit for unit in parts["units"].all()}, by)
    return {name: sorted(set(rows.values_list("pk", flat=True)) - before[name]) for name, rows in parts.items()}


def last_steps(ids: Sequence[int]) -> dict[str, int]:
    """Return what `check_corrections_untouched` needs."""
    steps = Step.objects.filter(case__in=ids).order_by().values_list("case").annotate(Max("pk"))
    return {str(case): step for case, step in steps}


def check_corrections_untouched(last: dict[str, int]) -> None:
    """Raise ImportBuiltOn, naming the first corrected suggestion that has other steps now, or was made public."""
    suggestions = Suggestion.objects.filter(pk__in=last).annotate(last=Max("steps"), reviewed=Max("approval"))
    for suggestion in suggestions.order_by("number"):
        if suggestion.last != last[str(suggestion.pk)] or suggestion.reviewed:
            raise worked_with(suggestion)


def remove_added(ids: Sequence[int], added: dict[str, list[int]]) -> None:
    """Take away what `save_corrections` added, so that the kept rows can be put back."""
    suggestions, parts = Suggestion.objects.filter(pk__in=ids), _parts(ids)
    records.take_back(key for suggestion in suggestions for key in record_sources(suggestion))
    recordings = parts.pop("recordings")
    for name, rows in parts.items():
        rows.filter(pk__in=added[name]).delete()
    recordings.filter(pk__in=added["recordings"]).update(withdrawn_at=timezone.now())
    suggestions.update(number=None)


def _owner(mandate: Mandate) -> dict[str, Any]:
    return {"deputy_id": mandate.deputy_id, "owner_name": mandate.deputy.distinct_name}


class _Corrector:
    def __init__(self, correction: Correction, removal: Removal, by: Membership) -> None:
        self.correction, self.removal, self.by = correction, removal, by
        self.before, self.saved = correction.stored.particulars, correction.saved
        self.suggestion = Suggestion.objects.get(pk=correction.stored.suggestion.pk)
        self.steps = self.suggestion.steps.select_related("recording")

    def save(self) -> tuple[Suggestion, ListedSuggestion]:
        """Return the suggestion with the deputies and units that are new to it."""
        suggestion, before, saved = self.suggestion, self.before, self.saved
        self._fields()
        self._signers()
        self._duty_records()
        self._history()
        if not self.correction.reassigns:
            self._assignment()
        if self.correction.reply:
            self._reply(self.correction.reply)
        if self.correction.rating:
            self._rating(self.correction.rating)
        try:
            suggestion.save()
        except IntegrityError:  # a colleague took it since the preview
            raise NumberTaken(number=suggestion.number) from None
        if self.correction.reassigns and saved.handed_over_on:
            self._reassign(saved.handed_over_on)
        if (self.correction.reply or self.correction.rating) and suggestion.state != State.ANSWERED:
            go_on(suggestion)
        update_search_index(suggestion)
        units = [name for name in saved.units if name not in before.units or not before.handed_over_on]
        is_told = suggestion.turn or self.correction.reassigns
        return suggestion, ListedSuggestion(
            self.correction.number,
            saved.title,
            [each for each in saved.mandates if each not in before.mandates],
            saved.raised_on,
            saved.accepted_on,
            None if is_told else saved.handed_over_on,
            units,
        )

    def _at(self, day: date) -> datetime:
        return happened_at(recording(self.by, on=day))

    def _new_recording(self, action: str, day: date, **owner: Any) -> Recording:
        return Recording.objects.create(
            congress_id=self.by.congress_id,
            action=action,
            target_type="suggestion.suggestion",
            target_id=self.suggestion.pk,
            happened_on=day,
            entered_by=self.by,
            **owner,
        )

    def _withdraw(self, entry: Recording) -> None:
        self.removal.update(Recording.objects.filter(pk=entry.pk), withdrawn_at=timezone.now())

    def _record_anew(self, step: Step, day: date | None = None, words: str | None = None, **owner: Any) -> None:
        """Give a step a new recording and withdraw the mistaken one. It keeps its place and its scans."""
        if (mistaken := step.recording) is None:
            return
        owner = {name: getattr(mistaken, name) for name in ("deputy_id", "department_id", "owner_name")} | owner
        step.recording = self._new_recording(mistaken.action, day or mistaken.happened_on, **owner)
        step.at = self._at(day) if day and day != mistaken.happened_on else step.at
        step.by, step.words = self.by, step.words if words is None else words
        step.save()
        Scan.objects.filter(recording=mistaken).update(recording=step.recording)
        self._withdraw(mistaken)

    def _fields(self) -> None:
        suggestion, before, saved = self.suggestion, self.before, self.saved
        suggestion.number, suggestion.title, suggestion.field = self.correction.number, saved.title, saved.area
        suggestion.situation, suggestion.proposal = saved.parts
        suggestion.reply_by = saved.reply_by
        if saved.accepted_on != before.accepted_on:
            suggestion.accepted_on = saved.accepted_on
        if saved.raised_on != before.raised_on:
            suggestion.made_at, suggestion.term = self._at(saved.raised_on), saved.mandates[0].term
            suggestion.signers.filter(by_merger=False).update(signed_at=suggestion.made_at)
            suggestion.clock_from = suggestion.clock_from if before.handed_over_on else saved.raised_on
        if not saved.is_key:
            suggestion.supervision = suggestion.supervisor = ""

    def _signers(self) -> None:
        """A list's ratings are those of whoever leads."""
        suggestion = self.suggestion
        stored = suggestion.signers.filter(by_merger=False)
        leaving = {(signer.mandate_id, signer.leads): signer.pk for signer in stored}
        joining = [
            Signer(suggestion=suggestion, mandate=mandate, leads=not place, signed_at=suggestion.made_at)
            for place, mandate in enumerate(self.saved.mandates)
            if leaving.pop((mandate.pk, not place), None) is None
        ]
        ratings = list(Rating.objects.filter(signer__in=leaving.values(), signer__leads=True))
        stored.filter(pk__in=leaving.values()).delete()
        Signer.objects.bulk_create(joining)
        for rating in ratings:
            rating.signer = joining[0]
            rating.save_base(raw=True)  # with its ID and its day

    def _duty_records(self) -> None:
        """Those who still sign keep their records."""
        suggestion, before, saved = self.suggestion, self.before, self.saved
        signers = {
            mandate: source(Signer(suggestion=suggestion, mandate=mandate))
            for mandate in (*before.mandates, *saved.mandates)
        }
        sources = {key + mark for key in signers.values() for mark in ("", ":key")}
        credited = Record.objects.filter(source__in={*sources, *record_sources(suggestion)})
        self.removal.keep(credited)
        kinds = [(DutyKind.SUGGESTION, "", saved.raised_on)]
        if saved.is_key:
            day = credited.filter(kind=DutyKind.KEY_SUGGESTION).values_list("day", flat=True).first()
            kinds.append(
                (DutyKind.KEY_SUGGESTION, ":key", day if day and day != before.accepted_on else saved.accepted_on)
            )
        title = title_on_record(suggestion)
        due = [
            records.Automatic(
                mandate, kind, day, title, signers[mandate] + mark, Part.CO_SIGNER if place else Part.LEAD
            )
            for place, mandate in enumerate(saved.mandates)
            for kind, mark, day in kinds
        ]
        records.take_back(sources - {entry.source for entry in due})
        records.record_many(due)

    def _history(self) -> None:
        before, saved, known, stored = self.before, self.saved, self.correction.known, self.correction.stored
        is_redated, has_new_lead = saved.raised_on != before.raised_on, saved.mandates[0] != before.mandates[0]
        if is_redated or saved.mandates != before.mandates:
            self._signatures()
        submission = self.steps.filter(action=SUBMIT.name).last()
        if submission and (
            is_redated or has_new_lead or (saved.mandates != before.mandates and submission.words != known.as_written)
        ):
            self._record_anew(submission, saved.raised_on, known.as_written, **_owner(saved.mandates[0]))
        if submission and submission.recording and known.files and (saved.parts != before.parts or not stored.scans):
            Scan.objects.filter(recording=submission.recording).delete()
            save_files(submission.recording, known.files)
        for step in self.steps.filter(action=ACCEPT.name) if saved.accepted_on != before.accepted_on else ():
            self._record_anew(step, saved.accepted_on)
        for step in self.steps.filter(action=RATE.name) if has_new_lead else ():
            if step not in stored.by_hand:
                self._record_anew(step, **_owner(saved.mandates[0]))

    def _signatures(self) -> None:
        """A further co-signer gets a recording but no step, which would stand after all the handling."""
        day, joining = self.saved.raised_on, {mandate.deputy_id: mandate for mandate in self.saved.mandates[1:]}
        about = about_rows(Suggestion.objects.filter(pk=self.suggestion.pk))
        entries = Recording.objects.filter(about, action=SIGN.name, withdrawn_at=None)
        mistaken = [each for each in entries if each.happened_on != day or not joining.pop(each.deputy_id or 0, None)]
        for entry in mistaken:
            step = self.steps.filter(recording=entry).first()
            if step and joining:
                self._record_anew(step, day, **_owner(joining.pop(next(iter(joining)))))
            else:
                self.steps.filter(recording=entry).delete()
                self._withdraw(entry)
        for mandate in joining.values():
            self._new_recording(SIGN.name, day, **_owner(mandate))

    def _assignment(self) -> None:
        suggestion, before, saved = self.suggestion, self.before, self.saved
        day, is_same = (
            saved.handed_over_on,
            (saved.units, saved.handed_over_on) == (before.units, before.handed_over_on),
        )
        if day is None:
            suggestion.listed_units = suggestion.listed_units if is_same else "\n".join(saved.units)
            return
        if before.handed_over_on is None or saved.units != before.units:
            self._units()
        if before.handed_over_on is None:
            suggestion.state, suggestion.listed_units = State.HANDED_OVER, ""
            Step.objects.create(
                case=suggestion,
                by=self.by,
                action=HAND_OVER.name,
                words=join_words(saved.units),
                at=self._at(day),
                recording=self._new_recording(HAND_OVER.name, day),
            )
        elif not is_same:
            self._record_anew(self.steps.filter(action=HAND_OVER.name).latest("pk"), day, join_words(saved.units))
        if (day, saved.reply_by) != (before.handed_over_on, before.reply_by):
            assigned = copy(suggestion) if suggestion.turn else suggestion
            assigned.clock_from, assigned.turn = day, 0
            suggestion.replies.filter(turn=1).update(due_on=reply_due(assigned, rules_of(assigned)))

    def _departments(self) -> list[Department]:
        congress = self.by.congress_id
        return [Department.objects.get_or_create(congress_id=congress, name=name)[0] for name in self.saved.units]

    def _reassign(self, day: date) -> None:
        (lead, *others), by = self._departments(), recording(self.by, on=day)
        take_back(suggestion=self.suggestion, by=by, reason=_("The corrected list names another unit."))
        hand_over(suggestion=self.suggestion, by=by, lead=lead, others=others)

    def _units(self) -> None:
        suggestion, units = self.suggestion, self._departments()
        suggestion.handlings.all().delete()
        Handling.objects.bulk_create(
            Handling(suggestion=suggestion, department=unit, leads=unit is units[0]) for unit in units
        )
        suggestion.replies.update(department=units[0])
        suggestion.promises.update(department=units[0])
        for step in self.steps.filter(action=ANSWER.name).exclude(recording__department=units[0]):
            self._record_anew(step, department_id=units[0].pk, owner_name=units[0].name)

    def _reply(self, outcome: Outcome) -> None:
        suggestion, day = self.suggestion, outcome.replied_on
        step, reply = self.steps.filter(action=ANSWER.name).latest("pk"), suggestion.replies.get(turn=suggestion.turn)
        mistaken_day, values = timezone.localdate(reply.made_at), reply_values(outcome)
        promised = suggestion.promises.filter(outcome=PromiseOutcome.OPEN)
        if not outcome.due_on:
            promised.delete()
        elif not promised.exists():
            promise = Promise.objects.create(case=suggestion, due_on=outcome.due_on, department=reply.department)
            step.changes = step.changes and [*step.changes, Change("cases.promise", promise.pk, None, {})]
        self._record_anew(step, day)
        promised.update(text=values["promise"], due_on=outcome.due_on, made_at=step.at)
        suggestion.replies.filter(pk=reply.pk).update(by=self.by, made_at=step.at, **values)
        if day != mistaken_day:
            suggestion.clock_from = day
            suggestion.promises.filter(outcome=PromiseOutcome.REPLACED, settled_on=mistaken_day).update(settled_on=day)
            sent_back = self.steps.filter(action=HANDLE_AGAIN.name, recording__happened_on=mistaken_day).last()
            if sent_back and sent_back not in self.correction.stored.by_hand:  # the list gave it no day of its own
                self._record_anew(sent_back, day)

    def _rating(self, outcome: Outcome) -> None:
        step, reason = self.steps.filter(action=RATE.name).latest("pk"), clean_text(outcome.reason, 300)
        self._record_anew(step, outcome.rated_on, reason)
        Rating.objects.filter(signer__suggestion=self.suggestion, signer__leads=True, turn=self.suggestion.turn).update(
            process=outcome.process, result=outcome.result, reason=reason, made_at=step.at
        )
        closing = self.steps.filter(action=CLOSE_RATING.name, pk__gt=step.pk)
        for closed in closing.exclude(recording__happened_on=timezone.localdate(step.at)):
            self._record_anew(closed, outcome.rated_on)
