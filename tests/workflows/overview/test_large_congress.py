"""Every first page stays small with 1,147 deputies and ten years: few queries, few rows read, little HTML."""

from collections import Counter
from collections.abc import Callable

import pytest
from django.contrib.contenttypes.models import ContentType
from django.db import connection
from django.db.models import Model
from django.db.models.signals import post_init
from django.test import Client, TestCase
from django.test.utils import CaptureQueriesContext
from django.urls import resolve, reverse

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.rectification.queries import overdue
from tests.large import analyse, fill, make_city, pages_of
from tests.menus import QUERIES_OF_MENU
from tests.people import People
from workflows.overview.reminding import remind_people
from workflows.overview.subordinates import progress_of_subordinates

pytestmark = pytest.mark.sweep
MOST_QUERIES, MOST_ROWS, MOST_BYTES = 23, 4_000, 100_000
MOST_WITH_MENU = MOST_QUERIES + QUERIES_OF_MENU
PAGES = (
    "my_todos",
    "year",
    "list_plans",
    "list_reports",
    "list_opinions",
    "meetings",
    "list_items",
    "deputies",
    "list_archives",
    "list_results",
    "composition",
    "voter_reps",
    "add_opinion",
    "users",
    "personal_links",
    "list_notices",
)
OF_PLAN = ("year_of", "year_charts", "plan", "archive", "list_papers", "choose_deputies")


@pytest.mark.skipif(connection.vendor != "postgresql", reason="SQLite compiles nothing")
@pytest.mark.django_db
def test_postgresql_compiles_no_queries_and_trusts_its_indexes() -> None:
    with connection.cursor() as cursor:
        cursor.execute("SELECT current_setting('jit'), current_setting('random_page_cost')")
        assert cursor.fetchone() == ("off", "1.1")


@pytest.mark.once
def test_home_pages_stay_small(people: People, signed_in: Callable[[Membership], Client]) -> None:
    plan = fill(people.town, people.term, people.insider)
    analyse()
    too_much: list[str] = []
    rows = Counter[str]()

    def count(sender: type[Model], **_facts: object) -> None:
        rows[sender.__name__] += 1

    ContentType.objects.get_for_model(plan)  # a process reads it once, not for each page
    post_init.connect(count)
    for who in ("insider", "colleague", "presidium"):
        browser = signed_in(getattr(people, who))
        browser.get(reverse("list_notices"))  # the first visit writes the session
        for name in (*PAGES, *OF_PLAN):
            address = reverse(name, args=[plan.code] if name in OF_PLAN else [])
            rows.clear()
            with CaptureQueriesContext(connection) as asked:
                answer = browser.get(address)
            if rows.total() > MOST_ROWS:
                too_much.append(f"{name} as {who}: reads {rows}")
            if answer.status_code == 200 and (len(asked) > MOST_WITH_MENU or len(answer.content) > MOST_BYTES):
                too_much.append(f"{name} as {who}: {len(asked)} queries, {len(answer.content)} bytes")
    browser = signed_in(people.insider)
    for name in ("deputies", "list_reports"):  # search is done by the server
        for sought in ("沈文", "swq", "没有这个人"):
            with CaptureQueriesContext(connection) as asked:
                page = browser.get(reverse(name), {"q": sought})
            if len(asked) > MOST_WITH_MENU or len(page.content) > MOST_BYTES:
                too_much.append(f"{name}?q={sought}: {len(asked)} queries, {len(page.content)} bytes")
    post_init.disconnect(count)
    assert too_much == []
    some = browser.get("/").context["home"]
    late = int(overdue(some.today).exists())  # however many items are overdue, they take one line
    assert (len(some.todos) - late, len(some.unlisted)) == (2, 0)  # a sheet for all reports, one for measures
    assert reverse("report_sheet", args=[plan.code]) in [line.url for line in some.todos]
    Todo.objects.filter(kind="report.review").update(kind="outcome.answer")  # which has no sheet
    some, every = (browser.get("/", asked).context["home"] for asked in ({}, {"show": "all"}))
    assert [(len(page.todos) - late, len(page.unlisted)) for page in (some, every)] == [(22, 553), (575, 0)]
    assert some.title == every.title
    (waiting,) = [sort for sort in some.waiting if not sort.is_rectification]
    assert (len(waiting.shown), waiting.more, waiting.done + waiting.missing) == (5, 569, 1147)
    last = plan.assessments.latest("order")
    pages = (browser.get(reverse("list_opinions"), asked) for asked in ({}, {"q": last.mandate.deputy.name}))
    its_entry = f'<li><a href="{reverse("moderate_opinions", args=[last.code])}">'  # the table's rows link there too
    assert [its_entry in page.text for page in pages] == [False, True]
    ends = (browser.get(reverse("list_opinions"), {"show": show, "page": "999"}) for show in ("", "all"))
    assert [len(page.context["table"].rows) for page in ends] == [3 * 1147, 30 * 1147]


