"""The form that adds problems to a deputy's list."""

from typing import Any

from django.db import transaction
from django.http import QueryDict

from evaluation.plan.models import Assessment
from evaluation.rectification import actions
from evaluation.rectification.forms import ProblemForm
from evaluation.rectification.raised import candidates
from evaluation.rectification.states import ItemSource
from evaluation.roster.models import Membership
from evaluation.roster.states import SUBJECT_ROLES


class ListForm(ProblemForm):
    """`raised` holds the keys of ticked candidates. Without `separately`, `problem` is the wording of the first."""

    use_required_attribute = False

    def __init__(self, data: QueryDict | None, assessment: Assessment, by: Membership) -> None:
        super().__init__(data)
        self.assessment = assessment
        self.ticked = data.getlist("raised") if data else []
        self.fields["problem"].required = not self.ticked
        if by.role in SUBJECT_ROLES:
            del self.fields["source"]

    @property
    def is_filled(self) -> bool:
        return bool(self.ticked or self.data.get("problem", "").strip())

    @transaction.atomic
    def save(self, *, problem: str, by: Membership, source: str = "") -> None:
        chosen = [candidate for candidate in candidates(self.assessment) if candidate.key in self.ticked]
        rewords = bool(problem and chosen) and "separately" not in self.data
        additions: list[dict[str, Any]] = [{"problem": pick.problem, "raised": pick.origin} for pick in chosen]
        if rewords:
            additions[0]["problem"] = problem
        elif problem:
            additions.append({"problem": problem, "source": source or ItemSource.UNSTATED})
        for addition in additions:
            actions.add_item(assessment=self.assessment, by=by, **addition)
