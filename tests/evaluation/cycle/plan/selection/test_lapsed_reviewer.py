"""A leader whose role has lapsed is no longer named as the reviewer: the work has gone to the office."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Mandate
from evaluation.cycle.plan.recording import for_reviewer
from evaluation.cycle.rectification.signers import OFFICE, signers_of
from tests.factories import make_assessment, make_plan
from tests.people import sign_in


@pytest.mark.slow
@pytest.mark.parametrize("has_lapsed", [False, True])
def test_only_a_role_in_force_is_named(people, has_lapsed):
    leader, seat = people.colleague, people.leader_mandate.deputy
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    about.reviewer = leader
    about.save()
    if has_lapsed:
        Mandate.objects.filter(deputy=seat).update(ended_on=timezone.localdate() - timedelta(days=1))
    clerk = sign_in(people.insider)
    assert (f"<dd>{leader.user.name}</dd>" in clerk.get(reverse("assessment", args=[about.code])).text) != has_lapsed
    lines = clerk.get(reverse("plan", args=[about.plan.code])).context["page"].reporting_lines
    assert (leader.user.name in {name for _group, name in lines}) != has_lapsed
    assert (signers_of(about)[0] == OFFICE) == has_lapsed
    assert bool(for_reviewer(of_assessment=True).owners(about)) != has_lapsed
