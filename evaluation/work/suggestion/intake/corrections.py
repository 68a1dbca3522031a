"""The suggestions that earlier lists of a session left, beside a corrected list.

A row is the suggestion with its number. Each field and step is compared by itself: what a list recorded is corrected,
what was recorded by hand stays, and an empty cell says nothing. A unit that has begun but not replied has the
suggestion recalled. A `Correction` is both shown and saved.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from copy import copy
from dataclasses import dataclass, field
from datetime import date
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.cases.models import Step
from evaluation.base.cases.taking_back import changes_of, standing_steps
from evaluation.base.core.models import Recording, Scan
from evaluation.base.core.recording import about_rows
from evaluation.base.core.texts import clean_text
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.base.roster.importing.differences import Differences, Row
from evaluation.base.roster.importing.replacing import History
from evaluation.base.roster.models import Mandate
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.records import Record
from evaluation.work.suggestion.intake.checking import KnownRow, ListCheck
from evaluation.work.suggestion.intake.differences import cells_of_rating, cells_of_reply
from evaluation.work.suggestion.intake.outcomes import Outcome
from evaluation.work.suggestion.intake.texts import parts_of
from evaluation.work.suggestion.models import Handling, IntakeFile, Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.rules import AnswerClass
from evaluation.work.suggestion.states import ACCEPTED, Satisfaction, State
from evaluation.work.suggestion.transitions import (
    ACCEPT,
    ANSWER,
    CONFINE,
    HAND_OVER,
    NAME_KEY,
    RATE,
    RECEIVE,
    TAKE_BACK,
)
from evaluation.work.suggestion.wording import STEPS

ALIKE = 0.6  # of two titles, for one to be a correction of the other
_MARKS = {NAME_KEY.name, CONFINE.name}  # steps that rest on nothing that a list says
_RATING_COLUMNS = {"process", "result", "reason", "rated_on"}


class Particulars(NamedTuple):
    """What a list says of a suggestion, its reply apart."""

    title: str
    mandates: tuple[Mandate, ...]
    raised_on: date
    accepted_on: date
    handed_over_on: date | None
    units: tuple[str, ...]
    area: str
    is_key: bool
    parts: tuple[str, str] = ("", "")
    reply_by: date | None = None


class StoredSuggestion(NamedTuple):
    suggestion: Suggestion
    particulars: Particulars
    scans: list[Scan]
    steps: Sequence[Step] = ()  # without those that were taken back
    by_hand: Sequence[Step] = ()  # those of them that no list recorded
    raters: Collection[int] = ()  # mandates
    is_merged: bool = False  # with another, in either direction
    is_fixed: bool = False  # reviewed for the public, or withdrawn

    def steps_named(self, action: str) -> list[Step]:
        return [step for step in self.steps if step.action == action]


@dataclass(slots=True)
class Correction:
    """What a row changes. `reply` and `rating` take the place of the latest; `left_out` is what differs but stays."""

    stored: StoredSuggestion
    known: KnownRow
    said: Particulars
    saved: Particulars
    reply: Outcome | None = None
    rating: Outcome | None = None
    corrected: list[str] = field(default_factory=list)
    left_out: list[str] = field(default_factory=list)
    reassigns: bool = False

    @property
    def number(self) -> Any:
        return self.known.record.values["number"]

    @property
    def changes_anything(self) -> bool:
        is_same = (self.number, self.saved) == (self.stored.suggestion.number, self.stored.particulars)
        return bool(self.reply or self.rating or not is_same)


class ListComparison:
    def __init__(self, checking: ListCheck, history: History) -> None:
        self.checking = checking
        self._made = {pk: (owner, done.undo) for done, owner in history for pk in done.undo.get("suggestions", ())}
        updates = (update for done, _owner in history for update in done.undo.get("updates", ()))
        self._added = {step for update in updates for step in update["steps"]}
        self._added.update(step for done, _owner in history for step in done.undo.get("steps", ()))
        rows = Suggestion.objects.filter(pk__in=[each.pk for each in checking.taken.values() if each.pk in self._made])
        self.stored = self._stored(rows)
        self._gone_on = self._worked_with(rows)

    def _stored(self, rows: QuerySet[Suggestion]) -> dict[int, StoredSuggestion]:
        signers, units, scans, steps, raters = (defaultdict[int, list[Any]](list) for _table in range(5))
        own = Signer.objects.filter(suggestion__in=rows, by_merger=False).select_related("mandate__deputy")
        for signer in own.order_by("-leads", "mandate"):
            signers[signer.suggestion_id].append(signer.mandate)
        for pk, name in Handling.objects.filter(suggestion__in=rows).values_list("suggestion", "department__name"):
            units[pk].append(name)
        recordings = Recording.objects.filter(about_rows(rows), withdrawn_at=None)
        for scan in Scan.objects.filter(recording__in=recordings).select_related("recording"):
            scans[scan.recording.target_id].append(scan)
        for step in standing_steps().filter(case__in=rows.values("pk")):
            steps[step.case_id].append(step)
        ratings = Rating.objects.filter(signer__suggestion__in=rows)
        for pk, mandate in ratings.values_list("signer__suggestion", "signer__mandate"):
            raters[pk].append(mandate)
        merged = set(rows.filter(Q(merged__isnull=False) | Q(merged_into__isnull=False)).values_list("pk", flat=True))
        fixed = set(rows.filter(Q(approval__isnull=False) | ~Q(state__in=ACCEPTED)).values_list("pk", flat=True))
        stored = {}
        for each in rows.order_by("number"):
            pk, raised_on = each.pk, timezone.localdate(each.made_at)
            names = units[pk] or each.listed_units.splitlines()
            assigned = [timezone.localdate(step.at) for step in steps[pk] if step.action == HAND_OVER.name]
            particulars = Particulars(
                each.title,
                tuple(signers[pk]),
                raised_on,
                each.accepted_on or raised_on,
                assigned[-1] if assigned else None,
                (*names[:1], *sorted(names[1:])),
                each.field,
                bool(each.supervision),
                (each.situation, each.proposal),
                each.reply_by,
            )
            last_listed = self._made[pk][1]["last_step"]
            by_hand = [step for step in steps[pk] if step.pk > last_listed and step.pk not in self._added]
            stored[pk] = StoredSuggestion(
                each, particulars, scans[pk], steps[pk], by_hand, raters[pk], pk in merged, pk in fixed
            )
        return stored

    def _worked_with(self, rows: QuerySet[Suggestion]) -> set[int]:
        """Return those that are kept even if the list lacks them."""
        steps = Step.objects.filter(case__in=rows.values("pk")).values_list("pk", "case", "action")
        later = ((step, case, action) for step, case, action in steps if step > self._made[case][1]["last_step"])
        disputed = Recording.objects.filter(about_rows(rows)).exclude(dispute="").values("target_id")
        used = Q(approval__isnull=False) | Q(merged__isnull=False) | Q(photos__isnull=False) | Q(pk__in=disputed)
        return {
            *(case for step, case, action in later if not (action == HAND_OVER.name and step in self._added)),
            *rows.filter(used).values_list("pk", flat=True),
        }

    def rows(self) -> list[Row]:
        """Return the stored rows, each with the import that has it."""
        stored = []
        for pk, each in self.stored.items():
            row = _row(each.suggestion.number, each.particulars, each)
            row.imported, row.stays = self._made[pk][0], _("Its handling has gone on") * (pk in self._gone_on)
            stored.append(row)
        return stored


def pair_rows(checking: ListCheck, stored: Collection[StoredSuggestion]) -> dict[int, StoredSuggestion]:
    """Return, by row, the suggestion that it corrects: the one with its number, unless the list was numbered anew."""
    waiting, pairs = {each.suggestion.pk: each for each in stored}, {}
    holders = {known.record.row: known.suggestion for known in checking.known}
    titles = {
        each.row: squeezed(each.values["title"]) for each in checking.reading.records if each.row in checking.leads
    }
    for row, holder in holders.items():
        if squeezed(holder.title) == titles[row]:
            del titles[row]
            pairs[row] = waiting.pop(holder.pk, None)
    movable = {squeezed(each.particulars.title): pk for pk, each in waiting.items() if not each.is_fixed}
    numbered = {row: waiting[holder.pk] for row, holder in holders.items() if row in titles and holder.pk in waiting}
    same_lead = {row for row, each in numbered.items() if each.particulars.mandates[0] == checking.leads[row]}
    for row, title in titles.items():
        moved = waiting.get(movable.get(title, 0))
        if moved and (moved.particulars.mandates[0] == checking.leads[row] or row not in same_lead):
            pairs[row] = waiting.pop(moved.suggestion.pk)
    for row, each in numbered.items():
        is_alike = SequenceMatcher(None, squeezed(each.particulars.title), titles[row]).ratio() >= ALIKE
        if row not in pairs and (is_alike or row in same_lead):
            pairs[row] = waiting.pop(each.suggestion.pk, None)
    return {row: each for row, each in pairs.items() if each}


def correction_of(known: KnownRow, stored: StoredSuggestion, checking: ListCheck) -> Correction:
    """Compare a row with its suggestion. A reply or rating that the suggestion lacks joins `checking.updates`."""
    record, before, said = known.record, stored.particulars, _said(known, stored, checking)
    reassigns = _reassigns(said, stored) and stored.suggestion.pk not in checking.own_suggestions
    saved = said._replace(**{name: getattr(before, name) for name in _staying(said, stored, reassigns=reassigns)})
    correction, corrected = Correction(stored, known, said, saved, reassigns=reassigns), copy(stored.suggestion)
    if reassigns:
        corrected.state, words = State.HANDED_OVER, _("Recalled from %(old)s and assigned to %(new)s")
        correction.corrected.append(words % {"old": join_words(before.units), "new": join_words(saved.units)})
    if saved.units != before.units or saved.handed_over_on != before.handed_over_on:
        checking.units.of(record)
    if saved.handed_over_on and saved.handed_over_on != before.handed_over_on and not corrected.turn:
        corrected.clock_from = saved.handed_over_on
        corrected.state = corrected.state if before.handed_over_on else State.HANDED_OVER
    if corrected.state == State.NUMBERED and not stored.by_hand:
        checking.refuse_reply(record, has_units=bool(saved.units))
    elif checking.outcomes.says_any(record):
        added = _compare_outcome(correction, corrected, checking)
        if (added or correction.corrected) and checking.may_record(record, corrected) and added:
            checking.updates.append((corrected, added))
    _check_days(correction, checking)
    return correction


def _said(known: KnownRow, stored: StoredSuggestion, checking: ListCheck) -> Particulars:
    values: dict[str, Any] = known.record.values
    before, intake = stored.particulars, checking.intake
    units = tuple(checking.units.named(known.record)) or before.units
    if not checking.lists_supporting_units:
        units = _with_others(units, before.units)
    raisers = known.mandates if checking.lists_co_signers else _with_others(known.mandates, before.mandates)
    accepted_on = before.accepted_on if before.accepted_on > before.raised_on else None
    assigned_on = before.handed_over_on or intake.handed_over_on
    if checking.reading.replacing:  # only then do the days that come with the upload correct the stored ones
        accepted_on, assigned_on = intake.accepted_on or accepted_on, intake.handed_over_on or assigned_on
    handed_over_on = (values["handed_over_on"] or assigned_on) if units else None
    texts = IntakeFile.objects.filter(pk__in=known.files).exclude(text="").values_list("text", flat=True)
    text = "\n".join(texts if known.files else ()) or ("" if stored.scans else values["text"])
    mandates = raisers[0], *sorted(raisers[1:], key=lambda mandate: mandate.pk)
    return Particulars(
        clean_text(values["title"], 100),
        mandates,
        known.raised_on,
        accepted_on or known.raised_on,
        handed_over_on or before.handed_over_on,
        (*units[:1], *sorted(units[1:])),
        values["area"] or before.area,
        before.is_key and known.is_key is not False,  # a new mark is among `checking.keys`
        parts_of(text, values["title"]) if text else before.parts,
        checking.reply_by(known.record, handed_over_on or before.handed_over_on or known.raised_on) or before.reply_by,
    )


def _with_others[Named: Mandate | str](said: Sequence[Named], stored: Sequence[Named]) -> tuple[Named, ...]:
    """Return those whom a row names. If that is only the lead, the others stay as they are stored."""
    return tuple(dict.fromkeys([*said, *stored[1:]] if len(said) == 1 else said))


def _reassigns(said: Particulars, stored: StoredSuggestion) -> bool:
    """Return whether another unit is to lead, in place of one that a list named and that has begun but not replied."""
    suggestion, handling = stored.suggestion, [step for step in stored.by_hand if step.action not in _MARKS]
    if stored.is_fixed or suggestion.turn or suggestion.state not in TAKE_BACK.within:
        return False
    is_another = said.units[:1] != stored.particulars.units[:1]
    return is_another and bool(handling) and not any(map(_overrules_list, handling))


def _overrules_list(step: Step) -> bool:
    """Return whether the step accepted the suggestion anew, or gave it to a unit that the list had not proposed."""
    if step.action != HAND_OVER.name:
        return step.action == ACCEPT.name
    proposed = [(change.before or {}).get("listed_units") for change in changes_of(step)]
    return not any(names and step.words.startswith(names.splitlines()[0]) for names in proposed)


def _staying(said: Particulars, stored: StoredSuggestion, *, reassigns: bool) -> Iterator[str]:
    """Yield the fields that a step by hand has set, or rests on."""
    before, handling = stored.particulars, [step for step in stored.by_hand if step.action not in _MARKS]
    actions = {step.action for step in stored.by_hand}
    if stored.is_fixed or ACCEPT.name in actions:
        yield from Particulars._fields
    leaving = {each.pk for each in before.mandates if each not in said.mandates}
    leaving |= {before.mandates[0].pk, said.mandates[0].pk} if before.mandates[0] != said.mandates[0] else set()
    if stored.is_merged or (RATE.name in actions and leaving & set(stored.raters)):
        yield "mandates"
    if handling and not reassigns:
        yield "units"
    day = said.handed_over_on or date.min
    is_day_used = any(step.action != RECEIVE.name or timezone.localdate(step.at) < day for step in handling)
    if day < (before.handed_over_on or day) if reassigns else is_day_used:
        yield from ("handed_over_on", "reply_by")
    if NAME_KEY.name in actions:
        yield "is_key"


def _compare_outcome(correction: Correction, corrected: Suggestion, checking: ListCheck) -> Outcome | None:
    """Note what the row corrects in the latest reply and rating, and return what it adds."""
    record, differences, stored = correction.known.record, checking.differences, correction.stored
    values: dict[str, Any] = record.values
    is_awaited = corrected.state in {State.HANDED_OVER, State.HANDLING} and not corrected.turn
    if is_awaited or differences.has_further_reply(record, corrected):
        return checking.outcomes.of(record, corrected.clock_from or date.min, checking.rules.on().classes)
    differing, answers = differences.by_column(record, corrected), stored.steps_named(ANSWER.name)
    reply, rating, added = differences.replies.get(corrected.pk), differences.ratings.get(corrected.pk), None
    earlier_day = timezone.localdate(answers[-2].at) if answers[1:] else date.min
    is_about_latest = corrected.state != State.HANDLING and (values["replied_on"] or date.max) > earlier_day
    if reply and answers and reply.turn == corrected.turn and is_about_latest:
        by_hand = {step.pk for step in stored.by_hand if step.pk >= answers[-1].pk and step.action not in _MARKS}
        if differing.keys() - _RATING_COLUMNS and not by_hand and not stored.is_fixed:
            correction.reply = _corrected_reply(record, reply, checking)
            correction.corrected += [differing.pop(key) for key in list(differing) if key not in _RATING_COLUMNS]
        day = (correction.reply and correction.reply.replied_on) or timezone.localdate(reply.made_at)
        rated = [key for key in differing if key in _RATING_COLUMNS]
        if rating and rating.turn == reply.turn:
            if not by_hand - {answers[-1].pk} and not stored.is_fixed:
                correction.rating = _corrected_rating(record, rating, reply, day, checking)
                correction.corrected += map(differing.pop, rated)
        elif corrected.state == State.ANSWERED and {"process", "result"} & differing.keys():
            given = checking.outcomes.rating_of(record, day)
            added, differing = (
                Outcome(**given) if given else None,
                {k: v for k, v in differing.items() if k not in rated},
            )
    correction.left_out = list(differing.values())
    return added


def _filled_in(record: Record, recorded: dict[str, Any]) -> Record:
    return Record(record.row, record.values | {key: record.values[key] or value for key, value in recorded.items()})


def _corrected_reply(record: Record, reply: Reply, checking: ListCheck) -> Outcome | None:
    recorded, classes = cells_of_reply(reply), list(checking.rules.on().classes)
    if reply.answer_class:  # the rules may have dropped it since
        classes.append(AnswerClass(reply.answer_class, reply.class_words, reply.letter, needs_date=not reply.is_done))
    if record.values["answer_class"] not in {"", reply.answer_class}:  # the promise belonged to the wrong category
        del recorded["promise"], recorded["due_on"]
    elif reply.promise == reply.text[:200]:
        del recorded["promise"]
    unrated = Record(record.row, record.values | {"process": "", "result": ""})
    return checking.outcomes.of(_filled_in(unrated, recorded), date.min, classes)


def _corrected_rating(record: Record, rating: Rating, reply: Reply, day: date, checking: ListCheck) -> Outcome | None:
    """A rating that was recorded on the day of the reply follows that to the corrected `day`."""
    recorded = cells_of_rating(rating)
    moves = recorded["rated_on"] == timezone.localdate(reply.made_at)
    row = _filled_in(record, recorded | {"rated_on": day} if moves else recorded)
    if (
        all(squeezed(row.values[key]) == squeezed(value) for key, value in recorded.items())
        and recorded["rated_on"] >= day
    ):
        return None
    given = checking.outcomes.rating_of(row, day)
    return Outcome(**given) if given else None


def _check_days(correction: Correction, checking: ListCheck) -> None:
    """Add an error if a corrected day is out of order with the step before or after it."""
    stored, saved, record = correction.stored, correction.saved, correction.known.record
    before, replies = stored.particulars, [timezone.localdate(step.at) for step in stored.steps_named(ANSWER.name)]
    is_redated = bool(correction.reply and correction.reply.replied_on != replies[-1])
    if correction.reply and correction.reply.replied_on:
        replies[-1] = correction.reply.replied_on
    is_reassigned = saved.handed_over_on != before.handed_over_on
    if saved.handed_over_on and (is_reassigned or saved.accepted_on != before.accepted_on):
        checking.in_order(record, "handed_over_on", saved.accepted_on, saved.handed_over_on)
    if saved.accepted_on < saved.raised_on:
        checking.in_order(record, "raised_on", saved.raised_on, saved.accepted_on)
    if saved.handed_over_on and replies and (is_reassigned or (is_redated and len(replies) == 1)):
        checking.outcomes.follows(record, "replied_on", replies[0], saved.handed_over_on)


def account_of(checking: ListCheck, corrections: Sequence[Correction], lacking: Sequence[Row]) -> Differences:
    """Return what the preview says. `lacking` are the stored rows that the list no longer has."""
    added = {suggestion.pk: _added(suggestion, outcome) for suggestion, outcome in checking.updates}
    marked = {suggestion.pk: _("Key suggestion") for suggestion, _supervision, _supervisor in checking.keys}
    account = Differences(gone=[row for row in lacking if not row.stays])
    account.staying = [(row, None) for row in lacking if row.stays]
    for each in checking.listed:
        said = Particulars(
            each.title,
            tuple(each.mandates),
            each.raised_on,
            each.accepted_on,
            each.handed_over_on,
            tuple(each.units),
            each.area,
            bool(each.supervision),
            (each.text, ""),
            each.reply_by,
        )
        account.new.append(_row(each.number, said, each))
    by_row = {correction.known.record.row: correction for correction in corrections}
    for known in checking.known:
        suggestion, correction = known.suggestion, by_row.get(known.record.row)
        additions = marked.get(suggestion.pk, ""), added.get(suggestion.pk, "")
        before = Row(suggestion.number, (), _name(suggestion.number), (suggestion.title,))
        after = Row(before.key, additions, before.name, (*before.cells, *additions))
        left_out = _left_out(correction) if correction else None
        if correction:
            before = _row(suggestion.number, correction.stored.particulars)
            after = _row(correction.number, correction.saved, None, join_clauses(correction.corrected), *additions)
            if after.name != before.name:
                before.cells, after.cells = (before.name, *before.cells), (after.name, *after.cells)
        if suggestion.pk in added and (reply := checking.differences.replies.get(suggestion.pk)):
            kept = f"{date_format(timezone.localdate(reply.made_at))} {reply.letter}".strip()
            before.cells = (*before.cells, labelled(_("Reply on record"), kept))
        if any(additions) or (correction and correction.changes_anything):
            account.changed.append((before, after))
        elif not left_out:
            account.unchanged += 1
        account.staying += [left_out] if left_out else []
    return account


def _added(suggestion: Suggestion, outcome: Outcome) -> str:
    is_sent_back = outcome.replied_on and suggestion.state == State.NOT_SATISFIED
    what = join_words([*[str(STEPS["suggestion.handle_again"])] * bool(is_sent_back), _("Reply or rating")])
    day, category, rating = outcome.replied_on, outcome.category, outcome.result or outcome.process
    said = (
        day and date_format(day),
        category and (category.letter or category.words),
        rating and Satisfaction(rating).label,
    )
    return labelled(what, join_words(str(words) for words in said if words))


def _left_out(correction: Correction) -> tuple[Row, Row] | None:
    """Return the cells that differ and are not saved: as they stay, and as the list has them."""
    if correction.said == correction.saved and not correction.left_out:
        return None
    cells = zip(_cells(correction.saved), _cells(correction.said), strict=True)
    differing = [(ours, theirs) for ours, theirs in cells if ours != theirs]
    differing += [("", words) for words in correction.left_out]
    ours, theirs = (tuple(pair[side] for pair in differing) for side in (0, 1))
    keeps_unit = correction.stored.suggestion.turn and correction.said.units != correction.saved.units
    number, why = (
        correction.number,
        _("Already answered: the unit stays") if keeps_unit else _("Its handling has gone on"),
    )
    return Row(number, ours, _name(number), ours, stays=why), Row(number, theirs, _name(number), theirs)


def _name(number: int | None) -> str:
    return _("No. %(number)s") % {"number": number}


def _cells(said: Particulars) -> tuple[object, ...]:
    return (
        said.title,
        join_words(mandate.deputy.distinct_name for mandate in said.mandates),
        said.raised_on,
        labelled(_("Accepted on"), date_format(said.accepted_on)) if said.accepted_on != said.raised_on else "",
        join_words(said.units),
        labelled(_("Assigned on"), date_format(said.handed_over_on)) if said.handed_over_on else "",
        labelled(_("Due"), date_format(said.reply_by)) if said.reply_by else "",
        said.area,
        _("Key suggestion") * said.is_key,
        " ".join(said.parts).strip(),
    )


def _row(number: int | None, said: Particulars, source: object = None, *remarks: str) -> Row:
    names = tuple(mandate.deputy.distinct_name for mandate in said.mandates)
    return Row(number, (said, remarks), _name(number), (*_cells(said), *remarks), source, counts_for=names)
