from django.utils import timezone

from evaluation.core.transitions import Logged, action
from evaluation.roster.models import Congress, Membership
from evaluation.suggestion.models import LocalRules
from evaluation.suggestion.rules import Rules
from evaluation.suggestion.schemes import rules_data
from evaluation.suggestion.transitions import SET_RULES


@action(SET_RULES)
def set_rules(*, congress: Congress, by: Membership, rules: Rules) -> Logged[LocalRules]:
    """Apply new rules from today. Earlier versions are kept for deadlines already running."""
    new = LocalRules.objects.create(congress=congress, since=timezone.localdate(), data=rules_data(rules), by=by)
    return Logged(new, {"key": rules.key}, new)
