"""The form on a deputy's list: a typed problem, and the deputy's ticks on what was raised."""

from django.db import transaction
from django.http import QueryDict

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.forms.steps import ProblemForm
from evaluation.cycle.rectification.presenters.lists import ListPage
from evaluation.cycle.rectification.states import ItemSource


class ListForm(ProblemForm):
    """`raised` holds the keys of what is ticked. Whoever decides for the office ticks on the sheet instead."""

    use_required_attribute = False

    def __init__(self, data: QueryDict | None, page: ListPage) -> None:
        super().__init__(data)
        self.page = page
        self.ticked = data.getlist("raised") if data and not page.decides else []
        self.fields["problem"].required = not self.ticked
        if page.reader.role in SUBJECT_ROLES:
            del self.fields["source"]

    @property
    def is_filled(self) -> bool:
        return bool(self.ticked or self.data.get("problem", "").strip())

    @transaction.atomic
    def save(self, *, problem: str, by: Membership, source: str = "") -> None:
        """Add all that was ticked or typed to the list, or none of it."""
        about = self.page.assessment
        for candidate in self.page.candidates:
            if candidate.key in self.ticked:
                add_item(assessment=about, problem=candidate.problem, raised=candidate.origin, by=by)
        if problem:
            add_item(assessment=about, problem=problem, source=source or ItemSource.UNSTATED, by=by)
