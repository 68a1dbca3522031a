"""Rows that are checked together pass or fail exactly as they do one by one."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from evaluation.base.core.errors import DeletedMeanwhile, NotAllowed, NotRecordable
from evaluation.base.core.per_save import forget_reads, once_per_save, sharing_reads
from evaluation.base.core.recording import as_recorder
from evaluation.base.core.transitions import checked_together
from evaluation.cycle.rectification.actions.items import end_item, hand_in_item, report_progress, sign_off_item
from evaluation.cycle.rectification.errors import NotNow
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.transitions import HAND_IN
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow


@pytest.fixture
def items(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    return [Item.objects.create(assessment=about, problem=words, state="under_way") for words in ("走访少", "调研浅")]


def hand_in(item, by):
    return hand_in_item(item=item, text="已完成", by=by)


def test_all_rows_are_read_and_checked_in_one_query(items, people):
    with CaptureQueriesContext(connection) as asked, checked_together(HAND_IN, people.insider, items):
        states = [hand_in(item, people.insider).state for item in items]
    checks = [query for query in asked if query["sql"].startswith("SELECT") and "'returned'" in query["sql"]]
    assert (states, len(checks)) == (["handed_in", "handed_in"], 1)


def test_a_row_that_fails_has_its_own_refusal_and_the_others_pass(items, people):
    Item.objects.filter(pk=items[0].pk).update(state="closed")
    with checked_together(HAND_IN, people.insider, items):
        with pytest.raises(NotNow):
            hand_in(items[0], people.insider)
        assert hand_in(items[1], people.insider).state == "handed_in"


def test_a_deleted_row_is_refused(items, people):
    Item.objects.filter(pk=items[0].pk).delete()
    with checked_together(HAND_IN, people.insider, items), pytest.raises(DeletedMeanwhile):
        hand_in(items[0], people.insider)


def test_a_check_serves_one_action(items, people):
    with checked_together(HAND_IN, people.insider, items):
        hand_in(items[0], people.insider)
        with pytest.raises(NotNow):
            hand_in(items[0], people.insider)


def test_another_action_on_the_row_ends_its_check(items, people):
    with checked_together(HAND_IN, people.insider, items, repeatedly=True):
        end_item(item=items[0], reason="重复", by=people.insider)
        with pytest.raises(NotNow):
            hand_in(items[0], people.insider)


def test_a_check_serves_no_other_transition_person_or_capacity(items, people):
    with checked_together(HAND_IN, people.insider, items):
        with pytest.raises(NotNow):
            sign_off_item(item=items[0], by=people.insider)
        with pytest.raises(NotAllowed):
            hand_in(items[1], people.other_deputy)
    with checked_together(HAND_IN, people.deputy, items), pytest.raises(NotRecordable):
        hand_in(items[0], as_recorder(people.deputy))


def test_nothing_is_kept_after_the_block(items, people):
    with checked_together(HAND_IN, people.insider, items):
        report_progress(item=items[0], text="已走访", by=people.insider)
    Item.objects.update(state="closed")
    with pytest.raises(NotNow):
        hand_in(items[1], people.insider)


def test_a_read_is_shared_only_within_the_block_and_until_it_is_forgotten():
    answers = iter(range(9))
    read = once_per_save(lambda _about: next(answers))
    seen = [read("a"), read("a")]
    with sharing_reads():
        seen += [read("a"), read("a"), read("b")]
        forget_reads()
        seen += [read("a")]
    assert [*seen, read("a")] == [0, 1, 2, 2, 3, 4, 5]
