"""In a county, who votes on projects follows from who holds the meeting."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress, StandingMember
from evaluation.base.roster.states import Level
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import rules_of
from tests.evaluation.cycle.single.typed import answers, confirming, hold, pack

pytestmark = pytest.mark.slow
PROJECTS = {"subjects": "matter", "ballot_kind": "choose", "seats": 1, "reporting": "供水\n托育", "evaluators": ""}
MEMBERS = [f"闻{given}川" for given in "春夏秋冬东南西"]


@pytest.fixture(autouse=True)
def county(people):
    congress = people.insider.congress_id
    Congress.objects.filter(pk=congress).update(
        name="样例县人民代表大会", level=Level.COUNTY, short_name="", seal_name="", signed_by="committee"
    )
    for name in (*MEMBERS, "列席甲"):
        StandingMember.objects.create(congress_id=congress, name=name, title="委员", votes=name in MEMBERS)


def asked(clerk, **changed):
    page = clerk.post(reverse("hold_meeting"), answers(**PROJECTS | changed))
    return str(page.context["form"]["confirmed"]) if page.status_code == 422 else ""


@pytest.mark.parametrize(
    ("typed", "voters"),
    [
        ({"title": "票决会"}, "committee"),
        ({"title": "县九届人大常委会第三次会议"}, "committee"),
        ({"title": "票决会", "held_by": "organiser"}, "committee"),
        ({"title": "票决会", "held_by": "session"}, "deputies"),
        ({"title": "县九届人大三次会议"}, "deputies"),
    ],
)
def test_the_voters_follow_the_holder(clerk, typed, voters):
    assert rules_of(hold(clerk, **PROJECTS | typed)).evaluators == voters


def test_a_holder_that_is_open_or_contradicts_the_voters_is_asked_about(clerk):
    assert "由常委会举行" in asked(clerk, title="票决会")
    assert "由谁评议" in asked(clerk, title="票决会", held_by="organiser", evaluators="deputies")
    assert "由谁评议" in asked(clerk, title="县九届人大常委会第三次会议", evaluators="deputies")
    assert "由谁评议" in asked(clerk, title="票决会", held_by="session", evaluators="committee")
    assert asked(clerk, title="县九届人大常委会第三次会议") == ""


def test_the_members_on_the_roster_are_offered(clerk):
    assert "7名组成人员" in clerk.get(reverse("hold_meeting")).text
    meeting = hold(clerk, **PROJECTS, title="票决会", held_by="organiser", voters="")
    assert [person.name for person in meeting.attendees.filter(votes=True)] == MEMBERS
    assert "常务委员会组成人员7人" in pack(clerk, meeting)


def test_the_voters_follow_a_change_of_holder(clerk):
    meeting = hold(clerk, **PROJECTS, title="票决会", held_by="session")
    address = reverse("revise_meeting", args=[meeting.code])
    shown = {field.html_name: field.value() for field in clerk.get(address).context["form"] if field.value()}
    confirming(clerk, address, shown | {"held_by": "organiser"})
    assert "常务委员会组成人员30人" in pack(clerk, meeting)


def test_a_page_that_becomes_a_vote_on_projects_asks_openly_and_drops_the_last_meetings_voters(clerk):
    address = f"{reverse('hold_meeting')}?like={hold(clerk, evaluators='committee').code}"
    typed = answers(**PROJECTS | {"title": "县九届人大三次会议票决", "evaluators": "committee", "held_by": "usual"})
    page = clerk.post(address, typed)
    form = page.context["form"]
    assert (form["held_by"].value(), form["evaluators"].value()) == ("session", "")
    assert not {"held_by", "evaluators"} & {field.name for field in form.folded}
    assert 'name="asks_who_votes"' in page.text
    for held_by, chosen, voters in (("session", "", "deputies"), ("organiser", "committee", "committee")):
        confirming(clerk, address, typed | {"held_by": held_by, "evaluators": chosen, "asks_who_votes": "1"})
        assert rules_of(Meeting.objects.latest("pk")).evaluators == voters


@pytest.mark.parametrize("kind", ["choose", "for_against"])
def test_a_vote_on_projects_that_are_entered_as_deputies_is_asked_about_once(clerk, kind):
    typed = {"subjects": "deputy", "ballot_kind": kind, "reporting": "河道治理：县水利局\n农村供水：县住建局"}
    assert "“对象类别”改选为“专项报告、民生实事项目”" in asked(clerk, **typed)
    assert "对象类别" not in asked(clerk, **typed | {"subjects": "matter"})
    address = reverse("revise_meeting", args=[hold(clerk, **PROJECTS | typed).code])
    shown = {field.html_name: field.value() for field in clerk.get(address).context["form"] if field.value()}
    assert clerk.post(address, shown).status_code == 302
