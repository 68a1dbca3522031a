"""Each sentence of the report upward and the bulletin follows from a row."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from documents.statements.count import day_words
from documents.statements.result import will_be_told
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording
from evaluation.base.core.todos import refresh
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.papers.year import presidium_report, result_bulletin
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.meeting.models import AgendaItem, Meeting, Remark
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.follow_up.actions import publish_results, record_talk, take_back_publication
from evaluation.cycle.result.models import Publication, Result
from evaluation.cycle.result.papers.outgoing import news_brief
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.archive.signed import JPEG, download, files_in
from tests.evaluation.cycle.rectification.test_following import text_of
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import confirming
from tests.factories import make_assessment, make_result
from tests.golden.reading_back import lines_of
from tests.people import sign_in

pytestmark = pytest.mark.slow


def said(paper=presidium_report):
    return "\n".join(lines_of(render(paper(Plan.objects.get()))))


def rule(plan, **values):
    plan.parameters |= {name: {"value": value, "source": "local"} for name, value in values.items()}
    plan.save()


def test_nothing_is_said_without_its_row(finished, people):
    Meeting.objects.create(plan=finished.plan, title="尚未召开", starts_at=timezone.now(), group=people.first_group)
    text = said()
    absent = ("各代表小组", "1场", "归档", "缓期", "异议", "约谈", "回答", "口头", "书面", "收集意见", "纸质", "人工")
    assert [words for words in absent if words in text] == []
    assert all(words in text for words in ("审核了全部述职报告", "向代表本人反馈了测评结果"))
    Result.objects.update(notified_at=None, state="graded")
    Plan.objects.update(on_paper={"opinions": "2026-11-20"})
    rule(Plan.objects.get(), report_to_name="临江市人大常委会")
    text = said()
    assert ("反馈" in text, "未提出" in text, "的情况另见书面材料" in text) == (False, False, False)
    assert "临江市人大常委会：" in text


def test_those_who_spoke_are_not_counted_while_that_is_unknown_of_one(finished, people):
    meeting = Meeting.objects.create(plan=finished.plan, title="述职大会", starts_at=timezone.now(), state="closed")
    AgendaItem.objects.create(meeting=meeting, assessment=finished, order=1, clock="stopped")
    make_result(make_assessment(finished.plan, people.other_mandate), ("优秀", 28))
    assert (presidium_report(finished.plan).oral, "口头述职的1人" in said()) == (1, False)


def test_everybody_is_named_for_what_happened_to_them(finished, people):
    plan, other = finished.plan, make_assessment(finished.plan, people.other_mandate)
    name = other.mandate.deputy.name
    for participation, words in (("deferred", "缓期述职"), ("withdrawn", "资格终止"), ("replaced", "调整出")):
        Assessment.objects.filter(pk=other.pk).update(participation=participation, participation_reason="辞职。")
        (line,) = [line for line in said().splitlines() if name in line]
        assert (words in line, line.endswith(f"{name}（辞职）。"), said().count("缓期")) == (
            True,
            True,
            words == "缓期述职",
        )

    Assessment.objects.filter(pk=other.pk).update(participation="active", delivery="written", delivery_reason="住院")
    assert "尚有1名代表待评议" in said()
    rule(plan, written_on_ballot=False)
    meeting = Meeting.objects.create(plan=plan, title="述职大会", starts_at=timezone.now(), state="closed")
    AgendaItem.objects.create(meeting=meeting, assessment=finished, order=1, clock="stopped")
    Result.objects.get().objections.create(text="票数有误。", raised_by=people.deputy)
    text = said()
    assert f"在会上口头述职的1人：唐小溪。书面述职的有：{name}（住院），按实施方案不参加测评。" in text
    assert ("2名区、镇人大代表向选民述职" in text, "提出异议。该异议尚未答复。" in text) == (True, True)
    assert not [line for line in unfinished(plan).first if "没有测评结果" in line]
    assert report_upward(plan=plan, by=people.insider)


def test_the_report_tells_open_rectification_and_stays_as_it_was_sent(finished, people):
    plan = finished.plan
    file_papers(plan=plan, by=people.insider, pdf=False)
    for state in ("closed", "ended", "carried_over", "under_way"):
        Item.objects.create(assessment=finished, problem=state, source="self", state=state, due_on=date(2027, 3, 31))
    assert "presidium_report" not in [paper.kind for paper in file_papers(plan=plan, by=people.insider, pdf=False)]
    report_upward(plan=plan, by=people.insider, addressee="青禾镇党委")
    Item.objects.update(state="closed")
    file_papers(plan=plan, by=people.insider, pdf=False)
    sent = files_in(seal_bundle(plan=plan, by=people.insider))["述职评议工作报告.docx"]
    assert download(sign_in(people.insider), plan.code, "upward") == sent
    lines = lines_of(sent)
    stands = "共梳理问题4项，已办结1项，转入以后年度1项，终止整改1项，尚未办结1项：唐小溪1项（完成时限2027年3月31日）。"
    stands += "尚未办结的事项中，有1项已逾期。" * (timezone.localdate() > date(2027, 3, 31))
    assert ("青禾镇党委：" in lines, stands in lines, "归档" in "".join(lines)) == (True, True, False)


def test_the_bulletin_names_only_results_that_are_public(finished, people):
    rule(finished.plan, announce="on_the_spot")
    other = make_assessment(finished.plan, people.other_mandate)
    make_result(other, ("优秀", 1), ("称职", 0), ("基本称职", 0), ("不称职", 27), poll_code="S-2", grade="不称职")
    text = said(result_bulletin)
    assert ("唐小溪" in text, other.mandate.deputy.name in text, "发出测评票28张" in text) == (True, False, True)
    assert "另有1名代表的测评结果尚未公布" in text
    rule(finished.plan, published_later=True)
    assert find(Plan.objects.get(), "bulletin") is None


def published(finished, people):
    rule(finished.plan, published_later=True)
    publish_results(plan=finished.plan, day=timezone.localdate(), way="在公告栏张贴", by=people.insider)
    return f"测评结果已于{day_words(timezone.localdate())}公布（在公告栏张贴）。"


def test_the_report_tells_of_each_publication_up_to_its_day(finished, people):
    sentence = published(finished, people)
    assert f"。{sentence}" in said()
    make_result(make_assessment(finished.plan, people.other_mandate), ("优秀", 28), poll_code="S-2", grade="优秀")
    assert f"1名代表的{sentence}" in said()
    report_upward(plan=finished.plan, addressee="县人大常委会", reported_on=timezone.localdate(), by=people.insider)
    assert sentence in said()
    Publication.objects.update(way="在县人大网站公布")
    assert f"已于{day_words(timezone.localdate())}在县人大网站公布。" in said()
    Publication.objects.update(day=timezone.localdate() + timedelta(days=1))
    assert "县人大网站" not in said()


@pytest.mark.parametrize(("is_taken_back", "filed"), [(False, 2), (True, 1)])
def test_the_bulletin_of_each_publication_stays_in_the_archive(finished, people, signed_in, is_taken_back, filed):
    clerk, address = signed_in(people.insider), reverse("paper", args=[finished.plan.code, "bulletin"])
    published(finished, people)
    clerk.get(address)
    if is_taken_back:
        take_back_publication(publication=Publication.objects.get(), by=people.insider)
    late = make_assessment(finished.plan, people.leader_mandate)
    finished.plan.on_paper = dict.fromkeys((Stage.DRAFTING, Stage.REVIEW), str(timezone.localdate()))
    finished.plan.save()
    refresh(Assessment, [late.pk])
    make_result(late, ("优秀", 28), poll_code="S-2", grade="优秀", state="acknowledged", notified_at=timezone.now())
    published(finished, people)
    clerk.get(address)
    sealed = files_in(seal_bundle(plan=finished.plan, by=people.insider))
    assert len([name for name in sealed if "通报" in name and name.endswith(".docx")]) == filed
    assert [copy.changes for copy in map(compare_copy, KeptCopy.objects.filter(is_replaced=False)) if copy] == []


def test_a_bulletin_that_nobody_downloaded_is_sealed(finished, people):
    published(finished, people)
    sealed = files_in(seal_bundle(plan=finished.plan, by=people.insider))
    assert len([name for name in sealed if "通报" in name and name.endswith(".docx")]) == 1


@pytest.mark.parametrize(
    ("announce", "words"), [("private", "反馈，并予以公布。"), ("on_the_spot", "，会后另行公布。")]
)
def test_the_hall_hears_that_results_will_be_published(finished, announce, words):
    for is_published in (True, False):
        rule(finished.plan, announce=announce, published_later=is_published)
        assert will_be_told(round_of(Plan.objects.get())).endswith(words) == is_published


def test_a_talk_is_counted_and_its_notes_stay_out_of_the_report_and_the_bundle(finished, people):
    clerk = recording(people.insider, on=timezone.localdate(), scans=[ScannedFile("谈话.jpg", JPEG)])
    Result.objects.update(notified_at=timezone.now())
    record_talk(result=Result.objects.get(), day=timezone.localdate(), talked_by="尚书远", summary="家事", by=clerk)
    assert ("会后约谈了1名代表" in said(), "家事" in said()) == (True, False)
    sealed = files_in(seal_bundle(plan=finished.plan, by=people.insider))
    assert (JPEG in sealed.values(), "谈话记录扫描件" in sealed["归档目录.csv"].decode()) == (False, True)


def test_recorded_tallies_are_added_up_and_their_signed_sheets_are_filed(plan, people):
    for mandate in (people.deputy_mandate, people.other_mandate):
        sheet = signed_sheet([make_assessment(plan, mandate)], scans=(ScannedFile("计票单.jpg", JPEG),))
        record_held_meeting(plan=plan, sheet=sheet, by=people.insider)
    text = said()
    assert ("纸质投票" in text, "发出测评票62张" in text) == (False, True)
    assert [words for words in ("口头", "审核", "未提出") if words in text] == []
    files = {entry.path: b"".join(entry.content()) for entry in bundle_entries(plan)}
    assert [data for path, data in files.items() if path.startswith("05-民主测评/签字计票单")] == [JPEG, JPEG]
    assert "人工计票" in files["10-数据表/测评结果.csv"].decode()
    assert not [path for path in files if path.startswith("06-")]


@pytest.mark.parametrize("announce", ["private", "on_the_spot"])
def test_another_body_is_not_told_why_somebody_did_not_speak(finished, people, announce):
    other = make_assessment(finished.plan, people.other_mandate)
    name = other.mandate.deputy.name
    Assessment.objects.filter(pk=finished.pk).update(delivery="written", delivery_reason="住院陪护")
    for participation in ("deferred", "withdrawn", "replaced"):
        Assessment.objects.filter(pk=other.pk).update(participation=participation, participation_reason="住院手术")
        rule(finished.plan, announce=announce, report_to_name="青禾镇人大主席团")
        assert ("（住院手术）" in said(), "（住院陪护）" in said()) == (True, True)
        rule(finished.plan, report_to_name="临江市人大常委会")
        assert (f"的有：{name}。" in said(), "住院" in said()) == (True, False)
    assert "住院" not in said(result_bulletin)


@pytest.mark.parametrize("change", ["nothing", "addressee", "facts"])
def test_the_clerk_is_asked_before_another_report_is_filed_than_the_one_downloaded(finished, people, change):
    plan, clerk = finished.plan, sign_in(people.insider)
    address = reverse("report_upward", args=[plan.code])
    assert "此处下载的报告主送青禾镇人大主席团" in clerk.get(address).text
    download(clerk, plan.code, "upward")
    if change == "facts":
        Result.objects.get().objections.create(text="票数有误。", raised_by=people.deputy)
    addressee = "临江市人大常委会" if change == "addressee" else "青禾镇人大主席团"
    typed = {"addressee": addressee, "reported_on": timezone.localdate()}
    page = clerk.post(address, typed)
    assert (page.status_code, "与此前下载的不同" in page.text) == ((302, False) if change == "nothing" else (422, True))
    if change != "nothing":
        confirming(clerk, address, typed)
    assert f"{addressee}：" in lines_of(download(clerk, plan.code, "upward"))


def hear(about, count, state="kept"):
    said = {"channel": "visit", "heard_on": timezone.localdate(), "text": "路灯坏了", "state": state}
    Opinion.objects.bulk_create(Opinion(assessment=about, **said) for _number in range(count))


@pytest.mark.parametrize("participation", ["deferred", "replaced", "withdrawn"])
def test_the_report_sets_apart_the_opinions_that_the_brief_does_not_count(plan, people, participation):
    heard, away = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    record_held_meeting(plan=plan, sheet=signed_sheet([heard]), by=people.insider)
    Assessment.objects.filter(pk=away.pk).update(participation=participation)
    hear(heard, 4)
    assert "上述意见" not in said()
    hear(away, 1)
    assert news_brief(Meeting.objects.get()).opinions == 4
    assert "收集选民意见5条" in said()
    assert "上述意见中，4条涉及参加本次述职评议的代表，1条涉及未参加的代表。" in said()


@pytest.mark.parametrize(("participation", "follow"), [("deferred", True), ("replaced", True), ("withdrawn", False)])
def test_sealing_tells_which_opinions_follow_a_deputy_into_a_later_year(finished, people, participation, follow):
    away = make_assessment(finished.plan, people.other_mandate)
    Assessment.objects.filter(pk=away.pk).update(participation=participation)
    for about, state in ((finished, "kept"), (away, "kept"), (away, "set_aside")):
        hear(about, 1, state)
    lines = [line for line in unfinished(finished.plan).going_on if "意见" in line]
    assert (
        lines == [f"已征集的意见1条，在本人下次列入年度方案并征求意见时转入，须重新审阅：{away.subject.name}"] * follow
    )


@pytest.mark.parametrize(("is_told", "why"), [(True, "已向代表本人反馈"), (False, "未公开")])
def test_a_report_without_any_result_says_why(finished, is_told, why):
    Result.objects.update(notified_at=timezone.now() if is_told else None)
    assert "不在本报告中列出" not in said()
    rule(finished.plan, report_to_name="临江市人大常委会")
    assert f"、测评结果\n测评结果{why}，不在本报告中列出。" in said()


def test_the_minutes_name_who_was_on_the_agenda_and_was_deferred(plan, people):
    heard, away = (make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate))
    elsewhere = make_assessment(plan, people.leader_mandate)
    record_held_meeting(plan=plan, sheet=signed_sheet([heard]), by=people.insider)
    meeting = Meeting.objects.get()
    AgendaItem.objects.create(meeting=meeting, assessment=away, order=2, left_at=timezone.now())
    for about in (away, elsewhere):
        defer_assessment(assessment=about, reason="住院", by=people.insider)
    record, summary = ("\n".join(lines_of(render(paper(meeting)))) for paper in (meeting_record, meeting_summary))
    assert f"\n{away.subject.name}（住院）未参加本次测评。" in record
    assert f"\n{away.subject.name}未参加本次测评。" in summary
    assert elsewhere.subject.name not in record + summary


def test_opinions_that_came_with_a_deferred_deputy_are_not_passed_off_as_this_years(plan, people):
    heard = make_assessment(plan, people.deputy_mandate)
    record_held_meeting(plan=plan, sheet=signed_sheet([heard]), by=people.insider)
    hear(heard, 3)
    assert "往年" not in said()
    Opinion.objects.filter(pk=Opinion.objects.first().pk).update(is_imported=True)
    assert all("其中1条为往年征集后转入。" in words for words in (said(), text_of(news_brief(Meeting.objects.get()))))


def test_another_addressee_is_chosen_before_anything_is_recorded(finished, people):
    clerk, code, usual = sign_in(people.insider), finished.plan.code, said()
    page = clerk.post(reverse("address_upward", args=[code]), {"to": "临江市人大常委会"}, follow=True)
    assert page.context["form"]["addressee"].value() == "临江市人大常委会"
    assert "临江市人大常委会" in clerk.get(reverse("letter", args=[code, "upward"])).text
    chosen = said()
    assert "临江市人大常委会：" in chosen
    clerk.post(reverse("address_upward", args=[code]), {"to": ""})
    assert said() == usual
    report_upward(plan=finished.plan, addressee="临江市人大常委会", by=people.insider)
    assert [line for line in said().splitlines() if "日" not in line] == [
        line for line in chosen.splitlines() if "日" not in line
    ]


@pytest.fixture
def unread_remark(finished, people):
    meeting = Meeting.objects.create(plan=finished.plan, title="述职评议大会", starts_at=timezone.now())
    place = AgendaItem.objects.create(meeting=meeting, assessment=finished, order=1)
    return Remark.objects.create(agenda_item=place, kind="comment", text="走访偏少", state="unread", by=people.insider)


@pytest.mark.usefixtures("unread_remark")
def test_sealing_says_that_it_cuts_off_an_unread_remark_from_the_hall(finished):
    assert unfinished(finished.plan).running == [f"会上发言1条待审核：{finished.subject.name}"]
    Remark.objects.update(state="kept")
    assert unfinished(finished.plan).running == []


@pytest.mark.usefixtures("unread_remark")
@pytest.mark.parametrize("route", ["report_upward", "measures_sheet"])
def test_a_sealed_year_does_not_link_to_the_sheet_of_opinions(finished, people, route):
    clerk, address = sign_in(people.insider), reverse(route, args=[finished.plan.code])
    sheet = reverse("opinion_sheet", args=[finished.plan.code])
    assert sheet in clerk.get(address).text.partition("<main")[2]
    seal_bundle(plan=finished.plan, by=people.insider, cut_off=True)
    page = clerk.get(address).text
    assert ("1条意见待审核" in page, sheet in page.partition("<main")[2]) == (True, False)
