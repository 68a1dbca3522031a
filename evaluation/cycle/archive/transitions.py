"""Who may do what with the archive of a year, when, and where it leads: the stage on one page."""

from functools import partial
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.transitions import NOBODY, Condition, Transition
from evaluation.base.core.undoing.way_back import NO_CHANGE, REPEAT, Correction, Ground, Irreversible
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.errors import (
    AlreadyReported,
    NothingToSupplement,
    NotOutdated,
    NotReportable,
    NotReportedYet,
    Sealed,
)
from evaluation.cycle.archive.filing.register import lock_holder
from evaluation.cycle.archive.filing.use import GIVEN_BY_HAND
from evaluation.cycle.archive.models import Bundle, KeptCopy, Supplement
from evaluation.cycle.archive.queries import SEALED, bundles, holding_own_untold, without_result
from evaluation.cycle.meeting import transitions as meeting
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.queries import plans
from evaluation.cycle.plan.relations import office
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.plan.steps import in_plan, in_turn

of_year = partial(Transition, rows=plans, who=staff(Role.ORGANISER))
of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))


@once_per_page
def with_own_untold(by: Membership) -> Q:
    """Sealing would end a colleague's chance to tell them, and a report would name what they may not read."""
    return Q(pk__in=holding_own_untold(by))


closing = partial(of_year, never=with_own_untold)
ARCHIVED = [in_plan(Stage.ARCHIVE, "pk"), in_turn(Stage.ARCHIVE, "pk", None)]

BY_CORRECTION = Correction("archive.correct_bundle")

FILE_PAPER = of_year("archive.file_paper", back=REPEAT)

_WENT_DOWN = Q(state=PlanState.SENT_DOWN)  # it has no steps
_sealing = partial(
    closing,
    within={PlanState.RUNNING, PlanState.SENT_DOWN},
    not_now=Sealed,
    needs=[
        *(Condition(needed.holds | _WENT_DOWN, needed.refusal) for needed in ARCHIVED),
        Condition(~(_WENT_DOWN & Q(pk__in=Bundle.objects.values("plan"))), Sealed),
    ],
    back=BY_CORRECTION,
)
ASK_TO_SEAL = _sealing("archive.ask_for_sealing")
SEAL = _sealing("archive.seal_bundle", to=PlanState.SEALED, keeps={PlanState.SENT_DOWN})  # see `is_sealed`
SUPPLEMENT = of_year(
    "archive.file_supplement",
    within={PlanState.SENT_DOWN, *SEALED},
    not_now=NothingToSupplement,
    back=Correction("archive.withdraw_supplement"),
)
WITHDRAW_SUPPLEMENT = Transition(
    "archive.withdraw_supplement",
    rows=lambda: Supplement.objects.select_related("bundle__plan"),
    who=staff(Role.ORGANISER, congress="bundle__plan__congress"),
    needs=[Condition(Q(withdrawn_because="", bundle__corrected_by=None), Sealed)],
    locks=["bundle__plan"],
    back=Correction("archive.file_supplement"),
)
# before or after sealing, and whatever rectification is still open
REPORT = closing(
    "archive.report_upward",
    within={PlanState.RUNNING, PlanState.SEALED},
    not_now=NotUnderWay,
    needs=[
        Condition(Q(upward_report=None), AlreadyReported),
        in_plan(Stage.REPORTING, "pk"),
        in_turn(Stage.REPORTING, "pk", None),
        Condition(Q(state=PlanState.SEALED) | Q(~Exists(without_result().filter(plan=OuterRef("pk")))), NotReportable),
    ],
    back=Correction("archive.correct_upward"),
)
CORRECT_REPORT = of_year(
    "archive.correct_upward",
    within={PlanState.RUNNING, *SEALED},
    not_now=NotUnderWay,
    needs=[Condition(Q(upward_report__isnull=False), NotReportedYet)],
    back=REPEAT,
)
TAKE_BACK_REPORT = of_year(
    "archive.take_back_upward",
    within={PlanState.RUNNING, *SEALED},
    not_now=NotUnderWay,
    needs=[Condition(Q(upward_report__isnull=False), NotReportedYet)],
    back=Correction("archive.report_upward"),
)
DESTROY = of_year(
    "archive.destroy_material",
    back=Irreversible(
        Ground.LAW, _("The material is destroyed as the archive rules require. Only the record of this is kept.")
    ),
)
CORRECT = Transition(
    "archive.correct_bundle",
    rows=bundles,
    who=office,
    needs=[Condition(Q(corrected_by=None), Sealed)],
    locks=["plan"],
    back=REPEAT,
)
MAKE_KIT = Transition(
    "archive.make_kit",
    rows=lambda: Meeting.objects.select_related("plan__congress", "group"),
    who=meeting.leader,
    never=meeting.evaluated,
    within=set(MeetingState) - {MeetingState.CANCELLED},
    back=NO_CHANGE,
)
# letters of a published year (rectification goes on after it is finished), and those about suggestions
OUT = {PlanState.RUNNING, PlanState.SENT_DOWN, *SEALED}
PREPARE = of_congress("archive.prepare_letter", back=REPEAT)
ISSUE = of_congress("archive.issue_letter", back=Correction("archive.withdraw_letter"))
WITHDRAW = of_congress("archive.withdraw_letter", back=Correction("archive.issue_letter"))
TYPE_SECTIONS = of_year("archive.type_sections", within=OUT, not_now=NotUnderWay, back=REPEAT)
TAKE_TEMPLATE = of_congress("archive.take_template", back=Correction("archive.give_up_template"))
GIVE_UP_TEMPLATE = of_congress("archive.give_up_template", back=Correction("archive.take_template"))
UPLOAD_FINAL = of_congress("archive.upload_final", back=Correction("archive.withdraw_final"))
WITHDRAW_FINAL = of_congress("archive.withdraw_final", back=Correction("archive.upload_final"))


