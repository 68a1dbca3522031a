"""Tells one deputy's year in the order of the plan's steps. Each part has the readers of its own page."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from django.db.models import Q
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.safestring import SafeString

from documents.statements.substance import DutyTotals
from evaluation.base.core.models import Todo
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.cycle.archive.catalogue import of_deputy
from evaluation.cycle.archive.readers import may_read
from evaluation.cycle.archive.views.paper_list import PaperRow, paper_rows
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Assessment, OwnStep
from evaluation.cycle.plan.own_steps.declaring import order_of, own_steps_of
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.relations import oneself, own, reviewer
from evaluation.cycle.plan.states import Concerns, Stage
from evaluation.cycle.plan.steps import listed_stages
from evaluation.cycle.rectification import queries as rectification
from evaluation.cycle.rectification.matters.queries import Matter, counts_as_public, public_matters
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report import queries as reports
from evaluation.cycle.report.duty_totals import duty_totals
from evaluation.cycle.report.presenters.report import ReportPage
from evaluation.cycle.result import queries as results
from evaluation.cycle.result.follow_up.queries import talk_reader, talks_visible_to
from evaluation.cycle.result.follow_up.todos import TALK
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Objection, Result, StepRecord, Talk
from evaluation.cycle.result.own_steps.queries import records_visible_to
from evaluation.cycle.result.raised.gathering import Raised, everything_raised
from evaluation.cycle.result.second_report.presenters import SecondReport, second_report_after
from workflows.overview.vote_bars import vote_bar

_ORDER_OF_KINDS = (Nature.PROBLEM, Nature.PUBLIC)


@dataclass(frozen=True, slots=True)
class Chapter:
    """One part of the page, drawn by `workflows/deputy/<name>.html`. An own step has its `step` and any `record`."""

    name: str
    step: OwnStep | None = None
    record: StepRecord | None = None

    @property
    def template(self) -> str:
        return f"workflows/deputy/{self.name}.html"


@dataclass(frozen=True, slots=True)
class Said:
    """What was passed on in one wording, and how often it was said."""

    wording: str
    nature: Nature
    times: int


class DeputyYear:
    """One deputy's year for one reader. `about` must be one of `assessments_opened_by(reader)`."""

    def __init__(self, about: Assessment, reader: Membership) -> None:
        self.about, self.plan, self.reader = about, about.plan, reader
        self.sees_whole = reader.role in results.RECEIVING

    @property
    def chapters(self) -> Iterator[Chapter]:
        """Yield a chapter for each step of the plan, and for any other stage in which something is recorded."""
        listed, own_steps = set(listed_stages(self.plan)), {step.key: step for step in own_steps_of(self.plan)}
        chapters: dict[str, tuple[str, object]] = {
            Stage.DRAFTING: ("report", False),
            Stage.OPINIONS: ("opinions", self.said),
            Stage.MEETING: ("meeting", True),
            Stage.FEEDBACK: ("feedback", self.objections or self.talks or self.owes_talk),
            Stage.RECTIFICATION: ("measures", self.items),
        }
        for key in dict.fromkeys([*order_of(self.plan, list(own_steps.values())), *chapters]):
            name, has_records = chapters.get(key, ("", False))
            if key in own_steps:
                yield from self._of_own_step(own_steps[key])
            elif name and (key in listed or has_records):
                yield Chapter(name)
        if self.matters:
            yield Chapter("matters")

    def _of_own_step(self, step: OwnStep) -> Iterator[Chapter]:
        """Yield the step if it concerns this deputy. Whoever may not read the result cannot read its record."""
        record = self._records.get(step.pk)
        is_withheld = step.is_per_deputy and hasattr(self.about, "result") and self.result is None
        if record or not (is_withheld or step.concerns == Concerns.POOR) or (self.is_poor and self.told_on):
            yield Chapter("own_step", step, record)

    @cached_property
    def _records(self) -> dict[int, StepRecord]:
        concerned = Q(assessment=self.about) | Q(assessment=None) & (Q(group=None) | Q(group=self.about.group_id or 0))
        records = records_visible_to(self.reader).filter(concerned, step__plan=self.plan)
        return {record.step_id: record for record in records}

    @cached_property
    def report(self) -> ReportPage | None:
        report = reports.visible_to(self.reader).filter(assessment=self.about).select_related("accepted").first()
        return ReportPage(report, self.reader) if report else None

    @cached_property
    def meeting(self) -> Meeting | None:
        return results.meeting_of(self.about)

    @cached_property
    def result(self) -> Result | None:
        if not hasattr(self.about, "result"):
            return None
        seen = results.visible_to(self.reader).filter(assessment=self.about)
        return seen.prefetch_related("grades", "handovers").first()

    @cached_property
    def is_poor(self) -> bool:
        return self.result is not None and is_poor_result(self.result, rules_of(self.plan))

    @property
    def votes(self) -> SafeString | None:
        return vote_bar(self.result, ()) if self.result else None

    @cached_property
    def second_report(self) -> SecondReport | None:
        return second_report_after(self.result, self.reader) if self.result and self.is_poor else None

    @property
    def second_year(self) -> DeputyYear | None:
        """Return the second report as a year of its own, once it has a result that the reader may see."""
        second = self.second_report and self.second_report.result
        return DeputyYear(second.assessment, self.reader) if second else None

    @cached_property
    def told_on(self) -> date | None:
        return results.notified_on(self.result) if self.result else None

    @property
    def has_feedback(self) -> bool:
        return Stage.FEEDBACK in listed_stages(self.plan)

    @property
    def fed_back_on(self) -> date | None:
        return results.fed_back_on(self.result) if self.result else None

    @cached_property
    def reads_words(self) -> bool:
        """Return whether the reader may read what the office and the deputy wrote to each other."""
        return self.result is not None and results.with_readable_words(self.reader).filter(pk=self.result.pk).exists()

    @cached_property
    def objections(self) -> list[Objection]:
        return list(self.result.objections.all()) if self.result and self.reads_words else []

    @cached_property
    def talks(self) -> list[Talk]:
        return list(talks_visible_to(self.reader).filter(result=self.result)) if self.told_on else []

    @cached_property
    def owes_talk(self) -> bool:
        """Return whether the office is asked to talk with the deputy, for whoever would read of that talk."""
        if not self.is_poor:
            return False
        readable = Result.objects.filter(talk_reader(self.reader), assessment=self.about).values("assessment")
        return Todo.objects.filter(kind=TALK.name, subject_type="plan.assessment", subject_id__in=readable).exists()

    @property
    def own_letters(self) -> range:
        """Return the numbers of the letters that the deputy was handed, for the deputy alone."""
        is_given = self.about.subject.is_reader(self.reader) and self.has_feedback
        handed = len(self.result.handovers.all()) if self.result and self.reads_words and is_given else 0
        return range(1, handed + 1)

    @cached_property
    def _reads_raw(self) -> bool:
        return read_by(self.reader).filter(pk=self.about.pk).exists()

    @property
    def _reads_released(self) -> bool:
        by = self.reader
        return Assessment.objects.filter(own(by) | reviewer(by) & ~oneself(by), pk=self.about.pk).exists()

    @cached_property
    def _raised(self) -> list[Raised]:
        return everything_raised([self.about.pk])[self.about.pk]

    @cached_property
    def _passed_on(self) -> list[Raised]:
        """Return what the reader may read. What was said in the hall or on a ballot follows the told result."""
        reads_all = self._reads_raw or (self.reads_words and self.told_on)
        if not (reads_all or self._reads_released):
            return []
        return [raised for raised in self._raised if raised.is_passed_on and (reads_all or raised.is_collected)]

    @cached_property
    def said(self) -> list[Said]:
        """Return each wording once: problems first, then public matters, each by how often it was said."""
        counted = Counter((raised.wording, raised.nature) for raised in self._passed_on)
        said = [Said(wording, nature, times) for (wording, nature), times in counted.most_common()]
        return sorted(said, key=lambda line: [line.nature != nature for nature in _ORDER_OF_KINDS])

    @property
    def held_back(self) -> int:
        """Return, for whoever reads raw words, how many entries are unread, referred or set aside."""
        return sum(not raised.is_passed_on for raised in self._raised) if self._reads_raw else 0

    @cached_property
    def matters(self) -> list[tuple[str, Matter | None]]:
        """Return the wording of each public matter that was raised with the deputy, and the matter that holds it."""
        entries = list(filter(counts_as_public, self._passed_on))
        if not entries:
            return []
        matters = public_matters([self.plan.pk], entries)
        return list({raised.wording: matters.matter_of(raised) for raised in entries}.items())

    @cached_property
    def items(self) -> list[Item]:
        seen = rectification.visible_to(self.reader).filter(assessment=self.about).select_related(None)
        return list(rectification.with_disputes(seen, self.reader))

    @property
    def reads_items(self) -> bool:
        is_listed = Stage.RECTIFICATION in listed_stages(self.plan)
        return is_listed and rectification.lists_visible_to(self.reader).filter(pk=self.about.pk).exists()

    @property
    def papers(self) -> list[PaperRow]:
        if self.reader.role not in MAKE_PAPERS:
            return []
        entries = [entry for entry in of_deputy(self.about) if may_read(self.reader, self.plan, entry)]
        return paper_rows(self.reader, self.plan, entries) if entries else []

    @property
    def work(self) -> DutyTotals | None:
        """Return the deputy's verified work as the papers count it, for a reader who may open the duty file."""
        if not (self.about.mandate_id and mandates_visible_to(self.reader).filter(pk=self.about.mandate_id).exists()):
            return None
        return duty_totals(self.plan, [self.about], timezone.localdate())[0]
