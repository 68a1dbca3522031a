"""From a review to what its pages say."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Min
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import title_of, todos_in
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.letters.issuing import letter_of
from evaluation.cycle.archive.models import Letter
from evaluation.cycle.opinion.queries import closing_of, reviewed_by, summary, waiting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.queries import due_on, schedule_of, scheme_of
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.report.queries import visible_to as reports_visible_to
from evaluation.cycle.result.grading.poor_results import told_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import votes_in_words
from evaluation.cycle.result.queries import visible_to as results_visible_to
from evaluation.cycle.review.lead_times import LeadTime, lead_times
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.queries import OVERSEERS, meeting_days, subjects_visible_to, visible_to
from evaluation.cycle.review.ratings import Ratings, ratings_of
from evaluation.cycle.review.states import ReviewStep
from evaluation.cycle.review.todos import RATE_AGAIN
from evaluation.cycle.review.transitions import RECORD_STEP

HANDED_OVER = {
    Stage.DRAFTING: gettext_lazy("Draft handed in"),
    Stage.REVIEW: gettext_lazy("Final text handed in"),
    Stage.CIRCULATION: gettext_lazy("To the members"),
}


@dataclass(frozen=True, slots=True)
class Rating:
    """One cell of the table. `result`: None where there is none that the reader may see."""

    assessment: Assessment
    day: date | None
    result: Result | None

    @property
    def figures(self) -> str:
        return votes_in_words(self.result) if self.result else ""


@dataclass(frozen=True, slots=True)
class SubjectRow:
    ratings: Ratings
    cells: list[Rating | None]
    standing: tuple[str, str]  # the class of `.state`, and its words
    waits_for: list[Todo]
    again_by: date | None = None  # the plan's last day for a second rating

    @property
    def next_steps(self) -> list[tuple[str, date | None]]:
        """The first to-do, and a second rating whose time runs while the unit rectifies."""
        steps = {todo.kind: (title_of(todo.kind), todo.due_on) for todo in self.waits_for[:1]}
        if self.again_by and self.ratings.needs_another and len(self.ratings.each) == 1:
            steps.setdefault(RATE_AGAIN.name, (stage_title(Stage.RATING_AGAIN), self.again_by))
        return list(steps.values())


def _standing(ratings: Ratings) -> tuple[str, str]:
    if ratings.has_passed:
        return "ok", _("Passed")
    if ratings.is_waived:
        return "later", str(ReviewStep.WAIVER.label)
    return ("later", _("Not rated yet")) if ratings.has_passed is None else ("late", _("Not passed"))


class ReviewPage:
    """The subjects of a review that the reader may open, with their ratings side by side. `only`: one of them."""

    def __init__(self, plan: Plan, reader: Membership, only: Assessment | None = None) -> None:
        self.plan, self.reader, self.only = plan, reader, only

    @cached_property
    def ratings(self) -> list[Ratings]:
        subjects = subjects_visible_to(self.reader).filter(plan=self.plan)
        shown = subjects.filter(pk=self.only.pk) if self.only else subjects.filter(participation=Participation.ACTIVE)
        return ratings_of(list(shown))

    @cached_property
    def numbers(self) -> range:
        return range(1, max((len(ratings.each) for ratings in self.ratings), default=1) + 1)

    @cached_property
    def days(self) -> dict[int, date]:
        return meeting_days([rated for ratings in self.ratings for rated in ratings.each])

    @cached_property
    def rows(self) -> list[SubjectRow]:
        rated = [about for ratings in self.ratings for about in ratings.each]
        readable = set(
            results_visible_to(self.reader).filter(assessment__in=rated).values_list("assessment", flat=True)
        )
        asked = todos_in(period_of(self.plan)).filter(subject_type="plan.assessment").order_by("due_on", "pk")
        todos = [todo for todo in asked if not todo.kind.startswith("outcome.")]  # they may give a result away
        rows, again_by = [], due_on(self.plan, Stage.RATING_AGAIN)
        for ratings in self.ratings:
            cells: list[Rating | None] = [
                Rating(about, self.days.get(about.pk), about.result if about.pk in readable else None)
                for about in ratings.each
            ]
            cells += [None] * (len(self.numbers) - len(cells))
            waits_for = [todo for todo in todos if todo.subject_id == ratings.first.pk]
            rows.append(SubjectRow(ratings, cells, _standing(ratings), waits_for, again_by))
        return rows

    @cached_property
    def failed(self) -> list[Assessment]:
        """Those for whom the reader may set up another rating."""
        may = set(RECORD_STEP.open_to(self.reader).filter(plan=self.plan).values_list("pk", flat=True))
        return [ratings.first for ratings in self.ratings if ratings.may_repeat and ratings.first.pk in may]

    @property
    def asks_for_another(self) -> bool:
        return any(todo.kind == RATE_AGAIN.name for row in self.rows for todo in row.waits_for)

    @property
    def oversees(self) -> bool:
        return self.reader.role in OVERSEERS

    @property
    def has_units(self) -> bool:
        return any(ratings.first.department_id for ratings in self.ratings)

    @property
    def has_results(self) -> bool:
        return any(told_result(ratings.first) for ratings in self.ratings)


class SubjectPage(ReviewPage):
    def __init__(self, assessment: Assessment, reader: Membership) -> None:
        super().__init__(assessment.plan, reader, assessment)
        self.assessment, self.subject = assessment, assessment.subject

    @cached_property
    def recorded(self) -> dict[str, RecordedStep]:
        return {row.step: row for row in visible_to(self.reader).filter(assessment=self.assessment)}

    @cached_property
    def on_paper(self) -> dict[str, date]:
        return stages_on_paper(self.plan)

    @cached_property
    def steps(self) -> list[ReviewStep]:
        """Those that the reader may record or correct now."""
        if not allowed(self.reader, RECORD_STEP, self.assessment):
            return []
        ratings = self.ratings[0]
        closes = ratings.may_repeat or ratings.awaits_another
        later = {ReviewStep.LETTER: self.has_results, ReviewStep.WAIVER: closes}
        return [step for step in ReviewStep if later.get(step, True)]

    @property
    def rectifies(self) -> bool:
        return has_step(self.plan, Stage.RECTIFICATION)

    @cached_property
    def collects(self) -> bool:
        return reviewed_by(self.reader).filter(pk=self.assessment.pk).exists()

    @property
    def takes_opinions(self) -> bool:
        return ReviewStep.OPINIONS not in self.recorded and closing_of(self.assessment) is None

    @property
    def has_waiting_opinions(self) -> bool:
        return waiting().filter(assessment=self.assessment).exists()

    @property
    def opinions(self) -> list[tuple[str, int]]:
        """The summary without its sources: for whoever collects, and for the unit once it was passed on."""
        is_passed_on = ReviewStep.OPINIONS in self.recorded and self.subject.is_reader(self.reader)
        return summary(self.assessment) if self.collects or is_passed_on else []

    @cached_property
    def issued(self) -> Letter | None:
        """The review's letter, once it has its number."""
        letter = letter_of(self.plan.congress, self.plan, f"feedback_letter-{self.assessment.code}")
        return letter if letter and letter.number else None

    @cached_property
    def has_report(self) -> bool:
        return reports_visible_to(self.reader).filter(assessment=self.assessment).exists()

    @property
    def lead_times(self) -> list[tuple[object, LeadTime]]:
        """Counted from the meeting's own day once it has one."""
        preset, planned = scheme_of(self.plan), schedule_of(self.plan).get(Stage.MEETING)
        meeting_on = self.days.get(self.assessment.pk) or (planned[0] if planned else None)
        if preset is None or meeting_on is None or not hasattr(self.assessment, "report"):
            return []
        report, sent = self.assessment.report, self.recorded.get(ReviewStep.CIRCULATION)
        first = report.versions.filter(submitted=True).aggregate(first=Min("saved_at"))["first"]
        done: dict[str, date | None] = {
            Stage.DRAFTING: timezone.localdate(first) if first else None,
            Stage.REVIEW: timezone.localdate(report.accepted.saved_at) if report.accepted else None,
            Stage.CIRCULATION: sent.day if sent else None,
        }
        return [(HANDED_OVER[lead.stage], lead) for lead in lead_times(meeting_on, preset.around_meeting, done)]
