"""Enters a story in one of three ways, and reads what the product then says about it."""

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from functools import cache

from django.template.loader import render_to_string

from documents.facts import Paper
from documents.papers import render
from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import in_person, recording
from evaluation.base.roster.models import Congress, DeputyGroup, Membership, Term
from evaluation.base.roster.states import GroupRole, Role
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.catalogue import entries, of_meeting
from evaluation.cycle.meeting.actions.add_vote import add_vote
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.models import Fault, Meeting
from evaluation.cycle.meeting.recorded import proposed_title
from evaluation.cycle.opinion.actions.collecting import add_opinion, close_collection
from evaluation.cycle.opinion.actions.settling import set_aside_opinion
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.forms.ballot import ChosenBallot
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.papers.scheme import approving_body
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.actions.deciding import approve_item
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, close_list
from evaluation.cycle.rectification.actions.mistakes import delete_item
from evaluation.cycle.rectification.signers import signers_of
from evaluation.cycle.report import actions as reports
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting, record_tally
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet
from evaluation.cycle.review.actions import rate_again, record_steps, start_review
from evaluation.cycle.single.actions import hold_meeting
from evaluation.cycle.single.counts import withdraw_tally
from evaluation.cycle.single.outline import Outline
from evaluation.outcomes.figures.statistics import all_parts
from tests.factories import release_opinion
from tests.golden.reading_back import lines_of
from tests.people import join, make_deputy, make_user
from tests.true_papers.play import FOR_THE_HALL
from tests.true_papers.stories import ENTERED_ON, READ_ON, Story, Vote
from voting.count.kinds import CHOSEN_OR_NOT, BallotSpec
from voting.count.totals import SheetTotals, TotalsRow
from workflows.jobs.runners.expiry import expire_answers
from workflows.overview.year import Year

PLACE, HOST, HOUR = "三楼会议室", "祝溪", time(9)
SLIP, TEST_ENTRY = "录入时看错一行", "试录"


@dataclass(frozen=True, slots=True)
class Told:
    """`papers`: their lines, by kind and by whom or what they are about."""

    papers: dict[tuple[str, str], list[str]]
    statistics: list[str]
    stages: list[str]
    overdue: list[str]


