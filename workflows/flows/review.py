"""The process of a work review (工作评议) of departments, officials or reports, from investigation to a passing rating.

A repeated rating is a single meeting under the same rules (see `review/ratings.py`). This process waits for it.
"""

from dataclasses import replace
from functools import partial

from django.db.models.expressions import BaseExpression
from django.utils.translation import gettext_lazy as _
from viewflow import this
from viewflow.workflow import Activation, flow

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.actions.ending import finish_plan
from evaluation.cycle.plan.stages import DefinedStage, Inclusion, MenuLine, Wording
from evaluation.cycle.plan.states import Concerns, Process, Stage
from evaluation.cycle.plan.todos import waived_on_paper
from evaluation.cycle.rectification import todos as rectification
from evaluation.cycle.report import todos as report
from evaluation.cycle.result import todos as result
from evaluation.cycle.review import todos as review
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.ratings import ratings_of
from evaluation.cycle.review.sealing import awaited_ratings
from evaluation.cycle.review.states import ReviewStep
from workflows import conditions, deployment
from workflows.definitions import defines
from workflows.flows import stages
from workflows.flows.common import LOCK
from workflows.flows.days import PLAN, day_of_latest, latest_date
from workflows.flows.who import the_organiser
from workflows.nodes import FlowStep, Launch, Meet
from workflows.scope import Scope, scope_of

waived_on_paper(Stage.INVESTIGATION, review.INVESTIGATE)
waived_on_paper(Stage.OPINIONS, review.PASS_ON)
waived_on_paper(Stage.CIRCULATION, review.CIRCULATE)
waived_on_paper(Stage.FEEDBACK, review.DELIVER)
waived_on_paper(Stage.RATING_AGAIN, review.RATE_AGAIN)


def _recorded_on(step: ReviewStep) -> BaseExpression:
    return latest_date(RecordedStep.objects.filter(assessment__plan=PLAN, step=step), "day")


def _rated_again_on() -> BaseExpression:
    further = Meeting.objects.filter(plan__copied_from=PLAN, plan__process=Process.MEETING)
    return day_of_latest(further.filter(state=MeetingState.CLOSED), "starts_at")


INVESTIGATION = DefinedStage(
    Stage.INVESTIGATION.value,
    _("Investigation"),
    MenuLine(_("Investigation"), "review"),
    Wording("调查研究", "组织调查，形成调查报告。"),
    concerns=Concerns.DEPUTIES,
    done_on=partial(_recorded_on, ReviewStep.INVESTIGATION),
)
OPINIONS = replace(stages.OPINIONS, done_on=partial(_recorded_on, ReviewStep.OPINIONS))
CIRCULATION = DefinedStage(
    Stage.CIRCULATION.value,
    _("Reports sent to members"),
    stages.MEETING.menu,
    Wording("印发报告", "将{w.report}发给参会人员。"),
    done_on=partial(_recorded_on, ReviewStep.CIRCULATION),
)
FEEDBACK = replace(stages.FEEDBACK, done_on=partial(_recorded_on, ReviewStep.LETTER))
RECTIFICATION = replace(stages.RECTIFICATION, inclusion=Inclusion.SWITCHED)  # a bare vote (票决) has none
RATING_AGAIN = DefinedStage(
    Stage.RATING_AGAIN.value,
    _("Second rating"),
    MenuLine(_("Second rating"), "review"),
    Wording("再次{w.vote}", "对{w.vote}未通过的，听取整改情况报告，再次进行{w.vote}。"),
    concerns=Concerns.POOR,
    not_before=Stage.RECTIFICATION,
    done_on=_rated_again_on,
)

_early = partial(FlowStep, early=True)
_at_meeting = partial(_early, stage=stages.MEETING, who=the_organiser, page="meetings")


def nobody_is_rated_again(scope: Scope) -> bool:
    subjects = ratings_of(list(scope.deputies().select_related("plan")))
    return not any(ratings.needs_another or ratings.awaits_another for ratings in subjects)


