"""What the preview asks about a row of the office's list of earlier reports, and what the answers do."""

from functools import cached_property
from zlib import crc32

from documents.grades import ranking_of
from evaluation.base.roster.models import Congress, PriorReport
from evaluation.base.roster.seats.reported import Outcome, outcome_of
from evaluation.base.table_reader.records import Reading
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState, SubjectKind
from evaluation.outcomes.figures.returns.checks import grade_due

_SAME, _OTHER = "同一问题，只改文字", "另一问题，取代原问题并列为未办结"


class Questions:
    """Each method changes the report as the office has answered, or adds the open question to the reading."""

    def __init__(self, reading: Reading, congress: Congress) -> None:
        self._reading, self._congress = reading, congress

    def keep_settled(self, report: PriorReport, stored: PriorReport, row: int) -> None:
        """Keep what the office recorded about the same problem. Only the office knows if other words mean it."""
        report.is_settled = stored.problem == report.problem
        if report.has_open_problem:
            question = _question("same_problem", report, stored.pk, stored.problem, report.problem)
            facts = {"before": stored.problem, "value": report.problem}
            answer = self._answer("problem_reopens", "problem", report, row, question, (_SAME, _OTHER), facts)
            report.is_settled = answer == _SAME
        report.is_dropped = report.is_settled and stored.is_dropped

    def settle_grade(self, report: PriorReport, row: int) -> None:
        """Ask about a grade that the office's rule does not give for the votes.

        Where no rule of the office applies, a grade above that of most votes gets a warning.
        """
        outcome = outcome_of(report)
        if not (outcome.grade and outcome.votes):
            return
        due = self._grade_by_rule(outcome, report.year)
        if not due and _is_above_most_votes(outcome):
            about = {"name": report.mandate.deputy.name, "value": report.grade}
            self._reading.findings.warn("grade_above_votes", row, self._reading.word("grade"), **about)
        if due and due != report.grade:
            choices = f"按原表，评为{report.grade}", f"按票数，评为{due}"
            question = _question("grade_differs", report, report.year, report.votes, *choices)
            facts = {"value": report.grade, "due": due}
            if self._answer("grade_against_votes", "grade", report, row, question, choices, facts) == choices[1]:
                report.grade = due

    def _answer(
        self,
        code: str,
        field: str,
        report: PriorReport,
        row: int,
        question: str,
        choices: tuple[str, str],
        facts: dict[str, str],
    ) -> str:
        findings = self._reading.findings
        if (answer := findings.answers.get(question, "")) not in choices:
            asked = {"name": report.mandate.deputy.name, "question": question, "choices": "\n".join(choices)}
            findings.warn(code, row, self._reading.word(field), doubt=1, **facts, **asked)
        return answer

    @cached_property
    def _rules(self) -> list[tuple[int, Rules]]:
        """Return the year and the rules of each of the office's plans about deputies, the newest first."""
        plans = Plan.objects.filter(congress=self._congress, subjects=SubjectKind.DEPUTY)
        return [(plan.year, rules_of(plan)) for plan in plans.exclude(state=PlanState.CANCELLED).order_by("-pk")]

    def _grade_by_rule(self, outcome: Outcome, year: int) -> str:
        """Return the grade by the plan nearest to that year that grades on the row's scale, if there is one."""
        counts = dict(outcome.votes)
        for _year, rules in sorted(self._rules, key=lambda pair: abs(pair[0] - year)):
            if rules.grading and {outcome.grade, *counts} <= {*rules.scale}:
                votes = dict.fromkeys(rules.scale, 0) | counts
                abstained = outcome.abstained + outcome.unaccounted
                return grade_due(rules.grading, votes, outcome.voters, abstained, outcome.invalid)
        return ""


def _question(kind: str, report: PriorReport, *about: object) -> str:
    """Return the key of a question whose answer holds for these facts alone."""
    mark = crc32(" ".join(map(str, about)).encode())
    return f"value:{kind}:{report.mandate.deputy.name[:40]} #{mark:x}:"


def _is_above_most_votes(outcome: Outcome) -> bool:
    """Return whether more than half of the votes are for worse grades than the stated one."""
    counts = dict(outcome.votes)
    ranking = ranking_of({outcome.grade, *counts})
    worse = ranking[ranking.index(outcome.grade) + 1 :] if ranking else ()
    return 2 * sum(counts.get(grade, 0) for grade in worse) > sum(counts.values())
