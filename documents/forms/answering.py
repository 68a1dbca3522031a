"""How a view answers a form. It stands beside `Refusal`, in the lowest layer, because every layer has forms."""

from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms.utils import ErrorDict
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render

from documents.errors import Refusal
from documents.forms.limits import limit_other_fields
from documents.forms.paging import TURN
from documents.forms.seen import marks_of
from documents.forms.stale_pages import conflict_in, is_merged, remember, saving, unlock

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from django.forms import BaseForm
    from django.http import HttpRequest, QueryDict

    Context = Mapping[str, object]


def posted(request: HttpRequest) -> QueryDict | None:
    """The data to bind a form to. An empty POST also binds, so that its errors are shown."""
    return request.POST if request.method == "POST" else None


def answer_form[R: HttpResponseBase](
    request: HttpRequest,
    do: Callable[..., object],
    form: BaseForm,
    *,
    template: str | Callable[[Context], HttpResponse],
    facts: Context | Callable[[], Context] = dict,
    name: str = "form",
    message: str = "",
    then: HttpResponse | Callable[[Any], R],
    edits: bool = False,
) -> HttpResponse | R:
    """Validate the form, call `do`, flash `message` and return `then` (or `then(result)` if it is callable).

    Otherwise show the form as it was typed: 200 if unbound, 422 if invalid, or the status of the refusal.
    do        called with the cleaned data as keywords; may raise a Refusal, or a ValidationError for the form
    template  its name, or a function that renders a context: `partial(render_list, request, table, "…")`
    facts     the context, which may include a `refusal`; a callable is evaluated only when rendering
    name      what the template calls the form
    edits     whether the form's initial values are stored ones, which a stale page must not undo (`stale_pages.py`)
    """
    refusal: Refusal | None = conflict_in(request)
    is_turning = TURN in request.POST and getattr(form, "is_paged", False)
    if is_turning and not is_merged(request):
        return redirect(request.get_full_path())
    limit_other_fields(form)
    if is_turning:  # to another page of a list: nothing is saved or found fault with yet
        vars(form)["_errors"] = ErrorDict()
    elif form.is_valid() and refusal is None:
        try:
            with saving(request):
                result = do(**form.cleaned_data)
        except ValidationError as error:
            form.add_error(None, error)
        except Refusal as refused:
            refusal = refused
        else:
            if message:
                messages.success(request, message)
            return then if isinstance(then, HttpResponse) else then(result)
    unlock(request)
    if edits or marks_of(form):
        vars(form)["only_proposes"] = not edits
        remember(request, form, name)
    known = facts() if callable(facts) else facts
    context = {**known, name: form, "refusal": refusal or known.get("refusal")}
    page = template(context) if callable(template) else render(request, template, context)
    page.status_code = refusal.status if refusal else 422 if form.is_bound and not is_turning else 200
    return page
