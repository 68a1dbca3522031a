"""A process with a step that is done outside the product."""

from viewflow import this
from viewflow.workflow import flow

from evaluation.cycle.plan.stages import DefinedStage, MenuLine
from workflows import conditions
from workflows.definitions import defines
from workflows.flows import stages
from workflows.flows.common import LOCK
from workflows.flows.who import the_organiser
from workflows.nodes import FlowStep, ForEach, Meet
from workflows.scope import rounds, scope_of

INTERVIEW = DefinedStage("interview", "约谈", MenuLine("约谈", "record_paper_stages"))


@defines("with_interview")
class WithInterviewFlow(flow.Flow):
    lock_impl = LOCK

    start = flow.StartHandle().Next(this.each_round)
    each_round = ForEach(this.rounds).Next(this.count)
    count = FlowStep("开会计票", stage=stages.MEETING, who=the_organiser, over=conditions.counted).Next(this.interview)
    interview = FlowStep("领导约谈", stage=INTERVIEW, early=True, who=the_organiser).Next(this.rounds_over)
    rounds_over = Meet().Next(this.archive)
    archive = FlowStep("归档", stage=stages.ARCHIVE, who=the_organiser, over=conditions.sealed).Next(this.end)
    end = flow.End()

    def rounds(self, activation):
        return rounds(scope_of(activation).plan)
