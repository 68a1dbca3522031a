"""An organiser whose account is not linked to the roster stays aside, whatever they change about themselves."""

import pytest
from django.urls import reverse

from evaluation.base.core.errors import NotYourself
from evaluation.base.roster.actions.enrol import enrol_deputies
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.actions.listed import edit_listed_person
from evaluation.base.roster.actions.mandates import edit_deputy
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy, User, VoterRep
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions.change import correct_name
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.tie_names import tie_names
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import visible_to
from tests.architecture.test_own_case import linked_in_a_year, named_at_a_single_meeting
from tests.people import join, make_deputy, sign_in


def organiser(people, name, phone=""):
    user = User.objects.create_user(username="jingban", name=name, phone=phone)
    return join(user, people.town, Role.ORGANISER)


def edit(deputy, by, **facts):
    edit_deputy(deputy=deputy, lock_version=Deputy.objects.get(pk=deputy.pk).lock_version, facts=facts, by=by)


@pytest.mark.slow
def test_a_new_name_on_the_roster_does_not_open_the_own_result(people):
    linked_in_a_year(people)
    own = organiser(people, "唐小溪")
    for name, by in (("唐小西", own), ("唐晓西", people.insider)):
        edit(people.deputy_mandate.deputy, by, name=name)
        assert not visible_to(own).exists()


@pytest.mark.slow
def test_only_a_colleague_tells_namesakes_apart_by_their_phones(people):
    linked_in_a_year(people)
    deputy = people.deputy_mandate.deputy
    own = organiser(people, deputy.name, deputy.phone)
    with pytest.raises(NotYourself):
        edit(deputy, own, phone="13900000001")
    parsed = read_for(people.town, "姓名,性别,代表级别,联系电话\n唐小溪,女,镇,13900000001\n".encode())
    with pytest.raises(NotYourself):
        import_roster(congress=people.town, parsed=parsed, answers={"person:2": "1"}, by=own)
    assert not visible_to(own).exists()
    edit(deputy, people.insider, phone="13900000001")
    assert visible_to(own).exists()


@pytest.mark.slow
def test_nobody_renames_their_account_or_their_typed_name_out_of_their_case(people):
    user = named_at_a_single_meeting(people)
    own, meeting = join(user, people.town, Role.ORGANISER), Meeting.objects.get()
    voter = VoterRep.objects.create(congress=people.town, name=user.name)
    join(user, people.town, Role.COLLECTOR, voter_rep=voter)
    with pytest.raises(NotYourself):
        edit_listed_person(person=voter, facts={"name": "方远休"}, by=own)
    with pytest.raises(NotYourself):
        correct_name(meeting=meeting, was=user.name, now="方远休", by=own)
    with pytest.raises(NotYourself):
        tie_names(plan=meeting.plan, ties={Result.objects.get().assessment: people.deputy_mandate}, by=own)
    assert not visible_to(own).exists()


@pytest.mark.parametrize(("phone", "accounts", "is_linked"), [("", 1, 0), ("13900000000", 1, 1), ("13900000001", 2, 0)])
def test_an_organiser_on_the_roster_gets_no_second_account(people, phone, accounts, is_linked):
    make_deputy(people.town, people.term, "方远修")
    own = organiser(people, "方远修", phone)
    page = sign_in(people.insider).post(reverse("enrol_deputies"), follow=True)
    assert ("未为方远修开设账号" in page.text) == (not phone)
    enrol_deputies(congress=people.town, by=people.insider)
    assert User.objects.filter(name="方远修").count() == accounts
    assert own.user.memberships.filter(role=Role.DEPUTY).count() == is_linked
