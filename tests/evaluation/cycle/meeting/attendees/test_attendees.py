"""The list of a meeting: who votes, who does not, and which lines are one person."""

from collections.abc import Callable

import pytest
from django.urls import reverse

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.actions.listed import resolve_same_person
from evaluation.base.roster.models import Constituency, Mandate, StandingMember, VoterRep
from evaluation.cycle.meeting.actions.attendees import (
    drop_attendee,
    fill_attendees,
    invite_attendees,
    resolve_namesakes,
    set_entitled,
)
from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.prepare import set_agenda
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.errors import NamesakesOpen, NotReady, OnTheAgenda, SlipsPrinted
from evaluation.cycle.meeting.models import Attendee
from evaluation.cycle.meeting.proceedings.paper_facts import guests_words
from evaluation.cycle.meeting.queries import attendance_of, unresolved_namesakes
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.meeting.views import SignedIn, address

Make = Callable[..., Hall]


@pytest.fixture
def doubled(hall: Make) -> Hall:
    """苏映荷 stands on the committee's list and on the agenda; nobody has said whether that is one person."""
    here = hall("county", voters=6)
    StandingMember.objects.create(congress=here.people.town, name="苏映荷", title="常委会委员", order=50)
    set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.by)
    fill_attendees(meeting=here.meeting, by=here.by)
    return here


def both(here: Hall) -> list[Attendee]:
    return list(here.meeting.attendees.filter(name__startswith="苏映荷"))


def test_a_member_who_reports_keeps_the_vote(doubled: Hall) -> None:
    one, other = both(doubled)
    resolve_namesakes(attendee=one, other=other, same=True, by=doubled.by)
    (person,) = both(doubled)
    assert (person.votes, person.reports, person.capacity) == (True, True, "组成人员、述职代表")
    figures = attendance_of(doubled.meeting)
    assert (figures.due, figures.reporting, figures.reporting_due, figures.guests) == (7, 2, 1, 1)


def test_a_namesake_of_a_reporting_deputy_keeps_the_vote(doubled: Hall) -> None:
    one, other = both(doubled)
    resolve_namesakes(attendee=other, other=one, same=False, by=doubled.by)
    assert [(person.votes, person.reports) for person in both(doubled)] == [(True, False), (False, True)]
    assert not unresolved_namesakes(doubled.meeting)
    figures = attendance_of(doubled.meeting)
    assert (figures.due, figures.reporting, figures.reporting_due) == (7, 2, 0)


@pytest.mark.slow
def test_an_answer_about_namesakes_applies_to_every_later_meeting(doubled: Hall) -> None:
    one, other = both(doubled)
    resolve_namesakes(attendee=one, other=other, same=True, by=doubled.by)
    member = StandingMember.objects.get(name="苏映荷")
    assert member.deputy == doubled.people.leader_mandate.deputy
    doubled.meeting.attendees.all().delete()
    fill_attendees(meeting=doubled.meeting, by=doubled.by)
    (person,) = both(doubled)
    assert (person.votes, person.reports) == (True, True)
    resolve_same_person(person=member, deputy=doubled.people.leader_mandate.deputy, same=False, by=doubled.by)
    doubled.meeting.attendees.all().delete()
    fill_attendees(meeting=doubled.meeting, by=doubled.by)
    assert (len(both(doubled)), unresolved_namesakes(doubled.meeting)) == (2, [])


@pytest.mark.slow
def test_nothing_is_prepared_or_printed_before_namesakes_are_told_apart(doubled: Hall, signed_in: SignedIn) -> None:
    with pytest.raises(NotReady, match="苏映荷"):
        doubled.prepare()
    browser = signed_in(doubled.by)
    page = browser.get(address("meeting", doubled)).content.decode()
    assert "苏映荷在名单中出现了两次，是同一人吗？" in page
    one, other = both(doubled)
    browser.post(address("resolve_namesakes", doubled), {"one": one.code, "other": other.code, "same": ""})
    doubled.prepare()
    invite_attendees(meeting=doubled.meeting, people=[Invitee("苏映荷", "某局局长")], by=doubled.by)
    with pytest.raises(NamesakesOpen):
        call_vote(meeting=doubled.meeting, by=doubled.by)


def test_practice_does_not_wait_until_namesakes_are_told_apart(doubled: Hall) -> None:
    assert start_practice(meeting=doubled.meeting, by=doubled.by).poll_code