@pytest.mark.once
@pytest.mark.django_db
def test_a_city_adds_nothing_to_the_pages_of_a_deputy(
    signed_in: Callable[[Membership], Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tests.large.DEPUTIES", dict.fromkeys(("city", "county", "town"), 15))
    make_city(counties=1, towns=1)
    deputy, organiser = (Membership.objects.filter(congress__code="city", role=of)[0] for of in ("deputy", "organiser"))
    assert list(Deputy.objects.filter(pk__in=deputies_behind(deputy.user))) == [deputy.deputy]  # others have namesakes
    assert [(one.year, one.deputies, one.counted) for one in progress_of_subordinates(organiser)] == [(2026, 15, 0)]
    browser = signed_in(deputy)
    pages = list(pages_of(browser))
    assert reverse("my_opinions") in pages
    for path in pages:
        with CaptureQueriesContext(connection) as asked:
            browser.get(path)
        most = 28 if resolve(path.partition("?")[0]).url_name == "assessment" else 20  # it reads every stage of a year
        assert len(asked) <= most + QUERIES_OF_MENU, path
    leader = signed_in(Membership.objects.get(congress__code="city", role="group_leader"))
    with CaptureQueriesContext(connection) as asked:
        assert leader.get(reverse("create_meeting")).status_code == 200
    assert len(asked) <= MOST_WITH_MENU, "however many the group has"
    office = signed_in(organiser)
    for name in PAGES:
        office.get(reverse("list_notices"))  # the first visit of a minute writes the session
        with CaptureQueriesContext(connection) as asked:
            answer = office.get(reverse(name), {"format": "xlsx"})
        is_page = answer.get("Content-Type", "").startswith("text/html")  # it has no export, and shows its menu
        assert len(asked) <= (MOST_WITH_MENU if is_page else MOST_QUERIES), f"the Excel file of {name}"
    Todo.objects.update(due_on="2026-11-20")
    plan, everybody = organiser.congress.plans.get(year=2026), Todo.objects.values_list("pk", flat=True)
    with CaptureQueriesContext(connection) as asked:
        assert remind_people(plan=plan, todos=everybody, by=organiser) == 8 + 15  # reports, and open items
    assert len(asked) <= 15, "however many are reminded"
    with CaptureQueriesContext(connection) as asked, TestCase.captureOnCommitCallbacks(execute=True):
        defer_assessment(assessment=plan.assessments.earliest("order"), reason="住院", by=organiser)
    assert len(asked) <= 37, "however many others take part"


@pytest.mark.once
@pytest.mark.parametrize("name", ["measures_sheet", "opinion_sheet", "choose_delivery"])
def test_a_sheet_reads_the_rules_of_its_plan_not_once_a_row(people, signed_in, monkeypatch, name):
    plan = fill(people.town, people.term, people.insider, count=60, years=1)
    readings, field = [], Plan._meta.get_field("parameters")
    decode, read = field.from_db_value, Rules.of
    monkeypatch.setattr(field, "from_db_value", lambda *given: readings.append("decoded") or decode(*given))
    monkeypatch.setattr(Rules, "of", lambda parameters: readings.append("typed") or read(parameters))
    page = signed_in(people.insider).get(reverse(name, args=[plan.code]))
    assert plan.assessments.earliest("order").mandate.deputy.name in page.text
    assert len(readings) < 30, Counter(readings)
