"""A meeting's outcome as the wall and the run sheet show it."""

from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from documents.speaking import in_chinese
from documents.statements.result import votes_words
from evaluation.base.core.drawings import ABSTAINED, INVALID, patterns_of
from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.count import standing_words as words
from evaluation.cycle.meeting.count.joint import decided_grades, standings_at, undecided
from evaluation.cycle.meeting.count.standing_words import spoken
from evaluation.cycle.meeting.count.standings import Standing, standing_of
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.queries import agenda_of, poll_of, rated_on, rules_of
from evaluation.cycle.meeting.recorded import graded, tally_of
from evaluation.cycle.plan.parameters import Rules
from voting.count.outcomes import ScoreCount, SubjectCount, decide, subject_counts
from voting.count.rules import QuestionCount, bases_of, edges_of, grade, percent
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import State

# -- The figures of one deputy as the wall and the sheets draw them: a calm bar, in the order of the agenda.


@dataclass(frozen=True, slots=True)
class Part:
    """A stretch of the bar: per cent of its width."""

    grade: str
    count: int
    x: float
    width: float
    pattern: str

    @property
    def middle(self) -> float:
        return round(self.x + self.width / 2, 2)


@dataclass(frozen=True, slots=True)
class Outcome:
    """`parts` are the grades, `rest` the abstentions and invalid lines, as far as there are any."""

    name: str
    grade: str
    parts: list[Part]
    rest: list[Part]
    abstained: int
    invalid: int
    title: str = ""
    standing: Standing | None = None  # None for one plain grade

    @property
    def counts(self) -> dict[str, int]:
        return {part.grade: part.count for part in self.parts}

    @property
    def votes(self) -> str:
        """As the chair reads them out."""
        with in_chinese():
            return spoken(self.standing) if self.standing else votes_words(self.counts, self.abstained, self.invalid)

    @property
    def bar(self) -> list[Part]:
        return [*self.parts, *self.rest]

    @property
    def pattern(self) -> str:
        """That of the grade that was given; "" where the scheme gives none."""
        return next((part.pattern for part in self.parts if part.grade == self.grade), "")


def outcome(
    name: str, counts: dict[str, int], grade_given: str, abstained: int = 0, invalid: int = 0, title: str = ""
) -> Outcome:
    """The bar is as long as all ballots together."""
    others = {_("abstained"): (abstained, ABSTAINED), _("invalid row"): (invalid, INVALID)}
    lines = [
        (label, count, pattern)
        for pattern, (label, count) in zip(patterns_of(len(counts)), counts.items(), strict=True)
    ]
    lines += [(label, count, pattern) for label, (count, pattern) in others.items() if count]
    total, parts, x = sum(counts.values()) + abstained + invalid, [], 0.0
    for label, count, pattern in lines:
        width = round(count * 100 / total, 2) if total else 0.0
        parts.append(Part(label, count, round(x, 2), width, pattern))
        x += width
    return Outcome(name, grade_given, parts[: len(counts)], parts[len(counts) :], abstained, invalid, title)


def placed_outcome(name: str, standing: Standing, title: str = "") -> Outcome:
    """The bar shows the score where there is one, else the votes that decide."""
    line = standing.deciding
    drawn = outcome(name, standing.counts, standing.grade, line.abstained, line.invalid, title) if line.counts else None
    if drawn and not standing.score:
        return replace(drawn, standing=standing)
    parts = [Part(standing.score, standing.per_mille, 0, standing.per_mille / 10, patterns_of(2)[0])]
    return Outcome(name, standing.grade, parts, [], line.abstained, line.invalid, title, standing)


def _placed(meeting: Meeting) -> list[Outcome]:
    subjects = {item.assessment.code: item.subject for item in agenda_of(meeting)}
    return [
        placed_outcome(subjects[code].name, standing, subjects[code].post_beside_name)
        for code, standing in standings_at(meeting).items()
    ]


def outcomes_of(meeting: Meeting) -> list[Outcome]:
    """From the certified tally, and only once it is announced; otherwise nothing."""
    if tally := tally_of(meeting):
        return recorded_outcomes(tally)
    poll = poll_of(meeting)
    return _signed(meeting, poll) if poll is not None and poll.state == State.ANNOUNCED else []


def to_announce(meeting: Meeting) -> list[Outcome]:
    """What the host reads out and the clerk turns to on the wall: from the moment when the count is certified."""
    if rules_of(meeting).announce != "on_the_spot":
        return []
    if meeting.practice:
        return trial_outcomes_of(meeting)
    poll = poll_of(meeting)
    return _signed(meeting, poll) if poll is not None and poll.state in {State.CERTIFIED, State.ANNOUNCED} else []


