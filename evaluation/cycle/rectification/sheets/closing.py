"""What both sheets end with: the lists on which nothing is left to do are closed in the same save."""

from django import forms
from django.db.models import Max, QuerySet
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.merging import proposed
from evaluation.base.cases.models import Step
from evaluation.base.core.audit import batched_events
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import as_recorder, recording
from evaluation.base.core.transitions import checked_together
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.sheets.forms import Sheet
from evaluation.cycle.rectification.actions.lists import close_list
from evaluation.cycle.rectification.problems.account import accounts_of
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.todos import CLOSE
from evaluation.cycle.rectification.transitions import CLOSE_LIST, SIGN_OFF


def lists_to_close(by: Membership) -> QuerySet[Assessment]:
    """The lists on which nothing is left to do, and that this person may close."""
    asked = list(Todo.objects.filter(kind=CLOSE.name, congress=by.congress_id).values_list("subject_id", flat=True))
    if not asked:
        return Assessment.objects.none()
    lists = CLOSE_LIST.open_to(by).filter(pk__in=asked)
    # the minutes can be corrected after a to-do was written
    return lists.exclude(pk__in=[pk for pk, account in accounts_of(lists).items() if account.undecided_count])


class ClosingSheet(Sheet):
    """`closed`: the lists that the save has closed."""

    close = forms.BooleanField(
        label=_("Also close the lists that have nothing left to do"), required=False, initial=proposed(value=True)
    )
    closed: tuple[Assessment, ...] = ()

    @property
    def closable(self) -> QuerySet[Assessment]:
        return lists_to_close(self.request.membership).filter(plan=self.plan)

    @property
    def is_filled(self) -> bool:
        return super().is_filled or (bool(self.cleaned_data.get("close")) and self.closable.exists())

    def finish(self, by: Membership) -> None:
        if self.cleaned_data.get("close"):
            lists = list(self.closable)
            with batched_events(CLOSE_LIST.name), checked_together(CLOSE_LIST, as_recorder(by), lists):
                self.closed = tuple(self._close(about, by) for about in lists)

    def _close(self, about: Assessment, by: Membership) -> Assessment:
        last = Step.objects.filter(case__item__assessment=about, action=SIGN_OFF.name).aggregate(at=Max("at"))["at"]
        day = max(self.cleaned_data["day"], timezone.localdate(last)) if last else self.cleaned_data["day"]
        return close_list(assessment=about, by=recording(by, on=day, owner=OFFICE))
