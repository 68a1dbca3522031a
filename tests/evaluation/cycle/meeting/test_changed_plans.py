"""A deputy leaves, a meeting moves, a name was wrong, a report is written: papers and ballots follow."""

import io
import re
from datetime import timedelta

import docx
import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.congress import close_term
from evaluation.base.roster.actions.importing import import_roster, undo_import
from evaluation.base.roster.actions.mandates import edit_deputy, end_mandate, resume_mandate
from evaluation.base.roster.actions.table_imports import keep_upload
from evaluation.base.roster.importers import RosterImporter
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Constituency, Mandate, RosterImport, StandingMember, VoterRep
from evaluation.base.roster.seats.holding import holds_seat, seated
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.bundles.of_record import papers as filed_papers
from evaluation.cycle.archive.catalogue import meeting_name, of_meeting
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.filing.use import BEFORE_A_MEETING
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.archive.receivers.paper_ballot import paper_ballot
from evaluation.cycle.meeting.actions.attendees import fill_attendees, record_leave
from evaluation.cycle.meeting.actions.change import change_meeting, correct_name, settle_changes, withdraw_vote
from evaluation.cycle.meeting.actions.follow import follow_seats
from evaluation.cycle.meeting.actions.prepare import (
    cancel_meeting,
    create_meeting,
    make_ready,
    set_agenda,
    set_hall_address,
)
from evaluation.cycle.meeting.actions.run_sheet import add_remark, close_meeting, start_clock
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.errors import OtherConstituency, ReportsInWriting, StepUnmet, VotingBegun
from evaluation.cycle.meeting.presenters.changes import changes_of
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.proceedings.spelling import correction_note, deputy_note
from evaluation.cycle.meeting.queries import agenda_of, open_step
from evaluation.cycle.meeting.receivers.events import after_upgrade
from evaluation.cycle.plan.actions.assessments import defer_assessment, replace_assessment
from evaluation.cycle.result.actions import announce_results, make_results
from tests.tables import workbook
from voting.actions.certify_poll import check_result
from voting.actions.enrol_officer import identify_officer
from voting.actions.void_poll import void_poll
from voting.models import Poll

pytestmark = pytest.mark.slow
DAY = timedelta(days=1)
HALL_PAPERS = ("meeting_notice", "agenda", "host_script", "sign_in_sheet", "ballot", "tally_sheet")


def papers(here, *kinds):
    texts = {}
    for entry in of_meeting(here.fresh()):
        if not kinds or entry.kind in kinds:
            body = docx.Document(io.BytesIO(render(entry.facts()))).element.body
            texts[entry.kind] = re.sub(r"\s", "", "".join(body.xpath("//w:t/text()")))
    return texts


def print_all(here):
    keep_printed(here.plan, [make_draft(here.plan.congress, entry) for entry in of_meeting(here.fresh())], here.by)


def names(here):
    return [item.deputy.name for item in agenda_of(here.fresh())]


def on_ballot(here):
    return list(here.poll.questions.values_list("title", flat=True))


def end(here, number=0, days=0):
    mandate = here.assessments[number].mandate
    end_mandate(mandate=mandate, ended_on=timezone.localdate() + days * DAY, reason="辞去代表职务", by=here.by)
    return mandate


def participation(here, number=0):
    here.assessments[number].refresh_from_db()
    return here.assessments[number].participation


def rule(here, **values):
    here.plan.parameters |= {name: {"value": value, "source": "local", "basis": ""} for name, value in values.items()}
    here.plan.save()
    here.fresh()
    return here


def page(client, here, name="meeting"):
    client.force_login(here.by.user)
    return client.get(reverse(name, args=[here.meeting.code])).content.decode()


@pytest.mark.parametrize(("days", "held"), [(-1, True), (0, False), (1, False)])
def test_a_seat_is_held_until_the_day_before_its_end(people, days, held):
    mandate, today = people.deputy_mandate, timezone.localdate()
    mandate.ended_on = today
    mandate.save()
    assert holds_seat(mandate, today + days * DAY) is held
    assert Mandate.objects.filter(seated(today + days * DAY), pk=mandate.pk).exists() is held
    assert not holds_seat(mandate, mandate.term.started_on - DAY)


