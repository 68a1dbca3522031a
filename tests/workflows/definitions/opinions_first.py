"""A process for `test_third_definition.py`, which imports it as if it lay in `workflows/flows`.

Unlike the yearly one it has no rectification, opinions come before the reports, and the report upward before the
archive. No step may be done early.
"""

from viewflow import this
from viewflow.workflow import flow

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.actions.ending import finish_plan
from evaluation.cycle.report import todos as report
from evaluation.cycle.result import todos as result
from workflows import conditions, deployment
from workflows.definitions import defines
from workflows.flows import stages
from workflows.flows.common import LOCK
from workflows.flows.who import the_organiser
from workflows.nodes import FlowStep, ForEach, Launch, Meet
from workflows.scope import rounds, scope_of


@defines("opinions_first")
class OpinionsFirstFlow(flow.Flow):
    lock_impl = LOCK

    start = flow.StartHandle().Next(this.deploy)
    deploy = Launch(this.open_reports, stage=stages.DEPLOYMENT).Next(this.each_round)
    each_round = ForEach(this.rounds).Next(this.opinions)
    opinions = FlowStep(
        "先听意见",
        stage=stages.OPINIONS,
        who=the_organiser,
        page="list_opinions",
        over=conditions.opinions_collected,
        after=["opinion.close_collection"],
    ).Next(this.drafting)
    drafting = FlowStep("再写报告", stage=stages.DRAFTING, asks=[report.DRAFT, report.REVISE]).Next(this.review)
    review = FlowStep("审核", stage=stages.REVIEW, asks=[report.DRAFT, report.REVISE, report.REVIEW]).Next(this.count)
    count = FlowStep(
        "开会计票",
        stage=stages.MEETING,
        who=the_organiser,
        page="meetings",
        over=conditions.counted,
        after=["result.make_results"],
    ).Next(this.feedback)
    feedback = FlowStep("反馈", stage=stages.FEEDBACK, asks=[result.GIVE_RESULT, result.ANSWER]).Next(this.rounds_over)
    rounds_over = Meet().Next(this.report_upward)
    report_upward = FlowStep(
        "先上报",
        stage=stages.REPORTING,
        who=the_organiser,
        page="archive",
        over=conditions.reported_upward,
        after=["archive.report_upward"],
    ).Next(this.archive)
    archive = FlowStep(
        "后归档",
        stage=stages.ARCHIVE,
        who=the_organiser,
        page="archive",
        over=conditions.sealed,
        after=["archive.seal_bundle"],
    ).Next(this.finish)
    finish = flow.Function(this.finish_year).Next(this.end)
    end = flow.End()

    def open_reports(self, activation):
        deployment.deploy(scope_of(activation).plan)

    def rounds(self, activation):
        return rounds(scope_of(activation).plan)

    def finish_year(self, activation):
        plan = scope_of(activation).plan
        finish_plan(plan=plan, by=system_membership(plan.congress))
