"""Whoever is evaluated at a meeting has no hand in its vote, whatever other role they hold."""

import importlib
import inspect
import pkgutil
from annotationlib import Format
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from django.urls import reverse

import voting.actions
from documents.errors import Refusal
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.actions.attendees import sign_in
from evaluation.cycle.meeting.actions.prepare import set_agenda
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers
from evaluation.cycle.meeting.errors import BeingEvaluated, ScrutineersUnfit
from tests.actions import actions_in
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.evaluation.cycle.meeting.views import Make, SignedIn, address
from tests.people import join, make_user
from voting.actions.enrol_officer import enrol_officer
from voting.errors import ConflictOfInterest
from voting.specs import Actor
from voting.states import CHART
from voting.states import Role as Office

pytestmark = pytest.mark.sweep


def roles_of_the_evaluated(here: Hall) -> list[Membership]:
    """The group's leader stands on the agenda: as leader, as organiser, and with a second account."""
    leader = here.people.colleague
    second = make_user("suyinghe2", leader.user.name)
    return [leader, join(leader.user, here.people.town, Role.ORGANISER), join(second, here.people.town, Role.ORGANISER)]


def of_a_meeting() -> Iterator[tuple[str, Callable[..., object]]]:
    """Every action that is done to a meeting or to what belongs to one."""
    for name, action in actions_in("evaluation.cycle.meeting.actions").items():
        if {"meeting", "attendee", "agenda_item", "remark"} & set(_needed(action)):
            yield name, action


def of_the_vote() -> Iterator[tuple[str, Callable[..., object]]]:
    for module in pkgutil.iter_modules(voting.actions.__path__, "voting.actions."):
        for name, action in inspect.getmembers(importlib.import_module(module.name), inspect.isfunction):
            if name in CHART and action.__module__ == module.name:
                yield name, action


def _needed(action: Callable[..., object]) -> list[str]:
    return [
        p.name
        for p in inspect.signature(action, annotation_format=Format.STRING).parameters.values()
        if p.default is p.empty
    ]


def given(action: Callable[..., object], **known: Any) -> dict[str, Any]:
    """What the action needs; of what it would be told nothing is looked at before the person is refused."""
    return {name: known.get(name) for name in _needed(action)}


def test_every_action_of_a_meeting_refuses_whoever_is_evaluated_there(hall: Make) -> None:
    here = hall().to_speeches()
    remark = here.place().remarks.create(kind="question", text="走访几次？", by=here.by)
    rows = {"meeting": here.meeting, "attendee": here.voters[0], "agenda_item": here.place(), "remark": remark}
    done = []
    for by in roles_of_the_evaluated(here):
        for name, action in of_a_meeting():
            try:
                action(**given(action, **rows, by=by))
            except BeingEvaluated:
                continue
            except Refusal as other:
                done.append(f"{name} as {by}: {other.code}")
            else:
                done.append(f"{name} as {by}")
    assert not done, "\n".join(done)


def test_every_action_of_the_vote_refuses_whoever_is_rated_in_it(hall: Make) -> None:
    here = hall().to_speeches()
    found = dict(of_the_vote())
    assert set(found) == set(CHART)
    deputy = here.meeting.attendees.exclude(deputy=None)[0]
    refs = [organiser(member).ref for member in roles_of_the_evaluated(here)] + [f"attendee:{deputy.pk}"]
    for name, action in found.items():
        for role in CHART[name].roles:
            for ref in refs:
                with pytest.raises(ConflictOfInterest):
                    action(**given(action, poll=here.poll, by=Actor(deputy.name, role, ref)))


def test_a_member_who_reports_keeps_the_vote_and_gets_no_office(hall: Make) -> None:
    here = hall("county")
    deputy = here.assessments[0].mandate.deputy
    here.prepare().meeting.attendees.filter(deputy=deputy).update(votes=True)
    person = here.call().meeting.attendees.get(deputy=deputy)
    sign_in(attendee=person, by=here.by)
    person.refresh_from_db()
    agreed, ref = AgreedOfficer(person, Office.TELLER, PIN, no_relative=True), f"attendee:{person.pk}"
    with pytest.raises(ScrutineersUnfit):
        agree_scrutineers(meeting=here.meeting, people=[agreed], by=here.by)
    with pytest.raises(ConflictOfInterest):
        enrol_officer(poll=here.poll, by=organiser(here.by), name="某人", role=Office.TELLER, ref=ref)


def test_the_page_names_who_leads_instead(hall: Make, signed_in: SignedIn) -> None:
    here = hall().prepare().call()
    page = signed_in(here.people.colleague).get(address("meeting", here)).content.decode()
    assert "您是本次会议的测评对象" in page
    assert "何清" in page
    refused = signed_in(here.people.colleague).get(reverse("print_slips", args=[here.poll.code]))
    assert refused.status_code == 403
    assert "何清" in refused.content.decode()


def test_an_only_organiser_on_the_agenda_learns_who_can_go_on(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county")
    here.people.insider.user.name = "苏映荷"
    here.people.insider.user.save()
    here.people.teller.delete()
    browser = signed_in(here.people.insider)
    assert browser.post(address("set_agenda", here), {"lot": ""}).status_code == 302
    assert here.fresh().deputies.count() == 2
    page = browser.get(address("meeting", here)).content.decode()
    assert "请先给一位同事开设经办人身份" in page


def test_a_telephone_number_tells_namesakes_apart(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county")
    user = here.people.insider.user
    user.name, user.phone = "苏映荷", "13700000000"  # the deputy's is another
    user.save()
    set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.people.insider)
    assert "您是本次会议的测评对象" not in signed_in(here.people.insider).get(address("meeting", here)).text
    agenda = set_agenda(meeting=here.meeting, assessments=here.assessments[:1], by=here.people.insider)
    assert [item.assessment for item in agenda] == [here.assessments[0]]
