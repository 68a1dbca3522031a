"""Who may do what to a plan and to a deputy in it, when, and where it leads: the stage on one page.

At the end stands what every later stage asks alike: the year is under way and the deputy takes part.
"""

from functools import partial

from django.db.models import Q

from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import ender, staff
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import HANDED_OVER, Role
from evaluation.cycle.plan.errors import (
    AlreadyRated,
    CannotJoin,
    CannotRejoin,
    InUse,
    NotADraft,
    NothingToHandOver,
    NothingToTie,
    NotSealed,
    NotTakingPart,
    NotTied,
    NotUnderWay,
    OnlyForAMeeting,
    OnlyForAYear,
    OtherSubjects,
)
from evaluation.cycle.plan.hooks import NEEDED_TO_REJOIN
from evaluation.cycle.plan.models import Assessment, Plan, PlanStep
from evaluation.cycle.plan.queries import assessments, plans
from evaluation.cycle.plan.relations import interested, leader, of, office, oneself, own, reviewer, writer
from evaluation.cycle.plan.states import Participation, PlanState, Process, SubjectKind

DRAFT, RUNNING, SENT_DOWN, SEALED, FINISHED, CANCELLED = PlanState


def in_open_year(assessment: str = "assessment__") -> list[Condition]:
    """The year is under way, neither cancelled nor sealed, and the deputy takes part."""
    return [
        Condition(Q(**{f"{assessment}plan__state": RUNNING}), NotUnderWay),
        Condition(Q(**{f"{assessment}participation": Participation.ACTIVE}), NotTakingPart),
    ]


def organiser_or_leader(by: Membership) -> Q:
    """Where a group holds its own round, its leader too may choose, defer and replace its deputies."""
    return office(by) | leader(by)


def own_and_rated(by: Membership) -> Q:
    return oneself(by) & Q(result__isnull=False)


planning = partial(Transition, rows=plans, who=staff(Role.ORGANISER))
about_deputy = partial(
    Transition, rows=assessments, who=organiser_or_leader, never=own_and_rated, needs=in_open_year(""), locks=["plan"]
)
NOT_YET_RATED = [*in_open_year(""), Condition(Q(result=None), AlreadyRated)]

OF_A_YEAR = [Condition(~Q(process=Process.MEETING), OnlyForAYear)]

drawing_up = partial(
    Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"), back=Undo("plan.delete_plan")
)
CREATE = drawing_up("plan.create_plan")
READ = drawing_up("plan.read_plan")
EDIT = planning("plan.edit_plan", within={DRAFT}, not_now=NotADraft, back=REPEAT)
CHOOSE_SUBJECTS = planning(
    "plan.choose_subjects",
    within={DRAFT},
    not_now=NotADraft,
    needs=[Condition(~Q(subjects=SubjectKind.DEPUTY), OtherSubjects)],
    back=REPEAT,
)
CHOOSE = planning(
    "plan.choose_deputies", within={DRAFT}, not_now=NotADraft, who=staff(Role.ORGANISER, Role.GROUP_LEADER), back=REPEAT
)
CONFIRM = planning("plan.confirm_scheme", within={DRAFT}, not_now=NotADraft, back=REPEAT)
RECORD_APPROVAL = planning("plan.record_approval", within={DRAFT}, not_now=NotADraft, back=REPEAT)
PUBLISH = planning(
    "plan.publish_plan", within={DRAFT}, not_now=NotADraft, to=RUNNING, back=Correction("plan.unpublish_plan")
)
SEND_DOWN = planning(
    "plan.send_plan_down", within={DRAFT}, not_now=NotADraft, to=SENT_DOWN, back=Correction("plan.unpublish_plan")
)
UNPUBLISH = planning(
    "plan.unpublish_plan",
    within={RUNNING, SENT_DOWN},
    not_now=NotUnderWay,
    to=DRAFT,
    needs=[*OF_A_YEAR, Condition(Q(pk__in=Plan.objects.filter(meetings=None, amendments=None, bundles=None)), InUse)],
    back=Correction("plan.publish_plan"),
)
AMEND = planning("plan.amend_plan", within={RUNNING}, not_now=NotUnderWay, needs=OF_A_YEAR, back=REPEAT)
_OUTLASTS_SEALING = Q(pk__in=PlanStep.objects.filter(holds_sealing=False, is_taken=True).values("plan"))
RECORD_PAPER_STAGES = planning(
    "plan.record_paper_stages",
    within={RUNNING, SEALED, FINISHED},
    not_now=NotUnderWay,
    needs=[Condition(Q(state=RUNNING) | _OUTLASTS_SEALING, NotUnderWay), *OF_A_YEAR],
    back=REPEAT,
)
COPY = planning(
    "plan.copy_plan",
    within={RUNNING, SENT_DOWN, SEALED, FINISHED, CANCELLED},
    not_now=NotUnderWay,
    needs=OF_A_YEAR,
    back=Undo("plan.delete_plan"),
)
CANCEL = planning(
    "plan.cancel_plan", within={DRAFT, RUNNING}, not_now=NotUnderWay, to=CANCELLED, back=Undo("plan.restore_plan")
)
FINISH = planning(
    "plan.finish_plan", within={SEALED}, not_now=NotSealed, to=FINISHED, back=Correction("archive.take_back_upward")
)
REMIND = planning(
    "plan.remind_people",
    within={RUNNING, SEALED, FINISHED},
    not_now=NotUnderWay,
    who=staff(Role.ORGANISER, Role.GROUP_LEADER),
    back=NO_CHANGE,
)

