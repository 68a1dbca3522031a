"""Large congresses and whole cities with years behind them, made with few statements: for tests and benches."""

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date, time, timedelta
from functools import partial
from http import HTTPStatus
from typing import Any
from urllib.parse import urljoin

from django.db import connection, transaction
from django.db.models import Model
from django.test import Client
from django.urls import resolve
from django.utils import timezone

from documents.tables import MEDIA_TYPE
from evaluation.base.cases.models import Case
from evaluation.base.core import todos
from evaluation.base.core.models import AuditEvent, Job
from evaluation.base.roster.models import Congress, Deputy, DeputyGroup, Mandate, Membership, Term, User
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.meeting.models import AgendaItem, Meeting
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.report.models import DutyReport, ReportVersion
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.work.duty.actions.records import add_record
from evaluation.work.station.actions.concerns import hear
from evaluation.work.station.actions.rota import plan_rota
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import hand_over, make_activity, make_department, make_plan, make_station, make_suggestion
from tests.people import join, sign_in
from workflows.flows import CycleFlow

YEARS, THIS_YEAR = 10, 2026
DEPUTIES = {Level.CITY: 400, Level.COUNTY: 250, Level.TOWN: 47}
BELOW = ("county0", "town0-0")  # whose pages are measured beside the city's
SEARCHES = ("q=路灯", "q=走访", "q=无此")  # found in every opinion, in every item, and nowhere
OPINIONS, EVENTS = 3, 25  # about one deputy in one year
UNDER_WAY = ("submitted", "drafting")  # half of this year's reports wait for the office
REPORT = "一年来走访选民。" * 40
SURNAMES, GIVEN = "沈钟吕武姚朱张邵魏孙袁黎", "文青梅兰远德安宁和平春华"


def make_city(counties: int = 10, towns: int = 15, years: int = YEARS) -> None:
    """A city, its counties and the towns of each: 161 congresses of 9,950 deputies."""
    city = _congress("city", Level.CITY, None, years)
    for number in range(counties):
        county = _congress(f"county{number}", Level.COUNTY, city, years)
        for town in range(towns):
            _congress(f"town{number}-{town}", Level.TOWN, county, years)
    analyse()


@transaction.atomic
def add_other_work() -> None:
    """Give the congresses whose pages are measured something to do in the other modules, too."""
    today = timezone.localdate()
    for by in Membership.objects.filter(congress__code__in=("city", *BELOW), role=Role.ORGANISER):
        first, *_others, last = Membership.objects.filter(congress=by.congress, role=Role.DEPUTY).order_by("pk")
        mandates = list(Mandate.objects.filter(deputy__memberships__in=(first, last)).order_by("pk"))
        make_activity(by, days=-1)
        make_activity(by, days=3)
        station, department = make_station(by, *mandates), make_department(by)
        days: dict[str, Any] = {"every": "month", "times": 12, "begins": time(9), "ends": time(11), "people": 1}
        plan_rota(station=station, by=by, first=today + timedelta(5), **days)
        for number, (deputy, mandate) in enumerate(zip((first, last), mandates, strict=True), 1):
            hear(station=station, by=by, text="路灯坏了没人修", to=mandate)
            add_record(mandate=mandate, by=deputy, kind="visit_voters", day=today - timedelta(40), title="走访选民")
            _waiting, passed = (
                submit(suggestion=make_suggestion(deputy, title=t), by=deputy) for t in ("路灯", "校车")
            )
            hand_over(passed, by, department, number=number)


def approved_plan_of_city() -> tuple[Plan, Membership]:
    """Next year's, with all deputies; and who may publish it."""
    by = Membership.objects.get(congress__code="city", role=Role.ORGANISER)
    plan = create_plan(congress=by.congress, scheme="town", year=THIS_YEAR + 1, by=by)  # it has every stage
    plan.parameters["reporting_level"]["value"] = [Level.CITY]
    plan.save()
    choose_deputies(plan=plan, mandates=list(Mandate.objects.filter(deputy__congress=by.congress)), by=by)
    record_approval(plan=plan, body="示例市人大常委会", number=5, decided_on=timezone.localdate(), by=by)
    return plan, by


