"""Each of a meeting's `Details` reaches every form, page and copy, and voids no slip."""

from datetime import timedelta

import pytest
from django.urls import reverse

from evaluation.base.core.models import AuditEvent
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.comparing.outdated import comparisons
from evaluation.cycle.archive.receivers.stale_drafts import compare_papers
from evaluation.cycle.meeting.actions.change import change_meeting
from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.meeting.actions.run_sheet import close_meeting
from evaluation.cycle.meeting.errors import PartOfTheCount
from evaluation.cycle.meeting.models import DETAIL_NAMES, Meeting, details_of
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.result.actions import announce_results
from tests.evaluation.cycle.single.typed import answers, confirming, day, hold, paper, sheet
from voting.models import Poll

pytestmark = pytest.mark.slow
TYPED = {name: f"林溪{number}" for number, name in enumerate(DETAIL_NAMES)}


def shown_in_form(page):
    return {name: page.context["form"][name].value() for name in DETAIL_NAMES if f'name="{name}"' in page.text}


def test_pages_and_forms_show_what_was_typed_on_the_one_page(clerk):
    meeting = hold(clerk, **TYPED)
    assert details_of(meeting) == TYPED
    for route in ("single_meeting", "meeting"):
        page = clerk.get(reverse(route, args=[meeting.code]), follow=True)
        assert all(text in page.text for text in TYPED.values()), route
    for route in ("revise_meeting", "change_meeting", "record_tally"):
        assert shown_in_form(clerk.get(reverse(route, args=[meeting.code]))) == TYPED, route
    assert shown_in_form(clerk.get(reverse("hold_meeting"), {"like": meeting.code})) == TYPED


@pytest.mark.parametrize("name", DETAIL_NAMES)
@pytest.mark.parametrize("route", ["revise_meeting", "change_meeting"])
def test_a_change_voids_no_slip_and_asks_nothing(clerk, name, route):
    meeting = hold(clerk, voting_by="phone")
    clerk.post(reverse("prepare_phones", args=[meeting.code]))
    Poll.objects.update(state="printed")
    printed = Poll.objects.get()
    data = answers(voting_by="phone", starts_at=f"{day(1)}T09:00", **{name: "何清"})
    assert clerk.post(reverse(route, args=[meeting.code]), data).status_code == 302
    meeting.refresh_from_db()
    assert (getattr(meeting, name), poll_of(meeting), poll_of(meeting).state) == ("何清", printed, "printed")


def test_a_text_that_is_longer_than_its_column_is_refused(clerk):
    page = clerk.post(reverse("hold_meeting"), answers(**dict.fromkeys(DETAIL_NAMES, "林" * 1000)))
    assert set(page.context["form"].errors) == set(DETAIL_NAMES)


def test_the_tally_page_stores_them_and_a_correction_starts_from_them(clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2), **TYPED))
    assert details_of(Meeting.objects.get()) == TYPED
    assert shown_in_form(clerk.get(reverse("correct_tally", args=[meeting.code]))) == TYPED


def test_a_practice_has_them(hall):
    here = hall().prepare()
    change_meeting(meeting=here.meeting, by=here.by, **TYPED)
    start_practice(meeting=here.meeting, by=here.by)
    assert details_of(Meeting.with_practice.get(practice_of=here.meeting)) == TYPED


def test_no_other_column_is_set_as_a_detail(clerk, people):
    meeting = hold(clerk)
    with pytest.raises(TypeError, match="state"):
        change_meeting(meeting=meeting, by=people.insider, state="closed")
    with pytest.raises(TypeError, match="state"):
        create_meeting(
            plan=meeting.plan, title="会", place="", starts_at=meeting.starts_at, by=people.insider, state="closed"
        )


def test_the_minutes_name_the_minute_taker(clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(0), minute_taker="纪录")
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2), minute_taker="纪录"))
    assert "记录人：纪录" in paper(clerk, meeting, "meeting_record")


def recorded(clerk, **typed):
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2), **typed))
    return meeting


@pytest.mark.parametrize(
    ("name", "words"), [*TYPED.items(), ("place", "村礼堂"), ("held_at", "08:15"), ("title", "秋季述职评议会")]
)
def test_what_is_no_part_of_the_count_changes_without_a_correction(clerk, name, words):
    meeting = recorded(clerk)
    tally, address = meeting.tallies.get(), reverse("correct_tally", args=[meeting.code])
    saved = confirming(clerk, address, sheet(meeting, (20, 6, 2), corrects=tally.pk, **{name: words}))
    page = clerk.get(saved.url, follow=True).text
    assert ("计票记录不变" in page, "更正前的票数" in page, meeting.tallies.get()) == (True, False, tally)
    assert words in str(clerk.get(address).context["form"][name].value())
    assert not [kind for kind in ("result_sheet", "meeting_record") if "更正" in paper(clerk, meeting, kind)]
    event = AuditEvent.objects.exclude(action="account.export").latest("pk")
    assert (event.action, event.facts) == ("meeting.change_meeting", {"changed": name.replace("held", "starts")})


