"""The pages on which a group and a handling unit are renamed."""

from functools import partial
from typing import Any

from django import forms
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from documents.forms.answering import posted
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.undoing.reversals import fixed_page
from evaluation.base.core.views import only_who_may
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import renaming
from evaluation.base.roster.models import Department, DeputyGroup
from evaluation.base.roster.requests import MemberRequest


class _NameForm(forms.Form):
    name = forms.CharField(label=_("New name"), max_length=60)


def _group(request: MemberRequest, number: int) -> DeputyGroup:
    return get_object_or_404(request.membership.congress.groups, pk=number)


def _department(request: MemberRequest, number: int) -> Department:
    return get_object_or_404(request.membership.congress.departments, pk=number)


_renaming_page = partial(
    ActionPage[Any],
    form=lambda request, row: _NameForm(posted(request), initial={"name": row.name}),
    title=lambda row: _("Rename “%(name)s”") % {"name": row.name},
    lead=_("Its history and accounts stay. Documents that were kept or issued keep the former name."),
    button=_("Save"),
    message=_("Saved. New documents will use this name."),
)

rename_group = _renaming_page(
    renaming.rename_group,
    row=_group,
    guard=only_who_may(transitions.RENAME_GROUP),
    back=lambda group: reverse("deputies", query={"group": group.pk}),
)


rename_department = _renaming_page(
    renaming.rename_department,
    row=_department,
    guard=only_who_may(transitions.RENAME_DEPARTMENT),
    back=fixed_page("departments"),
)
