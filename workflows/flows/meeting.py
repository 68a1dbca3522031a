"""The process of a single meeting: prepare it, count the votes, give the results. All later steps are optional."""

from dataclasses import replace

from django.utils.translation import gettext_lazy as _
from viewflow import this
from viewflow.workflow import Activation, flow

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.plan.actions.ending import finish_plan
from evaluation.cycle.plan.processes import Offer
from evaluation.cycle.plan.states import Process
from evaluation.cycle.rectification import todos as rectification
from evaluation.cycle.result import todos as result
from workflows import conditions
from workflows.definitions import defines
from workflows.flows import links, stages
from workflows.flows.common import LOCK
from workflows.flows.who import the_organiser, who_announces_late, who_holds
from workflows.nodes import FlowStep, Meet
from workflows.scope import scope_of

# The plan's address leads to its one meeting.
MEETING = replace(stages.MEETING, menu=replace(stages.MEETING.menu, page="plan", takes_code=True))


@defines(Process.MEETING)
class SingleMeetingFlow(flow.Flow):
    """One meeting without a year's plan"""

    process_title = _("A single meeting")
    lock_impl = LOCK

    start = flow.StartHandle().Annotation(title=_("Meeting set up")).Next(this.prepare)

    prepare = FlowStep(
        _("Prepare for the meeting"),
        stage=MEETING,
        early=True,
        who=who_holds,
        page="plan",
        over=conditions.meetings_ready,
    ).Next(this.count)

    # The vote may be by phone or on paper. A recorded tally completes the step just as a certified vote does.
    count = FlowStep(
        _("Hold the meeting and count the votes"),
        stage=MEETING,
        who=who_holds,
        page="plan",
        over=conditions.somebody_rated,
    ).Next(this.afterwards)

    afterwards = (
        flow.Split()
        .Annotation(title=_("The result is there"))
        .Next(this.announce)
        .Next(this.tell)
        .Next(this.feedback)
        .Next(this.rectification)
        .Next(this.archive)
        .Next(this.report_upward)
    )

    # -- Giving the results. The office gets a to-do only if it added a later step that needs the deputies to know.
    announce = FlowStep(
        _("Record that the results were announced"),
        stage=MEETING,
        when=conditions.announces,
        who=who_announces_late,
        has_deadline=False,
        page="plan",
        over=conditions.notified_or_sealed,
    ).Next(this.all_done)

    tell = FlowStep(
        _("Give the results in private"),
        stage=MEETING,
        when=conditions.tells_in_private,
        over=conditions.notified_or_sealed,
    ).Next(this.all_done)

    # -- Optional steps. The office adds each with a button.
    feedback = FlowStep(
        _("Give results and handle objections"),
        stage=stages.FEEDBACK,
        offer=Offer(
            _("Feedback letters"),
            _("A letter for each person, with the result and the opinions."),
            "telling_sheet",
            each=links.feedback_letter,
        ),
        asks=[result.GIVE_RESULT, result.ANSWER, result.READ_REMARKS],
    ).Next(this.all_done)

    rectification = FlowStep(
        _("Rectification: plan, carry out, sign off, close lists"),
        stage=stages.RECTIFICATION,
        offer=Offer(
            _("Follow up problems"),
            _("List the problems raised and follow each to its end."),
            "measures_sheet",
            each=links.list_of_problems,
        ),
        asks=[result.GIVE_RESULT, rectification.BEGIN, *rectification.KINDS],
        over=lambda scope: conditions.notified_or_sealed(scope) and not rectification.holds_up(scope.deputies()),
    ).Next(this.all_done)

    archive = FlowStep(
        _("Archive the meeting"),
        stage=stages.ARCHIVE,
        offer=Offer(_("Archive the meeting"), _("All documents in one sealed bundle with an index."), "archive"),
        who=the_organiser,
        page="archive",
        over=conditions.sealed,
    ).Next(this.all_done)

    report_upward = FlowStep(
        _("Report to higher level"),
        stage=stages.REPORTING,
        offer=Offer(_("Report to higher level"), _("A report on the meeting, drafted for you."), "report_upward"),
        who=the_organiser,
        page="archive",
        over=conditions.reported_upward,
    ).Next(this.all_done)

    all_done = Meet().Annotation(title=_("Nothing left to do")).Next(this.finish)

    finish = flow.Function(this.finish_if_final).Annotation(title=_("Close the record")).Next(this.end)

    end = flow.End().Annotation(title=_("End"))

    def finish_if_final(self, activation: Activation) -> None:
        """Finish the plan only if it is sealed and reported. Otherwise it stays open, so that steps can be added."""
        scope = scope_of(activation)
        if conditions.sealed(scope) and conditions.reported_upward(scope):
            finish_plan(plan=scope.plan, by=system_membership(scope.plan.congress))
