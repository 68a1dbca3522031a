"""The page for handing all of a colleague's work over to somebody else."""

from typing import Any

from django import forms
from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.queries.visible import users_visible_to
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions.assessments import hand_over as hand_over_role
from evaluation.cycle.plan.transitions import HAND_OVER
from workflows.overview.inbox import todos_of


class SuccessorForm(forms.Form):
    successor = forms.ModelChoiceField(User.objects.none(), label=gettext_lazy("Hand over to"))

    def __init__(self, *args: Any, people: QuerySet[User], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        field: Any = self.fields["successor"]
        field.queryset = people
        names = people.values_list("pk", "name", "username")  # avoids building hundreds of model instances
        field.choices = [("", field.empty_label), *((pk, name or username) for pk, name, username in names)]


@require_http_methods(["GET", "POST"])
def hand_over(request: MemberRequest, number: int) -> HttpResponse:
    """Hand a colleague's role over to the chosen successor.

    The to-dos are only counted: even a title, such as a talk, tells an administrator what is not theirs to read.
    """
    by = request.membership
    HAND_OVER.permit_role(by)
    role = get_object_or_404(Membership.objects.filter(congress=by.congress_id), pk=number)
    check_form(request, HAND_OVER, role)
    people = users_visible_to(by).filter(is_active=True).exclude(pk=role.user_id).order_by("name")

    def hand_to(*, successor: User, by: Membership) -> User:
        hand_over_role(membership=role, successor=successor, by=by)
        names = {"old": role.user.name, "new": successor.name}
        messages.success(request, _("%(new)s has taken over from %(old)s.") % names)
        return successor

    return answer(
        request,
        hand_to,
        SuccessorForm(posted(request), people=people),
        template="workflows/hand_over.html",
        facts=lambda: {"role": role, "open_todos": todos_of(role).count()},
        then=lambda successor: redirect("user", number=successor.pk),
    )
