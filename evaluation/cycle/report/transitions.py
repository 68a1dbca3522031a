"""Permissions and state transitions for reports."""

from functools import partial

from django.db.models import Exists, OuterRef, Q, Subquery
from django.db.models.lookups import IsNull

from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REDO, REPEAT, Correction, Undo
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.errors import NotTakingPart, NotUnderWay
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.recording import for_deputy, for_reviewer, recorder
from evaluation.cycle.plan.relations import of
from evaluation.cycle.plan.states import IN_FORCE, Participation, PlanState, Stage
from evaluation.cycle.plan.steps import at_step, in_plan, in_turn
from evaluation.cycle.plan.transitions import by_reviewer, by_writer
from evaluation.cycle.report.errors import HasOriginal, NoAddedOriginal, NotNow
from evaluation.cycle.report.models import DutyReport, ReportReview, ReportVersion
from evaluation.cycle.report.queries import REVISION_OWED, reports, visible_to
from evaluation.cycle.report.states import ReportState

DRAFTING, SUBMITTED, RETURNED, ACCEPTED = ReportState

OPEN = [
    Condition(Q(assessment__plan__state=PlanState.RUNNING) | Q(outlasts_sealing=True), NotUnderWay),
    Condition(Q(assessment__participation=Participation.ACTIVE), NotTakingPart),
]

writing = partial(by_writer, rows=reports, needs=OPEN, not_now=NotNow)
reviewing = partial(by_reviewer, rows=reports, needs=OPEN, not_now=NotNow)
judging = partial(reviewing, needs=[*OPEN, *at_step(Stage.REVIEW)])

SAVE = writing(
    "report.save_draft", within={DRAFTING, RETURNED}, locks=[], back=REPEAT
)  # autosaves do not wait for each other
SAVE_VERSION = writing("report.save_version", back=NO_CHANGE)
SUBMIT = writing(
    "report.submit_report",
    within={DRAFTING, RETURNED},
    to=SUBMITTED,
    keeps={ACCEPTED},  # at once, where no review is demanded
    needs=[*OPEN, in_turn(Stage.DRAFTING, "assessment__plan", "assessment__group")],
    recorded=for_deputy(visible_to),
    back=Correction("report.withdraw_report"),
)
RESOLVE = writing("report.resolve_remark", within={DRAFTING, RETURNED}, back=REPEAT)
_unreviewed = ~Exists(ReportReview.objects.filter(version=OuterRef("accepted")))
_not_on_an_agenda = ~Exists(Assessment.objects.filter(pk=OuterRef("assessment"), agenda_items__isnull=False))
WITHDRAW = writing(
    "report.withdraw_report",
    within={SUBMITTED, ACCEPTED},
    to=DRAFTING,
    needs=[*OPEN, Condition(Q(state=SUBMITTED) | Q(_unreviewed, _not_on_an_agenda), NotNow)],
    recorded=for_deputy(visible_to),
    back=Correction("report.submit_report"),
)

REMARK = judging(
    "report.remark_on_passage",
    within={SUBMITTED},
    back=Undo("report.remove_remark"),
)
REMOVE_REMARK = judging(
    "report.remove_remark",
    within={SUBMITTED},
    back=Correction("report.remark_on_passage"),
)
ACCEPT = judging(
    "report.accept_report",
    within={SUBMITTED},
    to=ACCEPTED,
    recorded=for_reviewer(visible_to),
    back=Undo("report.take_back_review"),
)
RETURN = judging(
    "report.return_report",
    within={SUBMITTED, ACCEPTED},
    to=RETURNED,
    recorded=for_reviewer(visible_to),
    back=Undo("report.take_back_review"),
)
EXTEND = reviewing(
    "report.extend_report", within={DRAFTING, SUBMITTED, RETURNED}, back=Undo("report.take_back_extension")
)
WAIVE = reviewing(
    "report.waive_revision",
    who=of(recorder),
    within={DRAFTING, RETURNED},
    needs=[*OPEN, Condition(REVISION_OWED, NotNow)],
    back=Undo("report.take_back_waiver"),
)
TAKE_BACK_WAIVER = reviewing(
    "report.take_back_waiver",
    who=of(recorder),
    needs=[*OPEN, Condition(~Q(waiver_reason=""), NotNow)],
    back=Correction("report.waive_revision"),
)

# the office takes back a submission that it recorded by mistake
_latest = ReportVersion.objects.filter(report=OuterRef("pk"), submitted=True).order_by("-number")
TAKE_BACK = writing(
    "report.take_back_submission",
    who=of(recorder),
    within={SUBMITTED, ACCEPTED},
    needs=[*OPEN, Condition(Q(IsNull(Subquery(_latest.values("recording")[:1]), rhs=False)), NotNow)],
    back=Correction("report.submit_report"),
)
# the archive files it, so it is added in a sealed year too
_original = partial(Transition, rows=reports, who=of(recorder), within={SUBMITTED, ACCEPTED}, not_now=NotNow)
_not_cancelled = Condition(~Q(assessment__plan__state=PlanState.CANCELLED), NotUnderWay)
_later = ReportVersion.objects.filter(report=OuterRef("report"), submitted=True, number__gt=OuterRef("number"))
_with_original = _latest.filter(~Exists(_later), original__isnull=False)
ADD_ORIGINAL = _original(
    "report.add_original",
    needs=[_not_cancelled, Condition(Q(~Exists(_with_original)), HasOriginal)],
    locks=["assessment__plan"],
    back=Undo("report.remove_original"),
)
REMOVE_ORIGINAL = _original(
    "report.remove_original",
    needs=[_not_cancelled, Condition(Q(Exists(_with_original.filter(original__is_added=True))), NoAddedOriginal)],
    locks=["assessment__plan"],
    back=Correction("report.add_original"),
)
# The papers that quote a report can be written in a sealed year too.
_citing = partial(_original, needs=[_not_cancelled], locks=["assessment__plan"])
CITE = _citing("report.cite_passage", back=Undo("report.remove_citation"))
REMOVE_CITATION = _citing("report.remove_citation", back=Correction("report.cite_passage"))
_reviews = ReportReview.objects.filter(version__report=OuterRef("pk"))
TAKE_BACK_REVIEW = judging(
    "report.take_back_review",
    within={ACCEPTED, RETURNED},
    needs=[*OPEN, *at_step(Stage.REVIEW), Condition(Q(Exists(_reviews), waiver_reason=""), NotNow)],
    back=REDO,
)
TAKE_BACK_EXTENSION = reviewing(
    "report.take_back_extension",
    within=EXTEND.within,
    needs=[*OPEN, Condition(~Q(extension_reason=""), NotNow)],
    back=Correction("report.extend_report"),
)

_has_late_reports = Q(pk__in=DutyReport.objects.filter(outlasts_sealing=True).values("assessment__plan"))
TAKE_FILES = Transition(
    "report.store_files",
    rows=plans,
    who=staff(Role.ORGANISER),
    within=IN_FORCE,
    not_now=NotUnderWay,
    needs=[Condition(Q(state=PlanState.RUNNING) | _has_late_reports, NotUnderWay), in_plan(Stage.DRAFTING, "pk")],
    back=NO_CHANGE,
)
