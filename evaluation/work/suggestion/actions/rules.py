from datetime import date

from django.utils import timezone

from evaluation.base.core import todos
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.work.suggestion.models import LocalRules, Suggestion
from evaluation.work.suggestion.rules import Rules
from evaluation.work.suggestion.schemes import rules_data
from evaluation.work.suggestion.states import UNDER_WAY
from evaluation.work.suggestion.transitions import SET_RULES


@action(SET_RULES)
def set_rules(*, congress: Congress, by: Membership, rules: Rules, since: date | None = None) -> Logged[LocalRules]:
    """Apply new rules from today. Earlier versions are kept for deadlines already running.

    `since`: they have been in force from that earlier day, so they also replace the versions entered after it.
    """
    today = timezone.localdate()
    first = min(since or today, today)
    later = LocalRules.objects.filter(congress=congress, since__gt=first).values_list("since", flat=True)
    for day in sorted({first, *later}):
        new = LocalRules.objects.create(congress=congress, since=day, data=rules_data(rules), by=by)
    if first < today:
        running = Suggestion.objects.filter(congress=congress, state__in=UNDER_WAY, clock_from__gte=first)
        todos.refresh(Suggestion, running.values_list("pk", flat=True))
    return Logged(new, {"key": rules.key, "since": first.isoformat()}, new)
