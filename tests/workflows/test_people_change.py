"""Somebody leaves, somebody comes: the work of the year goes on."""

from collections.abc import Callable
from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.accounts import end_role
from evaluation.base.roster.actions.congress import close_term, reopen_term
from evaluation.base.roster.models import Membership, Term
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.actions.assessments import hand_over, name_reviewer
from evaluation.cycle.plan.errors import NothingToHandOver
from evaluation.cycle.plan.models import Plan
from evaluation.work.duty.actions.records import add_record
from evaluation.work.duty.kinds import DutyKind
from tests.people import People
from tests.workflows.play import meeting_held, reports_done
from workflows.jobs.sweeper import sweep
from workflows.overview.inbox import lines, todos_of

SignedIn = Callable[[Membership], Client]


@pytest.mark.slow
def test_a_colleagues_work_is_handed_over_in_one_step(town_plan: Plan, people: People, signed_in: SignedIn) -> None:
    about = town_plan.assessments.get(mandate=people.deputy_mandate)
    name_reviewer(assessment=about, reviewer=people.insider, by=people.insider)
    asked = [(todo.kind, todo.subject_id) for todo in todos_of(people.insider)]
    newcomer = people.teller.user
    office = signed_in(people.administrator)
    assert "移交工作" in office.get(reverse("user", args=[people.insider.user_id])).content.decode()
    page = reverse("hand_over", args=[people.insider.pk])
    assert office.get(page).status_code == 200
    office.post(page, {"successor": newcomer.pk})
    new = newcomer.memberships.get(role=Role.ORGANISER)
    people.insider.refresh_from_db()
    about.refresh_from_db()
    assert people.insider.ended_at is not None
    assert about.reviewer == new
    assert sorted((todo.kind, todo.subject_id) for todo in todos_of(new)) == sorted(asked) != []
    first = signed_in(new).get("/").content.decode()
    assert f"您接手的是{people.insider.user.name}的工作" in first


@pytest.mark.slow
def test_whoever_hands_work_over_reads_how_much_it_is_and_not_what_it_is_about(
    town_plan: Plan, people: People, signed_in: SignedIn
) -> None:
    about = town_plan.assessments.get(mandate=people.deputy_mandate)
    name_reviewer(assessment=about, reviewer=people.insider, by=people.insider)
    asked = lines(todos_of(people.insider))
    page = signed_in(people.administrator).get(reverse("hand_over", args=[people.insider.pk])).text
    assert asked
    assert [words for line in asked for words in (str(line.title), line.about) if words and words in page] == []
    assert f"待办事项共{len(asked)}件" in page


def test_who_was_there_when_the_year_began_reads_no_introduction(
    town_plan: Plan, people: People, signed_in: SignedIn
) -> None:
    assert "您刚接手" not in signed_in(people.insider).get("/").content.decode()


def test_the_work_of_a_deputy_is_nobody_elses(town_plan: Plan, people: People) -> None:
    with pytest.raises(NothingToHandOver):
        hand_over(membership=people.deputy, successor=people.insider.user, by=people.administrator)


@pytest.mark.slow
@pytest.mark.parametrize("how", ["term closed", "last day passes", "role ended"])
def test_the_work_of_a_former_leader_goes_to_the_office(town_plan: Plan, people: People, how: str) -> None:
    today = timezone.localdate()
    reports_done(town_plan)
    meeting_held(town_plan, people.first_group)
    add_record(mandate=people.deputy_mandate, title="走访", kind=DutyKind.VISIT_VOTERS, day=today, by=people.deputy)
    of_leaders = Todo.objects.filter(role=Role.GROUP_LEADER)
    assert {todo.subject_type for todo in of_leaders.all()} == {"plan.assessment", "plan.plan", "duty.month"}
    asked = {todo.kind for todo in todos_of(people.colleague).exclude(subject_type="plan.plan")}
    if how == "role ended":
        for leader in (people.colleague, people.other_leader):
            end_role(membership=leader, by=people.administrator)
    elif how == "term closed":
        close_term(term=people.term, ended_on=today - timedelta(days=1), by=people.insider)
    else:
        Term.objects.filter(pk=people.term.pk).update(ended_on=today + timedelta(days=1))
        with time_machine.travel(timezone.now() + timedelta(days=2)):
            sweep(len)
    assert not of_leaders.exists()
    assert asked <= {todo.kind for todo in todos_of(people.insider)}
    if how == "term closed":
        reopen_term(term=people.term, by=people.insider)
        assert asked <= {todo.kind for todo in todos_of(people.colleague)}
