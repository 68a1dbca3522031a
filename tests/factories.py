"""Rows that many tests start from. Plain functions: a test reads what it made."""

from collections.abc import Sequence
from copy import deepcopy
from datetime import timedelta
from typing import Any

from django.utils import timezone

from documents.facts import VisitRecord
from evaluation.base.cases.models import Case
from evaluation.base.core.free_text.marks import Mark
from evaluation.base.core.free_text.personal_details import MASK, pieces
from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.models import Congress, Department, DeputyGroup, Mandate, Membership, Term
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.settling import release_opinions, reword_opinion
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.papers import visit_record, visits_of
from evaluation.cycle.opinion.states import Nature, OpinionState
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.models import Assessment, ContentItem, Plan, ScheduleEntry
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.steps import write_steps
from evaluation.cycle.report.actions import open_reports
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.duty.models import Activity
from evaluation.work.station.actions.stations import add_station
from evaluation.work.station.models import Station
from evaluation.work.suggestion.actions import departments as departments_actions
from evaluation.work.suggestion.actions import office, raisers
from evaluation.work.suggestion.models import Suggestion


def make_plan(congress: Congress, scheme: str = "town", year: int = 2026, **values: Any) -> Plan:
    """A running plan with the preset's parameters, items and schedule, that grades by a simple majority.

    Its office wants objections and sign-off, and demands every stage that is on offer.

    `values` replaces parameters; `grading={}` is what both schemes say: the votes alone.
    """
    preset = presets()[scheme]
    parameters = deepcopy(dict(preset.parameters))  # presets are cached, and tests change values in place
    majority = KNOWN["majority"].facts(values.get("scale", parameters["scale"]["value"]))
    wanted = {"objections": True, "sign_off": True, "demanded": ["review", "archive", "reporting"]}
    for key, value in ({"grading": majority} | wanted | values).items():
        parameters[key] = {"value": value, "source": "local", "basis": ""}
    plan = Plan.objects.create(
        congress=congress,
        year=year,
        title=f"{year}年代表述职评议工作实施方案",
        scheme=scheme,
        parameters=parameters,
        state=PlanState.RUNNING,
    )
    for order, text in enumerate(preset.content_items, 1):
        ContentItem.objects.create(plan=plan, order=order, text=text)
    for stage, days in preset.schedule.items():
        first, last = days.in_year(year)
        ScheduleEntry.objects.create(plan=plan, stage=stage, starts_on=first, due_on=last)
    write_steps(plan)
    return plan


def publish(*, plan: Plan, by: Membership, **facts: Any) -> Plan:
    """The plan, approved today and published."""
    record_approval(plan=plan, body="青禾镇人大主席团", number=5, decided_on=timezone.localdate(), by=by)
    return publish_plan(plan=plan, by=by, **facts)


def released(opinion: Opinion) -> Opinion:
    """The opinion as it is after the office has read it and changed nothing."""
    opinion.state = OpinionState.KEPT
    opinion.save(update_fields=["state"])
    return opinion


def make_assessment(plan: Plan, mandate: Mandate) -> Assessment:
    """One deputy in the plan, in the group of the mandate, with the reviewer by the plan's rule."""
    order = plan.assessments.count() + 1
    made = Assessment.objects.create(plan=plan, mandate=mandate, group=mandate.group, order=order)
    Reviewing(plan).assign([made.pk])
    return Assessment.objects.get(pk=made.pk)


def with_objections(plan: Plan) -> None:
    plan.parameters["objections"] = {"value": True, "source": "local", "basis": ""}
    plan.save(update_fields=["parameters"])


def make_result(assessment: Assessment, *counts: tuple[str, int], people: int = 28, **values: Any) -> Result:
    """The graded result of a vote of so many people; `counts` are its grades with their ballots, best first."""
    figures = dict.fromkeys(("due", "present", "issued", "returned", "valid"), people) | {"invalid": 0}
    result = Result.objects.create(
        assessment=assessment, **{"poll_code": "S-1", "book_digest": "0" * 64, **figures, **values}
    )
    for order, (grade, count) in enumerate(counts):
        GradeCount.objects.create(result=result, order=order, grade=grade, count=count)
    return result