def test_one_entry_takes_a_deputy_off_everything_and_one_brings_her_back(hall):
    here = hall().prepare()
    call_vote(meeting=here.meeting, by=here.by)
    leaving, staying = names(here)
    print_all(here)
    mandate = end(here)
    assert (participation(here), names(here), on_ballot(here)) == ("withdrawn", [staying], [staying])
    assert not Todo.objects.filter(subject_type="plan.assessment", subject_id=here.assessments[0].pk)
    assert not [kind for kind, text in papers(here, *HALL_PAPERS).items() if leaving in text]
    assert "ballot" in changes_of(here.meeting).papers

    resume_mandate(mandate=mandate, by=here.by)
    assert (participation(here), names(here), on_ballot(here)) == ("active", [leaving, staying], [leaving, staying])
    assert changes_of(here.fresh()) is None


@pytest.mark.parametrize(("days", "stays"), [(1, False), (2, True)])
def test_a_future_end_counts_on_the_day_of_the_meeting(hall, days, stays):
    here = hall().prepare()  # it meets tomorrow
    end(here, days=days)
    assert (len(names(here)) == 2, participation(here)) == (stays, "active")
    change_meeting(meeting=here.meeting, starts_at=timezone.now() + (3 if stays else 0) * DAY, by=here.by)
    assert (len(names(here)) == 2) is not stays
    with time_machine.travel(timezone.now() + days * DAY):
        follow_seats()
    assert (len(names(here)), participation(here)) == (1, "withdrawn")


def test_an_import_its_undoing_and_the_end_of_the_term_count_too(hall, people):
    here = hall().prepare()
    both = names(here)
    table = workbook(("姓名", "代表层级", "终止时间"), (both[0], "镇", str(timezone.localdate())))
    import_roster(congress=people.town, parsed=read_for(people.town, table), by=here.by)
    assert names(here) == both[1:]
    undo_import(done=RosterImport.objects.get(), by=here.by)
    assert names(here) == both
    call_vote(meeting=here.meeting, by=here.by)
    close_term(term=people.deputy_mandate.term, ended_on=timezone.localdate(), by=here.by)
    assert (names(here), here.meeting.poll_code) == ([], "")


def test_an_end_that_an_earlier_version_stored_is_applied_by_the_upgrade(hall):
    here = hall().prepare()
    Mandate.objects.filter(pk=here.assessments[0].mandate_id).update(ended_on=timezone.localdate() - DAY)
    after_upgrade(using="default", plan=["a migration"])
    assert (len(names(here)), participation(here)) == (1, "withdrawn")


def test_a_member_whose_seat_ends_votes_no_more(hall, people):
    here = hall("county")
    member = StandingMember.objects.get(name="委员01")
    mandate = Mandate.objects.get(deputy=people.other_leader.deputy_id)
    member.deputy = mandate.deputy
    member.save()
    set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.by)
    fill_attendees(meeting=here.meeting, by=here.by)
    end_mandate(mandate=mandate, ended_on=timezone.localdate(), reason="调离", by=here.by)
    assert len(here.voters) == 6
    resume_mandate(mandate=mandate, by=here.by)
    assert len(here.voters) == 7


def test_printed_ballots_are_withdrawn_and_printed_again_for_a_replacement(hall, people, client):
    here = hall().to_speeches().speak().hand_out().do("slips")
    old, staying = here.poll, names(here)[1]
    coming = Mandate.objects.get(deputy=people.other_leader.deputy_id)
    replace_assessment(assessment=here.assessments[0], mandate=coming, reason="住院", by=here.by)
    assert "作废已印的票" in page(client, here)
    here.do("report:3")
    with pytest.raises(StepUnmet, match=coming.deputy.name):
        open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    client.post(reverse("withdraw_vote", args=[here.meeting.code]), {"reason": "名单有变"})
    assert Poll.objects.get(pk=old.pk).state == "void"
    here.call()
    assert (on_ballot(here), here.poll.round, here.open_kind) == ([staying, coming.deputy.name], 1, "scrutineers")


