"""The office lists a problem, and the deputy proposes its deadline."""

from datetime import timedelta
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.utils import timezone

from evaluation.cycle.rectification.actions.deciding import approve_item, take_back_approval
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.papers.items import rectify_notice
from evaluation.cycle.rectification.papers.paper_days import paper_days
from evaluation.cycle.rectification.papers.upward import problems_of_year
from tests.evaluation.cycle.rectification.five import LAMPS, WATER, listed, raise_five

pytestmark = pytest.mark.slow


@pytest.fixture
def proposed(assessment, people):
    five = raise_five(assessment)
    item, _other = (listed(five[words], people.insider) for words in (LAMPS, WATER))
    day = timezone.localdate() + timedelta(60)
    return plan_item(
        item=item, measure="报修", responsible="唐小溪", due_on=day, lock_version=item.lock_version, by=people.deputy
    )


def test_approving_it_later_or_taking_that_back_moves_the_item_to_no_other_notice(proposed, assessment, people):
    today, before = timezone.localdate(), rectify_notice(assessment)
    with time_machine.travel(timezone.now() + timedelta(9)):
        approved = approve_item(item=proposed, by=people.insider)
        notice = rectify_notice(assessment)
        assert (len(paper_days(assessment).notices), len(notice.items), notice.made_on) == (1, 2, today)
        assert notice == before
        take_back_approval(item=approved, by=people.insider)
        assert len(rectify_notice(assessment).items) == 2


def test_the_report_holds_the_deputy_to_it_as_the_ledger_does(proposed, assessment):
    told = problems_of_year(assessment.plan, proposed.due_on + timedelta(1))
    assert [row.due_on for row in told["measures"] if row.problem == LAMPS] == [proposed.due_on]
    # the other problem is overdue on both days, because it still has no measure
    assert (problems_of_year(assessment.plan, proposed.due_on)["overdue"], told["overdue"]) == (1, 2)


def test_an_upgrade_tells_what_the_office_listed_from_what_a_deputy_brought_up(proposed, assessment, people):
    own, _waiting = (
        add_item(assessment=assessment, problem=words, by=people.deputy) for words in ("走访太少", "学习不够")
    )
    approve_item(item=own, by=people.insider)
    Item.objects.update(is_of_office=False)
    import_module("evaluation.cycle.rectification.migrations.0011_listed_by_the_office").mark_of_office(apps, None)
    assert {item.problem for item in Item.objects.filter(is_of_office=True)} == {LAMPS, WATER}
