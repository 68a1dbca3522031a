"""What is true of a round now, read from the rows of the stages.

A step asks here whether it is over, so that an action done early, late, twice or undone never leaves the
process and the year at odds.
"""

from collections.abc import Callable

from django.db.models import Q, QuerySet

from evaluation.cycle.archive.models import Bundle, UpwardReport
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.queries import rated_in
from evaluation.cycle.meeting.receivers.earlier_stages import READY
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.queries import not_closed
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.states import ResultState
from evaluation.outcomes.appraisal.commending.queries import commendation_of
from workflows.scope import Scope

# for `when=` and `listed=`


def names(stage: Stage) -> Callable[[Rules], bool]:
    return lambda rules: stage in rules.stages


def demands(stage: Stage) -> Callable[[Rules], bool]:
    return lambda rules: rules.demands(stage)


def gives_feedback(rules: Rules) -> bool:
    return rules.has(Stage.FEEDBACK) or tells_in_private(rules)


def commends(rules: Rules) -> bool:
    return rules.commends


def announces(rules: Rules) -> bool:
    return rules.announce == "on_the_spot"


def tells_in_private(rules: Rules) -> bool:
    return not announces(rules)


# opinions


def opinions_collected(scope: Scope) -> bool:
    """Nobody of the round is left about whom opinions are collected; after the count nobody waits for them."""
    return not not_closed(scope.deputies().filter(result__isnull=True)).exists()


# the meeting


def _rated(scope: Scope) -> QuerySet[Assessment]:
    """Without those who report in writing, where the plan has no vote on them."""
    return scope.deputies().filter(rated_in(scope.rules))


def meetings_ready(scope: Scope) -> bool:
    """Every deputy of the round is on the agenda of a meeting that is ready."""
    ready = AgendaItem.objects.filter(meeting__practice_of=None, meeting__state__in=READY)
    return counted(scope) or not _rated(scope).exclude(pk__in=ready.values("assessment")).exists()


def vote_called(scope: Scope) -> bool:
    """For every deputy a poll was prepared in the meeting; practice does not count."""
    places = AgendaItem.objects.filter(assessment__plan=scope.plan, meeting__practice_of=None)
    called = places.filter(~Q(meeting__poll_code="") | Q(meeting__state=MeetingState.CLOSED))
    return counted(scope) or not _rated(scope).exclude(pk__in=called.values("assessment")).exists()


def counted(scope: Scope) -> bool:
    """The certified count was made into a result for every deputy."""
    return scope.is_counted


def somebody_rated(scope: Scope) -> bool:
    """As `counted`, but not while the list is empty."""
    return counted(scope) and scope.deputies().exists()


def all_notified(scope: Scope) -> bool:
    graded = Q(result__isnull=True) | Q(result__state=ResultState.GRADED)
    return not _rated(scope).filter(graded).exists()


def notified_or_sealed(scope: Scope) -> bool:
    return all_notified(scope) or sealed(scope)


# the end of the year


def commended(scope: Scope) -> bool:
    """The office has recorded a meeting's choice, even if that was nobody."""
    return commendation_of(scope.plan.congress_id, scope.plan.year, scope.plan.term_id) is not None


def sealed(scope: Scope) -> bool:
    """A further rating is sealed in the bundle of its review."""
    whose = [scope.plan.pk, scope.plan.copied_from_id] if scope.plan.rates_again else [scope.plan.pk]
    return Bundle.objects.filter(plan__in=whose).exists()


def reported_upward(scope: Scope) -> bool:
    return UpwardReport.objects.filter(plan=scope.plan).exists()