def test_the_agenda_can_be_changed_after_a_void_round(hall):
    here = hall().prepare().call().arrive().enrol()
    chief = identify_officer(poll=here.poll, officer_id=here.keys[0].officer_id, pin=here.keys[0].pin)
    void_poll(poll=here.poll, by=chief, second=here.keys[1].second, reason="名单有误")
    set_agenda(meeting=here.meeting, assessments=here.assessments[1:], by=here.by)
    assert on_ballot(here.call()) == names(here) == [str(here.assessments[1])]


def test_a_deputy_who_leaves_during_the_vote_gets_no_result_and_a_later_end_changes_nothing(hall, client):
    here = hall("county").to_speeches().speak().hand_out().do("slips")
    leaving, staying = names(here)
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    defer_assessment(assessment=here.assessments[0], reason="另行述职", by=here.by)
    assert "也可以继续使用这批票" in page(client, here, "run_sheet")
    with pytest.raises(VotingBegun):
        withdraw_vote(meeting=here.meeting, reason="重印", by=here.by)
    here.cast(*["00"] * 7).count().certify()
    end(here, 1)
    assert (names(here), participation(here, 1)) == ([staying], "active")
    assert [str(result.assessment) for result in make_results(meeting=here.meeting, by=here.by)] == [staying]
    announce_results(meeting=here.meeting, by=here.by)
    assert not Todo.objects.filter(role="deputy")
    close_meeting(meeting=here.meeting, by=here.by)
    record = papers(here, "meeting_record")["meeting_record"]
    assert f"听取了{leaving}、{staying}的述职报告" in record
    assert f"| {leaving} |" not in record


def test_exactly_the_papers_that_carry_a_change_are_named(hall):
    here = hall().prepare()
    starts, before = here.meeting.starts_at, papers(here)
    later = timezone.localtime(starts).replace(hour=(timezone.localtime(starts).hour + 1) % 24)
    changes = {"title": "秋季述职会"}, {"place": "石桥村礼堂"}, {"host_name": "林溪"}, {"starts_at": later}
    for change in (*changes, {"starts_at": later + 7 * DAY}):
        print_all(here)
        change_meeting(meeting=here.meeting, by=here.by, **change)
        after = papers(here)
        differing = {kind for kind in after if after[kind] != before[kind]}
        assert set(changes_of(here.meeting).papers) == differing, change
        settle_changes(meeting=here.meeting, by=here.by)
        before = after
    assert changes_of(here.meeting) is None


def test_a_move_after_printing_says_whom_to_tell_and_what_the_slips_carry(hall, client):
    here = hall().prepare().call().arrive()
    page(client, here, "change_meeting")
    details = {"title": here.meeting.title, "place": "石桥村礼堂", "starts_at": "2031-03-01T09:00", "host_name": "何清"}
    client.post(reverse("change_meeting", args=[here.meeting.code]), details)
    text = page(client, here)
    assert all(words in text for words in ("通知名单上的全体人员", "已印的投票码仍然有效", "方案中的会议时间仍是"))
    assert not here.meeting.attendees.filter(presence="present")
    set_hall_address(meeting=here.meeting, address="http://127.0.0.1:8123", by=here.by)
    for name in ("meeting", "run_sheet", "set_hall_address"):
        assert "二维码仍是旧地址" in page(client, here, name)


def test_a_cancelled_meeting_gives_its_successor_no_number(hall):
    here = hall()
    cancel_meeting(meeting=here.meeting, reason="改期", by=here.by)
    same = {name: getattr(here.meeting, name) for name in ("plan", "title", "place", "starts_at", "group")}
    assert meeting_name(create_meeting(**same, by=here.by)) == here.meeting.title


def test_corrected_names_have_one_spelling_and_a_note_while_the_book_stays(hall, client):
    here = hall("county").to_certified(*["00"] * 7)
    deputy, was = here.assessments[0].mandate.deputy, names(here)[0]
    add_remark(agenda_item=here.place(), kind="comment", text=f"{was}走访不多", raised_by="委员07", by=here.by)
    announce_results(meeting=here.meeting, by=here.by)
    close_meeting(meeting=here.meeting, by=here.by)
    edit_deputy(deputy=deputy, lock_version=deputy.lock_version, facts={"name": "周桂芬"}, by=here.by)
    page(client, here, "correct_name")
    for old, new in (("委员07", "路明"), ("何清", "何青"), ("何青", "何清")):  # a scrutineer; the chair, by mistake
        assert (
            client.post(reverse("correct_name", args=[here.meeting.code]), {"was": old, "now": new}).status_code == 302
        )
    note = correction_note(here.fresh())
    assert (was in note, "委员07" in note, "何青" in note) == (True, True, False)
    for text in papers(here, "meeting_record", "meeting_summary").values():
        assert note in text
        assert not re.search(f"{was}|委员07", text.replace(note, ""))
    assert "委员07" not in deputy_note(here.assessments[0])
    assert on_ballot(here)[0] == was
    check_result(here.poll)


