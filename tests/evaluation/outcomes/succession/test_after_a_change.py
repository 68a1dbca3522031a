"""What a change of term or a by-election leaves behind is said, labelled or cleared away."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.actions.congress import take_back_term
from evaluation.base.roster.actions.enrol import enrol_deputies
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.base.roster.models import Deputy, User
from evaluation.outcomes.succession.actions.seats import record_by_election
from evaluation.outcomes.succession.presenters.checklist import Checklist
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.outcomes.succession.test_days_in_office import _mid_january, activity_on, change  # noqa: F401 - a fixture
from tests.factories import make_station, make_suggestion
from tests.people import make_deputy, sign_in


@pytest.mark.parametrize(("first_day", "status"), [("2027-01-10", 422), ("2027-01-11", 302)])
def test_a_change_of_term_before_a_held_activity_is_questioned(people, first_day, status):
    activity_on(people, date(2027, 1, 10), "present")
    answer = sign_in(people.insider).post(reverse("change_term"), {"number": 16, "started_on": first_day})
    assert (answer.status_code, "“视察”" in answer.text) == (status, status == 422)


@pytest.mark.slow
def test_a_deputy_of_two_terms_in_a_year_is_listed_with_each_term(people):
    activity_on(people, date(2027, 1, 5), "present")
    change(people, date(2027, 1, 8))
    activity_on(people, date(2027, 1, 10), "present")
    table = sign_in(people.insider).get(reverse("participation"), {"q": "唐小溪"}).context["table"]
    assert {row.get_cell("term") for row in table.page.object_list} == {"第十五届", "第十六届"}


@pytest.mark.slow
def test_a_term_that_is_taken_back_takes_its_unused_accounts_along(people):
    term = change(people, date(2027, 1, 8))
    enrol_deputies(congress=people.town, by=people.administrator)
    take_back_term(term=term, by=people.insider)
    assert [model.objects.filter(name="路新").count() for model in (Deputy, User)] == [0, 0]
    assert sign_in(people.administrator).get(reverse("event_log")).status_code == 200


@pytest.mark.slow
def test_an_account_that_was_used_serves_again_when_the_term_is_entered_anew(people):
    term = change(people, date(2027, 1, 8))
    enrol_deputies(congress=people.town, by=people.administrator)
    User.objects.filter(name="路新").update(last_login=timezone.now())
    take_back_term(term=term, by=people.insider)
    change(people, date(2027, 1, 9))
    enrol_deputies(congress=people.town, by=people.administrator)
    assert User.objects.get(name="路新").memberships.get(ended_at=None).deputy.distinct_name == "路新"


@pytest.mark.slow
def test_the_station_step_is_open_until_the_successor_has_a_station(people):
    by, station = people.insider, make_station(people.insider, people.deputy_mandate)
    gone = make_deputy(people.town, people.term, "钱远行")
    end_mandate(mandate=gone, ended_on=date(2027, 1, 5), reason="调离", by=by)
    held = record_by_election(mandate=gone, name="路新", elected_on=date(2027, 1, 12), by=by)
    assert not Checklist(by).of_people(is_ready=True)[-1].is_done
    assert "尚未进站：路新" in sign_in(by).get(reverse("by_elections")).text
    station.deputies.add(held.successor)
    assert Checklist(by).of_people(is_ready=True)[-1].is_done


def test_a_motion_that_waits_for_the_office_is_named_in_the_duty_file_and_handed_over(people):
    motion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    type(motion).objects.update(kind="motion")
    assert [row[1:4] for row in Checklist(people.insider).sheet()[1]] == [
        ["议案", motion.title, motion.get_state_display()]
    ]
    page = sign_in(people.insider).get(reverse("duty_file", args=[people.deputy_mandate.pk])).text
    assert f'{motion.title} <span class="state wait">{motion.get_state_display()}' in page
    assert "办理中" not in page
