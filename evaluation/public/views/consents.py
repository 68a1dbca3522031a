"""The office enters the consents that deputies gave on a signed list."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms import posted
from evaluation.public import actions
from evaluation.public.forms import ProfileForm
from evaluation.public.queries import deputies_of
from evaluation.public.transitions import SWITCH
from evaluation.roster.models import Deputy, Membership
from evaluation.roster.requests import MemberRequest

A_PAGE = 150


class ConsentForm(ProfileForm):
    """One row. It carries what the page showed, so that a deputy's own change in the meantime is not overwritten."""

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


@require_http_methods(["GET", "POST"])
def record_consents(request: MemberRequest) -> HttpResponse:
    by = request.membership
    SWITCH.permit(by, by.congress)
    page = Paginator(deputies_of(by.congress), A_PAGE).get_page(request.GET.get("page"))
    rows = [ConsentForm(posted(request), deputy=deputy) for deputy in dict.fromkeys(each.deputy for each in page)]
    if request.method == "POST" and all(row.is_valid() for row in rows):
        changed = [row for row in rows if row.has_changed()]
        with transaction.atomic():
            for row in changed:
                row.save(by)
        messages.success(request, _("Consents changed: %(count)s.") % {"count": len(changed)})
        return redirect(request.get_full_path())
    context = {"rows": rows, "page": page, "is_refused": request.method == "POST"}
    return render(request, "public/consents.html", context, status=422 if context["is_refused"] else 200)
