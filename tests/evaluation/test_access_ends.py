"""Access ends with its reason: the mandate, the term, the lead of a group, the card, a teller's vote."""

from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.transitions import allowed
from evaluation.base.roster.actions.accounts import grant_role, make_personal_link, revoke_personal_link
from evaluation.base.roster.actions.congress import close_term, open_term
from evaluation.base.roster.actions.mandates import end_mandate, move_mandate, resume_mandate
from evaluation.base.roster.errors import RoleWithoutSeat
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import memberships_of
from evaluation.base.roster.states import GroupRole, Role
from evaluation.cycle.meeting.models import Meeting, StepDone
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.result.queries import visible_to
from evaluation.outcomes.appraisal.actions.term_change import end_old_accounts
from evaluation.work.duty.actions.activities import renew_calendar_address
from evaluation.work.duty.transitions import ANSWER
from tests.factories import make_activity, make_assessment, make_plan, make_result
from tests.people import join, sign_in
from tests.voting.hall import make_poll
from voting.models import Officer


def roles(member):
    return {role.role for role in memberships_of(member.user)}


def feed(member):
    address = reverse("calendar_file", args=[renew_calendar_address(by=member).secret])
    return lambda: Client().get(address).status_code


def in_days(days):
    return time_machine.travel(timezone.now() + timedelta(days=days))


@pytest.mark.slow
def test_leading_and_the_feed_end_on_the_day_that_the_mandate_does(people):
    leader, as_deputy = people.colleague, people.colleague_as_deputy
    join(leader.user, people.town, Role.PRESIDIUM)
    feeds, peer = [feed(leader), feed(as_deputy)], reverse("deputy", args=[people.deputy_mandate.deputy_id])
    tomorrow = timezone.localdate() + timedelta(days=1)
    end_mandate(mandate=people.leader_mandate, ended_on=tomorrow, reason="调离", by=people.insider)
    assert [sign_in(leader).get(peer).status_code, *(status() for status in feeds)] == [200, 200, 200]
    for days in (1, 2):
        with in_days(days):
            assert roles(leader) == {Role.DEPUTY}
            assert [sign_in(leader).get(peer).status_code, *(status() for status in feeds)] == [404, 404, 404]


def test_a_mandate_ended_by_mistake_gets_its_roles_back(people):
    mandate, by = people.leader_mandate, people.insider
    end_mandate(mandate=mandate, ended_on=timezone.localdate(), reason="误录", by=by)
    assert Membership.objects.get(pk=people.colleague.pk).ended_at
    with pytest.raises(RoleWithoutSeat):
        grant_role(congress=people.town, user=people.colleague.user, role=Role.PRESIDIUM, by=by)
    resume_mandate(mandate=mandate, by=by)
    assert people.colleague in memberships_of(people.colleague.user)


@pytest.mark.parametrize(("group_role", "leads"), [(None, False), (GroupRole.MEMBER, False), (GroupRole.LEADER, True)])
def test_after_a_change_of_term_only_the_new_roster_says_who_leads(people, group_role, leads):
    today, by = timezone.localdate(), people.administrator
    close_term(term=people.term, ended_on=today - timedelta(days=1), by=by)
    assert roles(people.colleague) == {Role.DEPUTY}
    assert roles(people.presidium) == {Role.PRESIDIUM}, "who never was a deputy keeps the role"
    term = open_term(congress=people.town, number=16, started_on=today, by=by)
    seat = {"term": term, "level": "town", "group": people.first_group}
    Mandate.objects.create(deputy=people.deputy.deputy, **seat)
    if group_role:
        Mandate.objects.create(deputy=people.colleague.deputy, group_role=group_role, **seat)
    assert (Role.GROUP_LEADER in roles(people.colleague)) == leads
    end_old_accounts(congress=people.town, by=people.insider)
    assert (Membership.objects.get(pk=people.colleague.pk).ended_at is None) == leads


def test_a_replaced_leader_loses_the_group(people):
    move = {"mandate": people.leader_mandate, "group": people.first_group, "constituency": None, "by": people.insider}
    move_mandate(group_role=GroupRole.LEADER, **move)
    assert Role.GROUP_LEADER in roles(people.colleague)
    move_mandate(group_role=GroupRole.MEMBER, **move)
    assert roles(people.colleague) == {Role.DEPUTY}


def test_a_former_deputy_keeps_only_what_is_about_them(people):
    told = {"state": "announced", "notified_at": timezone.now()}
    plan, later = make_plan(people.town, announce="on_the_spot"), make_plan(people.town, year=2027)
    own, other = (make_result(make_assessment(plan, m), **told) for m in (people.deputy_mandate, people.other_mandate))
    assert (set(visible_to(people.deputy)), set(plans_seen_by(people.deputy))) == ({own, other}, {plan, later})
    end_mandate(mandate=people.deputy_mandate, ended_on=timezone.localdate(), reason="调离", by=people.insider)
    assert (set(visible_to(people.deputy)), set(plans_seen_by(people.deputy))) == ({own}, {plan})


def test_a_feed_ends_with_a_card_that_is_revoked_replaced_or_expired(people):
    def card():
        expires = timezone.now() + timedelta(days=2)
        return make_personal_link(congress=people.town, user=people.deputy.user, expires_at=expires, by=people.insider)[
            0
        ]

    status, first = feed(people.deputy), card()
    assert status() == 200
    revoke_personal_link(link=first, by=people.insider)
    assert status() == 404
    card()
    status = feed(people.deputy)
    card()
    assert status() == 404
    people.deputy.user.set_unusable_password()
    people.deputy.user.save()
    status = feed(people.deputy)
    assert status() == 200
    with in_days(2):
        assert status() == 404


@pytest.mark.slow
def test_a_teller_reads_the_results_of_their_own_vote_until_the_meeting_is_over(people):
    plan, poll, teller = make_plan(people.town), make_poll(), people.teller
    meeting = Meeting.objects.create(
        plan=plan, title="述职评议会", starts_at=timezone.now(), state="under_way", poll_code=poll.code
    )
    result = make_result(make_assessment(plan, people.deputy_mandate), poll_code=poll.code)
    make_result(make_assessment(plan, people.other_mandate))
    assert not visible_to(teller)
    Officer.objects.create(poll=poll, name=teller.user.name, role="teller")
    Meeting.objects.update(state="closed")
    StepDone.objects.create(meeting=meeting, step="close", by=people.insider)
    figures = reverse("reconciliation", args=[poll.code])
    assert (list(visible_to(teller)), sign_in(teller).get(figures).status_code) == ([result], 200)
    ended = StepDone.objects.get().at
    for seconds, reads in ((-1, True), (0, False), (1, False)):
        with time_machine.travel(ended + timedelta(hours=12, seconds=seconds), tick=False):
            assert visible_to(teller).exists() is reads
    with in_days(1):
        assert (list(visible_to(teller)), sign_in(teller).get(figures).status_code) == ([], 404)


def test_a_former_deputy_cannot_answer_an_old_invitation(people):
    invited = make_activity(people.insider, days=9).attendances.get(mandate=people.deputy_mandate)
    assert allowed(people.deputy, ANSWER, invited)
    end_mandate(mandate=people.deputy_mandate, ended_on=timezone.localdate(), reason="调离", by=people.insider)
    assert not allowed(people.deputy, ANSWER, invited)
