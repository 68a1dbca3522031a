from datetime import timedelta

from django.utils import timezone

from evaluation.opinion.actions.post_opinion import digest_of
from evaluation.opinion.errors import UnknownCode
from evaluation.opinion.models import Opinion
from evaluation.opinion.queries import opinions
from evaluation.plan.parameters import Rules


def look_up(code: str) -> Opinion:
    """The opinion of a private code. Raises UnknownCode for a wrong code or after the plan's time for it."""
    opinion = opinions().filter(code_digest=digest_of(code)).first()
    if opinion is None:
        raise UnknownCode
    days = Rules.of(opinion.assessment.plan.parameters).anonymous_lookup_days
    if timezone.localdate() > opinion.made_on + timedelta(days=days):
        raise UnknownCode
    return opinion
