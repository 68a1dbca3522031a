"""Whoever stands aside by name or telephone number cannot end that by changing either."""

import functools
from collections.abc import Callable
from typing import Any, cast

from django.db.models import QuerySet

from evaluation.base.roster.errors import OwnEntry
from evaluation.base.roster.models import Deputy, Membership, User
from evaluation.base.roster.queries.people import deputies_behind_within_query


def _deputies(by: Membership) -> QuerySet[Deputy]:
    return Deputy.objects.filter(pk__in=deputies_behind_within_query(by.user))


OWN_ROWS: list[Callable[[Membership], QuerySet[Any]]] = [_deputies]  # later modules add theirs


def stays_aside[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Below `@action`: what was taken for the actor before it must still be so afterwards. Raises OwnEntry."""

    @functools.wraps(function)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
        by = cast("Membership", kwargs["by"])
        before = [(own, keys) for own in OWN_ROWS if (keys := list(own(by).values_list("pk", flat=True)))]
        result = function(*args, **kwargs)
        for own, keys in before:
            rows = own(Membership(user=User.objects.get(pk=by.user_id), congress_id=by.congress_id))
            if QuerySet(rows.model).filter(pk__in=keys).exclude(pk__in=rows.values("pk")).exists():
                raise OwnEntry(name=by.user.name)
        return result

    return wrapper
