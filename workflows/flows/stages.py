"""Declares the stages that several flows have. A flow states what differs for it with `dataclasses.replace`."""

from django.db.models import OuterRef, Q
from django.db.models.expressions import BaseExpression
from django.db.models.functions import Coalesce
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import Step
from evaluation.cycle.archive.models import Bundle, UpwardReport
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.models import CollectionClosing
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.stages import DefinedStage, MenuLine, Wording
from evaluation.cycle.plan.states import Concerns, Stage
from evaluation.cycle.rectification import transitions as rectification
from evaluation.cycle.rectification.models import ListClosing
from evaluation.cycle.report.models import ReportReview, ReportVersion
from evaluation.cycle.result.models import Handover, Result
from workflows.flows.days import PLAN, day_of_latest, latest_date

_REPORTS = MenuLine(_("Duty reports"), "report_sheet")
_CLOSING = MenuLine(_("Report and archive"), "archive")

DEPLOYMENT = DefinedStage(
    Stage.DEPLOYMENT.value,
    _("Launch"),
    MenuLine(_("Plan"), "plan"),
    Wording("动员部署", "制定并印发方案，部署{w.review}有关工作。"),
)

DRAFTING = DefinedStage(
    Stage.DRAFTING.value,
    _("Report writing"),
    _REPORTS,
    Wording("撰写报告", "{w.party}撰写书面{w.report}并按时上交。"),
    concerns=Concerns.DEPUTIES,
    needs_dates=True,
    done_on=lambda: day_of_latest(
        ReportVersion.objects.filter(report__assessment__plan=PLAN, submitted=True), "saved_at"
    ),
)

REVIEW = DefinedStage(
    Stage.REVIEW.value,
    _("Report review"),
    _REPORTS,
    Wording("审核报告", "审核{w.report}，提出修改意见。"),
    concerns=Concerns.DEPUTIES,
    not_before=Stage.DRAFTING,
    done_on=lambda: day_of_latest(
        ReportReview.objects.filter(version__report__assessment__plan=PLAN, accepted=True), "at"
    ),
)

OPINIONS = DefinedStage(
    Stage.OPINIONS.value,
    _("Opinion collection"),
    MenuLine(_("Opinion collection"), "opinion_sheet"),
    Wording("征求意见", "通过{channels}等形式征求{asked}意见建议。"),
    concerns=Concerns.DEPUTIES,
    needs_dates=True,
    done_on=lambda: day_of_latest(
        CollectionClosing.objects.filter(assessment__plan=PLAN, reopened_at=None), "closed_at"
    ),
)


def _met_on() -> BaseExpression:
    # A subquery, because a join would scan the meetings of a whole city.
    with_joined = Plan.objects.filter(Q(pk=OuterRef(PLAN)) | Q(part_of=OuterRef(PLAN)))
    return day_of_latest(Meeting.objects.filter(state=MeetingState.CLOSED, plan__in=with_joined), "starts_at")


MEETING = DefinedStage(
    Stage.MEETING.value,
    _("Report and evaluation meeting"),
    MenuLine(_("Evaluation meetings"), "meetings", takes_code=False),
    Wording("{w.review}", "召开{meeting}，听取{w.oral}，提问{debate}，进行无记名{w.vote}。"),
    concerns=Concerns.DEPUTIES,
    needs_dates=True,
    done_on=_met_on,
)

FEEDBACK = DefinedStage(
    Stage.FEEDBACK.value,
    _("Feedback"),
    MenuLine(_("Feedback"), "telling_sheet"),
    Wording("反馈结果", "向{concerned}反馈{w.vote}结果和{debate}意见。"),
    concerns=Concerns.DEPUTIES,
    done_on=lambda: Coalesce(
        latest_date(Handover.objects.filter(result__assessment__plan=PLAN), "day"),
        day_of_latest(Result.objects.filter(assessment__plan=PLAN), "notified_at"),
    ),
)


def _rectified_on() -> BaseExpression:
    work = sorted({rectification.PLAN.name, *rectification.SETTLING})
    return Coalesce(
        day_of_latest(ListClosing.objects.filter(assessment__plan=PLAN, reopened_at=None), "closed_at"),
        day_of_latest(Step.objects.filter(case__item__assessment__plan=PLAN, action__in=work), "at"),
    )


RECTIFICATION = DefinedStage(
    Stage.RECTIFICATION.value,
    _("Rectification"),
    MenuLine(_("Rectification"), "measures_sheet"),
    Wording("整改提高", "针对问题制定{measures}。"),
    concerns=Concerns.DEPUTIES,
    needs_dates=True,
    done_on=_rectified_on,
)

ARCHIVE = DefinedStage(
    Stage.ARCHIVE.value,
    _("Archiving"),
    _CLOSING,
    Wording("整理归档", "收集{w.review}材料，整理归档。"),
    done_on=lambda: day_of_latest(Bundle.objects.filter(plan=PLAN, corrects=None), "sealed_at"),
    has_own_record=True,
)

REPORTING = DefinedStage(
    Stage.REPORTING.value,
    _("Report to higher level"),
    _CLOSING,
    Wording("总结上报", "汇总{w.vote}结果和{debate}情况，形成报告上报。"),
    done_on=lambda: latest_date(UpwardReport.objects.filter(plan=PLAN), "reported_on"),
    has_own_record=True,
)
