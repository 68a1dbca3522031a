"""A session is proposed only for a suggestion that was raised on its days."""

from datetime import datetime

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.core.calendar import SHANGHAI
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.suggestion.actions.office import accept
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.forms.moves import AcceptForm
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.yearly_report import handling_report
from tests.factories import make_suggestion
from tests.people import sign_in

SESSION, BETWEEN = "五届人大六次会议", "闭会期间"


@pytest.fixture(autouse=True)
def december():
    with time_machine.travel("2026-12-26 09:00+08:00"):
        yield


def raised(people, day, series="", number=1):
    with time_machine.travel(f"2026-{day} 07:00+08:00"):
        suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    if series:
        accept(suggestion=suggestion, by=people.insider, series=series, number=number)
    return suggestion


def proposal(people, day):
    return AcceptForm(suggestion=raised(people, day), by=people.insider)["series"].value()


@pytest.mark.slow
def test_a_session_is_proposed_on_and_between_its_days_only(people):
    for number, day in enumerate(("03-10", "03-12", "11-20"), 1):
        raised(people, day, SESSION, number)
    assert [proposal(people, day) for day in ("03-10", "03-11", "03-13", "08-03")] == [SESSION] * 2 + [BETWEEN] * 2


@pytest.mark.slow
def test_the_offices_own_name_for_the_time_between_sessions_is_kept(people):
    raised(people, "03-10", SESSION)
    raised(people, "05-06", "2026年闭会期间")
    assert [proposal(people, day) for day in ("03-10", "08-03")] == [SESSION, "2026年闭会期间"]


@pytest.mark.slow
def test_a_session_in_the_calendar_gives_its_days_but_no_name(people):
    plan_activity(
        congress=people.town,
        by=people.insider,
        kind="session",
        title="人代会",
        place="礼堂",
        notes="",
        groups=[],
        in_plan=False,
        begins_at=datetime(2026, 3, 10, 9, tzinfo=SHANGHAI),
        ends_at=datetime(2026, 3, 12, 17, tzinfo=SHANGHAI),
    )
    assert not proposal(people, "03-10")
    raised(people, "03-10", SESSION)
    assert proposal(people, "03-12") == SESSION


@pytest.mark.slow
def test_the_number_follows_the_series_that_was_sent(people):
    raised(people, "03-10", SESSION, 24)
    raised(people, "05-06", BETWEEN, 2)
    suggestion, clerk = raised(people, "08-03"), sign_in(people.insider)
    page = reverse("move_suggestion", args=[suggestion.code, "accept"])
    clerk.post(page, {"series": SESSION, "number": clerk.get(page).context["form"]["number"].value() or ""})
    assert Suggestion.objects.values_list("series", "number").get(pk=suggestion.pk) == (SESSION, 25)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("for_all", "numbered", "between"),
    [("", [(SESSION, 25), (BETWEEN, 1), (BETWEEN, 2)], 2), ("七次会议", [("七次会议", n) for n in (1, 2, 3)], 0)],
)
def test_each_of_several_gets_its_own_series_unless_one_is_given_for_all(people, for_all, numbered, between):
    raised(people, "03-10", SESSION, 24)
    waiting, clerk = [raised(people, day).pk for day in ("03-10", "08-03", "12-01")], sign_in(people.insider)
    shown = clerk.get(reverse("accept_several")).context
    sent = {f"{row.key}-{name}": text for row in shown["rows"] for name, text in (row.typed | {"chosen": "on"}).items()}
    clerk.post(reverse("accept_several"), sent | {"series": for_all or shown["form"]["series"].value()})
    assert list(Suggestion.objects.filter(pk__in=waiting).order_by("pk").values_list("series", "number")) == numbered
    assert handling_report(people.town, 2026).between == between


@pytest.mark.slow
def test_none_of_several_is_accepted_without_a_series(people):
    suggestion = raised(people, "08-03")
    page = sign_in(people.insider).post(reverse("accept_several"), {f"{suggestion.pk}-chosen": "on"})
    assert "请填写会次" in page.text
    assert Suggestion.objects.get().number is None