def make_activity(by: Membership, kind: str = "training", groups: Sequence[DeputyGroup] = (), **away: int) -> Activity:
    """An activity of three hours, for every deputy or these groups; it begins `hours=2` or `days=-30` from now."""
    begins = timezone.now() + timedelta(**away)
    return plan_activity(
        congress=by.congress,
        by=by,
        kind=kind,
        title="代表履职培训",
        place="代表之家",
        begins_at=begins,
        ends_at=begins + timedelta(hours=3),
        notes="",
        in_plan=True,
        groups=groups,
    )


def make_department(by: Membership, name: str = "交通运输局", person: str = "路平") -> Membership:
    """Somebody who answers for a department; `by`: the organiser who puts it on the list."""
    return add_departments(congress=by.congress, contacts=[Contact(name, person, "0710-5550101")], by=by)[0]


def department_of(contact: Membership) -> Department:
    assert contact.department
    return contact.department


def make_suggestion(by: Membership, *others: Mandate, **text: Any) -> Suggestion:
    """A draft of the deputy `by`, who asks others to sign it."""
    mandate = Mandate.objects.get(deputy=by.deputy_id)
    words = {
        "title": "关于修复柳湾村路灯的建议",
        "situation": "柳湾村主路十二盏路灯坏了七盏，夜间行人不便。",
        "proposal": "请在冬季来临前更换，并确定以后由谁维护。",
        "wished": "",
    }
    return raisers.write(mandate=mandate, by=by, **(words | text), others=others)


def hand_over(suggestion: Suggestion, by: Membership, *departments: Membership, number: int = 1) -> Suggestion:
    """Accepted by the organiser `by` and handed over; the first department leads and has received it."""
    lead, *others = map(department_of, departments)
    office.accept(suggestion=suggestion, series="十五届人大三次会议", number=number, by=by)
    office.hand_over(suggestion=suggestion, lead=lead, others=others, by=by)
    return departments_actions.receive(suggestion=suggestion, by=departments[0])


def make_station(by: Membership, *deputies: Mandate, name: str = "石桥村代表联络站") -> Station:
    return add_station(
        congress=by.congress,
        by=by,
        name=name,
        address="石桥村委会一楼",
        phone="0710-5550188",
        hours="工作日",
        keeper=None,
        deputies=deputies,
    )


def add_suggestion(case: Case, term: Term, **facts: Any) -> Suggestion:
    """A suggestion as the database may hold it, for a case that is there: thousands of them cost no actions."""
    of_case = {field.attname: getattr(case, field.attname) for field in Case._meta.local_fields}
    suggestion = Suggestion(case_ptr=case, term=term, **of_case, **facts)
    suggestion.save_base(raw=True, force_insert=True)  # the case's own row is left alone
    return suggestion


def without_marks(text: str, marks: Sequence[Mark]) -> str:
    """Return the text as a clerk leaves it who strikes out every highlighted passage."""
    runs = pieces(text, [(mark.start, mark.end) for mark in marks])
    return "".join(MASK if is_marked else run for run, is_marked in runs)


def release_opinion(opinion: Opinion, by: Membership) -> Opinion:
    """Release one waiting opinion as the office does: without what is marked in it, unless it has been reworded."""
    if not opinion.original:
        wording = without_marks(opinion.text, Marker(opinion.plan, [opinion.assessment])(opinion.text).marks)
        reword_opinion(opinion=opinion, text=wording, by=by)
    assert release_opinions(assessment=opinion.assessment, opinions=[opinion], by=by)
    opinion.refresh_from_db()
    return opinion


def group_opinions(title: str, opinions: Sequence[Opinion], by: Membership) -> None:
    """Put opinions about one deputy under one title, without saying what kind they are."""
    placing = Placing([opinion.pk for opinion in opinions], Nature.UNDECIDED, title)
    arrange_opinions(assessment=opinions[0].assessment, placings=[placing], by=by)


def open_report(*, assessment: Assessment, by: Membership) -> DutyReport:
    """Open the report of one assessment for drafting, and return it."""
    open_reports(assessments=[assessment], by=by)
    return DutyReport.objects.get(assessment=assessment)


def visit_records(assessment: Assessment) -> list[VisitRecord]:
    """Return the facts of the record of each visit about one deputy."""
    return [visit_record(assessment, statements) for statements in visits_of(assessment)]
