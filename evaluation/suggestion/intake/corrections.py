"""The suggestions that earlier lists of a session left, beside a corrected list. An empty cell says nothing."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.cases.models import Step
from evaluation.core.models import Recording, Scan
from evaluation.core.recording import about_rows
from evaluation.core.texts import clean_text
from evaluation.core.wording import join_clauses, join_words, labelled
from evaluation.roster.importing.differences import Row
from evaluation.roster.importing.replacing import History
from evaluation.roster.models import Mandate
from evaluation.suggestion.intake.checking import KnownRow, ListCheck, ListedSuggestion
from evaluation.suggestion.intake.texts import parts_of
from evaluation.suggestion.models import Handling, IntakeFile, Signer, Suggestion
from evaluation.suggestion.transitions import HAND_OVER

ALIKE = 0.6  # of two titles, for one to be a correction of the other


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


class ListComparison:
    """A row's values are its particulars, what contradicts the recorded reply, and whether it adds a reply or mark."""

    def __init__(self, checking: ListCheck, history: History) -> None:
        self.checking = checking
        self._made = {pk: (owner, done.undo) for done, owner in history for pk in done.undo.get("suggestions", ())}
        self._updates = [update for done, _owner in history for update in done.undo.get("updates", ())]
        self._known = {row.suggestion.pk: row for row in checking.known}
        rows = Suggestion.objects.filter(pk__in=[each.pk for each in checking.taken.values() if each.pk in self._made])
        self.stored = _stored(rows)
        self._gone_on = self._worked_with(rows)

    def _worked_with(self, rows: QuerySet[Suggestion]) -> set[int]:
        """A reply that an overview added is the lists' own only where this one has a reply too."""
        replied = {pk for pk, row in self._known.items() if self.checking.outcomes.says_any(row.record)}
        own = {step for update in self._updates if update["suggestion"] in replied for step in update["steps"]}
        steps = Step.objects.filter(case__in=rows.values("pk")).values_list("pk", "case")
        disputed = Recording.objects.filter(about_rows(rows)).exclude(dispute="").values("target_id")
        used = Q(approval__isnull=False) | Q(merged__isnull=False) | Q(photos__isnull=False) | Q(pk__in=disputed)
        return {
            *(case for step, case in steps if step > self._made[case][1]["last_step"] and step not in own),
            *rows.filter(used).values_list("pk", flat=True),
            *(pk for pk in self._known.keys() - replied if pk in self.stored and self.stored[pk].suggestion.turn),
        }

    def rows(self) -> tuple[list[Row], list[Row]]:
        stored, listed = [], [_row(each.number, _particulars_of(each), each) for each in self.checking.listed]
        updated = {suggestion.pk for suggestion, _outcome in self.checking.updates}
        for pk, each in self.stored.items():
            row = _row(each.suggestion.number, each.particulars, each)
            row.imported, row.stays = self._made[pk][0], _("Its handling has gone on") * (pk in self._gone_on)
            stored.append(row)
            if known := self._known.get(pk):
                said, is_replied = self._said(known, each), pk in updated
                is_marked = said.is_key and not each.particulars.is_key
                row = _row(each.suggestion.number, said, known, join_clauses(known.differing), is_replied=is_replied)
                row.values = (
                    said._replace(is_key=said.is_key and not is_marked),
                    tuple(known.differing),
                    is_replied or is_marked,
                )
                listed.append(row)
        return stored, listed

    def _said(self, known: KnownRow, stored: StoredSuggestion) -> Particulars:
        values: dict[str, Any] = known.record.values
        before, intake = stored.particulars, self.checking.intake
        units = tuple(self.checking.units.named(known.record)) or before.units
        accepted_on = intake.accepted_on or (before.accepted_on if before.accepted_on > before.raised_on else None)
        texts = IntakeFile.objects.filter(pk__in=known.files).exclude(text="").values_list("text", flat=True)
        text = "\n".join(texts if known.files else ()) or ("" if stored.scans else values["text"])
        mandates = known.mandates[0], *sorted(known.mandates[1:], key=lambda mandate: mandate.pk)
        return Particulars(
            clean_text(values["title"], 100), mandates,
            known.raised_on, accepted_on or known.raised_on,
            (values["handed_over_on"] or intake.handed_over_on or before.handed_over_on) if units else None,
            (*units[:1], *sorted(units[1:])), values["area"] or before.area,
            before.is_key if known.is_key is None else known.is_key,
            parts_of(text, values["title"]) if text else before.parts,
            values["reply_by"] if isinstance(values["reply_by"], date) else before.reply_by,
        )  # fmt: skip