@defines(Process.REVIEW)
class ReviewFlow(flow.Flow):
    """The review of departments, officials or reports"""

    process_title = _("Work review")
    lock_impl = LOCK

    start = flow.StartHandle().Annotation(title=_("Plan published")).Next(this.deploy)

    deploy = Launch(this.open_reports, stage=stages.DEPLOYMENT).Annotation(title=_("Launch")).Next(this.prepare)

    prepare = flow.Split().Annotation(title=_("Prepare")).Next(this.inquiry).Next(this.opinions).Next(this.drafting)

    # -- Investigation: Supervision Law (监督法), article 13.
    inquiry = _early(review.INVESTIGATE.title, stage=INVESTIGATION, asks=[review.INVESTIGATE]).Next(this.heard)

    # -- Article 15: the draft is due 20 days before the meeting and the final text 10; members get it 7 days before.
    drafting = _early(_("Draft the reports"), stage=stages.DRAFTING, asks=[report.DRAFT, report.REVISE]).Next(
        this.revision
    )

    revision = _early(
        _("Review reports and return any that need changes"),
        stage=stages.REVIEW,
        asks=[report.DRAFT, report.REVISE, report.REVIEW],
    ).Next(this.before_meeting)

    # -- Article 14: opinions are collected beside the reports.
    opinions = _early(review.PASS_ON.title, stage=OPINIONS, asks=[review.PASS_ON]).Next(this.heard)

    before_meeting = flow.Split().Annotation(title=_("Prepare")).Next(this.circulation).Next(this.ready)

    circulation = _early(review.CIRCULATE.title, stage=CIRCULATION, asks=[review.CIRCULATE]).Next(this.rated)

    ready = _at_meeting(_("Prepare for the meeting"), over=conditions.meetings_ready).Next(this.count)

    count = _at_meeting(
        _("Hold the meeting and count the votes"),
        over=conditions.counted,
        on_paper=_("Enter the results of the meeting held on paper"),
        paper_page="record_held_meeting",
    ).Next(this.rated)

    rated = Meet().Annotation(title=_("The result is there")).Next(this.heard)

    heard = Meet().Annotation(title=_("Everyone heard")).Next(this.announce)

    announce = _at_meeting(
        _("Announce results"),
        when=conditions.announces,
        over=conditions.all_notified,
        on_paper=_("Record that the results were announced"),
    ).Next(this.letter)

    # -- Article 17: the review's opinions (评议意见) go out as an official letter. Rectification and its report follow.
    letter = _early(
        review.DELIVER.title,
        stage=FEEDBACK,
        asks=[result.GIVE_RESULT, result.READ_REMARKS, result.ANSWER, review.DELIVER],
    ).Next(this.rectification)

    rectification = _early(
        _("Rectification: plan, carry out, sign off, close lists"),
        stage=RECTIFICATION,
        asks=rectification.KINDS,
        over=lambda scope: not rectification.holds_up(scope.deputies()),
    ).Next(this.again)

    again = _early(
        _("Rate again until it is passed"),
        stage=RATING_AGAIN,
        listed=lambda rules: "report_again" in rules.after_poor,
        asks=[review.RATE_AGAIN],
        over=nobody_is_rated_again,
    ).Next(this.archive)

    # -- Archiving does not wait for rectification, but it does wait for repeated ratings (`review/sealing.py`).
    archive = FlowStep(
        _("Archive the review"),
        stage=stages.ARCHIVE,
        beside=["rectification"],
        who=lambda scope: [] if any(awaited_ratings(scope.plan)) else the_organiser(scope),
        page="archive",
        over=conditions.sealed,
    ).Next(this.report_upward)

    report_upward = _early(
        _("Report to higher level"),
        stage=stages.REPORTING,
        who=the_organiser,
        page="archive",
        over=conditions.reported_upward,
    ).Next(this.finish)

    finish = flow.Function(this.finish_review).Annotation(title=_("Close the record")).Next(this.end)

    end = flow.End().Annotation(title=_("End"))

    def open_reports(self, activation: Activation) -> None:
        deployment.deploy(scope_of(activation).plan)

    def finish_review(self, activation: Activation) -> None:
        plan = scope_of(activation).plan
        finish_plan(plan=plan, by=system_membership(plan.congress))
