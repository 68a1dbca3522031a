"""The conditions that flows use to decide whether a plan has a step, and whether a step is complete.

Each condition is computed from the current data. So the process stays correct when an action is done early, late or
twice, or is undone.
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

# -- Conditions on a plan's rules, for a step's `when=` and `listed=`.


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


# -- Opinions.


def opinions_collected(scope: Scope) -> bool:
    """Return whether collection is closed for every deputy of the round who has no result yet."""
    return not not_closed(scope.deputies().filter(result__isnull=True)).exists()


# -- The meeting.


def _rated(scope: Scope) -> QuerySet[Assessment]:
    """Return the deputies who are voted on. Those who report in writing count only if the plan has a vote on them."""
    return scope.deputies().filter(rated_in(scope.rules))


def meetings_ready(scope: Scope) -> bool:
    """Return whether the round is counted, or every rated deputy is on the agenda of a meeting that is ready."""
    ready = AgendaItem.objects.filter(meeting__practice_of=None, meeting__state__in=READY)
    return counted(scope) or not _rated(scope).exclude(pk__in=ready.values("assessment")).exists()


def vote_called(scope: Scope) -> bool:
    """Return whether the round is counted, or every rated deputy's meeting has a poll or is closed.

    Practice meetings do not count.
    """
    places = AgendaItem.objects.filter(assessment__plan=scope.plan, meeting__practice_of=None)
    called = places.filter(~Q(meeting__poll_code="") | Q(meeting__state=MeetingState.CLOSED))
    return counted(scope) or not _rated(scope).exclude(pk__in=called.values("assessment")).exists()


def counted(scope: Scope) -> bool:
    """Return whether every rated deputy has a result."""
    return scope.is_counted


def somebody_rated(scope: Scope) -> bool:
    """Return whether the round has at least one deputy and is counted."""
    return counted(scope) and scope.deputies().exists()


def all_notified(scope: Scope) -> bool:
    graded = Q(result__isnull=True) | Q(result__state=ResultState.GRADED)
    return not _rated(scope).filter(graded).exists()


def notified_or_sealed(scope: Scope) -> bool:
    return all_notified(scope) or sealed(scope)


# -- The end of the year.


def commended(scope: Scope) -> bool:
    """Return whether the office has recorded the choice of outstanding deputies, even if nobody was chosen."""
    return commendation_of(scope.plan.congress_id, scope.plan.year, scope.plan.term_id) is not None


def sealed(scope: Scope) -> bool:
    """Return whether the plan has a sealed bundle. A repeated rating also counts as sealed if its review is.

    A second report goes on after its year is sealed.
    """
    is_of_review = scope.plan.rates_again and not scope.plan.is_second_report
    whose = [scope.plan.pk, scope.plan.copied_from_id] if is_of_review else [scope.plan.pk]
    return Bundle.objects.filter(plan__in=whose).exists()


def reported_upward(scope: Scope) -> bool:
    return UpwardReport.objects.filter(plan=scope.plan).exists()
