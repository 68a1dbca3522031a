"""A recorded tally as pages show it: how the figures came about, and the entries that were corrected."""

from collections.abc import Collection
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.cycle.meeting.count.standing_words import StandingsTable, counts_table
from evaluation.cycle.meeting.count.standings import standing_of
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.meeting.recorded import graded
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.result.grading.from_count import changes_for
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import IN_PUBLIC
from voting.specs import CertifiedTally, QuestionTally


@dataclass(frozen=True, slots=True)
class Correction:
    """`before`: the entry that it replaced, and of that the `rows` which this reader may see."""

    entry: RecordedTally
    before: CertifiedTally
    rows: list[QuestionTally]
    counted: StandingsTable | None = None  # instead, of any other ballot than one plain grade

    @property
    def name(self) -> str:
        return _("Tally corrected") if self.entry.is_correction else _("Typing put right")


@dataclass(frozen=True)
class TallyNote:
    """For a reader who sees these results of one recorded tally; with `whole`, all that was ever entered."""

    tally: RecordedTally
    results: Collection[Result]
    whole: bool = False

    @cached_property
    def entries(self) -> list[RecordedTally]:
        return list(self.tally.meeting.tallies.select_related("recorded_by__user"))

    @cached_property
    def corrections(self) -> list[Correction]:
        """A reason may be about somebody else's votes: a reader of single results gets only their corrections."""
        if len(self.entries) == 1:
            return []
        codes = {result.assessment.code for result in self.results}
        shown = {entry for result in self.results for entry in changes_for(result)}
        corrections = []
        for former, entry in pairwise(self.entries):
            if self.whole or entry in shown:
                before = graded(former)
                rows = [row for row in before.questions if self.whole or row.ref in codes]
                rules = rules_at(entry.meeting)
                seen = [each for each in before.subjects if self.whole or each.ref in codes]
                named = [(each.title, standing_of(each.outcome, rules)) for each in seen]
                corrections.append(
                    Correction(entry, before, rows, None if rules.is_plain_vote else counts_table(named))
                )
        return corrections

    def history(self, result: Result) -> list[dict[str, Any]]:
        """For the timeline of a result. Of what was entered later, only the day is known."""
        first = self.entries[0]
        steps: list[dict[str, Any]] = [
            {"at": timezone.localdate(self.tally.meeting.starts_at), "what": self.tally.way},
            {"at": first.recorded_at, "what": _("Entered from the signed sheet"), "who": str(first.recorded_by.user)},
        ]
        if result.notified_at:
            public = Rules.of(result.assessment.plan.parameters).announce == IN_PUBLIC
            words = pgettext("result", "Announced") if public else _("Shared privately")
            words = _("Announced at the meeting") if self.tally.announced_at_meeting else words
            earlier = result.notified_at < first.recorded_at
            steps.insert(1 if earlier else 2, {"at": timezone.localdate(result.notified_at), "what": words})
        return steps + [
            {"at": change.entry.recorded_at, "what": change.name, "who": str(change.entry.recorded_by.user)}
            for change in self.corrections
        ]


def note_for(results: Collection[Result], *, whole: bool = False) -> TallyNote | None:
    """None for the results of a poll."""
    tally = next((result.tally for result in results), None)
    return TallyNote(tally, results, whole) if tally else None
