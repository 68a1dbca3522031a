"""The office sees on its home page what the units are late with, whether or not they have accounts."""

from collections.abc import Iterator

from django.db.models import Count, Min, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy, ngettext

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.models import Todo
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.todos import ANSWER, DELIVER_PROMISE, OPINION, RECEIVE

TITLES = {
    RECEIVE.name: gettext_lazy("Follow up overdue acknowledgements"),
    OPINION.name: gettext_lazy("Follow up overdue comments of supporting units"),
    ANSWER.name: gettext_lazy("Follow up overdue replies"),
    DELIVER_PROMISE.name: gettext_lazy("Follow up overdue promises"),
}


def overdue_at_units(congress_id: int) -> QuerySet[Todo]:
    late = Todo.objects.filter(congress=congress_id, role=Role.DEPARTMENT, due_on__lt=timezone.localdate())
    return late.filter(kind__in=TITLES).order_by()


@PROMPTS.register
def about_late_units(who: Membership) -> Iterator[Ask]:
    if who.role != Role.ORGANISER:
        return
    kinds = overdue_at_units(who.congress_id).values_list("kind")
    for kind, count, first in kinds.annotate(Count("subject_id", distinct=True), Min("due_on")):
        about = ngettext("for %(count)s suggestion", "for %(count)s suggestions", count) % {"count": count}
        yield Ask(str(TITLES[kind]), reverse("suggestions", query={"show": "late"}), about, first)
