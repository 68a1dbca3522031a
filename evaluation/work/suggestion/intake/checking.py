"""What only the database can say about a list: who its deputies and units are, and which numbers are taken."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from difflib import get_close_matches
from functools import cached_property
from statistics import median_low
from typing import cast

from django.db.models.functions import Left
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import override

from documents.spelling import comparable
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import event_day_error
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.seats.holding import holds_seat
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.namesakes import answered, told_apart
from evaluation.base.table_reader.records import Reading, Record
from evaluation.work.suggestion.intake.columns import leaves_unnamed, read_raisers
from evaluation.work.suggestion.intake.differences import Differences
from evaluation.work.suggestion.intake.outcomes import Outcome, OutcomeCheck
from evaluation.work.suggestion.intake.texts import OPENING, number_of_file
from evaluation.work.suggestion.intake.units import UnitNames
from evaluation.work.suggestion.models import Intake, Signer, Suggestion
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.series import BETWEEN_MARK, between_after
from evaluation.work.suggestion.states import ACCEPTED, State, SuggestionKind, Supervision

WHO_SUPERVISES = "value:supervision:重点建议"
_AT_THE_SESSION, _BETWEEN_SESSIONS = "大会期间", "闭会期间"
_NEAR_A_SESSION = timedelta(days=30)


@dataclass(slots=True)
class ListedSuggestion:
    """A row that can be saved. `mandates` and `units` have the lead first; `files` are keys of `IntakeFile`."""

    number: int
    title: str
    mandates: list[Mandate]
    raised_on: date
    accepted_on: date
    handed_over_on: date | None = None
    units: list[str] = field(default_factory=list)
    area: str = ""
    text: str = ""
    files: list[int] = field(default_factory=list)
    outcome: Outcome | None = None
    as_written: str = ""  # the raisers, where the list does not name them all: “柳承安等12人”
    supervision: str = ""  # of a key suggestion
    supervisor: str = ""
    parts: tuple[str, str] | None = None  # the text, if it is divided already
    scans: list[ScannedFile] = field(default_factory=list)
    reply_by: date | None = None
    is_between_sessions: bool = False


@dataclass(slots=True)
class KnownRow:
    """A row with the number of a stored suggestion. `differing`: where it contradicts the reply or the rating."""

    record: Record
    suggestion: Suggestion
    mandates: list[Mandate]
    raised_on: date
    is_key: bool | None  # None: the list does not say
    files: list[int] = field(default_factory=list)
    differing: list[str] = field(default_factory=list)
    as_written: str = ""

    @property
    def has_same_title(self) -> bool:
        return squeezed(self.suggestion.title) == squeezed(self.record.values["title"])


class ListCheck:
    """Adds its findings to the reading, and collects the good rows in `listed`. Queries do not grow with rows.

    For a corrected list, `without` are the IDs of the suggestions that go, `compared` those that its preview shows
    anyway, and `accepted` the day of acceptance by row, where the upload gives none. `paired` has, by row, the
    suggestion that the row corrects: such a row is only collected in `known`.
    """

    def __init__(
        self,
        reading: Reading,
        intake: Intake,
        without: Collection[int] = (),
        compared: Collection[int] = (),
        accepted: Mapping[int, date] | None = None,
        paired: Mapping[int, Suggestion] | None = None,
    ) -> None:
        self.reading, self.intake, by = reading, intake, intake.by
        self._compared, self._accepted = compared, accepted or {}
        self._paired = paired or {}
        self._paired_ids = {suggestion.pk for suggestion in self._paired.values()}
        self.leads: dict[int, Mandate] = {}  # by row
        self.known: list[KnownRow] = []
        self.keys: list[tuple[Suggestion, str, str]] = []  # stored ones that become key: supervision and supervisor
        self.mandates: dict[str, list[Mandate]] = defaultdict(list)
        for mandate in Mandate.objects.filter(deputy__congress=by.congress_id).select_related("deputy", "term"):
            for name in mandate.names:
                self.mandates[name].append(mandate)
        self.own = set(Mandate.objects.filter(deputy__in=deputies_behind(by.user)).values_list("pk", flat=True))
        self.units = UnitNames(reading, by.congress_id)
        series = intake.series, between_after(intake.series)
        same = Suggestion.objects.filter(congress=by.congress_id, kind=SuggestionKind.SUGGESTION, series__in=series)
        self.taken = {
            (each.term_id, each.number, each.series != intake.series): each
            for each in same.defer("situation", "proposal")
            if each.pk not in without
        }
        others = Suggestion.objects.filter(congress=by.congress_id, kind=SuggestionKind.SUGGESTION).exclude(
            series__in=series
        )
        others = others.filter(title__in=[str(record.values["title"]) for record in reading.records])
        stored = others.values_list("number", "title", "made_at__year", "series")
        self._in_other_series = {(number, title, year): name for number, title, year, name in stored if number}
        self.rules, self.outcomes = RuleBook(by.congress_id), OutcomeCheck(reading)
        self.updates: list[tuple[Suggestion, Outcome]] = []  # for suggestions that the system has already
        self.listed: list[ListedSuggestion] = []

    def run(self) -> list[ListedSuggestion]:
        faulty = {error.row for error in self.reading.errors}
        files = self._files()
        for record in self.reading.records:
            if record.row not in faulty and (listed := self._row(record)):
                listed.files = files.get(listed.number, []) if files else []
                if files is not None and not listed.files and not listed.text:
                    self._warn(record, "name", _("No file belongs to this suggestion. It is saved without its text."))
                self.listed.append(listed)
        for known in self.known if files else ():
            known.files = (files or {}).get(cast("int", known.record.values["number"]), [])
        self._question_far_days()
        return self.listed

    def _question_far_days(self) -> None:
        """A year's list may hold suggestions from between sessions, which the yearly report counts apart."""
        days = [(each, day) for each in self.reading.records if isinstance(day := each.values["raised_on"], date)]
        if not days or BETWEEN_MARK in self.intake.series:
            return
        usual, new = median_low(day for _record, day in days), {listed.number for listed in self.listed}
        reason = _("%(day)s is far from the other days of this session. When was the suggestion raised?")
        for record, day in days:
            question = self._when_raised(day)
            is_far = abs(day - usual) > _NEAR_A_SESSION and record.values["number"] in new
            if is_far and not self.reading.findings.answers.get(question):
                self.reading.findings.warn(
                    "refused",
                    record.row,
                    self.reading.word("raised_on"),
                    reason=reason % {"day": date_format(day)},
                    question=question,
                    choices=f"{_BETWEEN_SESSIONS}\n{_AT_THE_SESSION}",
                    doubt=1,
                )

    def _when_raised(self, day: date) -> str:
        return f"value:raised_when:{self.intake.series[:48]} {day}"

    def _stored(self, record: Record, term_id: int, *, is_between: bool) -> Suggestion | None:
        """Return the suggestion with the row's number in its series, or with number and title in the other."""
        number = cast("int", record.values["number"])
        own, other = (self.taken.get((term_id, number, between)) for between in (is_between, not is_between))
        return own or (other if other and squeezed(other.title) == squeezed(record.values["title"]) else None)

    def reply_by(self, record: Record, since: date) -> date | None:
        written = record.values.get("reply_by")
        if isinstance(written, date) and since <= written:
            return written
        if written:
            reason = _("This is no day after the assignment, so the office's usual time to reply applies.")
            self._warn(record, "reply_by", reason)
        return None

    def _error(self, record: Record, key: str, reason: str, **facts: int) -> None:
        self.reading.findings.error("refused", record.row, self.reading.word(key), reason=reason, field=key, **facts)

    def _warn(self, record: Record, key: str, reason: str) -> None:
        self.reading.findings.warn("refused", record.row, self.reading.word(key), reason=reason, field=key)

    def _row(self, record: Record) -> ListedSuggestion | None:
        values = record.values
        number, title = cast("int", values["number"]), str(values["title"])
        raised_on = cast("date | None", values["raised_on"]) or self.intake.raised_on
        if raised_on is None:
            self._error(
                record, "raised_on", _("The day is missing. Enter it here, or give one day for the whole list.")
            )
            return None
        accepted_on = self.intake.accepted_on or self._accepted.get(record.row, raised_on)
        mandates = (
            self._raisers(record, raised_on) if self.in_order(record, "raised_on", raised_on, accepted_on) else []
        )
        if not mandates:
            return None
        is_between = self.reading.findings.answers.get(self._when_raised(raised_on)) == _BETWEEN_SESSIONS
        self.leads[record.row] = mandates[0]
        cells = [self.reading.cell(f"cell:{record.row}:{key}") for key in ("raisers", "co_signers")]
        as_written = "；".join(filter(None, cells)) if any(map(leaves_unnamed, cells)) else ""
        holder = self._stored(record, mandates[0].term_id, is_between=is_between)
        if earlier := (holder if holder and holder.pk not in self._paired_ids else self._paired.get(record.row)):
            self._again(KnownRow(record, earlier, mandates, raised_on, self._is_key(record), as_written=as_written))
            return None
        if series := self._in_other_series.get((number, title, raised_on.year)):
            reason = _("This suggestion is recorded under the session “%s”. Upload the list again with that name.")
            self._error(record, "title", reason % series)
            return None
        units = self.units.of(record)
        own_day = cast("date | None", values["handed_over_on"])
        handed_over_on = (own_day or self.intake.handed_over_on) if units else None
        if not units and (own_day or self.intake.handed_over_on):
            self._warn(record, "unit", _("No unit is named, so this suggestion awaits assignment."))
        if handed_over_on and not self.in_order(record, "handed_over_on", accepted_on, handed_over_on):
            return None
        if not handed_over_on:
            self.refuse_reply(record, has_units=bool(units))
        outcome = self.outcomes.of(record, handed_over_on, self.rules.on().classes) if handed_over_on else None
        area, text = str(values["area"] or ""), str(values["text"] or "")
        return ListedSuggestion(
            number,
            title,
            mandates,
            raised_on,
            accepted_on,
            handed_over_on,
            units,
            area,
            text,
            outcome=outcome,
            as_written=as_written,
            supervision=self._supervision() if values.get("is_key") else "",
            supervisor=str(values.get("supervisor") or "") if values.get("is_key") else "",
            reply_by=self.reply_by(record, handed_over_on or raised_on),
            is_between_sessions=is_between,
        )

    def refuse_reply(self, record: Record, *, has_units: bool) -> None:
        """Add an error if the row of a suggestion that is not assigned has a reply."""
        if self.outcomes.says_any(record):
            reason = _(
                "A reply needs its unit and the day of assignment. One day for all can be given with the upload."
            )
            self._error(record, "handed_over_on" if has_units else "unit", reason)

    def _again(self, known: KnownRow) -> None:
        record, suggestion = known.record, known.suggestion
        self.known.append(known)
        is_paired = suggestion.pk in self._paired_ids
        if is_paired or known.has_same_title:
            is_marked = known.is_key and not suggestion.supervision and suggestion.state in ACCEPTED
            if is_marked and (supervision := self._supervision()):
                self.keys.append((suggestion, supervision, str(record.values.get("supervisor") or "")))
                self._warn(record, "name", _("This suggestion is there already, and is marked as a key suggestion."))
            known.differing = [] if is_paired else self._update(record, suggestion, is_said=bool(is_marked))
        elif suggestion.pk not in self._compared:
            self._error(record, "name", _("This session already has a suggestion with this number."), adding=1)

    def _is_key(self, record: Record) -> bool | None:
        is_said = self.reading.says(record, "is_key") or (self.reading.replacing and "is_key" in record.columns)
        return bool(record.values["is_key"]) if is_said else None

    @cached_property
    def lists_co_signers(self) -> bool:
        """Return whether a row that names only its lead deputy removes the others."""
        records = self.reading.records if self.reading.replacing else []
        raisers = (read_raisers(self.reading.cell(f"cell:{record.row}:raisers")) or () for record in records)
        return any("co_signers" in record.columns for record in records) or any(len(names) > 1 for names in raisers)

    @cached_property
    def lists_supporting_units(self) -> bool:
        """Return whether a row that names only its lead unit removes the others."""
        records = self.reading.records if self.reading.replacing else []
        return any("supporting" in record.columns or len(self.units.named(record)) > 1 for record in records)

    def _supervision(self) -> str:
        """Who supervises key suggestions. The office is asked once."""
        with override("zh-hans"):  # answers are kept, and read in either language
            choices = {str(each.label): each.value for each in Supervision}
        answer = choices.get(self.reading.findings.answers.get(WHO_SUPERVISES, ""), "")
        if not answer:
            reason = _("The list has key suggestions. Who supervises them?")
            self.reading.findings.warn(
                "refused", 0, reason=reason, question=WHO_SUPERVISES, choices="\n".join(choices), doubt=1
            )
        return answer

    def _update(self, record: Record, suggestion: Suggestion, *, is_said: bool) -> list[str]:
        """An overview at the year's end adds a first or further reply, or a rating. Nothing is overwritten."""
        outcome, since = None, suggestion.clock_from
        if since and self.outcomes.says_any(record):
            is_awaited = suggestion.state in {State.HANDED_OVER, State.HANDLING} and not suggestion.turn
            if is_awaited or self.differences.has_further_reply(record, suggestion):
                outcome = self.outcomes.of(record, since, self.rules.on().classes)
            elif suggestion.state == State.ANSWERED and suggestion.turn == 1 and suggestion.pk not in self.rated:
                rating = self.outcomes.rating_of(record, since)
                outcome = Outcome(**rating) if rating else None
        is_compared = self.outcomes.says_any(record) and not (outcome and outcome.replied_on)
        differing = list(self.differences.of(record, suggestion, rating_added=bool(outcome))) if is_compared else []
        if differing and suggestion.pk not in self._compared:
            reason = _(
                "The table differs from the record (%s). This is not imported: on the suggestion's page, "
                "record the further handling or take the wrong step back."
            )
            self._warn(record, "name", reason % join_clauses(differing))
        if outcome and self.may_record(record, suggestion):
            self.updates.append((suggestion, outcome))
            self._warn(
                record, "name", _("This suggestion is there already. The reply or rating that it lacks is added.")
            )
        elif not outcome and not differing and not is_said and suggestion.pk not in self._compared:
            self._warn(record, "name", _("This suggestion is there already, and is left as it is."))
        return differing

    def may_record(self, record: Record, suggestion: Suggestion) -> bool:
        """Return whether the importing person may record its reply or rating. Adds an error if not."""
        if suggestion.pk in self.own_suggestions:
            self._error(record, "name", _("You signed this suggestion, and cannot record its reply or rating."))
        return suggestion.pk not in self.own_suggestions

    @cached_property
    def differences(self) -> Differences:
        return Differences(self.reading, self.taken.values(), self.rules.on().classes)

    @cached_property
    def rated(self) -> set[int]:
        """The suggestions of the session that their lead deputy has rated."""
        leads = Signer.objects.filter(suggestion__in=self.taken.values(), leads=True, ratings__isnull=False)
        return set(leads.values_list("suggestion", flat=True))

    @cached_property
    def own_suggestions(self) -> set[int]:
        return set(Signer.objects.filter(mandate__in=self.own).values_list("suggestion", flat=True))

    def in_order(self, record: Record, key: str, first: date, then: date) -> bool:
        if wrong := next(filter(event_day_error, (first, then)), None):
            day = date_format(wrong)
            self._error(record, key, _("%(day)s is in the future or too long ago.") % {"day": day})
        elif then < first:
            words = _("A suggestion is raised, accepted and assigned in that order, but %(first)s is after %(then)s.")
            self._error(record, key, words % {"first": date_format(first), "then": date_format(then)})
        return not wrong and first <= then

    def _raisers(self, record: Record, day: date) -> list[Mandate]:
        """Empty if any of them is not one deputy who held a seat on the day."""
        names = cast("tuple[str, ...]", record.values["raisers"])
        mandates: dict[int, Mandate] = {}
        is_whole = True
        for place, written in enumerate(names):
            name = self._told_apart(written, record, leads=not place)
            held = [mandate for mandate in self.mandates.get(name, ()) if holds_seat(mandate, day)]
            deputies = {mandate.deputy_id: mandate for mandate in sorted(held, key=lambda mandate: mandate.pk)}
            if reason := self._why_not(name, list(deputies.values()), day):
                is_apart = place and comparable(written) in comparable(
                    self.reading.cell(f"cell:{record.row}:co_signers")
                )
                key = "co_signers" if is_apart else "raisers"
                asked = self.reading.whom_to_ask(name, record.row) if len(deputies) > 1 else {}
                self.reading.findings.error(
                    "refused", record.row, self.reading.word(key), reason=reason, field=key, **asked
                )
                is_whole = False
            mandates |= deputies
        return list(mandates.values()) if is_whole else []

    def _told_apart(self, name: str, record: Record, *, leads: bool) -> str:
        """The group in a row is its lead deputy's, and says nothing of a co-signer."""
        findings, namesakes = self.reading.findings, self.reading.layout.namesakes
        if leads or "（" in name:
            return told_apart(name, record.row, findings, namesakes)
        return answered(name, record.row, findings, namesakes.get(name, ())) or name

    def _why_not(self, name: str, held: list[Mandate], day: date) -> str:
        about = {"name": name, "day": date_format(day)}
        if len(held) > 1:
            about["names"] = "、".join(mandate.deputy.distinct_name for mandate in held)
            return _("Several deputies are called %(name)s. Write one of these: %(names)s.") % about
        if held:
            own = _(
                "You are %(name)s, and cannot record your own suggestion. Leave this row out and write it yourself."
            )
            return own % about if held[0].pk in self.own else ""
        if name in self.mandates:
            return _("%(name)s held no seat on %(day)s. Check the day, and the term on the roster.") % about
        about["names"] = "、".join(get_close_matches(name, self.mandates, cutoff=0.6))
        if about["names"]:
            return _("%(name)s is not on the roster. Did you mean %(names)s?") % about
        return _("%(name)s is not on the roster. Correct the name, or add the deputy first.") % about

    def _files(self) -> dict[int, list[int]] | None:
        """Number → its files; None if the list came alone."""
        titles = {
            record.values["number"]: squeezed(record.values["title"])
            for record in self.reading.records
            if isinstance(record.values["number"], int)
        }
        files: dict[int, list[int]] = defaultdict(list)
        sent = self.intake.files.values_list("pk", "name", "is_read", "refusal", Left("text", OPENING))
        for pk, name, is_read, refusal, opening in sent:
            about = {"name": name, "reason": refusal}
            if not is_read:
                self.reading.findings.error("refused", 0, reason=_("The Word files have not all been read yet."))
                return None
            if (number := number_of_file(name, opening, titles)) is None:
                reason = _("“%(name)s” fits no row and is left out. Begin its name with the suggestion's number.")
                self.reading.findings.warn("refused", 0, reason=reason % about)
                continue
            if refusal:
                reason = _("No text was read from “%(name)s”. %(reason)s")
                self.reading.findings.warn("refused", 0, reason=reason % about)
            files[number].append(pk)
        return dict(files) if sent else None