def pages_of_city() -> Iterator[tuple[str, Callable[[], Any]]]:
    """What links lead to, for everybody of the city and for an organiser of each level below: (name, visit)."""
    of_city = {one.role: one for one in Membership.objects.filter(congress__code="city").exclude(role=Role.SYSTEM)}
    below = Membership.objects.filter(congress__code__in=BELOW, role=Role.ORGANISER)
    for who in (*of_city.values(), *below):
        browser = sign_in(who)
        for path in pages_of(browser):
            yield f"{who.congress.code} {who.role} {path}", partial(browser.get, path)


def pages_of(browser: Client) -> Iterator[str]:
    """One address of each kind of page and Excel file that links lead to from the first page."""
    waiting, known = ["/", *(f"/find/?{query}" for query in SEARCHES)], set[str]()
    for path in waiting:
        address, _mark, query = path.partition("?")
        if (name := resolve(address).view_name + query) in known or query not in ("", "format=xlsx", *SEARCHES):
            continue
        known.add(name)
        answer = browser.get(path)
        if answer.status_code == HTTPStatus.FOUND:
            waiting.append(answer["Location"])
            if resolve(answer["Location"].partition("?")[0]).view_name == "list_file":  # a worker makes it
                yield path
        elif answer.status_code == HTTPStatus.OK and "html" in answer["Content-Type"]:
            yield path
            waiting += re.findall(r'<a [^>]*href="(/[^"#]*/)"', answer.text)
            waiting += [urljoin(path, link) for link in re.findall(r'href="([^"]*xlsx)"', answer.text)]
        elif answer["Content-Type"] == MEDIA_TYPE:
            yield path


def analyse() -> None:
    """In life the database sees to its statistics by itself, but not inside a test's transaction."""
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


@transaction.atomic
def _congress(code: str, level: Level, parent: Congress | None, years: int) -> Congress:
    """With an account for everybody, the to-dos of the year under way, and the log of two years."""
    congress = Congress.objects.create(code=code, name=f"示例{code}人大", level=level, parent=parent)
    term = Term.objects.create(congress=congress, number=1, started_on=date(THIS_YEAR - years, 1, 1))
    organiser, *_others = (
        join(User.objects.create(username=f"{code}-{role}", name=str(role.label)), congress, role)
        for role in (Role.ORGANISER, Role.PRESIDIUM, Role.ADMINISTRATOR, Role.AUDITOR)
    )
    plan = fill(congress, term, organiser, DEPUTIES[level], years)
    mandates = list(Mandate.objects.filter(term=term).select_related("deputy"))
    users = User.objects.bulk_create(User(username=f"{code}-{one.pk}", name=one.deputy.name) for one in mandates)
    Membership.objects.bulk_create(
        Membership(user=user, congress=congress, role=Role.DEPUTY, deputy=one.deputy, group_id=one.group_id)
        for user, one in zip(users, mandates, strict=True)
    )
    join(users[0], congress, Role.GROUP_LEADER, mandates[0], group=mandates[0].group)
    event = {"role": Role.DEPUTY, "action": "report.submit_report", "target_type": "report.dutyreport", "target_id": 1}
    AuditEvent.objects.bulk_create(
        (AuditEvent(congress=congress, user=user, **event) for user in users for _ in range(2 * EVENTS)),
        batch_size=5000,
    )
    CycleFlow.start.run(_process_seed=plan)
    Job.objects.filter(kind="plan.deploy").update(state=Job.State.DONE)  # earlier years left nothing open
    todos.refresh(Plan, [plan.pk])
    return congress


