"""What voters said of a deputy who then did not report waits in the round in which the deputy does."""

from datetime import date

import pytest

from evaluation.cycle.opinion.queries import last_heard
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.publishing import unpublish_plan
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.problems.account import account_of
from tests.factories import make_assessment, make_plan
from workflows.deployment import deploy

pytestmark = pytest.mark.slow
DAY = date(2025, 11, 2)


@pytest.fixture
def earlier(people):
    about = make_assessment(make_plan(people.town, year=2025), people.deputy_mandate)
    for state in ("kept", "unread", "set_aside", "referred"):
        about.opinions.create(channel="visit", heard_on=DAY, text=state, state=state, collector=people.insider)
    return about


def listed_in(year, people):
    about = make_assessment(make_plan(people.town, year=year), people.deputy_mandate)
    deploy(about.plan)
    return about


def test_standing_opinions_come_along_once_and_wait_to_be_read(earlier, people):
    defer_assessment(assessment=earlier, reason="住院", by=people.insider)
    before = list(earlier.opinions.values())
    about = listed_in(2026, people)
    deploy(about.plan)
    carried = list(about.opinions.values_list("text", "state", "heard_on"))
    assert carried == [("kept", "unread", DAY), ("unread", "unread", DAY)]
    assert (list(earlier.opinions.values()), last_heard(about)) == (before, None)


def test_they_follow_a_second_deferral_and_end_with_the_report(earlier, people):
    defer_assessment(assessment=earlier, reason="住院", by=people.insider)
    defer_assessment(assessment=listed_in(2026, people), reason="住院", by=people.insider)
    assert [listed_in(year, people).opinions.count() for year in (2027, 2028)] == [2, 0]


def test_they_do_not_keep_a_publication_from_being_taken_back(earlier, people):
    Assessment.objects.update(participation="replaced")
    about = listed_in(2026, people)
    assert about.opinions.count() == 2
    unpublish_plan(plan=about.plan, reason="误发", by=people.insider)
    assert (about.opinions.count(), earlier.opinions.count()) == (0, 4)


@pytest.mark.parametrize("participation", ["deferred", "replaced"])
def test_their_problems_count_only_in_the_year_of_the_report(earlier, people, participation):
    earlier.opinions.update(is_problem=True)
    assert account_of(earlier).counts.undecided == 1
    Assessment.objects.update(participation=participation)
    about = listed_in(2026, people)
    about.opinions.filter(text="kept").update(state="kept")
    assert [account_of(each).counts.undecided for each in (earlier, about)] == [0, 1]
