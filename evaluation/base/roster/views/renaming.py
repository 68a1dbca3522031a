"""The pages on which a group and a handling unit are renamed."""

from collections.abc import Callable
from functools import partial

from django import forms
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import renaming
from evaluation.base.roster.requests import MemberRequest


class _NameForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("New name"), max_length=60)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.RENAME_GROUP)
def rename_group(request: MemberRequest, number: int) -> HttpResponse:
    group = get_object_or_404(request.membership.congress.groups, pk=number)
    back = reverse("deputies", query={"group": number})
    return _rename(request, partial(renaming.rename_group, group=group), group.name, back)


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.RENAME_DEPARTMENT)
def rename_department(request: MemberRequest, number: int) -> HttpResponse:
    department = get_object_or_404(request.membership.congress.departments, pk=number)
    back = reverse("departments")
    return _rename(request, partial(renaming.rename_department, department=department), department.name, back)


def _rename(request: MemberRequest, rename: Callable[..., object], name: str, back: str) -> HttpResponse:
    return answer(
        request,
        rename,
        _NameForm(posted(request), initial={"name": name}),
        template="roster/rename.html",
        facts={"name": name, "back": back},
        message=_("Saved. New documents will use this name."),
        then=redirect(back),
    )