def fill(congress: Congress, term: Term, by: Membership, count: int = 1147, years: int = YEARS) -> Plan:
    """So many deputies take part in all years; the last one is under way, the others are finished. Returns the last."""
    groups = DeputyGroup.objects.bulk_create(
        DeputyGroup(congress=congress, name=f"第{n}小组", order=n + 10) for n in range(min(count // 15, 20))
    )
    deputies = Deputy.objects.bulk_create(
        Deputy(
            congress=congress,
            name=f"{SURNAMES[n % 12]}{GIVEN[n // 12 % 12]}{GIVEN[n // 144 % 12]}",
            sex="male" if n % 3 else "female",
            party="中共党员" if n % 4 else "群众",
            employer_title="某村村民",
            category="农民",
            initials="swq",
        )
        for n in range(count)
    )
    mandates = Mandate.objects.bulk_create(
        Mandate(deputy=deputy, term=term, level=congress.level, group=groups[n % len(groups)])
        for n, deputy in enumerate(deputies)
    )
    plans = [_year(congress, mandates, THIS_YEAR - back, by) for back in range(years - 1, -1, -1)]
    todos.refresh(Assessment, plans[-1].assessments.values_list("pk", flat=True))
    return plans[-1]


def _year(congress: Congress, mandates: list[Mandate], year: int, by: Membership) -> Plan:
    plan = make_plan(congress, year=year)
    ids = _alike(
        Assessment(plan=plan),
        mandate_id=[one.pk for one in mandates],
        group_id=[one.group_id for one in mandates],
        order=range(1, len(mandates) + 1),
    )
    over = year < THIS_YEAR
    states = ["accepted" if over else UNDER_WAY[order % 2] for order in range(1, len(ids) + 1)]
    reports = _alike(DutyReport(draft=REPORT, saved_by=by), assessment_id=ids, state=states)
    _alike(
        ReportVersion(text_in_row=REPORT, number=1, words_low=320, words_high=320, saved_by=by, submitted=True),
        report_id=[report for report, state in zip(reports, states, strict=True) if state != "drafting"],
    )
    opinion = Opinion(channel="visit", heard_on=date(year, 11, 8), text="路灯坏了没人修", tags=["民生"])
    _alike(opinion, assessment_id=ids * OPINIONS)
    cases = _alike(Case(title="走访偏少"), congress_id=[congress.pk] * len(ids))
    item = Item(source="opinion", problem="走访偏少", due_on=date(year, 12, 10), state="closed" if over else "open")
    _alike(item, case_ptr_id=cases, assessment_id=ids)
    if over:
        _finish(plan, ids, [one.group_id for one in mandates])
    return plan


def _finish(plan: Plan, assessments: list[int], groups: list[int | None]) -> None:
    facts = {"plan": plan, "title": "述职评议会", "starts_at": f"{plan.year}-11-28T01:00:00Z", "state": "closed"}
    held = Meeting.objects.bulk_create(Meeting(group_id=group, **facts) for group in dict.fromkeys(groups))
    meetings = {one.group_id: one.pk for one in held}
    places = range(1, len(assessments) + 1)
    _alike(AgendaItem(), meeting_id=[meetings[group] for group in groups], assessment_id=assessments, order=places)
    figures = {"due": 30, "present": 29, "issued": 29, "returned": 29, "valid": 29, "invalid": 0}
    result = Result(
        state="acknowledged",
        poll_code=f"S{plan.year}",
        book_digest="0" * 64,
        grade="优秀",
        notified_at=f"{plan.year}-11-29T01:00:00Z",
        **figures,
    )
    results = _alike(result, assessment_id=assessments)
    for order, (grade, count) in enumerate([("优秀", 20), ("称职", 9), ("基本称职", 0), ("不称职", 0)], 1):
        _alike(GradeCount(order=order, grade=grade, count=count), result_id=results)
    plan.state = PlanState.FINISHED
    plan.save(update_fields=["state"])


def _alike(sample: Model, **differing: Sequence[object]) -> list[int]:
    """Insert rows like `sample` but for these columns, each with a code of its own; return their IDs.

    `bulk_create` prepares every value of every row anew, which takes most of the time.
    """
    table, quote = sample._meta, connection.ops.quote_name
    count, columns = len(next(iter(differing.values()))), {}
    for field in table.concrete_fields:
        if field.model is not type(sample) or field is table.auto_field:
            continue
        if field.attname in differing:
            values = differing[field.attname]
        elif field.unique and field.has_default():
            values = [field.get_default() for _ in range(count)]
        else:
            values = [field.get_db_prep_save(field.pre_save(sample, add=True), connection)] * count
        columns[quote(str(field.column))] = values
    marks = ", ".join(["%s"] * len(columns))
    with connection.cursor() as cursor:
        sql = f"INSERT INTO {quote(table.db_table)} ({', '.join(columns)}) VALUES ({marks})"  # noqa: S608 - our own names
        cursor.executemany(sql, list(zip(*columns.values(), strict=True)))
    return sorted(type(sample)._base_manager.order_by("-pk").values_list("pk", flat=True)[:count])
