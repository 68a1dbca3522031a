"""Permission relations for suggestions. Each returns a Q matching the rows related to a member.

Signers and units use subqueries, because conditions on a shared join would all have to match the same row.
"""

from django.db.models import Exists, OuterRef, Q

from evaluation.base.cases.taking_back import latest_step
from evaluation.base.core.models import Recording
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.relations import staff
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.models import Handling, Signer
from evaluation.work.suggestion.states import State

office = staff(Role.ORGANISER)


def _signed(by: Membership, **facts: object) -> Q:
    if by.role != Role.DEPUTY or not by.deputy_id:
        return NOBODY
    return Q(pk__in=Signer.objects.filter(mandate__deputy=by.deputy_id, **facts).values("suggestion"))


def first_signer(by: Membership) -> Q:
    return _signed(by, leads=True)


def asked_to_sign(by: Membership) -> Q:
    return _signed(by, signed_at=None)


def signer(by: Membership) -> Q:
    return _signed(by, signed_at__isnull=False)


def co_signer(by: Membership) -> Q:
    return _signed(by, leads=False, signed_at__isnull=False)


def delegation_leader(by: Membership) -> Q:
    """Match suggestions raised on behalf of the delegation that the member leads."""
    return Q(delegation=by.group_id) if by.role == Role.GROUP_LEADER and by.group_id else NOBODY


def writer(by: Membership) -> Q:
    """Match the deputy's own active mandates."""
    return Q(not_ended(), deputy=by.deputy_id) if by.role == Role.DEPUTY and by.deputy_id else NOBODY


def mandate_recorder(by: Membership) -> Q:
    """The office, for any deputy but oneself. The action checks that the seat was held on the day."""
    if by.role != Role.ORGANISER:
        return NOBODY
    return Q(deputy__congress=by.congress_id) & ~Q(deputy__in=deputies_behind(by.user))


def recorder(by: Membership) -> Q:
    """The office, unless the recorder is among the signers."""
    if by.role != Role.ORGANISER:
        return NOBODY
    own = Signer.objects.filter(mandate__deputy__in=deputies_behind(by.user))
    return office(by) & ~Q(pk__in=own.values("suggestion"))


def _handles(by: Membership, **facts: object) -> Q:
    if by.role != Role.DEPARTMENT or not by.department_id:
        return NOBODY
    return Q(pk__in=Handling.objects.filter(department=by.department_id, **facts).values("suggestion"))


def leading_department(by: Membership) -> Q:
    return _handles(by, leads=True)


def other_department(by: Membership) -> Q:
    return _handles(by, leads=False)


def department(by: Membership) -> Q:
    return _handles(by)


def office_or_committee(by: Membership) -> Q:
    """The committee reviewing a motion, or the office on behalf of a committee with no account."""
    return leading_department(by) | office(by)


def withdrawer(by: Membership) -> Q:
    """The lead signer, or the office at the written request of all signers."""
    return first_signer(by) | office(by)


def step_taker(by: Membership) -> Q:
    """Whoever made the latest step, and the office for any that it entered. Nobody takes back another's own word.

    The office cannot open a draft, so it does not take a submission back: it returns or deletes the suggestion.
    """
    mine = latest_step(by=by.pk)
    if by.role == Role.ORGANISER:
        entered = (office(by) & mine) | (recorder(by) & latest_step(by__role=Role.ORGANISER))
        return entered & ~Q(state=State.DRAFT) & ~latest_step(action="suggestion.submit")
    parties = (relation(by) for relation in (_signed, department, delegation_leader))
    involved = next((party for party in parties if party != NOBODY), None)
    return involved & mine if involved else NOBODY


def deleter(by: Membership) -> Q:
    """The lead signer for a draft, and the office for what it entered from paper."""
    if by.role == Role.ORGANISER:
        papers = Recording.objects.filter(action="suggestion.write", target_type="suggestion.suggestion")
        return recorder(by) & Q(Exists(papers.filter(target_id=OuterRef("pk"), withdrawn_at=None)))
    return first_signer(by) & Q(state=State.DRAFT) if by.role == Role.DEPUTY else NOBODY