def test_a_detail_beside_another_figure_is_still_a_correction(clerk):
    meeting = recorded(clerk)
    typed = sheet(meeting, (19, 7, 2), corrects=meeting.tallies.get().pk, fault="sheet", **TYPED)
    assert clerk.post(reverse("correct_tally", args=[meeting.code]), typed).status_code == 422
    assert not Meeting.objects.get().minute_taker


def test_a_minute_taker_is_added_from_beside_the_minutes_and_outdates_their_final_version(clerk, people):
    meeting = recorded(clerk)
    signed = {"key": f"meeting_record-{meeting.code}", "files": [("记录.pdf", b"%PDF-1")]}
    upload_final(congress=people.town, plan=meeting.plan, by=people.insider, **signed)
    address = reverse("change_meeting", args=[meeting.code])
    for route in ("single_meeting", "results"):
        assert f'href="{address}"' in clerk.get(reverse(route, args=[meeting.code])).text
    comparisons(meeting.plan_id).delete()
    confirming(clerk, address, {"title": meeting.title, "place": meeting.place, "minute_taker": "纪录"})
    assert comparisons(meeting.plan_id).exists()
    compare_papers(meeting.plan)
    assert meeting.plan.copies_kept.get(kind="meeting_record").outdated_digest


def test_the_name_of_the_minute_taker_can_be_corrected(clerk):
    meeting = recorded(clerk, minute_taker="纪录")
    confirming(clerk, reverse("correct_name", args=[meeting.code]), {"was": "纪录", "now": "纪璐"})
    assert Meeting.objects.get().minute_taker == "纪璐"
    assert "记录人：纪璐" in paper(clerk, meeting, "meeting_record")


def test_after_a_vote_by_phone_they_change_too_but_nothing_that_the_count_rests_on(hall, signed_in):
    here = hall("county").to_certified(*["00"] * 7)
    announce_results(meeting=here.meeting, by=here.by)
    meeting = close_meeting(meeting=here.meeting, by=here.by)
    client, address = signed_in(here.by), reverse("change_meeting", args=[meeting.code])
    for route in ("meeting", "minutes"):
        assert f'href="{address}"' in client.get(reverse(route, args=[meeting.code])).text
    confirming(client, address, TYPED | {"place": "村礼堂", "hour": "08:15"})
    minutes = paper(client, meeting, "meeting_record")
    assert all(words in minutes for words in (f"记录人：{TYPED['minute_taker']}", "村礼堂", "上午8:15"))
    assert ("更正" in minutes, meeting.changes.exists(), shown_in_form(client.get(address))) == (False, False, TYPED)
    for change in ({"title": "秋季述职会"}, {"starts_at": meeting.starts_at + timedelta(days=1)}, {"electorate": 900}):
        with pytest.raises(PartOfTheCount):
            change_meeting(meeting=meeting, by=here.by, **change)


@pytest.mark.parametrize(("announce", "status"), [("private", 422), ("on_the_spot", 302)])
def test_the_reason_for_a_correction_names_nobody_whose_result_is_private(clerk, announce, status):
    meeting = hold(clerk, reporting="柳承安（西村）", day=day(0), announce=announce)
    told = {"notified": "not_yet"}
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2), **told))
    typed = sheet(meeting, (19, 7, 2), corrects=meeting.tallies.get().pk, reason="柳承安1张基本满意票误录", **told)
    page = clerk.post(reverse("correct_tally", args=[meeting.code]), typed | {"fault": "sheet"})
    assert (page.status_code, "请不要写姓名和票数" in page.text) == (status, status == 422)


@pytest.mark.parametrize(
    ("chair", "leader", "said"),
    [
        ("高远航", "县人大常委会副主任林溪同志", "请县人大常委会副主任林溪同志点评"),
        ("高远航", "县人大常委会主任 高远航", "我讲几点意见"),
        ("县人大常委会主任高远航", "主任高远航", "我讲几点意见"),
        ("高远", "高远航", "请高远航同志点评"),
    ],
)
def test_the_chair_calls_on_the_leader_who_comments_but_never_on_themself(clerk, chair, leader, said):
    meeting = hold(clerk, leadership_remarks="on", host_name=chair, commenting_leader=leader)
    assert said in paper(clerk, meeting, "host_script")


@pytest.mark.parametrize("share", ["80%、60%", "2/3 1/2"])
def test_a_share_for_each_grade_is_refused_with_where_to_set_it(clerk, share):
    form = clerk.post(reverse("hold_meeting"), answers(rule="share", share=share)).context["form"]
    assert "“工作评议”" in form["share"].help_text
    assert "“工作评议”" in "".join(form.errors["share"])
