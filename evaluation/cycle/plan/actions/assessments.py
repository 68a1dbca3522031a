"""Change the list of a published plan: who is on it, who reviews them, and how they report."""

from collections.abc import Iterator

from django.db.models import Max, ProtectedError, Q
from django.utils.translation import gettext as _

from evaluation.base.core import todos
from evaluation.base.core.audit import log_events
from evaluation.base.core.recording import recordings_of, withdraw_recordings
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files, delete_notices
from evaluation.base.core.wording import join_words
from evaluation.base.roster.actions.accounts import end_role, grant_role
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership, User
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.plan.actions.bare_names import TypedName, add_name
from evaluation.cycle.plan.actions.choosing import list_subjects, mandate_errors, report_in_year
from evaluation.cycle.plan.errors import (
    LastDeputy,
    NobodyReviews,
    NotAdded,
    OtherSubjects,
    StillReferredTo,
    UnfitReviewer,
    UnknownDelivery,
    WrongDeputies,
)
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.matching import reporting_elsewhere
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import MAY_RETURN, Delivery, Participation, PlanState
from evaluation.cycle.plan.transitions import (
    ADD_ASSESSMENT,
    DEFER,
    HAND_OVER,
    NAME_REVIEWER,
    REJOIN,
    REMOVE,
    REPLACE,
    SET_DELIVERY,
    WITHDRAW,
)

# -- Naming who reviews, informs, answers and signs off for a deputy.


@action(NAME_REVIEWER)
def name_reviewer(*, assessment: Assessment, reviewer: Membership | None, by: Membership) -> Logged[Assessment]:
    """Hand one deputy to `reviewer`, None: to the office. Raises UnfitReviewer."""
    if reviewer is not None and not Reviewing(assessment.plan).fits(reviewer, assessment):
        raise UnfitReviewer(name=str(reviewer.user))
    before = assessment.reviewer_id
    assessment.reviewer = reviewer
    assessment.save(update_fields=["reviewer"])
    return Logged(assessment, {"before": before, "after": reviewer.pk if reviewer else None})


def assign_reviewers(plan: Plan, new: Assessment | None = None, others: Membership | None = None) -> None:
    """Assign reviewers when the plan is published, or when `new` is added later.

    `others`: who takes those for whom nobody is named yet. Raises UnfitReviewer, NobodyReviews.
    """
    reviewing = Reviewing(plan)
    if others is not None and reviewing.lacking:
        if not all(reviewing.fits(others, about) for about in reviewing.lacking):
            raise UnfitReviewer(name=str(others.user))
        Assessment.objects.filter(pk__in=[about.pk for about in reviewing.lacking]).update(reviewer=others)
        reviewing = Reviewing(plan)
    if reviewing.lacking:
        names = join_words(about.subject.name for about in reviewing.lacking)
        if plan.is_single_meeting:  # it has no page on which to appoint anybody
            raise NobodyReviews(
                names=names,
                what=_("The list was not saved."),
                why=_("Every organiser of the office is on it, and nobody may run their own evaluation."),
                now=_("No one else can do this yet. Give a colleague the organiser role."),
            )
        raise NobodyReviews(names=names)
    reviewing.assign([new.pk] if new else [about.pk for about in reviewing.deputies])


# -- Somebody joins the list of a published plan: forgotten, newly elected, or there on the day.


@action(ADD_ASSESSMENT)
def add_assessment(
    *,
    plan: Plan,
    by: Membership,
    mandate: Mandate | None = None,
    name: str = "",
    post: str = "",
    reviewer: Membership | None = None,
    group: DeputyGroup | None = None,
) -> Logged[Assessment]:
    """Put a deputy of the roster, or else a name, at the end of the list. Whoever had left the round comes back.

    `reviewer`: for a plan whose rule finds none. `group`: in whose round, if not the deputy's own.
    Raises NotAdded, WrongSubjects, NobodyReviews, UnfitReviewer.
    """
    if mandate and not plan.is_about_deputies:
        raise OtherSubjects
    same = {"mandate": mandate} if mandate else {"name": name, "name__gt": ""}
    about = plan.assessments.filter(participation__in=MAY_RETURN, **same).first()
    if mandate:
        others = plan.assessments.exclude(pk=about.pk if about else 0)
        errors = mandate_errors(plan, mandate, set(others.values_list("mandate__deputy", flat=True)))
        if errors := errors + reporting_elsewhere(plan, [mandate]):
            raise NotAdded(errors)
    if about:
        about.participation, about.participation_reason, about.replaced_by = Participation.ACTIVE, "", None
        about.save(update_fields=["participation", "participation_reason", "replaced_by"])
    else:
        about = _new(plan, mandate, TypedName(name, post))
    if group:
        about.group = group
        about.save(update_fields=["group"])
    report_in_year(plan, [about])
    assign_reviewers(plan, new=about, others=reviewer)
    about.refresh_from_db()
    return Logged(about, {"plan": plan.pk, "deputy": about.subject.name}, about)