class Afterwards:
    """Weeks later one clerk enters everything. Nobody else has an account."""

    times_typed = 0

    def __init__(self, story: Story, move_clock: Callable[[datetime], None]) -> None:
        self.story, self.move_clock = story, move_clock
        self.groups: dict[str, DeputyGroup] = {}
        self.printed: dict[tuple[str, str], list[str]] = {}

    def go_to(self, _day: date) -> None:
        self.move_clock(datetime.combine(ENTERED_ON, time(15), SHANGHAI))

    def as_subject(self, _about: Assessment, day: date) -> Membership:
        return recording(self.clerk, on=day)

    def as_reviewer(self, _about: Assessment, day: date) -> Membership:
        return recording(self.clerk, on=day)

    def as_signer(self, about: Assessment, day: date) -> Membership:
        """The form offers the group's leader."""
        return recording(self.clerk, on=day, owner=signers_of(about)[-1])

    def enrol(self, mandate, role: Role) -> None:
        """Only where people have accounts."""

    def play(self) -> Told:
        story = self.story
        self.go_to(story.launched_on)
        self.congress = Congress.objects.create(code="office", name=story.office, level=story.level)
        self.clerk = join(make_user("clerk", "文书"), self.congress, Role.ORGANISER)
        if story.scheme:
            self._evaluate()
        else:
            self._decide()
        self.move_clock(datetime.combine(READ_ON, HOUR, SHANGHAI))
        expire_answers()
        papers = self.printed | _papers(entry for plan in Plan.objects.order_by("pk") for entry in entries(plan))
        statistics, stages = self._statistics(), self._stages()
        if story.scheme:
            seal_bundle(plan=self.plan, by=self.clerk, cut_off=True)
        return Told(papers, statistics, stages, self._overdue())

    def about(self, name: str, plan: Plan | None = None) -> Assessment:
        return next(about for about in (plan or self.plan).assessments.all() if about.subject.name == name)

    def _evaluate(self) -> None:
        story = self.story
        self.plan = self._draft_of_year() if story.scheme in {"town", "county"} else self._draft_of_review()
        record_approval(plan=self.plan, body=approving_body(self.plan), decided_on=story.launched_on, by=self.clerk)
        launched = {"deployment": story.launched_on}  # at the office's own meeting, with its own notice
        self.plan = publish_plan(plan=self.plan, on_paper=launched, by=self.clerk)
        if story.heard_on:
            self.collect()
        self._hand_in()
        first = self._convene(story.votes[0])
        self.printed = _papers((entry for entry in of_meeting(first) if entry.kind in FOR_THE_HALL), "printed")
        self.count(first, story.votes[0])
        for vote in story.votes[1:]:
            self.hold(vote)
        if story.told_on:
            self._tell()
        if story.planned_on:
            self.plan_measures()
        if story.done_on:
            self._carry_out()
        if story.further:
            self._rate_again(story.further)
        self.go_to(story.reported_on)
        report_upward(plan=self.plan, reported_on=story.reported_on, by=self.clerk)

    def _draft_of_year(self) -> Plan:
        story, congress = self.story, self.congress
        term = Term.objects.create(congress=congress, number=15, started_on=date(2025, 1, 15))
        group_of = {}
        for vote, leader in zip(story.votes, ("苏映荷", "向青川"), strict=False):
            if vote.group:
                group = self.groups[vote.group] = DeputyGroup.objects.create(congress=congress, name=vote.group)
                group_of |= dict.fromkeys(vote.rows, group)
                level = story.subjects[-1].post
                mandate = make_deputy(congress, term, leader, group=group, level=level, group_role=GroupRole.LEADER)
                self.enrol(mandate, Role.GROUP_LEADER)
        mandates = [
            make_deputy(congress, term, subject.name, group=group_of.get(subject.name), level=subject.post)
            for subject in story.subjects
        ]
        for number, level in enumerate(story.others):
            other = make_deputy(congress, term, f"其他代表{number}", level=level)
            if number < story.heard_before:
                other.prior_reports.create(year=ENTERED_ON.year - 1)
        for mandate in mandates:
            self.enrol(mandate, Role.DEPUTY)
        plan = create_plan(congress=congress, scheme=story.scheme, year=ENTERED_ON.year, by=self.clerk)
        rules = {key: {"value": value, "basis": ""} for key, value in story.rules.items()}
        plan = edit_plan(plan=plan, parameters=rules, lock_version=plan.lock_version, by=self.clerk)
        choose_deputies(plan=plan, mandates=mandates, by=self.clerk)
        return plan

    def _draft_of_review(self) -> Plan:
        story = self.story
        names = [TypedName(subject.name, subject.post) for subject in story.subjects]
        return start_review(
            congress=self.congress, scheme=story.scheme, names=names, meeting_on=story.votes[0].day, by=self.clerk
        )

    def collect(self) -> None:
        day = self.story.heard_on
        self.go_to(day)
        for subject in self.story.subjects:
            about = self.about(subject.name)
            self.hear(about, "forum", subject.praise, is_problem=False)
            self.hear(about, "visit", subject.problem, is_problem=True)
            for opinion in about.opinions.filter(state="unread"):
                release_opinion(opinion, self.clerk)
            if not self.plan.is_review:
                close_collection(assessment=about, by=self.as_reviewer(about, day))
        if self.plan.is_review:
            self._record_step("investigation", day, people=HOST, text="调查组听取了情况介绍，走访了6个乡镇。")
            self._record_step("opinions", day)

    def hear(self, about: Assessment, channel: str, text: str, *, is_problem: bool):
        day = self.story.heard_on
        by = recording(self.clerk, on=day)  # voters hand them in on paper, on every road
        nature = "problem" if is_problem else "praise"
        return add_opinion(assessment=about, channel=channel, heard_on=day, text=text, nature=nature, by=by)

    def _record_step(self, step: str, day: date, **written: str) -> None:
        record_steps(subjects=list(self.plan.assessments.all()), step=step, day=day, by=self.clerk, **written)

    def _hand_in(self) -> None:
        """Nobody approves a report: the schemes of a year do not ask for it."""
        day, asked = self.story.handed_in_on, list(self.plan.content_items.all())
        self.go_to(day)
        text = "\n".join(f"{item.text}\n已按要求完成。" for item in asked)
        for about in self.plan.assessments.all():
            by = self.as_subject(about, day)
            report = about.report
            report = reports.save_draft(report=report, text=text, lock_version=report.lock_version, by=in_person(by))
            reports.submit_report(report=report, covered=[item.order for item in asked], by=by)
            if self.plan.is_review:
                reports.accept_report(report=report, by=self.as_reviewer(about, day))
        if self.plan.is_review:
            self._record_step("circulation", day)

    def sheet(self, vote: Vote, title: str, plan: Plan) -> SignedSheet:
        is_announced = rules_of(plan).announce == "on_the_spot"
        rows = tuple(TotalsRow(row[:-1], blank=row[-1], invalid=vote.invalid) for row in vote.rows.values())
        heads = dict.fromkeys(("present", "issued", "returned"), vote.present)
        return SignedSheet(
            title=title,
            held_on=vote.day,
            held_at=HOUR,
            place=PLACE,
            host_name=HOST,
            deputies=tuple(RatedDeputy(self.about(name, plan), "oral") for name in vote.rows),
            totals=SheetTotals(due=vote.present + 2, **heads, invalid=vote.invalid, rows=rows),
            scrutineers=("简如一", "郑无私"),
            times_typed=self.times_typed,
            announced_at_meeting=is_announced,
            notified_on=vote.day if is_announced else None,
        )

    def _convene(self, vote: Vote) -> Meeting:
        group, listed = self.groups.get(vote.group), [self.about(name) for name in vote.rows]
        meeting = create_meeting(
            plan=self.plan,
            title=proposed_title(self.plan, group),
            place=PLACE,
            host_name=HOST,
            group=group,
            starts_at=datetime.combine(vote.day, HOUR, SHANGHAI),
            by=self.clerk,
        )
        set_agenda(meeting=meeting, assessments=listed, by=self.clerk)
        return meeting

    def hold(self, vote: Vote) -> None:
        """A meeting of which nothing is entered but its signed sheet."""
        sheet = self.sheet(vote, proposed_title(self.plan), self.plan)
        record_held_meeting(plan=self.plan, sheet=sheet, by=self.clerk)

    def count(self, meeting: Meeting, vote: Vote) -> None:
        self.go_to(vote.day)
        record_tally(meeting=meeting, sheet=self.sheet(vote, meeting.title, meeting.plan), by=self.clerk)

    def _tell(self) -> None:
        day = self.story.told_on
        self.go_to(day)
        if self.plan.is_review:
            self._record_step("letter", day)
            return
        for about in self.plan.assessments.all():
            feed_back(result=about.result, text="请继续密切联系选民。", by=self.as_reviewer(about, day))

    def plan_measures(self) -> None:
        story, day = self.story, self.story.planned_on
        self.go_to(day)
        for subject in story.subjects:
            about = self.about(subject.name)
            by, raised = self.as_reviewer(about, day), about.opinions.get(is_problem=True, state="kept")
            listed = [add_item(assessment=about, problem=subject.problem, raised=raised, by=by)]
            listed += [add_item(assessment=about, problem=own, source="self", by=by) for own in subject.found]
            for item in listed:
                planned = plan_item(
                    item=item,
                    measure="每月跟进一次",
                    responsible=subject.name,
                    due_on=story.measures_due,
                    lock_version=item.lock_version,
                    by=self.as_subject(about, day),
                )
                if planned.awaits_approval:
                    approve_item(item=planned, by=in_person(by))

    def _carry_out(self) -> None:
        day = self.story.done_on
        self.go_to(day)
        for about in self.plan.assessments.all():
            for item in about.items.all():
                hand_in_item(item=item, text="措施已经落实。", by=self.as_subject(about, day))
                sign_off_item(item=item, by=self.as_signer(about, day))
            close_list(assessment=about, by=self.as_reviewer(about, day))

    def _rate_again(self, vote: Vote) -> None:
        meeting = rate_again(
            plan=self.plan,
            subjects=[self.about(name) for name in vote.rows],
            place=PLACE,
            host_name=HOST,
            starts_at=datetime.combine(vote.day, HOUR, SHANGHAI),
            by=self.clerk,
        )
        self.count(meeting, vote)

    def _decide(self) -> None:
        """The run-off is entered with the day that its form proposes."""
        (vote,), run_off = self.story.votes, self.story.further
        outline = Outline(
            title="民生实事项目票决会",
            starts_at=datetime.combine(vote.day, HOUR, SHANGHAI),
            place=PLACE,
            host_name=HOST,
            subjects="matter",
            reporting=tuple(map(TypedName, vote.rows)),
            voter_count=vote.present + 2,
            scale=CHOSEN_OR_NOT,
            ballot=ChosenBallot(BallotSpec(kind="choose", seats=3)),
            evaluators="deputies",
            held_by="session",
        )
        meeting = hold_meeting(congress=self.congress, outline=outline, by=self.clerk)
        self.plan = meeting.plan
        self.count(meeting, vote)
        added = add_vote(meeting=meeting, by=self.clerk)
        self.count(added, replace(run_off, day=added.starts_at.astimezone(SHANGHAI).date()))

    def _year(self) -> Year:
        return Year(Plan.objects.get(pk=self.plan.pk), self.clerk)

    def _statistics(self) -> list[str]:
        parts = all_parts(self.congress, ENTERED_ON.year)
        return [*map(str, parts), *(f"{figure['label']} {figure['value']}" for figure in self._year().figures)]

    def _stages(self) -> list[str]:
        return [f"{stage['label']} {stage['state']} {stage['when']}" for stage in self._year().stages]

    def _overdue(self) -> list[str]:
        late = Todo.objects.filter(due_on__lt=READ_ON).values_list("kind", flat=True)
        days = (render_to_string("report/due.html", {"record": report}) for report in DutyReport.objects.all())
        stages = (str(stage["label"]) for stage in self._year().stages if stage["state"] == "late")
        return [*sorted(late), *(day for day in days if "逾期" in day), *stages]


