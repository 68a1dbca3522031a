"""What left the office stays as it was, and the office learns when it no longer matches the facts."""

import csv
import io
import zipfile
from datetime import date

import pytest
import time_machine
from django.urls import reverse

from documents.finals import lines_of_draft
from evaluation.base.core.models import Job, Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.issue_letter import issue_letter, withdraw_letter
from evaluation.cycle.archive.actions.seal_bundle import correct_upward, report_upward, seal_bundle
from evaluation.cycle.archive.bundles.data_tables import attendance_table
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.models import FinalVersion, KeptCopy, Kit, Paper
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.models import Plan
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.ballots.counted import codes, record
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack, paper, revise, words_in
from tests.evaluation.outcomes.points.office import as_shown
from workflows.jobs.run import run

pytestmark = pytest.mark.slow
NAMES = "柳承安、石晚晴"
MADE = "无留存件，归档时据记录补制"


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


@pytest.fixture
def meeting(clerk):
    return hold(clerk, reporting=NAMES, day=day(0))


def count(clerk, meeting, *, second_came=True):
    if second_came:
        record(clerk, meeting, 30, (20, 10), (18, 12))
    else:
        record(clerk, meeting, 30, (30,), **{f"{codes(meeting)[1]}-row": "not_rated"})
    for step in meeting.plan.steps.filter(stage__in=("archive", "reporting")):
        add_step(plan=meeting.plan, name=step.name, by=Membership.objects.get(user=clerk.session["_auth_user_id"]))


def correct(clerk, meeting, best):
    address, first = reverse("correct_tally", args=[meeting.code]), codes(meeting)[0]
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    confirming(clerk, address, typed | {f"{first}-0": best, f"{first}-1": 30 - best, "reason": "录错"})
    run_comparisons()


def issue(by, number=1, plan=None):
    return issue_letter(
        congress=by.congress,
        plan=plan or Plan.objects.get(),
        key="upward",
        code="青人",
        year=2026,
        number=number,
        sheet={"signed_by": "何清", "signed_on": day(0)},
        by=by,
    )


def sealed(by):
    """The text of each Word file in the bundle, and the index."""
    plan = Plan.objects.get()
    file_papers(plan=plan, by=by, pdf=False)
    with seal_bundle(plan=plan, by=by, cut_off=True).file.open("rb") as file, zipfile.ZipFile(file) as bundle:
        names = [name for name in bundle.namelist() if name.endswith(".docx")]
        texts = {name.rpartition("/")[2]: "\n".join(lines_of_draft(bundle.read(name))) for name in names}
    return texts, list(index_rows(plan))


def named(texts, word):
    return [text for name, text in texts.items() if word in name]


def remarks(index, word):
    return sorted(row.remark for row in index if word in row.title)


def asked():
    return Todo.objects.filter(kind="archive.correct_sent").count()


def test_the_archive_holds_the_pack_as_it_was_printed(clerk, meeting, people):
    pack(clerk, meeting)
    count(clerk, meeting, second_came=False)
    assert "石晚晴" in paper(clerk, meeting, "meeting_notice"), "a later download is the copy"
    assert "与现状不符" not in clerk.get(reverse("seal_bundle", args=[meeting.plan.code])).text
    texts, index = sealed(people.insider)
    (notice,), (tally,) = named(texts, "会议通知"), named(texts, "计票统计表")
    assert ("石晚晴" in notice, "列席人员" in notice, "柳承安\t30" in tally) == (True, False, True)
    assert all(named(texts, kind) for kind in ("主持词", "签到册", "民主测评票"))
    assert (remarks(index, "的通知"), remarks(index, "记录")) == ([""], [MADE])


def test_without_a_copy_the_archive_makes_one_says_so_and_invents_nothing(clerk, meeting, people):
    count(clerk, meeting, second_came=False)
    texts, index = sealed(people.insider)
    assert (remarks(index, "的通知"), remarks(index, "记录")) == ([], [MADE])
    assert not [name for name in texts if any(form in name for form in ("审批表", "邀请函", "签到册"))]
    assert not [name for name, text in texts.items() if "会后补录" in text or "列席人员" in text]
    rows = list(csv.reader(io.StringIO(b"".join(attendance_table(meeting.plan)).decode("utf-8-sig"))))
    assert [(row[1], row[3], row[5]) for row in rows[1:]] == [
        ("柳承安", "述职代表", "未记录"),
        ("石晚晴", "原定述职代表", "未记录"),
        ("", "", "签到未逐人记录；应到30人，实到30人"),
    ]