def _new(plan: Plan, mandate: Mandate | None, typed: TypedName) -> Assessment:
    order = (plan.assessments.aggregate(last=Max("order"))["last"] or 0) + 1
    if mandate:
        return Assessment.objects.create(plan=plan, mandate=mandate, group_id=mandate.group_id, order=order)
    if not plan.is_about_deputies:
        listed = [TypedName(*pair) for pair in plan.assessments.values_list("name", "post")]
        return list_subjects(plan, [*listed, typed])[-1]
    try:
        return add_name(plan, typed.name, post=typed.post, order=order)
    except WrongDeputies as refusal:
        raise NotAdded(refusal.errors) from None


# -- A deputy leaves this year's round, comes back, or is replaced by another.


@action(DEFER)
def defer_assessment(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """请假/缓述: the deputy reports in a later year. Raises ReasonMissing."""
    _leave(assessment, Participation.DEFERRED, reason)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(WITHDRAW)
def withdraw_assessment(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """The mandate ended (辞职、调离、去世): nobody reports. Raises ReasonMissing."""
    _leave(assessment, Participation.WITHDRAWN, reason)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(REJOIN)
def rejoin_round(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """A deferral or withdrawal was a mistake, or its cause is gone: the deputy takes part again.

    Raises ReasonMissing, ReportsTwice, NobodyReviews; RoundVoted where the round has voted without the deputy.
    """
    assessment.participation, assessment.participation_reason = Participation.ACTIVE, given_reason(reason)
    assessment.save(update_fields=["participation", "participation_reason"])
    _come_in(assessment)
    return Logged(assessment, {"plan": assessment.plan_id})


@action(REPLACE)
def replace_assessment(*, assessment: Assessment, mandate: Mandate, reason: str, by: Membership) -> Logged[Assessment]:
    """Another deputy reports in the same place of the order; return their assessment.

    Raises ReasonMissing, WrongDeputies, ReportsTwice, NobodyReviews.
    """
    plan = assessment.plan
    if errors := mandate_errors(plan, mandate, listed=set(plan.assessments.values_list("mandate__deputy", flat=True))):
        raise WrongDeputies(errors)
    _leave(assessment, Participation.REPLACED, reason)
    successor = Assessment.objects.create(
        plan=plan, mandate=mandate, group_id=assessment.group_id, order=assessment.order
    )
    assessment.replaced_by = successor
    assessment.save(update_fields=["replaced_by"])
    _come_in(successor)
    successor.refresh_from_db()
    return Logged(successor, {"plan": assessment.plan_id, "replaced_by": successor.pk}, about=assessment)


def _leave(assessment: Assessment, participation: Participation, reason: str) -> None:
    assessment.participation, assessment.reports_in = participation, None
    assessment.participation_reason = given_reason(reason)
    assessment.save(update_fields=["participation", "participation_reason", "reports_in"])


def _come_in(assessment: Assessment) -> None:
    report_in_year(assessment.plan, [assessment])
    assign_reviewers(assessment.plan, new=assessment)


# -- A deputy who was ticked by mistake is taken off a published plan, as if never chosen.


REASON = "录入有误"


@action(REMOVE)
def remove_assessment(*, assessment: Assessment, by: Membership, mandate: Mandate | None = None) -> Logged[None]:
    """`mandate`: who was meant, and takes the place. Without it, a deputy whom this one replaced comes back.

    Raises StillReferredTo, LastDeputy, and what replacing and rejoining do.
    """
    plan, name = assessment.plan, assessment.subject.name
    if entries := join_words(entries_about(assessment)):
        raise StillReferredTo(name=name, entries=entries)
    logged: Facts = {"assessment": assessment.pk, "deputy": name, "participation": assessment.participation}
    successor, unreviewed = assessment.replaced_by, Reviewing(plan).left_to_office
    if mandate:
        successor = replace_assessment(assessment=assessment, mandate=mandate, reason=REASON, by=by)
    predecessor = Assessment.objects.filter(replaced_by=assessment).first()
    Assessment.objects.filter(replaced_by=assessment).update(replaced_by=None)
    try:
        delete_assessment(assessment)
    except ProtectedError:
        raise StillReferredTo(name=name, entries=_("records of a meeting")) from None
    if predecessor:
        _restore(predecessor, successor, by)
    if not plan.assessments.exists():
        raise LastDeputy
    if unreviewed:  # a leader who no longer reports reviews the group again
        Reviewing(plan).assign(unreviewed)
        todos.refresh(Assessment, unreviewed)
    return Logged(None, logged, plan)


def entries_about(assessment: Assessment) -> Iterator[str]:
    """What somebody has entered about the deputy. Later stages are reached by their relations only."""
    entered = {
        _("a duty report"): Q(report__versions__submitted=True)
        | Q(report__draft__gt="", report__saved_by__role__in=SUBJECT_ROLES),
        _("opinions from voters"): Q(opinions__is_imported=False)
        | Q(opinions__collector__isnull=False),  # not those that were carried over
        _("a place on a meeting's agenda"): Q(agenda_items__isnull=False, agenda_items__left_at=None),
        _("rectification items"): Q(items__isnull=False),
        _("a record on a step"): Q(step_records__isnull=False),
        _("an issued or uploaded document"): Q(papers__letter__isnull=False) | Q(papers__uploaded=True),
    }
    this = Assessment.objects.filter(pk=assessment.pk)
    return (words for words, rows in entered.items() if this.filter(rows).exists())


def delete_assessment(assessment: Assessment) -> None:
    number = assessment.pk
    clear_assessment(assessment)
    assessment.delete()
    todos.refresh(Assessment, [number])


def clear_assessment(assessment: Assessment) -> None:
    """Delete what the plan's launch and the steps for all deputies made for each."""
    delete_files(assessment.papers.all())
    assessment.opinions.filter(is_imported=True, collector=None).delete()
    assessment.topics.all().delete()
    assessment.posters.all().delete()
    assessment.collectionclosings.all().delete()
    assessment.listclosings.all().delete()
    assessment.agenda_items(manager="with_left").filter(meeting__poll_code="", remarks=None).delete()
    if report := getattr(assessment, "report", None):
        withdraw_recordings(recordings_of(report))
        report.versions.all().delete()
        report.delete()
    withdraw_recordings(recordings_of(assessment))
    delete_notices(assessment.plan.congress_id, assessment.code)


def _restore(predecessor: Assessment, successor: Assessment | None, by: Membership) -> None:
    row = Assessment.objects.filter(pk=predecessor.pk)
    if successor:
        row.update(replaced_by=successor)
    else:
        row.update(participation=Participation.DEFERRED)  # the state from which one rejoins
        rejoin_round(assessment=predecessor, reason=REASON, by=by)
        row.update(participation_reason="")


@action(HAND_OVER)
def hand_over(*, membership: Membership, successor: User, by: Membership) -> Logged[Membership]:
    """Give a colleague's role, with all that is to be done in it, to `successor`; the colleague's role ends.

    Deputies whom the successor may not review go to the office. Raises what giving and ending a role raise.
    """
    held = successor.memberships.filter(
        congress=membership.congress_id, role=membership.role, group=membership.group_id, ended_at=None
    )
    new = held.first() or _successors_role(membership, successor, by)
    plans = Plan.objects.filter(assessments__reviewer=membership, state__in=[PlanState.DRAFT, PlanState.RUNNING])
    for plan in plans.distinct().order_by("pk"):
        reviewing = Reviewing(plan)
        reviewed = list(plan.assessments.filter(reviewer=membership))
        for about in reviewed:
            about.reviewer = new if reviewing.fits(new, about) else None
        Assessment.objects.bulk_update(reviewed, ["reviewer"])
        log_events(by, "plan.name_reviewer", reviewed, before=membership.pk, after=new.pk)
    end_role(membership=membership, by=by)
    return Logged(new, {"before": membership.pk}, about=new)


def _successors_role(membership: Membership, successor: User, by: Membership) -> Membership:
    here = successor.memberships.filter(congress=membership.congress_id, ended_at=None)
    on_roster = here.exclude(deputy=None).select_related("deputy").first()
    return grant_role(
        congress=membership.congress,
        user=successor,
        role=Role(membership.role),
        group=membership.group,
        deputy=on_roster.deputy if on_roster else None,
        by=by,
    )


# -- Whether a deputy speaks at the meeting or reports in writing.


@action(SET_DELIVERY)
def set_delivery(*, assessment: Assessment, delivery: str, reason: str | None, by: Membership) -> Logged[Assessment]:
    """口头述职 or 书面述职, in a draft or a running plan. `reason` None: none was asked for.

    Raises UnknownDelivery, ReasonMissing.
    """
    if delivery not in Delivery.values:
        raise UnknownDelivery
    before = assessment.delivery
    assessment.delivery, assessment.delivery_reason = delivery, "" if reason is None else given_reason(reason)
    assessment.save(update_fields=["delivery", "delivery_reason"])
    return Logged(assessment, {"plan": assessment.plan_id, "before": before, "after": delivery})
