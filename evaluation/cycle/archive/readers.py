"""Who reads which paper, and who may not touch one because it is about themselves (`relations.oneself`)."""

from django.utils.translation import gettext as _

from documents.bundle import Folder
from documents.facts import KINDS
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.errors import OwnCase
from evaluation.cycle.archive.filing.use import ABOUT_A_RESULT
from evaluation.cycle.archive.hooks import (
    HAS_RETURNED_RESULT,
)
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.transitions import MAKE_KIT
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.queries import is_unrated
from evaluation.cycle.plan.relations import oneself
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.queries import own_untold, with_readable_words

# any other paper about a whole plan may give results or opinions of all groups
FOR_EVERYBODY = {"implementation_plan", "issuing_notice", "mobilisation_notice"}


def may_read(by: Membership, plan: Plan | None, entry: Entry | KeptCopy) -> bool:
    """The office reads all papers, a leader those of the own group and its meetings; nobody those about themselves.

    A letter about one's result, and a paper with everybody's results, are read once that result is told.
    """
    if entry.meeting_code:
        return _reads_meeting((by, entry.meeting_code))
    if entry.kind in ABOUT_A_RESULT and not _has_no_vote(entry.assessment):
        return _reads_result((by, entry.assessment))
    if entry.assessment:
        in_charge = by.role == Role.ORGANISER or entry.assessment.group_id == by.group_id
        return in_charge and entry.assessment.pk not in _cases_of(by)
    if entry.kind in FOR_EVERYBODY:
        return True
    if by.role != Role.ORGANISER or plan is None:
        return by.role == Role.ORGANISER and not _sums_own_result(by, entry)
    return _is_disinterested(by, plan, entry.kind)


def _sums_own_result(by: Membership, entry: Entry | KeptCopy) -> bool:
    if entry.kind == "term_sheet":
        return has_own_untold_in(by, int(entry.key.split("-")[1]))
    if entry.kind != "county_report":
        return False
    own = own_untold(by).filter(assessment__plan__congress=by.congress_id)
    return own.exists() or HAS_RETURNED_RESULT.answer(by, int(entry.key.split("-")[1]))


def has_own_untold_in(by: Membership, term: int) -> bool:
    """Return whether the table of the term with this number has a result of which its reader has not been told."""
    in_term = own_untold(by).filter(assessment__mandate__term__number=term)
    return in_term.filter(assessment__plan__congress=by.congress_id).exists()


def holds_own_returned(by: Membership, plan: Plan) -> bool:
    """The bundle of a plan that was sent down holds the towns' results by name, and so may a supplement."""
    return plan.state == PlanState.SENT_DOWN and HAS_RETURNED_RESULT.answer(by, plan.year)


def _has_no_vote(about: Assessment | None) -> bool:
    """Its letter holds opinions alone, and has the readers of their summary."""
    return about is not None and is_unrated(about) and not hasattr(about, "result")


@once_per_page
def _reads_meeting(asked: tuple[Membership, str]) -> bool:
    by, code = asked
    return Meeting.objects.filter(MAKE_KIT.who(by), ~MAKE_KIT.never(by), code=code).exists()


@once_per_page
def _reads_result(asked: tuple[Membership, Assessment | None]) -> bool:
    by, assessment = asked
    return with_readable_words(by).filter(assessment=assessment).exists()


def _is_disinterested(by: Membership, plan: Plan, kind: str) -> bool:
    own = _own_cases(by, plan)
    if KINDS[kind].folder == Folder.OPINION or kind == "matters_letter":  # its list has villages beside the words
        return not own
    return not own or not own_untold(by).filter(assessment__in=own).exists()


def is_about(by: Membership, plan: Plan | None, entry: Entry) -> bool:
    """Whether the paper tells of this person's own case, be it among others."""
    if entry.meeting_code:
        return Meeting.objects.filter(MAKE_KIT.never(by), code=entry.meeting_code).exists()
    if entry.assessment:
        return entry.assessment.pk in _cases_of(by)
    if _sums_own_result(by, entry):
        return True
    if plan is None:
        own = Mandate.objects.filter(deputy__in=deputies_behind(by.user)).values_list("pk", flat=True)
        return entry.kind == "duty_file" and entry.key in {f"duty_file-{pk}" for pk in own}
    return entry.kind not in FOR_EVERYBODY and bool(_own_cases(by, plan))


def check_reading(by: Membership, plan: Plan | None, entry: Entry) -> bool:
    """`may_read`, but an organiser from whom their own case is kept is told so. Raises OwnCase."""
    readable = may_read(by, plan, entry)
    if not readable and by.role == Role.ORGANISER:
        raise _own_case(by, plan, entry)
    return readable


def check_replacing(by: Membership, plan: Plan | None, entry: Entry) -> None:
    """Before a paper's text is changed, or it is given a final version. Raises OwnCase."""
    if by.role != Role.SYSTEM and is_about(by, plan, entry):
        raise _own_case(by, plan, entry)


def check_issuing(by: Membership, plan: Plan | None, entry: Entry) -> None:
    """A number changes no text, so whoever may read a paper about a whole plan may issue it. Raises OwnCase."""
    if entry.assessment or entry.meeting_code:
        check_replacing(by, plan, entry)
    else:
        check_reading(by, plan, entry)


@once_per_page
def _cases_of(by: Membership) -> dict[int, tuple[int, int | None]]:
    """Each assessment of this person: its plan, and that of the rating which it repeats."""
    own = Assessment.objects.filter(oneself(by, in_one_query=True), plan__congress=by.congress_id)
    return {pk: (plan, first) for pk, plan, first in own.values_list("pk", "plan", "repeats__plan")}


def is_evaluated_in(by: Membership, plan: Plan) -> bool:
    return bool(_own_cases(by, plan))


def _own_cases(by: Membership, plan: Plan) -> list[int]:
    return [pk for pk, plans in _cases_of(by).items() if plan.pk in plans]


def _own_case(by: Membership, plan: Plan | None, entry: Entry) -> OwnCase:
    colleagues = in_force().filter(congress=by.congress_id, role=Role.ORGANISER, user__is_active=True)
    names = [each.user.name for each in colleagues.select_related("user") if not is_about(each, plan, entry)]
    stays = _("The documents of a meeting that rates you stay with a colleague, also after you are told your result.")
    why = stays if entry.meeting_code else OwnCase.why
    if names:
        return OwnCase(why=why, others=join_words(dict.fromkeys(names)))
    return OwnCase(why=why, now=_("No one else can do this yet. Give a colleague the organiser role."))