@pytest.mark.slow
def test_no_slip_is_printed_while_somebody_may_be_on_the_list_twice(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county").prepare()
    call_vote(meeting=here.meeting, by=here.by)
    invite_attendees(meeting=here.meeting, people=[Invitee("委员01", "某局局长", votes=True)], by=here.by)
    browser = signed_in(here.by)
    printing = reverse("print_slips", args=[here.poll.code])
    assert "名单中有不止一个“委员01”" in browser.get(printing).content.decode()
    assert (browser.post(printing, {"count": 0, "paper": 9, "reached": "on"}).status_code, here.poll.state) == (
        409,
        "prepared",
    )
    ((one, other),) = unresolved_namesakes(here.meeting)
    browser.post(address("resolve_namesakes", here), {"one": one.code, "other": other.code, "same": ""})
    assert browser.post(printing, {"count": 0, "paper": 9, "reached": "on"}).status_code == 302


@pytest.mark.parametrize("name", ["苏映荷", "委员01"])
def test_a_name_typed_by_hand_that_is_there_already_is_asked_about(hall: Make, signed_in: SignedIn, name: str) -> None:
    here = hall("county").prepare()
    browser = signed_in(here.by)
    browser.post(address("attendees", here), {"names": f"{name} 镇党委副书记", "kind": "votes"})
    assert [one.plain_name for one, _other in unresolved_namesakes(here.meeting)] == [name]
    assert f"{name}在名单中出现了两次" in browser.get(address("attendees", here)).content.decode()


def test_two_lines_of_one_list_are_two_people(hall: Make) -> None:
    here = hall("town")
    for village in ("石桥村", "柳湾村"):
        VoterRep.objects.create(congress=here.people.town, group=here.people.first_group, name="张伟", village=village)
    here.prepare()
    names = here.meeting.attendees.filter(name__startswith="张伟", votes=True).values_list("name", flat=True)
    assert list(names) == ["张伟（石桥村）", "张伟（柳湾村）"]


def test_a_voter_without_a_group_goes_with_the_deputies_of_their_constituency(hall: Make) -> None:
    here = hall("town")
    town = here.people.town
    near, far = (Constituency.objects.create(congress=town, name=name) for name in ("桥东选区", "桥西选区"))
    Mandate.objects.filter(group=here.people.first_group).update(constituency=near)
    for name, area in (("柏青山", near), ("柏绿水", far), ("柏白云", None)):
        VoterRep.objects.create(congress=town, name=name, constituency=area)
    here.prepare()
    assert [one.name for one in here.voters if one.name.startswith("柏")] == ["柏青山"]


def test_a_voters_representative_without_a_vote_is_called_that(hall: Make) -> None:
    here = hall("town")
    VoterRep.objects.create(congress=here.people.town, group=here.people.first_group, name="柏青山", votes=False)
    assert guests_words(here.prepare().meeting) == "选民代表1人"


def test_the_page_says_why_somebody_on_the_voters_list_does_not_vote(hall: Make, signed_in: SignedIn) -> None:
    here = hall("town")
    VoterRep.objects.create(congress=here.people.town, group=here.people.first_group, name="柏青山", votes=False)
    here.prepare()
    page = signed_in(here.by).get(address("attendees", here)).content.decode()
    assert ("名单中注明列席" in page, "在本次会议上改定" in page) == (True, False)


@pytest.mark.slow
def test_one_click_lets_somebody_vote_or_not_until_slips_are_printed(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county").prepare()
    call_vote(meeting=here.meeting, by=here.by)
    browser = signed_in(here.by)
    guest, member = here.meeting.attendees.get(name="列席甲"), here.voters[0]
    for person, posted in ((guest, {"votes": ""}), (member, {})):
        browser.post(reverse("set_entitled", args=[here.meeting.code, person.code]), posted)
    entitled = set(here.poll.roll.filter(may_vote=True).values_list("name", flat=True))
    assert entitled == {person.name for person in here.voters}
    assert (guest.name in entitled, member.name in entitled) == (True, False)
    told = AuditEvent.objects.filter(action="meeting.set_entitled", target_id=guest.pk).get()
    assert (told.user, told.facts) == (here.by.user, {"votes": True})
    here.print()
    answer = browser.post(reverse("set_entitled", args=[here.meeting.code, guest.code]))
    assert (answer.status_code, "请先作废本轮测评" in answer.content.decode()) == (409, True)
    with pytest.raises(SlipsPrinted):
        set_entitled(attendee=here.voters[0], votes=False, by=here.by)


def test_the_list_follows_the_agenda(hall: Make) -> None:
    here = hall("county").prepare()
    here.meeting.state = "preparing"
    here.meeting.save()
    with pytest.raises(OnTheAgenda):
        drop_attendee(attendee=here.meeting.attendees.get(name="苏映荷"), by=here.by)
    set_agenda(meeting=here.meeting, assessments=here.assessments[:1], by=here.by)
    assert not here.meeting.attendees.filter(name="苏映荷").exists()
    set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.by)
    assert here.meeting.attendees.get(name="苏映荷").reports
