"""Importing a session's suggestions, and replies: a unit's own, or those that the office got on paper."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from documents.errors import Refusal
from evaluation.base.core import todos
from evaluation.base.core.errors import DayInFuture, DayTooEarly
from evaluation.base.core.recording import recording
from evaluation.base.roster.errors import ImportBuiltOn, PreviewChanged, PreviewGone
from evaluation.base.roster.importing.differences import Differences, Repeats, Row
from evaluation.base.roster.importing.importer import Importer, Saved, check_not_built_on, sheets_in
from evaluation.base.roster.importing.on_record import OnRecord, identifying_only
from evaluation.base.roster.importing.replacing import History, Replacement, ReplacingImporter
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.saving.undoing import Removal
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Overwritten, Reading, Record, read_records, records_of
from evaluation.work.suggestion.actions.correcting import (
    check_corrections_untouched,
    last_steps,
    remove_added,
    save_corrections,
)
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.importing import (
    check_list_untouched,
    import_list,
    remove_listed,
    remove_unused_units,
    undo_list,
)
from evaluation.work.suggestion.actions.taking_back import before_reply, reply_step, undo_reply
from evaluation.work.suggestion.forms.moves import AnswerForm
from evaluation.work.suggestion.intake.checking import ListCheck, ListedSuggestion
from evaluation.work.suggestion.intake.columns import WHOLE_LIST, read_raisers
from evaluation.work.suggestion.intake.corrections import (
    Correction,
    ListComparison,
    StoredSuggestion,
    account_of,
    correction_of,
    pair_rows,
)
from evaluation.work.suggestion.intake.files import keep_intake
from evaluation.work.suggestion.intake.on_record import suggestions_on_record
from evaluation.work.suggestion.intake.outcomes import Outcome, outcome_columns
from evaluation.work.suggestion.models import Intake, Suggestion
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.recording import reply_before_receipt
from evaluation.work.suggestion.replies import WaitingSuggestions, paper_replies_layout, replies_layout, typed_in
from evaluation.work.suggestion.series import between_after, sessions_in
from evaluation.work.suggestion.states import SuggestionKind
from evaluation.work.suggestion.transitions import ANSWER, IMPORT

if TYPE_CHECKING:
    from datetime import date

    from evaluation.base.table_reader.findings import Finding


class RepliesImporter(Importer):
    """The deputies get a reply as it is saved. It can be taken back until somebody has acted on it."""

    kind = "replies"
    button = gettext_lazy("Send replies")
    caution = gettext_lazy("The deputies get these replies at once. You can undo this until one is rated.")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        ANSWER.permit_role(self.acting())

    def acting(self, record: Record | None = None) -> Membership:  # noqa: ARG002 - for the subclass
        return self.by

    @property
    def layout(self) -> Layout:
        return replies_layout(RuleBook(self.by.congress_id).on().classes)

    @property
    def back(self) -> str:
        return reverse("answer_several")

    @property
    def memory(self) -> str:
        return f"{self.kind}:{self.by.department_id}"

    def check(self, reading: Reading) -> None:
        """The replies are tried and rolled back, so that the rules have one home: the form and the action."""
        self._identify(reading)
        faulty = {error.row for error in reading.errors}
        with transaction.atomic():
            for record in reading.records:
                for key, reason in self._answer(record) if record.row not in faulty else ():
                    about = {"field": key} if key else {"field": "due_on"}
                    reading.findings.error(
                        "refused", record.row, reading.word(key) if key else "", reason=reason, **about
                    )
            answered = Suggestion.objects.filter(code__in=[record.values["code"] for record in reading.records])
            warnings = {each.code: reply_before_receipt(each) for each in answered.filter(congress=self.by.congress_id)}
            for record in reading.records:
                if warning := warnings.get(str(record.values["code"])):
                    reading.findings.warn("refused", record.row, reason=warning)
            transaction.set_rollback(True)

    def _identify(self, reading: Reading) -> None:
        """Give each record its suggestion's code, and the number and title that the preview shows."""
        waiting = WaitingSuggestions(ANSWER.open_to(self.acting()).select_related(None).only("code", "number", "title"))
        for record in reading.records:
            record.values["title"] = ""
            try:
                suggestion = waiting.find(str(record.values["code"]), reading.cell(f"cell:{record.row}:title"))
            except Refusal as refusal:
                reading.findings.error("refused", record.row, reading.word("name"), reason=str(refusal), field="name")
            else:
                record.values.update(code=suggestion.code, title=f"{suggestion.number} {suggestion.title}")

    def save(self, reading: Reading) -> Saved:
        codes = [record.values["code"] for record in reading.records]
        before = [before_reply(each) for each in ANSWER.open_to(self.acting()).filter(code__in=codes).order_by("pk")]
        for record in reading.records:
            if errors := self._answer(record):
                raise Refusal(what=errors[0][1])
        return Saved(confirmation(len(reading.records)), {"replies": before} if before else None)

    def check_undo(self, done: TableImport) -> None:
        replies = {before["suggestion"]: before for before in done.undo["replies"]}
        for suggestion in Suggestion.objects.filter(pk__in=replies).order_by("number"):
            reply_step(suggestion, replies[suggestion.pk])

    def undo(self, done: TableImport) -> None:
        for before in done.undo["replies"]:
            undo_reply(before, self.acting())

    def _answer(self, record: Record) -> list[tuple[str, str]]:
        """Send one reply, or say why not: (column, reason)."""
        suggestion = ANSWER.open_to(self.acting()).filter(code=record.values["code"]).first()
        if suggestion is None:
            return [("name", _("No suggestion awaiting a reply has this code or number."))]
        form = AnswerForm(typed_in(record), suggestion=suggestion, by=self.by)
        if not form.is_valid():
            return [
                (name.replace("__all__", ""), str(error)) for name, errors in form.errors.items() for error in errors
            ]
        try:
            answer(suggestion=suggestion, by=self.acting(record), **form.cleaned_data)
        except Refusal as refusal:
            return [("replied_on" if isinstance(refusal, DayInFuture | DayTooEarly) else "", str(refusal))]
        return []