@pytest.mark.parametrize("rated", [True, False])
def test_a_written_report_has_no_clock_and_is_on_the_ballot_by_the_rule(hall, client, rated):
    here = rule(hall().prepare(), written_on_ballot=rated)
    writer, speaker = names(here)
    call_vote(meeting=here.meeting, by=here.by)
    page(client, here, "set_deliveries")
    first, second = (assessment.code for assessment in here.assessments)
    typed = {f"delivery-{first}": "written", f"delivery-{second}": "oral"}
    url = reverse("set_deliveries", args=[here.meeting.code])
    assert client.post(url, typed).status_code == 422
    client.post(url, typed | {f"reason-{first}": "在外学习"})
    texts = papers(here, "host_script", "ballot", "meeting_notice", "invitation")
    assert (writer in texts["ballot"], writer in on_ballot(here)) == (rated, rated)
    for kind in ("host_script", "meeting_notice", "invitation"):
        assert ("，其中1名接受测评。" in texts[kind]) != rated, kind
    assert (f"请{writer}代表述职" in texts["host_script"], f"请{speaker}代表述职" in texts["host_script"]) == (
        False,
        True,
    )
    here.print().arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box")
    unrated = "" if rated else "，不参加本次测评"
    assert sentence(here.meeting, open_step(here.meeting)) == f"{writer}代表以书面形式述职{unrated}。"
    with pytest.raises(ReportsInWriting):
        start_clock(agenda_item=here.place(), by=here.by)


def test_the_minutes_say_only_what_happened(hall, client):
    here = hall("county").to_speeches()
    writer, ill = names(here)
    page(client, here, "run_sheet")
    code = here.meeting.code
    client.post(reverse("set_delivery_at_turn", args=[code, 1]), {"delivery": "written", "reason": "在外学习"})
    here.do("report:1")
    assert client.post(reverse("do_step", args=[code]), {"step": "report:2", "skip": "yes"}).status_code >= 400
    here.do("report:2", skipped="突发疾病")
    said = {"step": "questions", "agenda_item": 1, "kind": "comment"}
    half = client.post(reverse("do_step", args=[code]), said | {"answer": "下月办"})
    assert (half.status_code, "下月办" in half.content.decode()) == (422, True)
    client.post(reverse("do_step", args=[code]), said | {"text": "材料写得实在"})
    record_leave(attendee=here.voters[0], reason="另有会议", by=here.by)
    here.hand_out().do("slips").vote(*["00"] * 6).certify()
    announce_results(meeting=here.meeting, by=here.by)
    here.do("leadership", skipped="领导外出").do("close")
    record, summary = (papers(here, kind)[kind] for kind in ("meeting_record", "meeting_summary"))
    said = (f"{writer}（在外学习）以书面形式述职", f"{ill}（突发疾病）未在会上述职", "领导讲话（领导外出）", "另有会议")
    assert all(words in record for words in (*said, "材料写得实在")), record
    assert all(words in summary for words in (f"{writer}以书面形式述职", f"{ill}未在会上述职")), summary
    assert not re.search("在外学习|突发疾病|领导外出|另有会议|材料写得实在", summary)
    for text in (record, summary):
        assert not re.search("听取|依次述职|作了回答|作了讲话", text)


@pytest.mark.parametrize(("fewest", "met"), [(5, True), (6, True), (7, False)])
@pytest.mark.parametrize("share", [False, True])
def test_attendance_is_held_against_the_minimum_or_the_share(hall, client, fewest, met, share):
    here = rule(hall().prepare(), **({"voters_share": "1/20"} if share else {"voters_minimum": fewest}))
    change_meeting(meeting=here.meeting, electorate=fewest * 20 - 19, by=here.by)
    here.arrive(missing=1).do("sign_in")
    assert f"到会不少于{fewest}人" in page(client, here, "run_sheet")
    if met:
        here.do("quorum")
    else:
        with pytest.raises(StepUnmet):
            here.do("quorum")