def test_one_text_is_kept_once_and_printing_again_replaces_it(clerk, meeting, people):
    pack(clerk, meeting)
    kept = list(Paper.objects.all())
    pack(clerk, meeting)
    paper(clerk, meeting, "agenda")
    assert list(Paper.objects.all()) == kept
    meeting = revise(clerk, meeting, reporting=NAMES, day=day(0), place="石桥村礼堂", title="秋季述职会")
    listed = clerk.get(reverse("list_papers", args=[meeting.plan.code]), {"meeting": meeting.code})
    assert {"meeting_notice", "agenda", "ballot"} <= {copy.kind for copy in listed.context["outdated"]}
    first = KeptCopy.objects.get(kind="agenda")
    assert "礼堂</ins>" in clerk.get(reverse("kept_copy", args=[first.code])).text
    assert not asked(), "it was printed, and not sent"
    paper(clerk, meeting, "agenda")

    def archived():
        (agenda,) = (each for each in papers(meeting.plan) if each.kind == "agenda")
        return "石桥村礼堂" in "".join(lines_of_draft(content_of(agenda)))

    assert archived()
    assert clerk.get(reverse("kept_file", args=[first.code])).content == content_of(first.paper)


def test_reading_keeps_nothing_and_a_copy_has_the_readers_of_its_paper(finished, people, signed_in):
    plan, leader, clerk = finished.plan, signed_in(people.colleague), signed_in(people.insider)
    address = reverse("paper", args=[plan.code, "plan"])
    assert {leader.get(address).status_code, clerk.head(address).status_code} == {200}
    assert clerk.get(address, {"as": "draft"}).status_code == 200
    assert not Paper.objects.exists()
    for key in ("plan", "upward", f"duty_report-{finished.code}", f"feedback_letter-{finished.code}"):
        clerk.get(reverse("paper", args=[plan.code, key]))
        copy = KeptCopy.objects.get(key=key)
        for reader in map(signed_in, (people.colleague, people.other_leader, people.deputy, people.stranger)):
            may = reader.get(reverse("paper", args=[plan.code, key])).status_code
            assert {reader.get(reverse(page, args=[copy.code])).status_code for page in ("kept_copy", "kept_file")} == {
                may
            }


def test_a_kit_is_kept_and_destroyed_with_its_papers(clerk, meeting, people, monkeypatch):
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    clerk.post(reverse("make_kit", args=[meeting.code]))
    assert run(Job.objects.get(kind="archive.make_kit").pk)
    assert set(Paper.objects.values_list("kind", flat=True)) == {
        "meeting_notice",
        "agenda",
        "host_script",
        "sign_in_sheet",
        "ballot",
    }
    with time_machine.travel(date(2099, 1, 1)):
        destroy_material(
            plan=meeting.plan, retention_class="notice", reason="期满", witness=people.presidium, by=people.insider
        )
    assert set(KeptCopy.objects.values_list("kind", flat=True)) == {"ballot", "tally_sheet"}
    assert not Kit.objects.exists()


def test_a_report_that_was_sent_is_to_do_until_the_office_gives_a_reason(clerk, meeting, people):
    count(clerk, meeting)
    report_upward(plan=Plan.objects.get(), by=people.insider, addressee="临江区人大常委会")
    run_comparisons()
    assert not asked()
    correct(clerk, meeting, 9)
    copy = KeptCopy.objects.get(key="upward")
    address = reverse("kept_copy", args=[copy.code])
    pages = [reverse(name, args=[meeting.plan.code]) for name in ("archive", "seal_bundle", "list_papers")]
    pages += [
        "/",
        reverse("single_meeting", args=[meeting.code]),
        reverse("letter", args=[meeting.plan.code, "upward"]),
    ]
    for page in pages:
        assert address in clerk.get(page, follow=True).text, page
    seen = clerk.get(address).context["form"].initial["seen"]
    assert clerk.post(address, {"reason": " ", "seen": seen}).status_code == 422
    late = clerk.post(address, {"reason": "已电话说明", "seen": "0"})
    assert (late.status_code, "已电话说明" in late.text, seen in late.text) == (409, True, True)
    clerk.post(address, {"reason": "已电话说明", "seen": seen})
    assert not asked()
    clerk.post(reverse("take_back_acceptance", args=[copy.code]))
    assert asked() == 1
    clerk.post(address, {"reason": "已电话说明"})
    correct(clerk, meeting, 8)
    assert asked() == 1, "the reason was given for other figures"
    clerk.post(address, {"reason": "已当面说明"})
    assert remarks(sealed(people.insider)[1], "情况的报告") == ["发出后情况有变，不另更正：已当面说明"]


