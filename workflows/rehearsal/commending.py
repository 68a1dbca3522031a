"""The choice of outstanding deputies."""

from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.commending.queries import usual_meeting
from workflows.rehearsal.open_todo import OpenTodo
from workflows.rehearsal.play import plays
from workflows.rehearsal.world import World

CHOSEN = 3


@plays("cycle.commend")
def choose_outstanding(world: World, todo: OpenTodo) -> None:
    """The meeting chooses those whom the appraisal proposes, or else those with the best votes."""
    plan = todo.plan
    candidates = Candidates(world.organiser, plan.year, plan.term)
    proposed = [candidate for candidate in candidates.shown if candidate.mandate.pk in candidates.ticked]
    best = proposed or candidates.shown[:CHOSEN]
    commend(
        congress=plan.congress,
        year=plan.year,
        term=plan.term,
        mandates=[candidate.mandate for candidate in best],
        decided_by=usual_meeting(plan.congress),
        decided_on=world.clock.today,
        by=world.organiser,
    )