class OnTheDay(Afterwards):
    """People with accounts of their own enter what they do when they do it. The ballots are typed in the hall."""

    times_typed = 2

    def go_to(self, day: date) -> None:
        self.move_clock(datetime.combine(day, time(10), SHANGHAI))

    def enrol(self, mandate, role: Role) -> None:
        user = make_user(f"deputy{mandate.pk}", mandate.deputy.name)
        join(user, self.congress, role, mandate, group=mandate.group)

    def as_subject(self, about: Assessment, day: date) -> Membership:
        return about.subject.accounts.first() or recording(self.clerk, on=day)

    def as_reviewer(self, about: Assessment, _day: date) -> Membership:
        return about.reviewer or self.clerk

    as_signer = as_reviewer

    def hold(self, vote: Vote) -> None:
        self.count(self._convene(vote), vote)


class WithSlips(Afterwards):
    """The clerk also mistypes, enters things twice and tries things out, and puts each right at once."""

    def hear(self, about: Assessment, channel: str, text: str, *, is_problem: bool):
        kept = super().hear(about, channel, text, is_problem=is_problem)
        for typed, reason in ((text, "重复录入"), ("111", TEST_ENTRY)) if is_problem else ():
            needless = super().hear(about, channel, typed, is_problem=is_problem)
            set_aside_opinion(opinion=needless, reason=reason, by=self.clerk)
        return kept

    def hold(self, vote: Vote) -> None:
        wrong = self.sheet(_mistyped(vote), proposed_title(self.plan), self.plan)
        self._put_right(record_held_meeting(plan=self.plan, sheet=wrong, by=self.clerk), vote)

    def count(self, meeting: Meeting, vote: Vote) -> None:
        wrong = self.sheet(_mistyped(vote), meeting.title, meeting.plan)
        record_tally(meeting=meeting, sheet=wrong, by=self.clerk)
        withdraw_tally(meeting=meeting, reason=TEST_ENTRY, by=self.clerk)
        self._put_right(record_tally(meeting=meeting, sheet=wrong, by=self.clerk, fault=Fault.TYPING), vote)

    def _put_right(self, tally, vote: Vote) -> None:
        meeting = Meeting.objects.get(pk=tally.meeting_id)
        sheet = self.sheet(vote, meeting.title, meeting.plan)
        correct_tally(meeting=meeting, corrects=tally.pk, sheet=sheet, reason=SLIP, by=self.clerk, fault=Fault.TYPING)

    def plan_measures(self) -> None:
        about = self.about(self.story.subjects[0].name)
        delete_item(item=add_item(assessment=about, problem=TEST_ENTRY, by=self.clerk), by=self.clerk)
        super().plan_measures()


def _papers(offered: Iterable[Entry], mark: str = "") -> dict[tuple[str, str], list[str]]:
    papers, seen = {}, Counter()
    for entry in offered:
        name = entry.assessment.subject.name if entry.assessment else mark
        seen[entry.kind, name] += 1
        papers[entry.kind, f"{name} {seen[entry.kind, name]}"] = _lines(entry.facts())
    return papers


@cache  # most papers have the same facts on all roads
def _lines(facts: Paper) -> list[str]:
    return [line.replace("\u3000", "").replace("\n", "") for line in lines_of(render(facts))]


def _mistyped(vote: Vote) -> Vote:
    """One vote of the first row stands in the next column."""
    name, (best, second, *others) = next(iter(vote.rows.items()))
    return replace(vote, rows=vote.rows | {name: (best - 1, second + 1, *others)})
