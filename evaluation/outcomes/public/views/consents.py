"""The office enters the consents that deputies gave on a signed list."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.stale_pages import is_merged
from evaluation.base.core.views import answer
from evaluation.base.core.wording import labelled
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.outcomes.public import actions
from evaluation.outcomes.public.forms import ProfileForm
from evaluation.outcomes.public.queries import deputies_of
from evaluation.outcomes.public.transitions import SWITCH

A_PAGE = 150


class ConsentForm(ProfileForm):
    """One row. A request without a page token says in `initial-…` what its page showed."""

    def __init__(self, *args: Any, deputy: Deputy, **options: Any) -> None:
        self.deputy, self.profile = deputy, getattr(deputy, "profile", None)
        super().__init__(*args, profile=self.profile, prefix=str(deputy.pk), **options)
        del self.fields["photo"], self.fields["words"]
        for field in self.fields.values():
            field.show_hidden_initial, field.help_text = True, ""
            field.widget.attrs["aria-label"] = f"{deputy.distinct_name} {field.label}"

    def save(self, by: Membership) -> None:
        kept: dict[str, Any] = {"words": "", "shows_post": False, "phone": ""} | dict(self.initial)
        changed = {name: self.cleaned_data[name] for name in self.changed_data}
        actions.save_profile(deputy=self.deputy, by=by, **kept | changed)


class _ConsentsForm(forms.Form):
    """The rows of all pages."""

    is_paged = True

    def __init__(self, data: Any, rows: list[ConsentForm]) -> None:
        super().__init__(data)
        self.rows = rows

    def clean(self) -> None:
        for row in self.rows:
            for error in row.errors.get("phone", ()):
                self.add_error(None, labelled(row.deputy.distinct_name, str(error)))


@require_http_methods(["GET", "POST"])
def record_consents(request: MemberRequest) -> HttpResponse:
    by = request.membership
    SWITCH.permit(by, by.congress)
    deputies = list(dict.fromkeys(mandate.deputy for mandate in deputies_of(by.congress)))
    page = Paginator(deputies, A_PAGE).get_page(request.GET.get("page"))
    has_token = request.method == "GET" or is_merged(request)
    rows = {deputy: ConsentForm(posted(request), deputy=deputy) for deputy in (deputies if has_token else page)}
    for row in rows.values():
        for field in row.fields.values():
            field.show_hidden_initial = not has_token

    @transaction.atomic
    def save(by: Membership) -> int:
        changed = [row for row in rows.values() if row.has_changed()]
        list(
            Deputy.objects.filter(pk__in=[row.deputy.pk for row in changed])
            .order_by("pk")
            .select_for_update(no_key=True)
        )
        for row in changed:
            row.save(by)
        return len(changed)

    def saved(count: int) -> HttpResponse:
        messages.success(request, _("Consents changed: %(count)s.") % {"count": count})
        return redirect(request.get_full_path())

    form = _ConsentsForm(posted(request), list(rows.values()))
    facts = {"rows": [rows[deputy] for deputy in page], "page": page}
    return answer(request, save, form, template="public/consents.html", facts=facts, then=saved)