def test_voters_rate_only_their_own_constituency_after_one_button(hall, people, client):
    here = hall(voters=1)
    rows = [(f"选民{'甲乙丙丁戊己庚辛壬癸'[n]}", "第一代表小组", ("东山选区", "西河选区")[n % 2]) for n in range(10)]
    VoterRep.objects.update(is_active=False)
    parsed = read_for(people.town, workbook(("姓名", "代表小组", "所属选区"), *rows), name="选民名单.xlsx")
    import_roster(congress=people.town, parsed=parsed, by=here.by)
    VoterRep.objects.update(group=people.first_group)
    for assessment, name in zip(here.assessments, ("东山选区", "西河选区"), strict=True):
        Mandate.objects.filter(pk=assessment.mandate_id).update(constituency=Constituency.objects.get(name=name))
    here.prepare()
    assert "方案对此没有限制" in page(client, here)
    rule(here, own_constituency_only=True)
    with pytest.raises(OtherConstituency):
        call_vote(meeting=here.meeting, by=here.by)
    client.post(reverse("split_meeting", args=[here.meeting.code]))
    sittings = list(here.plan.meetings.all())
    assert len(sittings) == 2
    for sitting in sittings:
        make_ready(meeting=sitting, by=here.by)
        assert call_vote(meeting=sitting, by=here.by).questions.count() == 1
        own = agenda_of(sitting).get().assessment.mandate.constituency
        assert [person.voter.constituency for person in sitting.attendees.filter(votes=True)] == [own] * 5


@pytest.mark.parametrize(("typed", "imported"), [("2026-05-31", True), ("某日", False)])
def test_what_is_typed_in_the_preview_arrives_with_the_import_button(people, client, typed, imported):
    data = workbook(("姓名", "代表层级", "备注"), ("路远", "镇", "已辞去代表职务"))
    table = keep_upload(RosterImporter(people.insider), "代表.xlsx", data)
    client.force_login(people.insider.user)
    url = reverse("table_import", args=[table.pk])
    form = client.get(url).text
    fields = {"kind": "deputies", "confirm": re.search(r'name="confirm" value="(\w+)"', form)[1]}
    client.post(reverse("table_import", args=[table.pk]), fields | {re.search(r"cell:\d+:ended_on", form)[0]: typed})
    ends = [str(mandate.ended_on) for mandate in Mandate.objects.filter(deputy__name="路远")]
    assert ends == ([typed] if imported else [])
    assert imported or typed in client.get(url).content.decode()


def test_what_is_printed_during_the_meeting_replaces_the_first_and_slips_are_not_kept(hall):
    here = hall().prepare()
    print_all(here)
    here.call().arrive().do("sign_in", "quorum")
    correct_name(meeting=here.fresh(), was=here.meeting.host_name, now="林溪", by=here.by)
    assert not outdated_among(here.plan, afresh=True), "they are history"
    print_all(here)
    filed = filed_papers(here.plan)
    assert sum(paper.kind == "agenda" for paper in filed) == 1
    assert {paper.kind for paper in filed} <= BEFORE_A_MEETING


def test_the_ballot_of_a_mixed_vote_is_kept_once_paper_is_printed(hall):
    here = hall().prepare().call()
    assert (bool(paper_ballot(here.poll)), filed_papers(here.plan)) == (True, [])
    Poll.objects.update(printed_paper=5)
    word = paper_ballot(here.poll)
    assert [content_of(paper) for paper in filed_papers(here.plan)] == [word]


def test_a_constituencys_meeting_is_not_named_after_a_group(hall, people):
    here, group = hall(), people.deputy_mandate.group
    same = {name: getattr(here.meeting, name) for name in ("plan", "place", "starts_at")}
    held = [("东港选区述职会", group), ("东港选区述职会", None), ("述职会", group)]
    names = [meeting_name(create_meeting(**same, title=title, group=of, by=here.by)) for title, of in held]
    assert names == ["东港选区述职会", "东港选区述职会2", f"{group.name}述职会"]
