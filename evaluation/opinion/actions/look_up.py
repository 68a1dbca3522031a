from django.utils import timezone

from evaluation.opinion.actions.post_opinion import digest_of
from evaluation.opinion.errors import UnknownCode
from evaluation.opinion.models import Opinion
from evaluation.opinion.queries import last_look_up_day, opinions


def look_up(code: str) -> Opinion:
    """The opinion of a private code; of one that was split, the part that names a problem.

    Raises UnknownCode for a wrong code or after the plan's time for it.
    """
    opinion = opinions().filter(code_digest=digest_of(code)).order_by("-is_problem", "pk").first()
    if opinion is None or timezone.localdate() > last_look_up_day(opinion):
        raise UnknownCode
    return opinion
