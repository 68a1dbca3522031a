"""Helpers for views: who may open a page, and how its form runs an action."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import TYPE_CHECKING, Any, Concatenate, ParamSpec, TypeVar

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.forms.answering import answer_form
from evaluation.base.core.forms.recording import take_recording
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import may_record

if TYPE_CHECKING:
    from django.db.models import QuerySet
    from django.forms import BaseForm

    from documents.forms.answering import Context
    from evaluation.base.core.transitions import M, Transition
    from evaluation.base.roster.models import Membership
    from evaluation.base.roster.requests import MemberRequest

P = ParamSpec("P")
R = TypeVar("R", bound=HttpResponseBase)
View = Callable[Concatenate["MemberRequest", P], R]

FIRST_YEAR = 2000


def year_asked(request: HttpRequest) -> int:
    """`?year=` if valid (2000 to next year), else this year."""
    this_year, typed = timezone.localdate().year, request.GET.get("year", "")
    return int(typed) if typed.isdecimal() and FIRST_YEAR <= int(typed) <= this_year + 1 else this_year


def year_so_far(request: HttpRequest) -> dict[str, int]:
    """For a page of figures: `year` as asked, but not a coming one, and `other_year` for `ui/other_year.html`."""
    this_year = timezone.localdate().year
    year = min(year_asked(request), this_year)
    return {"year": year, "other_year": this_year - 1 if year == this_year else this_year}


def only_who_may(transition: Transition[Any]) -> Callable[[View[P, R]], View[P, R]]:
    """Answer 404 unless the current role may do this in its own congress."""
    return _only_if(transition.role_may)


def only_for(*roles: str) -> Callable[[View[P, R]], View[P, R]]:
    """Answer 404 unless the current role is one of `roles`: for pages that only show."""
    return _only_if(lambda by: by.role in roles)


def _only_if(admits: Callable[[Membership], bool]) -> Callable[[View[P, R]], View[P, R]]:
    def guarded(view: View[P, R]) -> View[P, R]:
        @wraps(view)
        def checked(request: MemberRequest, /, *args: P.args, **kwargs: P.kwargs) -> R:
            if not admits(request.membership):
                raise Http404
            return view(request, *args, **kwargs)

        return checked

    return guarded


def actor(request: MemberRequest, transition: Transition[M], row: M) -> Membership:
    """For checks before a form is read: the user, as a recorder if that is the only way in which they may do it."""
    by = request.membership
    if transition.recorded and not transition.may(by, row) and may_record(by, transition, row, in_any_state=True):
        return recording(by, on=timezone.localdate())
    return by


def check_form(request: MemberRequest, transition: Transition[M], row: M) -> None:
    """On GET, check the whole transition. On POST, check only permission, so a refused form keeps its input."""
    ask = transition.permit if request.method == "POST" else transition.check
    ask(actor(request, transition, row), row)


def answer(
    request: MemberRequest,
    do: Callable[..., object],
    form: BaseForm,
    *,
    template: str | Callable[[Context], HttpResponse],
    facts: Context | Callable[[], Context] = dict,
    name: str = "form",
    message: str = "",
    then: HttpResponse | Callable[[Any], HttpResponse],
    edits: bool = True,
) -> HttpResponse:
    """`answer_form` for an action, which also gets `by`: `do` is like `partial(actions.return_report, report=…)`.

    If the form has the fields of `offer_recording`, the action is recorded for its owner.
    Say `edits=False` if its initial values are only proposed, such as the next free number.
    """

    def action(**cleaned: Any) -> object:
        by = take_recording(request.membership, cleaned)
        return do(by=by, **cleaned)

    return answer_form(
        request, action, form, template=template, facts=facts, name=name, message=message, then=then, edits=edits
    )


def do_each(request: MemberRequest, do: Callable[[M], object], rows: QuerySet[M], *, chosen: int) -> int:
    """Run an action on each row and return how often it succeeded. Warnings say what was left out.

    `chosen` is how many rows the user picked; `rows` are those of them that still wait for the action.
    """
    done = 0
    for row in rows:
        try:
            do(row)
            done += 1
        except Refusal as refusal:
            messages.warning(request, _("%(name)s: %(reason)s") % {"name": row, "reason": refusal})
    if gone := chosen - len(rows):
        messages.warning(request, _("Already dealt with, and left as they are: %d") % gone)
    return done
