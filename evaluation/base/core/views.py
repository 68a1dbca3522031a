"""Helpers for views: who may open a page, and how its form runs an action."""

from collections.abc import Callable
from functools import wraps
from typing import TYPE_CHECKING, Any, Concatenate

from django.contrib import messages
from django.db.models import Model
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
    from evaluation.base.core.transitions import Transition
    from evaluation.base.roster.models import Membership
    from evaluation.base.roster.requests import MemberRequest

type View[**P, R] = Callable[Concatenate["MemberRequest", P], R]

FIRST_YEAR = 2000


def year_asked(request: HttpRequest) -> int:
    """Return the year in `?year=` if it is between 2000 and next year; otherwise return this year."""
    this_year, typed = timezone.localdate().year, request.GET.get("year", "")
    return int(typed) if typed.isdecimal() and FIRST_YEAR <= int(typed) <= this_year + 1 else this_year


def year_so_far(request: HttpRequest) -> dict[str, int]:
    """Return the template context for a statistics page: `year`, and `other_year` for `ui/other_year.html`.

    `year` is the requested year, but never a future one.
    """
    this_year = timezone.localdate().year
    year = min(year_asked(request), this_year)
    return {"year": year, "other_year": this_year - 1 if year == this_year else this_year}


def only_who_may[**P, R: HttpResponseBase](transition: Transition[Any]) -> Callable[[View[P, R]], View[P, R]]:
    """Return a view decorator that answers 404 unless the user's role could ever perform this transition."""
    return _only_if(transition.role_may)


def only_for[**P, R: HttpResponseBase](*roles: str) -> Callable[[View[P, R]], View[P, R]]:
    """Return a view decorator that answers 404 unless the user has one of these roles. Use it for read-only pages."""
    return _only_if(lambda by: by.role in roles)


def _only_if[**P, R: HttpResponseBase](admits: Callable[[Membership], bool]) -> Callable[[View[P, R]], View[P, R]]:
    def guarded(view: View[P, R]) -> View[P, R]:
        @wraps(view)
        def checked(request: MemberRequest, /, *args: P.args, **kwargs: P.kwargs) -> R:
            if not admits(request.membership):
                raise Http404
            return view(request, *args, **kwargs)

        return checked

    return guarded


def actor[M: Model](request: MemberRequest, transition: Transition[M], row: M) -> Membership:
    """Return the membership to check permission with: the user's own, or as a recorder if the user may only record."""
    by = request.membership
    if transition.recorded and not transition.may(by, row) and may_record(by, transition, row, in_any_state=True):
        return recording(by, on=timezone.localdate())
    return by


def check_form[M: Model](request: MemberRequest, transition: Transition[M], row: M) -> None:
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
    """Show the form, or run the action `do` with the form's cleaned data and `by`. This wraps `answer_form`.

    `do` is typically like `partial(actions.return_report, report=…)`. If the form has the fields of `offer_recording`,
    the action is recorded on its owner's behalf. Pass `edits=False` if the initial values are only suggestions, such as
    the next free number.
    """

    def action(**cleaned: Any) -> object:
        by = take_recording(request.membership, cleaned)
        return do(by=by, **cleaned)

    return answer_form(
        request, action, form, template=template, facts=facts, name=name, message=message, then=then, edits=edits
    )


def do_each[M: Model](request: MemberRequest, do: Callable[[M], object], rows: QuerySet[M], *, chosen: int) -> int:
    """Run an action on each row and return how many succeeded. Add a warning message for what was skipped.

    `chosen` is the number of rows that the user selected. `rows` are those of them that still need the action.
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