class PaperRepliesImporter(RepliesImporter):
    """The office records each reply for its unit, on the day of the letter."""

    kind = "paper_replies"
    button = gettext_lazy("Record replies")

    @property
    def layout(self) -> Layout:
        return paper_replies_layout(RuleBook(self.by.congress_id).on().classes)

    def acting(self, record: Record | None = None) -> Membership:
        return recording(self.by, on=cast("date", record.values["replied_on"]) if record else timezone.localdate())


class SuggestionsImporter(ReplacingImporter):
    """The session, its days and its Word files wait in the member's `Intake`."""

    kind = "suggestions"
    button = gettext_lazy("Import suggestions")
    caution: Promise | str = gettext_lazy("They are saved as accepted, and all deputies can read them.")
    rows_named_by = gettext_lazy("Suggestion number")
    totals_are = gettext_lazy("Suggestions in these spreadsheets")
    at_once = 100
    overwrites = False  # `check` lists what a list corrects

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        IMPORT.permit(by, by.congress)
        self.listed: list[ListedSuggestion] = []
        self.updates: list[tuple[Suggestion, Outcome]] = []
        self._keys: list[tuple[Suggestion, str, str]] = []
        self._checking: ListCheck | None = None
        self._as_read: list[Finding] = []
        self._gone: list[int] = []
        self._corrections: list[Correction] = []
        self._years: set[int] = set()
        self._added_steps: list[int] = []
        self._stored: list[Row] = []
        self._repeats = Repeats()

    @property
    def layout(self) -> Layout:
        raisers = partial(read_raisers, spellings=self.spellings)
        columns = (replace(each, read=raisers) if each.read is read_raisers else each for each in WHOLE_LIST.columns)
        return replace(WHOLE_LIST, columns=(*columns, *outcome_columns(RuleBook(self.by.congress_id).on().classes)))

    @property
    def back(self) -> str:
        return reverse("suggestions")

    @property
    def intake(self) -> Intake:
        intake = Intake.objects.filter(by=self.by).select_related("by__user").first()
        if intake is None:
            raise PreviewGone
        return intake

    def series_of(self, data: bytes, raised_on: date | None) -> str:
        """Return the only session that has rows of this list, by number, title and year, if it has at least half.

        Where none has any, it is the one in the list's title.
        """
        reading = records_of(sheets_in(data), identifying_only(self.layout), self.remembered())
        rows = [record.values for record in reading.records]
        days = [cast("date | None", row["raised_on"]) or raised_on for row in rows]
        keys = {(row["number"], row["title"], day and day.year) for row, day in zip(rows, days, strict=True)}
        alike = Suggestion.objects.filter(congress=self.by.congress_id, title__in=[row["title"] for row in rows])
        stored = alike.filter(kind=SuggestionKind.SUGGESTION).values_list("series", "number", "title", "made_at__year")
        matches = [
            series for series, number, title, year in stored if keys & {(number, title, year), (number, title, None)}
        ]
        if not matches:
            return self._series_in_title(data)
        sessions = set(matches) - set(map(between_after, matches))
        return sessions.pop() if len(sessions) == 1 and 2 * len(matches) >= len(rows) else ""

    def _series_in_title(self, data: bytes) -> str:
        """As it is spelled on record, if it is."""
        titles: list[str] = []
        read_records(
            data, replace(identifying_only(self.layout), complete=lambda reader: titles.append(reader.header.title))
        )
        if len(named := sessions_in(" ".join(titles))) != 1:
            return ""
        known = (
            Suggestion.objects.filter(congress=self.by.congress_id).order_by("series").values_list("series", flat=True)
        )
        return next((one for one in known.distinct() if sessions_in(one) == named), min(named))

    def on_record(self, reading: Reading) -> Iterable[OnRecord]:
        return suggestions_on_record(reading, self.intake)

    def check(self, reading: Reading) -> None:
        self._as_read = list(reading.findings.all)
        self._checking = checking = ListCheck(reading, self.intake)
        self.caution = _("Session: %s. ") % checking.intake.series + str(type(self).caution)
        self._run(checking)
        if not reading.replacing:
            self._correct_by_number(reading, checking)

    def _correct_by_number(self, reading: Reading, checking: ListCheck) -> None:
        """Let a list that is added correct the imported suggestions with its numbers and titles."""
        self._stored = self.rows_to_compare(reading, self.history())[0] if checking.known else []
        imported = {row.source.suggestion: row for row in self._stored}
        known = [each for each in checking.known if each.has_same_title]
        pairs = {each.record.row: imported[each.suggestion].source for each in known if each.suggestion in imported}
        account = self._compare(reading, pairs, lacking=()) if known else Differences()
        reading.overwritten[:] = [Overwritten(old.key, old.name, old.cells, new.cells) for old, new in account.changed]
        changed = {old.key for old, _new in account.changed}
        same = [imported.get(each.suggestion) for each in known if each.suggestion.number not in changed]
        left_out = [(old, new) for old, new in account.staying if new]
        by_import = Counter(row.imported if row else 0 for row in same)
        self._repeats = Repeats(by_import, len(reading.records) - len(same), left_out)

    def repeats(self, reading: Reading) -> Repeats:  # noqa: ARG002 - `check` has read it
        return self._repeats

    def prepare_replacing(self, done: TableImport) -> None:
        """The corrected list is of the same session."""
        own = (earlier for earlier, owner in self.history() if owner == done.pk)
        made = Suggestion.objects.filter(pk__in=[pk for each in own for pk in each.undo.get("suggestions", ())])
        series = done.undo.get("series") or min(made.values_list("series", flat=True), key=len, default="")
        if not series:
            raise Refusal(what=_("This import made no suggestions. Upload the corrected list as a new one."))
        keep_intake(self.by, series)

    def _run(self, checking: ListCheck) -> None:
        self.listed, self.updates, self._keys = checking.run(), checking.updates, checking.keys

    def rows_to_compare(self, reading: Reading, history: History) -> tuple[list[Row], list[Row]]:  # noqa: ARG002 - `check` has read it
        """The list's own rows are compared by `check` and `check_replacement`."""
        return ListComparison(cast("ListCheck", self._checking), history).rows(), []

    def check_replacement(self, replacement: Replacement) -> None:
        chosen, reading = {done.pk for done in replacement.replaced}, replacement.reading
        replaced = [row for row in replacement.stored if row.imported in chosen]
        pairs = pair_rows(cast("ListCheck", self._checking), [row.source for row in replaced])
        kept = {stored.suggestion for stored in pairs.values()}
        lacking = [row for row in replaced if row.source.suggestion not in kept]
        replacement.differences = self._compare(reading, pairs, lacking)
        replacement.totals = replacement.differences.totals(replaced)
        replacement.notes = self.issued(self._years | {row.raised_on.year for row in self.listed})

    def _compare(self, reading: Reading, pairs: dict[int, StoredSuggestion], lacking: Sequence[Row]) -> Differences:
        """Check the list again, each row beside the suggestion that it corrects. The `lacking` ones go if they can."""
        paired = {row: stored.suggestion for row, stored in pairs.items()}
        self._gone = [row.source.suggestion.pk for row in lacking if not row.stays]
        reading.findings.keep_only(self._as_read)
        checking = ListCheck(reading, self.intake, self._gone, paired=paired)
        self._run(checking)
        compared = [
            correction_of(known, pairs[known.record.row], checking)
            for known in checking.known
            if paired.get(known.record.row) == known.suggestion
        ]
        self._corrections = [correction for correction in compared if correction.changes_anything]
        account = account_of(checking, compared, lacking)
        versions = [row.source.particulars for row in account.gone]
        versions += [version for each in self._corrections for version in (each.stored.particulars, each.saved)]
        self._years = {version.raised_on.year for version in versions}
        return account

    @property
    def _corrected(self) -> list[int]:
        return [correction.stored.suggestion.pk for correction in self._corrections]

    def lock(self) -> None:
        IMPORT.lock(self.by, self.by.congress)
        taken = [each.pk for each in self._checking.taken.values()] if self._checking else []
        list(Suggestion.objects.filter(pk__in=taken).select_for_update(of=("self",)).values_list("pk"))

    def remove(self, replacement: Replacement, removal: Removal) -> None:  # noqa: ARG002 - `check_replacement` has read it
        self._remove_and_correct(removal)

    def _remove_and_correct(self, removal: Removal) -> None:
        removal.facts |= {"suggestions": [*self._gone, *self._corrected], "years": sorted(self._years)}
        remove_listed(self._gone, removal)
        if self._corrections:
            added = save_corrections(self._corrections, removal, self.by)
            removal.facts |= {"corrected": self._corrected, "added": added}
            self._added_steps = added["steps"]

    def put_back(self, done: TableImport) -> None:
        facts = (done.removed or {}).get("facts", {})
        if "added" in facts:
            remove_added(facts["corrected"], facts["added"])
        super().put_back(done)
        remove_unused_units(facts.get("added", {}).get("units", ()))

    def recount(self, facts: dict[str, Any]) -> None:
        todos.refresh(Suggestion, facts["suggestions"])

    def save(self, reading: Reading) -> Saved:
        if reading.replacing or not self._corrections:
            return self._save_list(reading)
        self.lock()
        if self.rows_to_compare(reading, self.history())[0] != self._stored:
            raise PreviewChanged
        removal = Removal()
        self._remove_and_correct(removal)
        saved = self._save_list(reading)
        self.recount(removal.facts)
        message = saved.message + _(" Corrected: %(count)s.") % {"count": len(self._corrections)}
        return Saved(message, saved.undo, removal.as_json())

    def _save_list(self, reading: Reading) -> Saved:
        intake = self.intake
        undo = import_list(
            congress=self.by.congress,
            by=self.by,
            series=intake.series,
            rows=self.listed,
            updates=self.updates,
            keys=self._keys,
        )
        intake.delete()
        undo["series"] = intake.series
        counts = {"made": len(self.listed), "known": len(reading.records) - len(self.listed)}
        accepted = (suggestion.accepted_on for suggestion, _outcome in self.updates)
        undo["years"] = sorted({day.year for day in (*(row.raised_on for row in self.listed), *accepted) if day})
        message = _("Suggestions imported: %(made)s. Already recorded: %(known)s.") % counts
        if count := len(self.updates) + sum(bool(row.outcome) for row in self.listed):
            message += _(" Replies or ratings were recorded for %(count)s.") % {"count": count}
        if self._corrections:
            undo |= {"steps": self._added_steps, "corrected": last_steps(self._corrected)}
        return Saved(message, undo if self.listed or self.updates or self._keys or self._corrections else None)

    def check_undo(self, done: TableImport) -> None:
        check_not_built_on(done, *done.undo["years"])
        self._check_not_corrected_since(done)
        check_list_untouched(done.undo)
        check_corrections_untouched(done.undo.get("corrected", {}))

    def _check_not_corrected_since(self, done: TableImport) -> None:
        """Raise ImportBuiltOn if a later list has corrected or removed a suggestion that this one wrote to."""
        updated = (update["suggestion"] for update in done.undo.get("updates", ()))
        own = {*done.undo["suggestions"], *map(int, done.undo.get("corrected", ())), *updated}
        is_later = Q(saved_at__gt=done.saved_at) | Q(saved_at=done.saved_at, pk__gt=done.pk)
        for other in TableImport.objects.filter(is_later, congress=done.congress_id, kind=self.kind, undone_at=None):
            if other.removed and own.intersection(other.removed["facts"]["suggestions"]):
                raise ImportBuiltOn(why=_("“%(name)s” has since been imported.") % {"name": other.file_name})

    def undo(self, done: TableImport) -> None:
        check_not_built_on(done, *done.undo["years"])
        self._check_not_corrected_since(done)
        corrected = done.undo.get("corrected", {})
        list(Suggestion.objects.filter(pk__in=corrected).select_for_update(of=("self",)).values_list("pk"))
        check_corrections_untouched(corrected)
        undo_list(done.undo, self.by)


def confirmation(count: int) -> str:
    return ngettext("Replied to %d suggestion.", "Replied to %d suggestions.", count) % count