CREATE_FOR_MEETING = drawing_up("plan.create_meeting_plan")
REVISE_FOR_MEETING = planning(
    "plan.revise_meeting_plan",
    within={DRAFT, RUNNING},
    not_now=NotUnderWay,
    needs=[Condition(Q(process=Process.MEETING), OnlyForAMeeting)],
    back=REPEAT,
)
ADD_STEP = planning("plan.add_step", within={RUNNING, SEALED}, not_now=NotUnderWay, back=Undo("plan.drop_step"))
DROP_STEP = planning("plan.drop_step", within={RUNNING, SEALED}, not_now=NotUnderWay, back=Correction("plan.add_step"))
ADD_ASSESSMENT = planning(
    "plan.add_assessment", within={RUNNING}, not_now=NotUnderWay, needs=OF_A_YEAR, back=Undo("plan.remove_assessment")
)
JOIN_YEAR = planning(
    "plan.join_year",
    within={RUNNING, SEALED, FINISHED},
    not_now=NotUnderWay,
    needs=[
        Condition(Q(process=Process.MEETING, subjects=SubjectKind.DEPUTY, part_of=None, copied_from=None), CannotJoin)
    ],
    back=Undo("plan.leave_year"),
)
LEAVE_YEAR = planning(
    "plan.leave_year",
    needs=[Condition(Q(part_of__state=RUNNING), NotUnderWay)],
    back=Correction("plan.join_year"),
)

DEFER = about_deputy("plan.defer_assessment", needs=NOT_YET_RATED, back=Correction("plan.rejoin_round"))
WITHDRAW = about_deputy("plan.withdraw_assessment", back=Correction("plan.rejoin_round"))
REPLACE = about_deputy(
    "plan.replace_assessment",
    needs=[*NOT_YET_RATED, Condition(Q(plan__subjects=SubjectKind.DEPUTY), OtherSubjects)],
    back=Correction("plan.remove_assessment"),
)
REMOVE = about_deputy(
    "plan.remove_assessment",
    who=office,
    never=lambda by: own(by) | own_and_rated(by),
    needs=[
        Condition(Q(plan__state=RUNNING), NotUnderWay),
        Condition(Q(result=None) & ~Q(participation=Participation.ELSEWHERE), AlreadyRated),
    ],
    back=Correction("plan.add_assessment"),
)


class WhileSeated(Transition[Assessment]):
    """Possible until the mandate ends. `needs` cannot say so, as the day moves on."""

    def conditions(self, by: Membership) -> list[Condition]:
        return [*super().conditions(by), Condition(not_ended(mandate="mandate"), CannotRejoin)]


REJOIN = WhileSeated(
    "plan.rejoin_round",
    rows=assessments,
    who=organiser_or_leader,
    never=own_and_rated,
    locks=["plan"],
    needs=[
        Condition(Q(plan__state=RUNNING), NotUnderWay),
        Condition(Q(participation__in=[Participation.DEFERRED, Participation.WITHDRAWN]), CannotRejoin),
    ],
    hooked=NEEDED_TO_REJOIN,
    back=Correction("plan.defer_assessment"),
)
HAND_OVER = Transition(
    "plan.hand_over",
    rows=lambda: Membership.objects.select_related("congress", "user"),
    who=ender,
    needs=[Condition(Q(ended_at=None, role__in=HANDED_OVER), NothingToHandOver)],
    back=REPEAT,
)
ON_THE_LIST = [
    Condition(Q(plan__state__in=[DRAFT, RUNNING]), NotUnderWay),
    Condition(Q(participation=Participation.ACTIVE), NotTakingPart),
]
NAME_REVIEWER = about_deputy("plan.name_reviewer", who=office, needs=ON_THE_LIST, back=REPEAT)
SET_DELIVERY = about_deputy("plan.set_delivery", needs=ON_THE_LIST, back=REPEAT)
TIE_NAMES = planning(
    "plan.tie_names",
    within={RUNNING, SEALED, FINISHED},
    not_now=NothingToTie,
    needs=[Condition(Q(subjects=SubjectKind.DEPUTY), OtherSubjects)],
    back=Correction("plan.untie_name"),
)
UNTIE_NAME = about_deputy(
    "plan.untie_name",
    who=office,
    needs=[
        Condition(Q(kind=SubjectKind.NAME, mandate__isnull=False), NotTied),
        Condition(Q(plan__state__in=TIE_NAMES.within), NotUnderWay),
    ],
    back=Correction("plan.tie_names"),
)


def check_under_way(plan: Plan) -> None:
    """Raise NotUnderWay for what is done to a plan or a meeting and not to one deputy."""
    if plan.state != RUNNING:
        raise NotUnderWay


def is_open(about: Assessment) -> bool:
    """Whether the deputy's year is open, where there is no person to ask."""
    return Assessment.objects.filter(*(condition.holds for condition in in_open_year("")), pk=about.pk).exists()


YEAR = in_open_year()

by_writer = partial(Transition, who=of(writer), needs=YEAR, locks=["assessment__plan"])
by_reviewer = partial(Transition, who=of(reviewer), never=of(interested), needs=YEAR, locks=["assessment__plan"])
