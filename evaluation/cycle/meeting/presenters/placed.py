"""One subject with its score, rank or seat, as the wall shows it."""

from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.count import standing_words as words
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.presenters.outcome import Outcome

BESIDE_A_BAR = 4  # columns of figures that a hall can read
CRITERIA_IN_A_ROW = 6


@dataclass(frozen=True, slots=True)
class PlacedRow:
    outcome: Outcome
    standing: Standing

    @property
    def rank(self) -> str:
        return words.rank_words(self.standing)

    @property
    def verdict(self) -> str:
        """Without the words about a run-off, whose votes have a column."""
        return words.verdict(replace(self.standing, run_offs=[]))

    @property
    def run_off(self) -> str:
        """Its votes in each run-off; empty if it was in none."""
        return join_words(self.standing.run_offs)

    @property
    def parts(self) -> list[tuple[str, str]]:
        """All figures but the score."""
        figures = words.figures(self.standing)
        figures = figures[:-1] if self.standing.score else figures
        return [*figures, (_("Run-off votes"), self.run_off)] if self.run_off else figures

    @property
    def figures(self) -> list[tuple[str, str]]:
        """For a row of the table. The score, or the votes that decide; the rest is on the subject's own page."""
        standing, figures = self.standing, words.figures(self.standing)
        if standing.kind == "criteria" and not standing.groups and any(line.grade for line in standing.lines):
            return figures if len(figures) <= CRITERIA_IN_A_ROW else self._worst(figures)
        if standing.score:
            return figures if standing.groups and len(figures) <= BESIDE_A_BAR else figures[-1:]
        if standing.is_election:
            return figures[: 1 if standing.kind == "choose" else len(standing.scale) + 1]
        return [(grade, str(count)) for grade, count in standing.counts.items()]

    def _worst(self, figures: list[tuple[str, str]]) -> list[tuple[str, str]]:
        """Of too many criteria for a row, the one with the lowest grade; then the score."""
        scale = self.standing.scale
        line = max((line for line in self.standing.lines if line.grade), key=lambda line: scale.index(line.grade))
        return [(_("Lowest grade"), f"{line.name} {line.grade}"), *figures[-1:] * bool(self.standing.score)]
