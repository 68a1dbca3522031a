"""Lists the set-up steps that an organiser sees on the home page while no annual plan is running."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from django.db.models import Exists, Q
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.tables import number_of
from evaluation.base.roster.models import Membership, VoterRep
from evaluation.base.roster.queries.visible import deputies_visible_to
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.from_above import is_left_to_towns
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.choosing import first_names
from evaluation.cycle.plan.selection.proposal import deferred_in, still_due
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.queries import FOLLOWED, OPEN, open_earlier_problems
from evaluation.cycle.rectification.queries import visible_to as items_visible_to


@dataclass(frozen=True, slots=True)
class OnboardingStep:
    """One set-up step, with its URL and whether it is done."""

    title: str
    about: str
    url: str
    done: bool
    continues: bool = False  # it builds on a draft or on last year's plan
    is_optional: bool = False
    is_due: bool = False  # its year has begun, so it is shown before leftovers of earlier years
    notes: tuple[str, ...] = ()  # what the previous year left open


def onboarding_steps(who: Membership, draft: Plan | None, done: Collection[int] = ()) -> list[OnboardingStep]:
    """Return the set-up steps in order, for an office without a running plan. Only an organiser gets any.

    `done` holds the IDs of plans that count as over although the office has not sealed and reported them.
    """
    if who.role != Role.ORGANISER:
        return []
    is_over = Q(state__in=(PlanState.SENT_DOWN, PlanState.FINISHED)) | Q(pk__in=done)
    over = Plan.objects.years().filter(is_over, congress=who.congress_id)
    deputies, followed = (
        deputies_visible_to(who),
        items_visible_to(who).filter(OPEN, assessment__plan__state__in=FOLLOWED),
    )
    still_open = number_of(followed, "assessment__plan__congress", "congress")
    imported = number_of(open_earlier_problems(who), "mandate__deputy__congress", "congress")
    last = over.annotate(has_deputies=Exists(deputies), still_open=still_open + imported).order_by("year", "pk").last()
    is_in_towns = last and last.state == PlanState.SENT_DOWN and last.year >= timezone.localdate().year
    if last and is_in_towns and not draft and not last.bundles.exists():
        return [_from_towns(last)]
    next_year = _from_last_year(last)
    if last and next_year and vars(last)["has_deputies"]:  # an office that has finished a year skips the basics
        return [_from_draft(draft) if draft else replace(next_year, notes=_left_by(last, who))]
    roles = Membership.objects.filter(congress=who.congress_id, ended_at=None, deputy__isnull=False)
    term = OnboardingStep(
        _("Enter the current term"),
        _("Deputies on the roster belong to a term."),
        reverse("open_term", query={"for": "year"}),
        done=False,
    )
    importing = reverse("import_roster", query={"for": "year"})
    return [
        *([] if who.congress.terms.exists() else [term]),
        OnboardingStep(
            _("Import roster"),
            _("Use your office's existing spreadsheets of deputies and meeting attendees."),
            importing,
            deputies.exists(),
        ),
        *([_voters(who, importing)] if who.congress.level == Level.TOWN else []),
        OnboardingStep(
            _("Set up accounts and roles"),
            _("Only if deputies or group leaders are to sign in themselves."),
            reverse("users"),
            roles.exists(),
            is_optional=True,
        ),
        _from_draft(draft) if draft else next_year or _from_scheme(),
    ]


def has_begun(steps: list[OnboardingStep]) -> bool:
    """Return whether the office has begun to set up a year, in which case the home page shows the steps."""
    return any(step.done or step.continues for step in steps)


def _voters(who: Membership, url: str) -> OnboardingStep:
    return OnboardingStep(
        _("Import voter representatives"),
        _("Only if their names are to be printed on the check-in sheets."),
        url,
        VoterRep.objects.filter(congress=who.congress_id).exists(),
        is_optional=True,
    )


def _from_scheme() -> OnboardingStep:
    return OnboardingStep(
        _("Create and publish the plan"),
        _("Choose a scheme, check its rules and dates, then choose the deputies."),
        reverse("create_plan"),
        done=False,
    )


def _from_towns(plan: Plan) -> OnboardingStep:
    return OnboardingStep(
        _("Take in and sum up the towns' returns"),
        _("%(plan)s is under way in the towns.") % {"plan": plan.title},
        reverse("subordinates", query={"year": plan.year}),
        done=False,
        continues=True,
    )


def _from_last_year(last: Plan | None) -> OnboardingStep | None:
    """Return the step of copying the last plan for the next year, or None if there is no earlier plan."""
    if last is None:
        return None
    return OnboardingStep(
        _("Start the next year"),
        _("Copy the %(year)s plan with the same rules and all dates a year later.") % {"year": last.year},
        reverse("copy_plan", args=[last.code]),
        done=False,
        continues=True,
        is_due=last.year < timezone.localdate().year,
    )


def _left_by(last: Plan, who: Membership) -> tuple[str, ...]:
    """Return notes on who has yet to report, who was deferred, and how many items are open.

    No names are given for a plan that was sent down, because each town chooses its own deputies.
    """
    notes = []
    due = still_due(last, who) if last.state != PlanState.SENT_DOWN else []
    if due:
        notes.append(
            _("Still due to report: %(names)s") % {"names": first_names([m.deputy.distinct_name for m in due])}
        )
        deferred = deferred_in(last.congress_id, last.year)
        if names := [mandate.deputy.distinct_name for mandate in due if mandate.deputy_id in deferred]:
            notes.append(_("Deferred in %(year)s: %(names)s") % {"year": last.year, "names": first_names(names)})
    if still_open := vars(last)["still_open"]:
        notes.append(_("Rectification items still open: %(count)s") % {"count": still_open})
    return tuple(notes)


def _from_draft(draft: Plan) -> OnboardingStep:
    """Return the step of finishing a draft plan."""
    return OnboardingStep(
        _("Finish the plan and send it down") if is_left_to_towns(draft) else _("Finish and publish the plan"),
        _("%(plan)s is still a draft. Check its rules and dates, then choose the deputies.") % {"plan": draft.title},
        reverse("plan", args=[draft.code]),
        done=False,
        continues=True,
        is_due=draft.year <= timezone.localdate().year,
    )
