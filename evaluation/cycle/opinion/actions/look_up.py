from django.utils import timezone

from evaluation.base.core.codes import private_code_digest
from evaluation.cycle.opinion.errors import UnknownCode
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import last_look_up_day, opinions


def look_up(code: str, part: int | None = None) -> Opinion:
    """The opinion of a private code. Of one that was split: this part, from 1, or the first that names a problem.

    Raises UnknownCode for a wrong code or after the plan's time for it.
    """
    parts = parts_of(code)
    chosen = parts[part - 1 : part] if part else sorted(parts, key=lambda opinion: not opinion.is_problem)
    if not chosen or timezone.localdate() > last_look_up_day(chosen[0]):
        raise UnknownCode
    return chosen[0]


def parts_of(code: str) -> list[Opinion]:
    """Return the opinion of a private code and what was split off it, whether or not the code has expired."""
    return list(opinions().filter(code_digest=private_code_digest(code)).order_by("pk"))
