"""What really happens in one office's winter: a year, a single meeting, a review and a change of term."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime, time

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import add_step, edit_plan, record_paper_stages
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import possible_on_paper
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.actions import answer_objection, feed_back, raise_objection
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting, record_tally
from evaluation.cycle.result.tally.signed_sheet import SignedSheet
from evaluation.cycle.review.actions import rate_again, start_review
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import hold, pack, paper
from tests.factories import publish
from tests.people import People, sign_in

YEAR = 2026
REASON = "当时录错"  # of every way back, so that a note about one is known by it
QUORUM = {"quorum": {"value": {"op": ">", "share": "1/2", "base": "due"}, "source": "scheme", "basis": "方案三"}}
NAMES = {"year": "唐小溪、阿依古丽·买买提", "single": "温向阳、石晚晴"}
TITLES = {"year": "年度述职会", "single": "专场述职会", "review": "工作评议会"}
BEST = {"year": (24, 17), "single": (21, 26), "review": (27, 6)}  # of 29 votes; the second unit fails


class Office:
    """Each step takes the name of its strand. `days`: (strand, step) → the day on which it happens."""

    def __init__(self, people: People, days: dict[tuple[str, str], date]) -> None:
        self.people, self.by, self.congress, self.days = people, people.insider, people.town, days
        self.plans: dict[str, int] = {}
        self.misread: set[str] = set()  # strands whose next figures or day the clerk will type wrongly

    def arrive(self) -> None:
        self.clerk = sign_in(self.by)

    def plan(self, strand: str) -> Plan:
        return Plan.objects.get(pk=self.plans[strand])

    def meeting(self, strand: str) -> Meeting:
        return self.plan(strand).meetings.exclude(state="cancelled").get()

    def listed(self, strand: str) -> list[Assessment]:
        return list(self.plan(strand).assessments.order_by("order"))

    def results(self, strand: str) -> list[Result]:
        return list(Result.objects.filter(assessment__plan=self.plans[strand]).order_by("assessment__order"))

    def press(self, name: str, row: Model, shown_on: str) -> None:
        """A way back, as the clerk takes it: the link on the page, then the button."""
        address = reverse("take_back", args=[name, row.pk])
        assert address in self.clerk.get(shown_on, follow=True).text, f"{shown_on} does not offer {name}"
        answer = self.clerk.post(address, {"reason": REASON})
        assert answer.status_code == 302, f"{name} is offered, and refused: {answer.context['refusal']}"

    def sheet(self, strand: str, *, is_wrong: bool = False) -> SignedSheet:
        day = min(self.days[strand, "count"], timezone.localdate())
        told = {} if strand == "year" else {"announced_at_meeting": True, "notified_on": day}
        listed, best = self.listed(strand), (19, 8) if is_wrong else BEST[strand]
        sheet = signed_sheet(listed, title=TITLES[strand], held_on=day, held_at=time(7), **told)
        rows = tuple(signed_sheet(listed, best=votes).totals.rows[0] for votes in best)
        return replace(sheet, totals=replace(sheet.totals, rows=rows))

    def enter(self, strand: str, sheet: SignedSheet) -> None:
        plan = self.plan(strand)
        if meeting := plan.meetings.exclude(state="cancelled").first():
            record_tally(meeting=meeting, sheet=sheet, by=self.by)
        else:
            record_held_meeting(plan=plan, sheet=sheet, by=self.by)

    def set_up(self, strand: str, **typed: object) -> Meeting:
        of_year = {"year": self.plan(strand).code} if strand == "year" else {}
        return hold(self.clerk, reporting=NAMES[strand], **{"voters": "32"} | of_year | typed)

    # -- the steps

    def draft(self, strand: str) -> None:
        if strand == "year":
            plan = create_plan(congress=self.congress, scheme="town", year=YEAR, by=self.by)
            mandates = [self.people.deputy_mandate, self.people.other_mandate]
            choose_deputies(plan=plan, mandates=mandates, by=self.by)
        else:
            names, day = [TypedName("样例水务所"), TypedName("样例林业站")], self.days[strand, "count"]
            plan = start_review(congress=self.congress, scheme="department", names=names, meeting_on=day, by=self.by)
        plan.refresh_from_db()
        rules = {**QUORUM, "objections": {"value": True}, "sign_off": {"value": True}}
        edit_plan(plan=plan, lock_version=plan.lock_version, parameters=rules, by=self.by)
        self.plans[strand] = plan.pk

    def publish(self, strand: str) -> None:
        publish(plan=self.plan(strand), reason="其余代表明年述职", by=self.by)

    def prepare(self, strand: str) -> None:
        self._on_paper(strand, lambda stages: stages[: stages.index("meeting")])

    def convene(self, strand: str) -> None:
        meeting = self.set_up(strand, title=TITLES[strand], day=self.days[strand, "count"])
        self.plans[strand] = meeting.plan_id
        pack(self.clerk, meeting)

    def count(self, strand: str) -> None:
        self.enter(strand, self.sheet(strand, is_wrong=strand in self.misread))
        paper(self.clerk, self.meeting(strand), "result_sheet")

    def tell(self, strand: str) -> None:
        for result in self.results(strand):
            feed_back(result=result, text="履职认真。", by=self.by)

    def dispute(self, strand: str) -> None:
        raise_objection(result=self.results(strand)[0], text="请复核票数。", by=self.people.deputy)

    def answer(self, strand: str) -> None:
        answer_objection(result=self.results(strand)[0], answer="已经复核。", by=self.by)

    def list_problem(self, strand: str) -> None:
        add_item(assessment=self.listed(strand)[1], problem="走访偏少", by=self.by)

    def follow_up(self, strand: str) -> None:
        self._on_paper(strand, lambda stages: [stage for stage in stages if stage in {"feedback", "rectification"}])

    def convene_again(self, strand: str) -> None:
        at = timezone.make_aware(datetime.combine(self.days[strand, "count_again"], time(7)))
        failed = self.listed(strand)[1:]
        self.plans["again"] = rate_again(
            plan=self.plan(strand), subjects=failed, starts_at=at, place="村委会", by=self.by
        ).plan_id

    def count_again(self, _strand: str) -> None:
        told = {"announced_at_meeting": True, "notified_on": timezone.localdate()}
        self.enter("again", signed_sheet(self.listed("again"), best=25, title="再次测评会", **told))

    def ask_for_archive(self, strand: str) -> None:
        add_step(plan=self.plan(strand), name="archive", by=self.by)

    def seal(self, strand: str) -> None:
        seal_bundle(plan=self.plan(strand), by=self.by, cut_off=True)

    def report(self, strand: str) -> None:
        report_upward(plan=self.plan(strand), by=self.by)

    def change_term(self, strand: str) -> None:
        day = date(YEAR, 12, 1) if strand in self.misread else timezone.localdate()
        change_term(congress=self.congress, number=16, started_on=day, by=self.by)

    def seat(self, _strand: str) -> None:
        add_deputy(congress=self.congress, name="乔本", level=self.congress.level, by=self.by)

    def rest(self, _strand: str) -> None:
        """The last day of a strand, by which all its mistakes are taken back."""

    def _on_paper(self, strand: str, chosen: Callable[[list], list]) -> None:
        plan = self.plan(strand)
        days = {stage: date.fromisoformat(day) for stage, day in plan.on_paper.items()}
        days |= dict.fromkeys(chosen(possible_on_paper(rules_of(plan), plan.process)), timezone.localdate())
        record_paper_stages(plan=plan, on_paper=days, by=self.by)


STRANDS = {
    strand: steps.split()
    for strand, steps in {
        "year": "draft publish prepare convene count tell dispute answer list_problem seal report rest",
        "single": "convene count ask_for_archive seal rest",
        "review": "draft publish prepare count follow_up convene_again count_again seal rest",
        "term": "change_term seat rest",
    }.items()
}
