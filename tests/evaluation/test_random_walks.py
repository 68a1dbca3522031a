"""Every transition of every module is tried in every state, at random, and by two people at the same moment.

The actions are found by themselves. `tests/walker/world.py` has their rows, `arguments.py` their other arguments.
"""

import os
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import transaction
from django.db.models import Model

from evaluation.base.core.transitions import allowed
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.actions.lists import carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.rectification.transitions import CARRY_OVER
from tests.evaluation.cycle.report.test_report_transitions import everybody
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.replay import replayed
from tests.walker.cycle import Cast
from tests.walker.race import Race, close_connections
from tests.walker.walker import Sweep, Walker, actions_by_model, all_transitions, name_of, states_of, transition_of
from tests.walker.world import World

pytestmark = pytest.mark.sweep
MODELS = sorted(actions_by_model(), key=lambda model: model.__name__)
SEED = os.environ.get("WALK_SEED", "0")
# transitions that no `@action` has, and where they are tried
WITHOUT_ACTION = {
    "holiday.enter_holidays": "it is about the installation and no row: see tests/evaluation/administration/holiday",
    "opinion.make_poster": "the second one of this name, which `make_poster` checks for a poster about one deputy",
    "rectification.carry_over_item": "moves many rows at once: see the last test",
}


@pytest.fixture
@replayed
def cast(people: People) -> Cast:
    return Cast(people)


def test_every_transition_has_an_action_that_is_tried() -> None:
    tried = {id(transition_of(action)) for actions in actions_by_model().values() for action in actions}
    assert {one.name for one in all_transitions() if id(one) not in tried} == set(WITHOUT_ACTION)


@pytest.mark.once
@pytest.mark.parametrize("model", MODELS)
def test_in_every_state_what_is_offered_can_be_done_and_nothing_else(cast: Cast, model: type[Model]) -> None:
    sweep = Sweep(World(cast), model, seed=os.environ["TEST_NOW"])  # other people try it in each run
    assert sweep.rows, f"add a property that returns a {model.__name__} to tests/walker/world.py"
    missing = {name_of(action): names for action in sweep.actions if (names := sweep.arguments.missing(action))}
    assert not missing, "add these arguments to tests/walker/arguments.py"
    sweep.run()
    never = {name_of(action): sweep.refusals.get(action) for action in sweep.actions if action not in sweep.done}
    assert not never, "add a row to tests/walker/world.py, or arguments to arguments.py, with which these succeed"


@pytest.mark.once
def test_in_any_order_what_is_offered_can_be_done_and_nothing_else(cast: Cast) -> None:
    """Nothing is undone here, so that each action meets what those of other modules have left."""
    world = World(cast)
    rows = {model: list(world.rows(model)) for model in MODELS}
    walker = Walker(world, SEED)
    walker.wander(rows)
    assert len(walker.done) > 70, "else an early step has left little to do: try another SEED"


@pytest.mark.gate
@pytest.mark.django_db(transaction=True)
def test_two_people_at_once_leave_a_history_that_one_after_the_other_could_have_made(cast: Cast) -> None:
    with ThreadPoolExecutor(2) as threads:
        try:
            for model in filter(states_of, MODELS):
                world = World(cast)  # a year of its own
                row = next(world.rows(model))
                assert Race(world, f"{SEED} {model.__name__}").run(row, 3, threads), f"no race for a {model.__name__}"
        finally:
            close_connections(threads)


@pytest.mark.once
def test_buttons_found_in_one_query_follow_no_relation_to_many(cast: Cast) -> None:
    """There a condition would be asked of one related row, where `allowed` asks it of all. Use a subquery."""
    roles = {by.role: by for by in reversed(cast.everybody)}.values()
    to_many = []
    for transition in all_transitions():
        flags = {by.role: transition.flag(by) for by in roles if transition.role_may(by)}
        joins = transition.rows().annotate(**{f"as_{role}": flag for role, flag in flags.items()}).query.alias_map
        fields = [getattr(join, "join_field", None) for join in joins.values()]
        to_many += [transition.name for field in fields if field and field.one_to_many]
    assert to_many == []


@pytest.mark.once
@pytest.mark.parametrize("state", ItemState)
def test_what_is_offered_is_carried_over_and_nothing_else(people: People, state: ItemState) -> None:
    """The action takes many rows and passes over those that it may not move, so a walk would meet no refusal."""
    last, following = (make_assessment(make_plan(people.town, year=y), people.leader_mandate) for y in (2026, 2027))
    item = Item.objects.create(assessment=last, problem="走访偏少", source="opinion", state=state)
    Plan.objects.filter(year=2026).update(state=PlanState.FINISHED)
    able = set()
    for by in everybody(people).values():
        offered = allowed(by, CARRY_OVER, item)
        with transaction.atomic():
            moved = [new.came_from for new in carry_over_items(assessments=[following], by=by)]
            found = moved, Item.objects.get(pk=item.pk).state
            transaction.set_rollback(True)
        assert found == (([item], ItemState.CARRIED_OVER) if offered else ([], state)), by
        if moved:
            able.add(by)
    assert (people.insider in able) == (state not in {ItemState.CLOSED, ItemState.CARRIED_OVER, ItemState.ENDED})
    assert not able & {people.colleague, people.stranger}  # the item is about the former