def is_addition(before: Row, after: Row) -> bool:
    """Whether the row only adds a reply, a rating or the mark as a key suggestion, which any import does."""
    return bool(before.values[:2] == after.values[:2])  # type: ignore[index]


def earlier_version(row: ListedSuggestion, outgoing: Collection[StoredSuggestion]) -> StoredSuggestion | None:
    """By its title, as a list that has lost a row may number the rest anew."""
    same = (each for each in outgoing if each.particulars.title == row.title)
    numbered = (each for each in outgoing if each.suggestion.number == row.number)
    alike = (each for each in numbered if _is_retitled(each.particulars, row))
    return min(same, key=lambda each: each.suggestion.number != row.number, default=None) or next(alike, None)


def _is_retitled(before: Particulars, row: ListedSuggestion) -> bool:
    """Return whether the titles are alike, or the title is all that differs."""
    is_same = (set(before.mandates), set(before.units)) == (set(row.mandates), set(row.units))
    is_alike = SequenceMatcher(None, before.title, row.title).ratio() >= ALIKE
    return is_alike or (is_same and before.raised_on == row.raised_on)


def earlier_versions(
    rows: Collection[ListedSuggestion], outgoing: Collection[StoredSuggestion]
) -> list[tuple[StoredSuggestion, ListedSuggestion]]:
    """Pair the rows with the suggestions that they correct. Each goes to one row, the most alike first."""
    waiting, pairs = list(outgoing), []
    titles = {each.particulars.title for each in waiting}
    places = {(each.suggestion.number, each.particulars.title) for each in waiting}
    for row in sorted(rows, key=lambda row: ((row.number, row.title) not in places, row.title not in titles)):
        if earlier := earlier_version(row, waiting):
            waiting.remove(earlier)
            pairs.append((earlier, row))
    return pairs


def _stored(rows: QuerySet[Suggestion]) -> dict[int, StoredSuggestion]:
    signers, units, scans = defaultdict(list), defaultdict(list), defaultdict(list)
    own = Signer.objects.filter(suggestion__in=rows, by_merger=False).select_related("mandate__deputy")
    for signer in own.order_by("-leads", "mandate"):
        signers[signer.suggestion_id].append(signer.mandate)
    for pk, name in Handling.objects.filter(suggestion__in=rows).values_list("suggestion", "department__name"):
        units[pk].append(name)
    recordings = Recording.objects.filter(about_rows(rows), withdrawn_at=None)
    assigned = dict(recordings.filter(action=HAND_OVER.name).order_by("pk").values_list("target_id", "happened_on"))
    for scan in Scan.objects.filter(recording__in=recordings).select_related("recording"):
        scans[scan.recording.target_id].append(scan)
    stored = {}
    for each in rows.order_by("number"):
        raised_on, names = timezone.localdate(each.made_at), units[each.pk] or each.listed_units.splitlines()
        particulars = Particulars(
            each.title, tuple(signers[each.pk]), raised_on, each.accepted_on or raised_on, assigned.get(each.pk),
            (*names[:1], *sorted(names[1:])), each.field, bool(each.supervision), (each.situation, each.proposal),
            each.reply_by,
        )  # fmt: skip
        stored[each.pk] = StoredSuggestion(each, particulars, scans[each.pk])
    return stored


def _particulars_of(row: ListedSuggestion) -> Particulars:
    return Particulars(
        row.title, tuple(row.mandates), row.raised_on, row.accepted_on, row.handed_over_on, tuple(row.units), row.area,
        bool(row.supervision), (row.text, ""), row.reply_by,
    )  # fmt: skip


def _row(
    number: int | None, said: Particulars, source: object, differing: str = "", *, is_replied: bool = False
) -> Row:
    names = tuple(mandate.deputy.distinct_name for mandate in said.mandates)
    cells = (
        said.title, join_words(names), said.raised_on,
        labelled(_("Accepted on"), date_format(said.accepted_on)) if said.accepted_on != said.raised_on else "",
        join_words(said.units),
        labelled(_("Assigned on"), date_format(said.handed_over_on)) if said.handed_over_on else "",
        labelled(_("Due"), date_format(said.reply_by)) if said.reply_by else "",
        said.area, _("Key suggestion") * said.is_key, " ".join(said.parts).strip(), differing,
        _("Reply or rating") * is_replied,
    )  # fmt: skip
    name = _("No. %(number)s") % {"number": number}
    return Row(number, (said, (), False), name, cells, source, counts_for=names)