def test_a_correction_ends_the_to_do_and_both_letters_are_archived(clerk, meeting, people):
    count(clerk, meeting)
    first = content_of(issue(people.insider).paper)
    correct(clerk, meeting, 9)
    withdraw_letter(congress=people.town, plan=meeting.plan, key="upward", reason="票数有误", by=people.insider)
    assert asked() == 1, "the correction has not gone out"
    second = content_of(issue(people.insider, 2).paper)
    assert not asked()
    texts, index = sealed(people.insider)
    assert set(named(texts, "工作报告")) == {"\n".join(lines_of_draft(word)) for word in (first, second)}
    assert remarks(index, "情况的报告") == ["", "已撤回：票数有误"]


def test_a_report_that_is_sent_again_leaves_the_first_in_the_archive(clerk, meeting, people):
    count(clerk, meeting)
    report_upward(plan=Plan.objects.get(), by=people.insider, addressee="临江区人大常委会")
    correct(clerk, meeting, 9)
    address = f"{reverse('correct_upward', args=[meeting.plan.code])}?correct=1"
    assert address in clerk.get(reverse("kept_copy", args=[KeptCopy.objects.get(key="upward").code])).text
    confirming(clerk, address, as_shown(clerk.get(address).context["form"]))
    assert not asked()
    assert remarks(sealed(people.insider)[1], "情况的报告") == ["", "已另报更正件"]


def test_a_report_that_is_only_filed_anew_is_archived_once(clerk, meeting, people):
    count(clerk, meeting)
    plan, by = Plan.objects.get(), people.insider
    report_upward(plan=plan, by=by, addressee="临江区人大常伟会")
    correct_upward(plan=plan, addressee="临江区人大常委会", reported_on=day(0), refile=True, by=by)
    (report,) = named(sealed(by)[0], "工作报告")
    assert ("常伟会" in report, asked()) == (False, 0)


def test_a_downloaded_paper_is_sealed_once_as_the_records_stand_and_its_copy_stays(clerk, meeting, people):
    count(clerk, meeting)
    downloaded = [paper(clerk, meeting, kind) for kind in ("meeting_record", "meeting_summary")]
    correct(clerk, meeting, 9)
    assert not clerk.get(reverse("seal_bundle", args=[meeting.plan.code])).context["outdated"]
    texts, index = sealed(people.insider)
    (record_text,), (summary,) = named(texts, "会议记录"), named(texts, "会议纪要")
    assert ("柳承安\t9\t" in record_text, "更正" in summary, remarks(index, "记录")) == (True, True, [MADE])
    first = KeptCopy.objects.get(kind="meeting_record")
    assert words_in(clerk.get(reverse("kept_file", args=[first.code]))) == downloaded[0]
    listed = clerk.get(reverse("list_papers", args=[meeting.plan.code]), {"meeting": meeting.code})
    assert first in listed.context["downloads"]


def test_the_list_folds_the_extras_and_the_archive_makes_only_those_that_were_asked_for(clerk, meeting, people):
    count(clerk, meeting)
    listed = clerk.get(reverse("list_papers", args=[meeting.plan.code]), {"meeting": meeting.code}).context
    leading = {row.paper.kind for _folder, rows in listed["folders"] for row in rows}
    assert {"meeting_record", "tally_sheet", "result_sheet"} <= leading
    assert {"meeting_summary", "news_brief"} <= {row.paper.kind for row in listed["extras"]} - leading
    paper(clerk, meeting, "news_brief")
    texts, _index = sealed(people.insider)
    assert [len(named(texts, name)) for name in ("会议记录", "会议信息", "会议纪要")] == [1, 1, 0]


