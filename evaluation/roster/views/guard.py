"""Shared view helpers. Pages return 404 to roles that may not use them."""

import functools
from collections.abc import Callable
from typing import Any, Concatenate, ParamSpec

from django.http import Http404, HttpRequest, HttpResponse, QueryDict

from evaluation.core.transitions import Transition
from evaluation.roster.requests import MemberRequest

P = ParamSpec("P")
View = Callable[Concatenate[MemberRequest, P], HttpResponse]


def posted(request: HttpRequest) -> QueryDict | None:
    """The data to bind a form to. An empty POST also binds, so that its errors are shown."""
    return request.POST if request.method == "POST" else None


def only_who_may(transition: Transition[Any]) -> Callable[[View[P]], View[P]]:
    """Answer 404 unless the current role may do this in its own congress."""

    def guarded(view: View[P]) -> View[P]:
        @functools.wraps(view)
        def checked(request: MemberRequest, /, *args: P.args, **kwargs: P.kwargs) -> HttpResponse:
            if not transition.role_may(request.membership):
                raise Http404
            return view(request, *args, **kwargs)

        return checked

    return guarded


def only_for(*roles: str) -> Callable[[View[P]], View[P]]:
    """Answer 404 unless the current role is one of `roles`: for pages that only show."""

    def guarded(view: View[P]) -> View[P]:
        @functools.wraps(view)
        def checked(request: MemberRequest, /, *args: P.args, **kwargs: P.kwargs) -> HttpResponse:
            if request.membership.role not in roles:
                raise Http404
            return view(request, *args, **kwargs)

        return checked

    return guarded