def _signed(meeting: Meeting, poll: Poll) -> list[Outcome]:
    """Under today's spelling, and without a deputy who left after the ballots were printed."""
    if not rules_of(meeting).is_plain_vote:
        return _placed(meeting)
    if poll.state != State.ANNOUNCED and undecided(meeting):
        return []
    names = {item.assessment.code: item.subject.name for item in agenda_of(meeting)}
    decided = decided_grades(meeting)
    tally, titles = certified_tally(poll), dict(poll.questions.values_list("number", "subtitle"))
    return [
        outcome(
            names[asked.ref],
            dict(zip(tally.scale, asked.grades, strict=True)),
            decided.get(asked.ref, asked.grade),
            asked.abstain,
            asked.invalid,
            titles[asked.number],
        )
        for asked in tally.questions
        if asked.ref in names
    ]


def recorded_outcomes(tally: RecordedTally) -> list[Outcome]:
    """The same from a recorded tally, once it is announced."""
    return outcomes_to_read(tally) if tally.notified_on else []


def outcomes_to_read(tally: RecordedTally) -> list[Outcome]:
    """What the chair reads out of a recorded tally, also before it is announced."""
    if rules_of(tally.meeting).announce != "on_the_spot":
        return []
    if not rules_of(tally.meeting).is_plain_vote:
        return _placed(tally.meeting)
    if undecided(tally.meeting):
        return []
    count, decided = graded(tally), decided_grades(tally.meeting)
    return [
        outcome(
            row.title,
            dict(zip(count.scale, row.grades, strict=True)),
            decided.get(row.ref, row.grade),
            row.abstain,
            row.invalid,
        )
        for row in count.questions
    ]


def trial_outcomes_of(meeting: Meeting) -> list[Outcome]:
    """In practice: what the trial ballots said, as long as the practice lasts."""
    done = meeting.steps_done.filter(step="close_vote", undone_at=None).last()
    rows = [[int(n) for n in row.split(",")] for row in str(done.facts.get("trial_counts", "")).split()] if done else []
    rules = rules_of(meeting)
    if not rules.is_plain_vote:
        return _placed_on_trial(meeting, rules, rows)
    drawn = []
    for agenda_item, row in zip(rated_on(meeting), rows, strict=False):
        counts = dict(zip(rules.scale, row[: len(rules.scale)], strict=True))
        cast, counted = sum(row), QuestionCount(tuple(counts.values()), row[-2], row[-1])
        bases = bases_of(counted, due=cast, present=cast)
        grade_given = grade(counts, bases, rules.grading).grade if rules.grading and cast else ""
        subject = agenda_item.subject
        drawn.append(outcome(subject.name, counts, grade_given, row[-2], row[-1], subject.post_beside_name))
    return drawn


def _placed_on_trial(meeting: Meeting, rules: Rules, rows: list[list[int]]) -> list[Outcome]:
    lines = [QuestionCount(tuple(row[:-2]), row[-2], row[-1]) for row in rows]
    bases = [bases_of(line, due=line.total, present=line.total) for line in lines]
    counts = _scored_on_trial(rules, rows) if rules.ballot.is_scored else subject_counts(rules.ballot, lines, bases)
    grading = rules.grading if lines and lines[0].total else None
    decided = decide(replace(rules.ballot, trim=0), counts, scale=rules.marks, grading=grading)
    return [
        placed_outcome(item.subject.name, standing_of(each, rules), item.subject.post_beside_name)
        for item, each in zip(rated_on(meeting), decided, strict=False)
    ]


def _scored_on_trial(rules: Rules, rows: list[list[int]]) -> list[SubjectCount]:
    """A line has its ballots, points, abstentions and invalid marks. Of a few trial ballots none is dropped."""
    size, counts = len(rules.ballot.line_names), []
    for start in range(0, len(rows), size):
        valid, _points, abstained, invalid = rows[start]
        sums = tuple(row[1] for row in rows[start : start + len(rules.ballot.criteria)])
        counts.append(SubjectCount(scores=ScoreCount(valid, sums, abstained, invalid)))
    return counts


def share(count: int, of: int, rules: Rules) -> str:
    """Per cent with its sign, never rounded over one of the rule's thresholds; "—" of nothing."""
    figure = percent(count, of, edges_of(rules.grading))
    return figure if figure == "—" else f"{figure}%"


# -- One subject with its score, rank or seat, as the wall shows it.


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
