"""Who may read a talk, and which results can be published."""

from collections.abc import Iterable
from hashlib import sha256

from django.db.models import Q, QuerySet

from evaluation.base.core.transitions import through
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import SECOND_REPORTS, Plan
from evaluation.cycle.plan.on_paper import on_paper
from evaluation.cycle.plan.relations import of, own, reviewer
from evaluation.cycle.plan.states import IN_FORCE, Stage
from evaluation.cycle.result.models import Publication, Result, Talk
from evaluation.cycle.result.queries import PUBLISHES_LATER, results
from evaluation.cycle.result.states import ResultState

KEPT = IN_FORCE
TOLD = ~Q(state=ResultState.GRADED) | on_paper(Stage.FEEDBACK, "assessment__plan")
OF_SECOND_REPORT = through("assessment__plan", SECOND_REPORTS)


def talk_reader(by: Membership) -> Q:
    """Over results: the office, the named reviewer and that deputy. Nobody else learns that there was a talk."""
    return of(reviewer)(by) | of(own)(by)


def talks_visible_to(by: Membership) -> QuerySet[Talk]:
    return Talk.objects.filter(result__in=Result.objects.filter(talk_reader(by))).select_related("by__user")


def publishable() -> QuerySet[Result]:
    """Unpublished results that their deputy knows and does not dispute, in plans that publish after the meeting.

    That of a second report waits for the first, of which it would tell.
    """
    plans = Plan.objects.filter(PUBLISHES_LATER, state__in=KEPT)
    waiting = results().filter(TOLD, assessment__plan__in=plans, publication=None)
    waiting = waiting.filter(Q(assessment__repeats__result__publication__isnull=False) | ~OF_SECOND_REPORT)
    return waiting.exclude(state=ResultState.DISPUTED).order_by("assessment__order", "pk")


def fingerprint(shown: Iterable[Result]) -> str:
    """Changes with what a preview shows."""
    rows = [(result.pk, result.grade, result.tally_id, result.poll_code) for result in shown]
    return sha256(repr(rows).encode()).hexdigest()[:16]


def publications_of(plan: Plan) -> QuerySet[Publication]:
    """Those that hold a result as it stands now, the earliest first."""
    return plan.publications.filter(pk__in=Result.objects.filter(assessment__plan=plan).values("publication"))
