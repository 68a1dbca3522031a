"""The measures that an earlier release counted as finished: the office says once, for all years, which are done."""

from collections.abc import Iterator

from django import forms
from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.hooks import PROMPTS
from evaluation.base.core.pages.asks import Ask
from evaluation.base.roster.hooks import READ_WITH_ROLES
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.sheets.cells import KnownCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow
from evaluation.cycle.rectification.actions.items import confirm_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import UNCONFIRMED
from evaluation.cycle.rectification.sheets.headings import DONE_TICK
from evaluation.cycle.rectification.transitions import CONFIRM

READ_WITH_ROLES["has_unconfirmed_items"] = Exists(
    Item.objects.filter(UNCONFIRMED, assessment__plan__congress=OuterRef("congress"))
)


def unconfirmed_items(by: Membership) -> QuerySet[Item]:
    return CONFIRM.open_to(by).order_by("-assessment__plan__year", "assessment__plan", "assessment__order", "pk")


@PROMPTS.register
def _ask_to_confirm(who: Membership) -> Iterator[Ask]:
    if CONFIRM.role_may(who) and getattr(who, "has_unconfirmed_items", True) and unconfirmed_items(who).exists():
        yield Ask(gettext("Say which earlier measures are done"), reverse("unconfirmed_sheet"))


class _Row(SheetRow):
    item: Item
    identified_by = ("problem",)
    about = KnownCell(label=_("Deputy"))
    year = KnownCell(label=_("Year"))
    problem = KnownCell(label=_("Problem"))
    measure = KnownCell(label=_("Measure"))
    due_on = KnownCell(label=_("Complete by"))
    done = forms.BooleanField(label=_("Work done"), required=False, widget=DONE_TICK)
    seen = forms.BooleanField(widget=forms.HiddenInput, required=False, initial=True)

    def prepare(self) -> None:
        item, about = self.item, self.item.assessment
        self.show(about=about.subject.name, year=str(about.plan.year))
        self.show(problem=item.problem, measure=item.measure, due_on=item.due or "")

    @property
    def is_filled(self) -> bool:  # never cached
        """A row that the page showed is answered, ticked or not."""
        return self.add_prefix("seen") in self.data

    def save(self, by: Membership) -> None:
        confirm_item(item=self.item, is_done=self.cleaned_data["done"] or "all_done" in self.data, by=by)


class UnconfirmedSheet(Sheet):
    """It asks for no day: nobody knows any more when each measure was carried out."""

    row_class = _Row

    def __init__(self, request: MemberRequest, items: list[Item]) -> None:
        super().__init__(request, items[0].assessment.plan, items)

    def prepare(self) -> None:
        del self.fields["day"]