class CopyTransition(Transition[KeptCopy]):
    """A transition of a kept copy. PostgreSQL cannot lock through a join that may be empty, so `locks` does not do."""

    def _lock_rows(self, pk: Any) -> None:
        copy = KeptCopy.objects.select_related("plan", "congress").defer("lines").get(pk=pk)
        lock_holder(copy.holder)
        super()._lock_rows(pk)


def office_of_copy(by: Membership) -> Q:
    """Select the copies of this organiser's plans and congress."""
    of_plans = office(by)
    return NOBODY if of_plans == NOBODY else of_plans | Q(congress=by.congress_id)


of_copy = partial(
    CopyTransition, rows=lambda: KeptCopy.objects.select_related("plan__congress", "congress"), who=office_of_copy
)
SENT = Condition(Q(is_sent=True, is_replaced=False) & (Q(plan=None) | Q(plan__state__in=OUT)), NotOutdated)
CORRECT_COPY = of_copy("archive.correct_copy", needs=[SENT, Condition(~Q(final_step=""), NotOutdated)], back=REPEAT)
ACCEPT_OUTDATED = of_copy("archive.accept_outdated", needs=[SENT], back=Correction("archive.take_back_acceptance"))
TAKE_BACK_ACCEPTANCE = of_copy(
    "archive.take_back_acceptance",
    needs=[SENT, Condition(~Q(accepted_digest=""), NotOutdated)],
    back=Correction("archive.accept_outdated"),
)
GIVE_OUT = of_congress("archive.give_out", back=Correction("archive.take_back_giving"))
TAKE_BACK_GIVING = of_copy(
    "archive.take_back_giving",
    needs=[SENT, Condition(Q(kind__in=GIVEN_BY_HAND) & ~Q(final_step=""), NotOutdated)],
    back=Correction("archive.give_out"),
)
