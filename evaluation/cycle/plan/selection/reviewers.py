"""Picks each deputy's reviewer: the named one, else by the plan's rule. Never one with a conflict of interest."""

from collections.abc import Collection

from django.db.models import Q, QuerySet
from django.utils.functional import cached_property

from evaluation.base.core import todos
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import heard_with, reviewers, rules_of, taking_part
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.subjects import subject_value


class Reviewing:
    """The proposal for one plan; a few queries, however many deputies report."""

    def __init__(self, plan: Plan, only: Assessment | None = None) -> None:
        """`only`: the one deputy who is asked about, which spares a page the conflicts in other groups."""
        listed = taking_part(plan).filter(heard_with(only)) if only else taking_part(plan)
        self.rule = rules_of(plan).reviewed_by
        self.deputies = [only] if only else list(listed.select_related("reviewer"))
        self.people = {person.pk: person for person in reviewers(plan.congress)}
        evaluated = listed.values("mandate__deputy")
        linked = Membership.objects.filter(Q(deputy__in=evaluated) | Q(voter_rep__deputy__in=evaluated))
        namesakes = Q(user__name__in=listed.values_list(subject_value("name")))
        self._closed = {
            person.pk: set(plan.assessments.filter(interested(person)).values_list("pk", flat=True))
            for person in self.among(self.people).filter(Q(user__in=linked.values("user")) | namesakes)
        }

    @staticmethod
    def among(numbers: Collection[int]) -> QuerySet[Membership]:
        """Return those of `people` with these keys, in the same order. Whether their roles are in force is known."""
        return Membership.objects.filter(pk__in=numbers).select_related("user").order_by("role", "pk")

    def fits(self, person: Membership, about: Assessment) -> bool:
        """Whether the person holds a role for it and judges neither themselves nor, unless allowed, a colleague."""
        return person.pk in self.people and about.pk not in self._closed.get(person.pk, ())

    def fit_for(self, abouts: Collection[Assessment]) -> list[int]:
        """The keys of those who may review all of these."""
        return [pk for pk, person in self.people.items() if all(self.fits(person, about) for about in abouts)]

    def standing_aside(self, about: Assessment) -> list[str]:
        """The names of those who hold a role for it, but have a conflict of interest."""
        return list(dict.fromkeys(person.user.name for person in self.people.values() if not self.fits(person, about)))

    def of(self, about: Assessment) -> Membership | None:
        """The named reviewer, else the group leader if the rule says so. None means the office reviews."""
        if about.reviewer is not None and self.fits(about.reviewer, about):
            return about.reviewer
        if self.rule != "group_leader" or about.group_id is None:
            return None
        leading = [p for p in self.people.values() if (p.role, p.group_id) == (Role.GROUP_LEADER, about.group_id)]
        return next((person for person in leading if self.fits(person, about)), None)

    @cached_property
    def lacking(self) -> list[Assessment]:
        """Assessments that still need a named reviewer, by rule or because no organiser may review them."""
        office = [person for person in self.people.values() if person.role == Role.ORGANISER]
        return [
            about
            for about in self.deputies
            if self.of(about) is None
            and (self.rule == "person" or not any(self.fits(person, about) for person in office))
        ]

    def assign(self, new: Collection[int]) -> None:
        """Save reviewers for the `new` assessments and for any whose reviewer now has a conflict of interest."""
        changed = []
        for about in self.deputies:
            reviewer = self.of(about)
            if (about.pk in new or about.reviewer_id) and reviewer != about.reviewer:
                about.reviewer = reviewer
                changed.append(about)
        Assessment.objects.bulk_update(changed, ["reviewer"], batch_size=200)
        if others := [about.pk for about in changed if about.pk not in new]:
            todos.refresh(Assessment, others)

    @property
    def left_to_office(self) -> list[int]:
        """Those for whom the rule finds nobody, as while their group's leader reports too."""
        return [about.pk for about in self.deputies if about.group_id and self.of(about) is None]
