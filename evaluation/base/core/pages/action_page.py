"""A declared view for a page that only fetches a row, checks a transition, shows a form and runs an action."""

import inspect
from annotationlib import Format
from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from django.db.models import Model
from django.forms import BaseForm, Form
from django.http import HttpResponse, HttpResponseNotAllowed
from django.shortcuts import redirect
from django.utils.functional import Promise

from documents.forms.answering import posted
from evaluation.base.core.views import View, answer, check_form

if TYPE_CHECKING:
    from evaluation.base.core.transitions import Transition
    from evaluation.base.roster.models import Congress
    from evaluation.base.roster.requests import MemberRequest

type Text[M] = str | Promise | Callable[[M], str | Promise]

METHODS = ("GET", "HEAD", "POST")


@dataclass(frozen=True, slots=True, eq=False)  # Django hashes views, and hashing a lazy text would translate it
class ActionPage[M: Model]:
    """A view with one form and one button. Each text is a lazy message, or a function of the row.

    - `action` gets the row as its first argument, `by`, and the form's cleaned data.
    - `form` is a form class, or a function of the request and the row that returns the form.
    - `row` gets the request and the arguments of the URL. It returns the row or raises Http404.
    - `transition` is checked for the row. It is needed only if `action` is no `@action`.
    - `guard` is `only_who_may(…)` or `only_for(…)`, which answer 404 to other roles.
    - `lead` stands below the title, and the paragraphs of `explanation` above the form. Empty texts are left out.
    - `back` returns the URL of the page that leads here. `trail` names that page above the title. Without `trail`, the
        link is “Back without saving”, beside the button.
    - `message` is shown after the action, on the page `back`. To go elsewhere, give `then`: it gets the request and the
        action's result.
    - `edits` is false if the form's initial values are only proposals.
    """

    action: Callable[..., object]
    form: type[BaseForm] | Callable[[MemberRequest, M], BaseForm] = Form
    _: KW_ONLY
    row: Callable[..., M]
    transition: Transition[M] | None = None
    guard: Callable[[View[..., HttpResponse]], View[..., HttpResponse]] | None = None
    title: Text[M]
    lead: Text[M] = ""
    explanation: Sequence[Text[M]] = ()
    button: Text[M]
    back: Callable[[M], str]
    trail: Text[M] = ""
    message: Text[M] = ""
    then: Callable[[MemberRequest, Any], HttpResponse] | None = None
    edits: bool = True

    def __call__(self, request: MemberRequest, /, **url_arguments: object) -> HttpResponse:
        if request.method not in METHODS:
            return HttpResponseNotAllowed(METHODS)
        view = self.guard(self._answer) if self.guard else self._answer
        return view(request, **url_arguments)

    def _answer(self, request: MemberRequest, /, **url_arguments: object) -> HttpResponse:
        row = self.row(request, **url_arguments)
        check_form(request, self.transition or vars(self.action)["transition"], row)
        row_argument, *_others = inspect.signature(self.action, annotation_format=Format.STRING).parameters
        return answer(
            request,
            partial(self.action, **{row_argument: row}),
            self._form_for(request, row),
            template="pages/action_page.html",
            facts=partial(self._context, row),
            message=_text_for(self.message, row),
            then=partial(self.then, request) if self.then else redirect(self.back(row)),
            edits=self.edits,
        )

    def _form_for(self, request: MemberRequest, row: M) -> BaseForm:
        if isinstance(self.form, type):
            form_class: type[BaseForm] = self.form
            return form_class(posted(request), request.FILES or None)
        return self.form(request, row)

    def _context(self, row: M) -> dict[str, object]:
        return {
            "title": _text_for(self.title, row),
            "lead": _text_for(self.lead, row),
            "explanation": [_text_for(paragraph, row) for paragraph in self.explanation],
            "button": _text_for(self.button, row),
            "back": self.back(row),
            "trail": _text_for(self.trail, row),
        }


def own_congress(request: MemberRequest) -> Congress:
    """Return the user's congress. It is the row of a page that adds something or changes the office's rules."""
    return request.membership.congress


def _text_for[M](text: Text[M], row: M) -> str:
    return str(text if isinstance(text, str | Promise) else text(row))