def test_a_postponed_meeting_says_that_its_issued_notice_is_wrong(clerk, people):
    meeting = hold(clerk, reporting=NAMES, day=day(5))
    plan, key = meeting.plan, f"meeting_notice-{meeting.code}"
    number = {"code": "青人", "year": 2026, "number": 1, "sheet": {"signed_by": "何清", "signed_on": day(0)}}
    issue_letter(congress=people.town, plan=plan, key=key, by=people.insider, **number)
    revise(clerk, meeting, reporting=NAMES, day=day(12), place="西河村村委会")
    run_comparisons()
    address = reverse("kept_copy", args=[KeptCopy.objects.get(key=key).code])
    for page in ("/", reverse("single_meeting", args=[meeting.code]), reverse("list_papers", args=[plan.code])):
        assert address in clerk.get(page, follow=True).text, page
    assert "发更正件" in clerk.get(address).text


def test_a_corrected_result_sheet_names_the_first_and_is_sealed_beside_it(clerk, meeting, people):
    count(clerk, meeting)
    paper(clerk, meeting, "result_sheet")
    correct(clerk, meeting, 9)
    texts, index = sealed(people.insider)
    assert sorted(text.startswith("更正件：替代") for text in named(texts, "测评结果报告单")) == [False, True]
    assert remarks(index, "报告单") == ["", "已另有更正件"]


@pytest.mark.parametrize("corrected_before", [False, True])
def test_another_releases_wording_is_no_change_of_facts(clerk, meeting, people, corrected_before):
    count(clerk, meeting)
    issue(people.insider)
    key = f"meeting_record-{meeting.code}"
    upload_final(congress=people.town, plan=meeting.plan, key=key, files=[("a.pdf", b"%PDF-1")], by=people.insider)
    paper(clerk, meeting, "meeting_summary")
    KeptCopy.objects.filter(is_sent=True).delete()  # it kept none
    KeptCopy.objects.update(edition="earlier", lines=["旧版措辞"])
    FinalVersion.objects.update(edition="", draft_lines=["旧版措辞"])
    page = reverse("seal_bundle", args=[meeting.plan.code])
    assert [clerk.get(page).context[name] for name in ("outdated", "doubtful")] == [[], []]
    if corrected_before:
        correct(clerk, meeting, 9)
    follow_release()
    follow_release()
    assert asked() == corrected_before
    correct(clerk, Meeting.objects.get(), 8)
    assert asked() == 1
    assert [len(clerk.get(page).context[name]) for name in ("outdated", "doubtful")] == [2, 0]


@pytest.mark.parametrize(
    ("corrected", "expected"),
    [
        (False, ["以定稿为准", "定稿"]),
        (True, ["以定稿为准", "定稿", "已另有更正件"]),
    ],
)
def test_a_print_beside_a_final_version_is_marked(clerk, meeting, people, corrected, expected):
    count(clerk, meeting)
    paper(clerk, meeting, "result_sheet")
    if corrected:
        correct(clerk, meeting, 9)
    key, by = f"result_sheet-{meeting.code}", people.insider
    upload_final(congress=people.town, plan=meeting.plan, key=key, files=[("a.pdf", b"%PDF-1")], by=by)
    texts, index = sealed(by)
    assert remarks(index, "报告单") == expected
    assert len(set(named(texts, "测评结果报告单"))) == 1 + corrected
    assert ["20票" in text for text in named(texts, "（第2版）")] == [False] * corrected


def test_a_print_of_an_earlier_release_outlasts_a_new_download(clerk, meeting):
    count(clerk, meeting)
    paper(clerk, meeting, "result_sheet")
    paper(clerk, meeting, "meeting_record")
    other = Paper.objects.get(kind="meeting_record")  # stands for the earlier wording
    printed = Paper.objects.filter(kind="result_sheet")
    printed.update(edition="earlier", file=other.file.name, sha256=other.sha256)
    KeptCopy.objects.update(edition="earlier")
    follow_release()
    paper(clerk, meeting, "result_sheet")
    assert KeptCopy.objects.get(kind="result_sheet").paper.sha256 == other.sha256
