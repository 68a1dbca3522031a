"""What the run sheet and the desk put before the clerk: one red action, no alarm without a cause, nothing lost."""

from collections.abc import Callable
from datetime import timedelta
from html.parser import HTMLParser

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.roll import hand_out_slips
from evaluation.cycle.meeting.actions.run_sheet import start_clock, stop_clock
from evaluation.cycle.meeting.actions.vote_steps import end_vote, open_vote
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.states import MeetingState
from tests.evaluation.cycle.meeting.hall import ORGANISER, Hall
from tests.people import People
from voting.actions.print_slips import print_slips
from voting.actions.update_roll import update_roll
from voting.models import Officer, PollEvent, RollEntry

Make = Callable[..., Hall]
SignedIn = Callable[..., Client]


class _Buttons(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.red: list[str] = []
        self.inside = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.inside = tag == "button" and "primary" in (dict(attrs).get("class") or "")

    def handle_data(self, data: str) -> None:
        if self.inside and data.strip():
            self.red.append(data.strip())

    def handle_endtag(self, tag: str) -> None:
        self.inside = False


def address(name: str, here: Hall, *more: object) -> str:
    return reverse(name, args=[here.meeting.code, *more])


def sheet(here: Hall, browser: Client) -> str:
    return browser.get(address("run_sheet", here)).content.decode()


def primary_buttons(page: str) -> list[str]:
    found = _Buttons()
    found.feed(page)
    return found.red


@pytest.mark.slow
def test_the_red_button_is_the_clocks_until_the_speech_is_over(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().to_speeches(), signed_in(people.insider)
    assert primary_buttons(sheet(here, browser)) == ["开始计时"]
    start_clock(agenda_item=here.place(), by=here.by)
    assert primary_buttons(sheet(here, browser)) == ["述职结束，停止计时"]
    stop_clock(agenda_item=here.place(), by=here.by)
    assert primary_buttons(sheet(here, browser)) == ["唐小溪述职完毕，继续"]


@pytest.mark.slow
def test_what_the_button_itself_brings_about_is_no_alarm(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall("county").to_speeches().speak().hand_out().do("slips"), signed_in(people.insider)
    page = sheet(here, browser)
    assert "投票已由两人开启" in page
    assert "✗ 还差" not in page
    here.vote("00", "00", "00", "00", "01").certify()
    page = sheet(here, browser)
    assert "✗ 还差" not in page
    assert primary_buttons(page) == ["宣布完毕，继续"]


@pytest.mark.slow
def test_the_list_of_those_who_draw_stays_open_in_between(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().to_speeches().speak(), signed_in(people.insider)
    folded = "<details>\n  <summary>逐人登记"
    assert folded in sheet(here, browser)
    first, *_others = here.poll.roll.filter(may_vote=True)
    update_roll(poll=here.poll, by=ORGANISER, entry_id=first.pk, drawn=True)
    assert folded.replace("<details>", "<details open>") in sheet(here, browser)
    hand_out_slips(meeting=here.meeting, by=here.by)
    assert folded in sheet(here, browser)


def test_a_refused_step_comes_back_on_the_sheet(hall: Make, people: People, signed_in: SignedIn) -> None:
    """A page of its own took the clerk away from the meeting that goes on."""
    here, browser = hall().prepare().call(), signed_in(people.insider)
    answer = browser.post(address("do_step", here), {"step": "sign_in"})
    assert answer.status_code == 409
    assert answer.context["refusal"].code == "meeting.step_unmet"
    assert "meeting/run_sheet.html" in [template.name for template in answer.templates]
    stranger = signed_in(people.deputy).post(address("do_step", here), {"step": "sign_in"})
    assert "meeting/run_sheet.html" not in [template.name for template in stranger.templates]


def test_a_refusal_at_the_desk_is_shown_at_the_desk(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall().to_speeches().hand_out()
    first, browser = here.voters[0], signed_in(people.teller)
    for view, status, said in (("take_back_sign_in", 409, "签到不能撤销"), ("record_leave", 422, "缺少原因")):
        answer = browser.post(address(view, here), {"person": first.code})
        assert answer.status_code == status
        assert "meeting/desk.html" in [template.name for template in answer.templates]
        assert said in answer.content.decode()


@pytest.mark.slow
def test_who_watches_and_who_types_have_a_row_each(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().prepare().call().arrive().do("sign_in", "quorum"), signed_in(people.insider)
    forms = browser.get(address("run_sheet", here)).context["scrutineer_forms"]
    assert [form.initial["office"] for form in forms] == ["chief_scrutineer", "scrutineer", "teller"]
    print_slips(poll=here.poll, by=ORGANISER, count=0, paper=5)
    forms = browser.get(address("run_sheet", here)).context["scrutineer_forms"]
    assert [form.initial["office"] for form in forms] == ["chief_scrutineer", "scrutineer", "teller", "teller"]
    half = {"s0-pin": "271828", "s0-office": "scrutineer", "s0-no_relative": "on"}
    answer = browser.post(address("agree_scrutineers", here), half)
    assert answer.status_code == 422, "half a row is not passed over without a word"
    assert not here.poll.officers.exclude(role="host").exists()
    typed: dict[str, str] = {}
    for row, (person, form) in enumerate(zip(here.voters, forms, strict=False)):
        typed |= {
            f"s{row}-attendee": str(person.pk),
            f"s{row}-office": str(form.initial["office"]),
            f"s{row}-pin": "314159",
            f"s{row}-no_relative": "on",
        }
    browser.post(address("agree_scrutineers", here), typed)
    assert here.poll.officers.exclude(role="host").count() == 4


@pytest.mark.slow
def test_the_steps_of_the_slips_say_who_is_left(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().to_speeches().speak(), signed_in(people.insider)
    assert "到会人员均已签名领票" in sheet(here, browser)
    first, *_others = here.poll.roll.filter(may_vote=True)
    update_roll(poll=here.poll, by=ORGANISER, entry_id=first.pk, drawn=True)
    left = len(here.voters) - 1
    page = sheet(here, browser)
    assert f"到会人员中还有{left}人未领票" in page
    assert f"其余{left}人均已签名领票" in page
    hand_out_slips(meeting=here.meeting, by=here.by)
    assert "均已签名领票" not in sheet(here, browser), "nobody is left to whom the button would speak"


@pytest.mark.slow
def test_a_wrong_pin_leaves_the_names_chosen(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().to_speeches().speak().hand_out().do("slips"), signed_in(people.insider)
    first, second = (key.officer_id for key in here.keys)
    typed = {"officer1": second, "pin1": "999999", "officer2": first, "pin2": "888888"}
    answer = browser.post(address("officers_action", here), typed)
    page = answer.content.decode()
    assert answer.status_code == 409
    assert answer.context["officers_form"]["officer1"].value() == str(second), "not the first of the list again"
    assert "999999" not in page
    assert "888888" not in page


@pytest.mark.slow
def test_where_one_officer_ended_the_casting_two_open_the_box(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().to_speeches().speak().hand_out().do("slips"), signed_in(people.insider)
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    end_vote(meeting=here.meeting, first=here.keys[0], by=here.by)
    here.destroy_the_rest()
    assert "第一位监票人的口令" in sheet(here, browser)


@pytest.mark.slow
def test_who_certifies_sees_the_count_on_the_sheet(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("county").to_speeches().speak().hand_out().do("slips").vote("00", "00", "00", "00", "01")
    lines = signed_in(people.insider).get(address("run_sheet", here)).context["to_confirm"]
    assert [(name, [count for _heading, count in counts]) for name, counts in lines] == [
        ("唐小溪", [5, 0, 0, 0, 0]),
        ("苏映荷", [4, 1, 0, 0, 0]),
    ]
    assert signed_in(people.teller).get(address("run_sheet", here)).context["to_confirm"] == []


@pytest.mark.slow
def test_a_teller_gets_no_button_for_the_steps_of_the_leader(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("county").to_certified("00", "00", "00", "00", "01")
    teller, leader = signed_in(people.teller), signed_in(people.insider)
    offered = {}
    for _step in range(3):
        kind, page = here.open_kind, teller.get(address("run_sheet", here))
        offered[kind] = bool(page.context["button_url"])
        assert ("这一步由经办人" in page.text) != offered[kind]
        leader.post(leader.get(address("run_sheet", here)).context["button_url"], {"step": kind})
    assert offered == {"announce": False, "leadership": True, "close": False}
    assert here.fresh().state == MeetingState.CLOSED


def test_a_name_on_the_meetings_list_fits_the_votes() -> None:
    """SQLite takes any length, PostgreSQL refused the list when the vote was prepared."""
    longest = Attendee._meta.get_field("name").max_length or 0
    assert all((model._meta.get_field("name").max_length or 0) >= longest for model in (RollEntry, Officer, PollEvent))


@pytest.mark.slow
def test_a_practice_offers_trial_ballots_alone(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall().prepare(), signed_in(people.insider)
    here.meeting = start_practice(meeting=here.meeting, by=here.by)
    here.arrive().do("sign_in", "quorum", "scrutineers", "box", "report:1", "report:2", "questions").hand_out().do(
        "slips"
    )
    shown = browser.post(address("open_trial", here))
    assert all(len(code.split(" ")) == 4 for code, _picture in shown.context["trial_slips"]), "in groups, for typing"
    assert "✗ 还差" not in shown.content.decode()
    browser.post(address("end_trial_vote", here))
    assert reverse("enter_paper", args=[here.poll.code]) not in sheet(here, browser)


def test_a_page_that_answered_a_button_is_left_and_not_sent_again(
    hall: Make, people: People, signed_in: SignedIn
) -> None:
    here, browser = hall().prepare().call(), signed_in(people.insider)
    path, run = address("run_sheet_now", here), address("run_sheet", here)

    def asked_from(page: str) -> dict[str, str]:
        told = {"HX-Request": "true", "HX-Current-URL": f"http://testserver{page}"}
        return dict(browser.get(path, {"step": "quorum"}, headers=told).headers)

    assert asked_from(run)["HX-Refresh"] == "true"
    after_a_wrong_pin = asked_from(address("officers_action", here))
    assert after_a_wrong_pin["HX-Redirect"] == run
    assert "HX-Refresh" not in after_a_wrong_pin


@pytest.mark.slow
def test_the_desk_keeps_its_page_and_the_place_of_the_keyboard(hall: Make, people: People, signed_in: SignedIn) -> None:
    """The list renews itself every five seconds: htmx gives the focus back to what has an id."""
    here, browser = hall("county", voters=101).prepare(), signed_in(people.insider)
    page = browser.get(address("desk", here), {"page": 2}).content.decode()
    assert "&amp;page=2" in page
    last = here.voters[-1]
    assert f'id="here-{last.code}"' in page


@pytest.mark.slow
def test_a_long_paper_sheet_is_typed_page_by_page(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall("county", voters=101).prepare(), signed_in(people.insider)
    path = address("type_in_sheet", here)
    first = browser.get(path)
    assert len(first.content) < 100 * 1024
    last = here.voters[-1]
    field = f"presence-{last.code}"
    assert field not in first.content.decode()
    assert field in browser.get(path, {"page": 2}).content.decode()
    browser.post(f"{path}?page=2", {field: "present"})
    last.refresh_from_db()
    assert last.presence == "present"


@pytest.mark.slow
def test_a_hall_does_not_wait_for_a_password_of_the_same_day(hall: Make, people: People, signed_in: SignedIn) -> None:
    here, browser = hall(), signed_in(people.insider)
    people_due = f"{address('run_sheet', here)}?format=xlsx"

    def asked(hours: int) -> list[bool]:
        session = browser.session
        session["password_at"] = int(timezone.now().timestamp()) - hours * 3600
        session.save()
        pins = (address("agree_scrutineers", here), reverse("officers", args=[here.meeting.poll_code or "NONE"]))
        answers = [*(browser.post(path) for path in pins), browser.get(people_due), browser.post("/account/data/")]
        return [b"password_again" in answer.content for answer in answers]

    assert asked(1) == [False] * 4
    assert asked(3) == [True] * 4, "before the meeting nobody waits"
    here.prepare().call().arrive().do("sign_in")
    Meeting.objects.update(starts_at=timezone.now())
    here.meeting.refresh_from_db()
    assert asked(3) == [False, True, False, True], "new PINs are asked for with the password, and so is what can wait"
    assert asked(13) == [True] * 4
    Meeting.objects.update(state=MeetingState.READY, starts_at=timezone.now() + timedelta(days=3))
    assert asked(3) == [True] * 4, "three days before it nobody waits either"
