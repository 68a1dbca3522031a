"""Taking a decision back returns the item as it stood, and takes its measure out of the one that it had joined."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.models import Recording, Scan, Todo
from evaluation.base.core.recording import recording, recordings_of
from evaluation.cycle.rectification.actions.deciding import decide_problem, take_back_decision
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Decision, Dispute, Item
from tests.evaluation.cycle.rectification.five import EXIT, LAMPS, ROAD, WATER, listed, raise_five
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_result
from tests.people import sign_in

pytestmark = pytest.mark.slow


def plan(item, measure, days, by):
    item.refresh_from_db()
    return plan_item(
        item=item, measure=measure, responsible="唐小溪", due_on=days_ago(-days), lock_version=item.lock_version, by=by
    )


def decide(item, by, into=None):
    item = Item.objects.get(code=item.code)
    how = {"part_of": Item.objects.get(code=into.code)} if into else {"reason": "不属本级"}
    return decide_problem(
        assessment=item.assessment, raised=item, problem=item.problem, even_if_listed=True, by=by, **how
    )


def take_back(decision, by):
    take_back_decision(decision=Decision.objects.get(pk=decision.pk), by=by)


def standing():
    found = {"to do": sorted(Todo.objects.values_list("kind", flat=True))}
    for values in Item.objects.values():
        item = Item.objects.get(pk=values.pop("id"))
        del values["case_ptr_id"], values["lock_version"]
        steps = list(item.steps.values_list("at", "by", "action", "words", "due_on", "recording"))
        found[item.problem] = (
            values,
            steps,
            list(recordings_of(item)),
            list(item.parts.all()),
            list(item.disputes.all()),
        )
    return found


def promised(item):
    return Item.objects.values_list("measure", "due_on").get(code=item.code)


@pytest.fixture
def five(assessment):
    make_result(assessment, ("优秀", 20), state="fed_back", notified_at=timezone.now())
    return raise_five(assessment)


@pytest.fixture
def three(five, people):
    then = recording(people.insider, on=days_ago(3))
    rows = (LAMPS, "换灯。", 40), (ROAD, "修路", 5), (WATER, "加压", 20)
    return [plan(listed(five[text], then), measure, days, then) for text, measure, days in rows]


@pytest.mark.parametrize("is_merged", [True, False])
def test_both_items_are_as_they_were(three, people, is_merged):
    (lamps, road, _water), before = three, standing()
    decision = decide(road, people.insider, lamps if is_merged else None)
    assert ROAD not in str(decision.folded)  # a voter's words stand only where they can be withdrawn
    take_back(decision, people.insider)
    assert standing() == before


def test_a_proposal_returns_and_an_item_without_a_measure_has_none_again(assessment, five, people):
    whole = listed(five[LAMPS], people.insider)
    own = plan(add_item(assessment=assessment, problem="走访少", by=people.deputy), "走访", 9, people.deputy)
    before = standing()
    take_back(decide(own, people.insider, whole), people.insider)
    assert standing() == before


def test_its_scan_its_parts_and_a_voters_answer_return_with_it(five, three, people):
    lamps, road, _water = three
    plan(
        road,
        "修路",
        6,
        recording(people.insider, on=days_ago(2), scans=[ScannedFile(name="方案.pdf", data=b"%PDF")]),
    )
    decide_problem(assessment=road.assessment, raised=five[EXIT], problem=EXIT, part_of=road, by=people.insider)
    dispute = Dispute.objects.create(item=road, opinion=five[ROAD], before_sign_off=True)
    before = standing()[ROAD]
    decision = decide(road, people.insider, lamps)
    assert list(lamps.disputes.all()) == [dispute]
    take_back(decision, people.insider)
    assert standing()[ROAD] == before
    assert Scan.objects.get().recording in Recording.objects.filter(withdrawn_at=None)


@pytest.mark.parametrize("is_chain", [True, False])
@pytest.mark.parametrize(("first", "second"), [(0, 1), (1, 0)])
def test_two_merges_are_taken_back_in_either_order(three, people, is_chain, first, second):
    (lamps, road, water), before, by = three, standing(), people.insider
    decisions = decide(road, by, water if is_chain else lamps), decide(water, by, lamps)
    take_back(decisions[first], by)
    measure, days = ("换灯；加压", 20) if first == 0 else ("换灯。", 40) if is_chain else ("换灯；修路", 5)
    assert promised(lamps) == (measure, days_ago(-days))
    take_back(decisions[second], by)
    assert standing() == before


@pytest.mark.parametrize(("since", "left"), [("换灯；修路；巡查", "换灯；巡查"), ("换灯并修路", "换灯并修路")])
def test_what_was_planned_since_stays(three, people, since, left):
    lamps, road, _water = three
    decision = decide(road, people.insider, lamps)
    plan(lamps, since, 30, recording(people.insider, on=days_ago(1)))
    take_back(decision, people.insider)
    assert (promised(lamps), promised(road)) == ((left, days_ago(-30)), ("修路", days_ago(-5)))


def test_a_measure_that_was_reported_as_done_stays(three, people):
    lamps, road, _water = three
    decision = decide(road, people.insider, lamps)
    hand_in_item(item=lamps, text="已办好", by=people.deputy)
    take_back(decision, people.insider)
    assert (promised(lamps)[0], promised(road)[0]) == ("换灯；修路", "修路")


def test_declining_an_item_loses_none_that_had_joined_it(three, people):
    (lamps, road, _water), before = three, standing()
    decide(road, people.insider, lamps)
    declined = decide(lamps, people.insider)
    assert promised(road) == ("修路", days_ago(-5))
    take_back(declined, people.insider)
    assert standing() == before


def test_a_problem_that_was_typed_again_is_not_listed_twice(assessment, people):
    typed = {"assessment": assessment, "problem": "走访少", "by": people.insider}
    decision = decide(add_item(**typed), people.insider)
    again = add_item(**typed)
    take_back(decision, people.insider)
    assert list(Item.objects.all()) == [again]


@pytest.mark.parametrize("taken", [(0, 1), (1, 0)])
@pytest.mark.parametrize(("reworded", "days"), [("一并办理", None), (None, 30), ("一并办理", 30)])
def test_only_what_nobody_changed_since_is_set_back(three, people, taken, reworded, days):
    (lamps, road, water), by = three, people.insider
    decisions = decide(road, by, lamps), decide(water, by, lamps)
    plan(lamps, reworded or promised(lamps)[0], days or 5, recording(by, on=days_ago(1)))
    take_back(decisions[taken[0]], by)
    measure, due = ("换灯；加压", 20) if taken[0] == 0 else ("换灯；修路", 5)
    assert promised(lamps) == (reworded or measure, days_ago(-(days or due)))
    take_back(decisions[taken[1]], by)
    assert promised(lamps) == (reworded or "换灯。", days_ago(-(days or 40)))
    history = lamps.steps.filter(action="rectification.plan_item").values_list("words", "due_on")
    assert list(history) == [("换灯。", days_ago(-40)), promised(lamps)]


@pytest.mark.parametrize(
    ("since", "is_done", "is_told"),
    [("换灯；修桥", False, True), ("换灯；修桥", True, True), ("换灯；修路；巡查", False, False), ("", False, False)],
)
def test_the_clerk_is_told_of_a_reworded_measure_that_stays(three, people, since, is_done, is_told):
    lamps, road, _water = three
    decision = decide(road, people.insider, lamps)
    if since:
        lamps = plan(lamps, since, 5, recording(people.insider, on=days_ago(1)))
    if is_done:
        hand_in_item(item=lamps, text="已办好", by=people.deputy)
    address = reverse("take_back_decision", args=[lamps.assessment.code, decision.pk])
    page = sign_in(people.insider).post(address, follow=True).text
    assert (f"“{lamps}”的整改措施在合并后改动过" in page) == is_told
