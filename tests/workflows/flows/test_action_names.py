"""A name that no transition has would leave a deed out of the list of what somebody has done."""

from tests.walker.walker import all_transitions
from workflows.definitions import FLOWS, steps_in


def test_the_steps_of_the_flows_name_actions_that_exist():
    named = {name for flow in FLOWS.values() for step in steps_in(flow) for name in step.after}
    assert named
    assert named <= {transition.name for transition in all_transitions()}
