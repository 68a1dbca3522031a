"""A whole year runs with one account: whatever others can do, the office can record or do itself.

The transitions are found by themselves, and tried on the rows and with the arguments of `tests/walker`.
"""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from evaluation.administration.recording.queries import listed_for, may_read, may_read_papers
from evaluation.base.core.errors import DayInFuture, NotAllowed, NotTheOwner
from evaluation.base.core.models import AuditEvent, Recording
from evaluation.base.core.recording import THE_OFFICE, recording
from evaluation.base.core.transitions import may_record
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.states import Role
from tests.evaluation.test_random_walks import cast  # noqa: F401 - a fixture
from tests.people import join
from tests.walker.cycle import update
from tests.walker.walker import (
    Walker,
    actions_by_model,
    all_transitions,
    is_within,
    name_of,
    offered_to,
    refusal_of,
    reload,
    state_of,
    states_of,
    transition_of,
    undone,
)
from tests.walker.world import World

pytestmark = pytest.mark.sweep

# Secret ballots and the officers' PIN steps are no transitions: `voting` knows neither accounts nor recordings.
NOT_RECORDED = {
    "duty.sign_in": "it says that the deputy's own phone was at the door; the office records attendance instead",
    "recording.dispute_recording": "it is the owner's check on the office",
    "recording.withdraw_dispute": "it is the owner's check on the office",
    "result.withdraw_acknowledgement": "it was entered in person; what the office recorded, the office takes back",
    "result.withdraw_objection": "it was entered in person; what the office recorded, the office takes back",
    "roster.create_congress": "an administrator's work on the installation, which is never done on paper",
    "roster.create_user": "an administrator's work on accounts, which is never done on paper",
    "roster.erase_user": "an administrator's work on accounts, which is never done on paper",
    "roster.reset_password": "an administrator's work on accounts, which is never done on paper",
    "roster.set_user_active": "an administrator's work on accounts, which is never done on paper",
    "roster.withdraw_congress": "an administrator's work on the installation, which is never done on paper",
}
RECORDABLE = {
    model: recordable
    for model, actions in actions_by_model().items()
    if (recordable := [action for action in actions if transition_of(action).recorded])
}


def test_what_others_can_do_is_recorded_or_done_by_the_office_or_has_a_reason(cast):  # noqa: F811
    world, clerk = World(cast), cast.people.insider
    others = [by for by in cast.everybody if by.role not in {Role.ORGANISER, Role.SYSTEM}]

    def is_open_to(transition, people):
        able = [by for by in people if transition.role_may(by)]
        return any(transition.may(by, row) for row in world.rows(transition.rows().model) for by in able)

    left = {
        transition.name
        for transition in all_transitions()
        if not transition.recorded and not is_open_to(transition, [clerk]) and is_open_to(transition, others)
    }
    assert left == set(NOT_RECORDED), "give the transition `recorded=`, or add the reason to NOT_RECORDED"


@pytest.mark.parametrize("model", sorted(RECORDABLE, key=lambda model: model.__name__))
def test_the_clerk_records_each_with_its_day_but_not_ahead_or_about_herself(cast, model):  # noqa: F811
    clerk = Clerk(World(cast), model)
    clerk.run()
    never = {name_of(action): clerk.refusals.get(action) for action in clerk.waiting}
    assert not never, "add a row to tests/walker/world.py, or arguments to arguments.py, with which it can be recorded"


class Clerk(Walker):
    """Walks through the states of a model's rows, and records each action in the first state that allows it."""

    def __init__(self, world, model):
        super().__init__(world, 0)
        self.people, self.model, self.rows = world.people, model, list(world.rows(model))
        self.waiting, self.by = list(RECORDABLE[model]), world.people.insider

    def run(self):
        seen = set()
        for row in self.rows:
            self.visit(reload(row), seen)
        for state in set(states_of(self.model)) - seen:
            with undone():
                self.visit(update(reload(self.rows[0]), state=state), seen)

    def visit(self, row, seen):
        seen.add(state_of(row))
        self.waiting = [action for action in self.waiting if not self.records(action, row)]
        for action in actions_by_model()[self.model] if state_of(row) else ():
            if self.waiting and transition_of(action).to not in seen and is_within(action, row):
                by = next(offered_to(action, row, self.everybody), None)
                with undone():
                    after = by and self.attempt(action, row, by, offered=True) and reload(row)
                    if after and state_of(after) not in seen:
                        self.visit(after, seen)

    def records(self, action, row):
        """It happens tomorrow, after all that made the row, and is entered on the day after."""
        transition, day = transition_of(action), timezone.localdate() + timedelta(days=1)
        if not may_record(self.by, transition, row):
            return False
        owner = next((owner for owner in transition.recorded.owners_for(row, self.by) if owner != THE_OFFICE), None)
        arguments = self.arguments.of(action, row)

        def refusal(on):
            return refusal_of(action, arguments | {"by": recording(self.by, on=on, owner=owner, note="电话")})

        with time_machine.travel(timezone.now() + timedelta(days=2)):
            assert isinstance(refusal(day + timedelta(days=2)), DayInFuture), transition.name
            with undone():
                if refused := refusal(day):
                    self.refusals[action] = refused
                    return False
                self.check_entry(transition, day, owner)
            if deputy := self.deputy_concerned(row, owner):
                with undone():
                    join(self.by.user, self.people.town, Role.DEPUTY, deputy=deputy)
                    assert isinstance(refusal(day), NotAllowed | NotTheOwner), f"{transition.name}: her own case"
        return True

    def check_entry(self, transition, day, owner):
        entry = Recording.objects.filter(action=transition.name, happened_on=day).first()
        assert entry, f"{transition.name} leaves no recording"
        assert (entry.entered_by, entry.note, entry.owner) == (self.by, "电话", owner.name if owner else "")
        assert timezone.localdate(entry.entered_at) == day + timedelta(days=1)
        logged = AuditEvent.objects.filter(action=transition.name).latest("pk").facts
        assert (logged["recording"], logged["happened_on"]) == (entry.code, day.isoformat()), transition.name
        assert logged.get("recorded_for") == (owner.name if owner else None)
        assert entry in listed_for(self.by)
        assert not may_read(self.people.stranger, entry)
        assert not (may_read(self.people.teller, entry) and may_read_papers(self.people.teller, entry)), transition.name

    def deputy_concerned(self, row, owner):
        """The deputy for whom it is recorded, or whom the row is about. A voter's concern is about nobody."""
        if owner and owner.deputy_id:
            return Deputy.objects.get(pk=owner.deputy_id)
        if hasattr(row, "signers"):
            return row.signers.get(leads=True).mandate.deputy
        mandate = getattr(getattr(row, "assessment", row), "mandate", None)
        return mandate and mandate.deputy
