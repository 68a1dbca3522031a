"""Permissions and state transitions for annual appraisals."""

from functools import partial

from django.db.models import Exists, OuterRef, Q

from evaluation.base.core.models import Recording
from evaluation.base.core.recording import Owner, Recordable
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Undo
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.errors import (
    AlreadyFinal,
    NoCheckAsked,
    NotFinal,
    NotShown,
    NotTheLatestReply,
    ObjectionWaiting,
    RepliedBefore,
)
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, Commendation, DeputyAppraisal
from evaluation.outcomes.appraisal.queries import SHOWN, objections_visible_to
from evaluation.outcomes.appraisal.states import AppraisalState
from evaluation.work.duty.recording import recorder
from evaluation.work.duty.relations import oneself, own

of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
of_appraisal = partial(
    Transition,
    rows=Appraisal.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    within={AppraisalState.OPEN},
    not_now=AlreadyFinal,
)

BEGIN = of_congress("appraisal.begin", back=Undo("appraisal.delete"))
COMMEND = of_congress("appraisal.commend", back=Correction("appraisal.take_back_commendation"))
TAKE_BACK_COMMENDATION = Transition(
    "appraisal.take_back_commendation",
    rows=Commendation.objects.select_related("congress").all,
    who=staff(Role.ORGANISER),
    locks=["congress"],
    back=Correction(COMMEND.name),
)
TAKE_EARLIER = of_congress("appraisal.take_earlier_years", back=Undo("roster.undo_table_import"))
END_ACCOUNTS = of_congress("appraisal.end_old_accounts", back=Correction("roster.grant_role"))
MAKE_FILES = of_congress("appraisal.make_duty_files", back=NO_CHANGE)
TAKE_RATINGS = of_appraisal("appraisal.take_ratings", back=REPEAT)
WORK_OUT = of_appraisal("appraisal.work_out", back=NO_CHANGE)
FINALISE = of_appraisal(
    "appraisal.finalise",
    to=AppraisalState.FINAL,
    back=Correction("appraisal.reopen"),
)
EDIT_SCHEME = of_appraisal("appraisal.edit_scheme", back=REPEAT)
DECIDE = of_appraisal("appraisal.decide_cases", back=REPEAT)
ASK_TO_CHECK = of_appraisal("appraisal.ask_to_check", back=Undo("appraisal.call_off_check"))
END_CHECK = of_appraisal("appraisal.end_check", back=Correction("appraisal.ask_to_check"))
WITHDRAW_CHECK = of_appraisal("appraisal.withdraw_check", back=Correction("appraisal.ask_to_check"))
REOPEN = of_appraisal(
    "appraisal.reopen",
    within={AppraisalState.FINAL},
    not_now=NotFinal,
    to=AppraisalState.OPEN,
    back=Correction("appraisal.finalise"),
)

OFFICE = staff(Role.ORGANISER, congress="appraisal__congress")
WAITING = AppraisalObjection.objects.filter(appraisal=OuterRef("appraisal"), mandate=OuterRef("mandate"), reply="")
of_row = partial(
    Transition,
    rows=DeputyAppraisal.objects.select_related("appraisal__congress", "mandate__deputy").all,
    locks=["appraisal"],
)

EXEMPT = of_row(
    "appraisal.set_exemption",
    who=OFFICE,
    never=oneself,
    needs=[Condition(Q(appraisal__state=AppraisalState.OPEN), AlreadyFinal)],
    back=REPEAT,
)
OBJECT = of_row(
    "appraisal.object",
    who=own,
    needs=[Condition(SHOWN, NotShown), Condition(~Q(Exists(WAITING)), ObjectionWaiting)],
    recorded=Recordable(recorder, lambda row: [Owner.of_deputy(row.mandate.deputy)], objections_visible_to),
    back=Undo("appraisal.withdraw_objection"),
)
REPLY = Transition(
    "appraisal.reply_to_objection",
    rows=AppraisalObjection.objects.select_related("appraisal", "mandate__deputy").all,
    who=OFFICE,
    never=oneself,
    needs=[Condition(Q(reply=""), RepliedBefore)],
    back=Undo("appraisal.take_back_reply"),
)


def objector(by: Membership) -> Q:
    """The deputy, and the office for an objection that it recorded."""
    if by.role != Role.ORGANISER:
        return own(by)
    recorded = Recording.objects.filter(action=OBJECT.name, target_type="appraisal.appraisalobjection")
    return OFFICE(by) & ~oneself(by) & Q(Exists(recorded.filter(target_id=OuterRef("pk"))))


# -- mistakes
DELETE = of_appraisal("appraisal.delete", back=Correction("appraisal.begin"))
CALL_OFF_CHECK = of_appraisal(
    "appraisal.call_off_check",
    needs=[Condition(Q(check_until__isnull=False), NoCheckAsked)],
    back=Correction("appraisal.ask_to_check"),
)
WITHDRAW_OBJECTION = Transition(
    "appraisal.withdraw_objection",
    rows=REPLY.rows,
    who=objector,
    needs=REPLY.needs,
    back=Correction("appraisal.object"),
)
_later = AppraisalObjection.objects.filter(
    appraisal=OuterRef("appraisal"), mandate=OuterRef("mandate"), pk__gt=OuterRef("pk")
)
TAKE_BACK_REPLY = Transition(
    "appraisal.take_back_reply",
    rows=REPLY.rows,
    who=OFFICE,
    never=oneself,
    needs=[Condition(~Q(reply="") & ~Q(Exists(_later)), NotTheLatestReply)],
    back=Correction("appraisal.reply_to_objection"),
)
