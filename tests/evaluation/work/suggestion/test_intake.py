"""An office brings in a session's suggestions, and takes them to their ratings with one account."""

import io
import json
import zipfile
from datetime import date

import docx
import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from evaluation.base.cases.models import CaseText
from evaluation.base.core.models import Job, Notice, Recording, Scan, Todo
from evaluation.base.core.recording import recording, recordings_of
from evaluation.base.roster.models import Department, TableImport
from evaluation.work.duty.models import Record
from evaluation.work.suggestion.actions.departments import receive
from evaluation.work.suggestion.actions.office import accept, hand_over, take_back
from evaluation.work.suggestion.actions.raisers import record_paper, submit
from evaluation.work.suggestion.figures import particulars
from evaluation.work.suggestion.figures.yearly import JOINTLY
from evaluation.work.suggestion.importers import SuggestionsImporter
from evaluation.work.suggestion.intake.columns import read_raisers, read_suggestion_number
from evaluation.work.suggestion.intake.files import READ_FILES
from evaluation.work.suggestion.intake.texts import number_of_file, parts_of
from evaluation.work.suggestion.models import Intake, Rating, Reply, Signer, Suggestion
from tests.factories import make_department, make_suggestion
from tests.people import sign_in
from tests.replacing import import_file
from tests.tables import workbook
from workflows.jobs.run import run
from workflows.jobs.runners.suggestions import read
from workflows.jobs.work import Work

SERIES, RAISED = "十五届人大三次会议", date(2026, 1, 12)
HEAD = ("序号", "编号", "案由", "附议代表", "领衔代表", "提出日期", "承办单位", "会办单位")
LAMPS = (1, "第12号", "关于修复路灯的建议", "苏映荷", "唐小溪", "2026年1月12日", "交通运输局", "供电所、财政局")
BUS = (2, "013", "关于增加校车的建议", "", "苏映荷", "2026.1.13", "教育局", "")


@pytest.fixture(autouse=True)
def december():
    with time_machine.travel("2026-12-26 09:00+08:00"):
        yield


@pytest.fixture
def clerk(people):
    return sign_in(people.insider)


def upload(clerk, *rows, **session):
    sent = {"file": SimpleUploadedFile("建议目录.xlsx", workbook(HEAD, *rows)), "series": SERIES}
    return clerk.post(reverse("import_suggestions"), sent | session, follow=True)


def confirm(clerk, preview):
    assert not preview.context["errors"]
    return clerk.post(preview.request["PATH_INFO"], {"confirm": preview.context["page"].digest}, follow=True)


def word_file(*paragraphs):
    document, data = docx.Document(), io.BytesIO()
    for text in paragraphs:
        document.add_paragraph(text)
    document.save(data)
    return data.getvalue()


def test_numbers_and_names_are_read_as_offices_write_them():
    for written in (12, 12.0, "012", "第12号", "第十二号", "A12", "No.12", "〔2026〕12号", "2026-012", "建议第１２号"):
        assert read_suggestion_number(written) == 12, written
    assert [read_suggestion_number(each) for each in (0, -3, 1.5, "12、13", "待定")] == [None] * 5
    for written in (
        "唐小溪、苏映荷",
        "唐小溪\n苏映荷",
        "苏映荷，唐小溪（领衔）",
        "领衔：唐小溪 附议：苏映荷",
        "唐小溪 苏映荷等2人",
    ):
        assert read_raisers(written) == ("唐小溪", "苏映荷"), written


def test_a_file_is_matched_by_its_title_before_its_number():
    titles = {1: "关于修路的建议", 2: "关于架桥的建议", 3: "关于架桥的建议"}
    names = ("建议/001 修路.docx", "2 关于修路的建议.doc", "第3号 关于架桥的建议.docx", "2026年建议.docx", "9.docx")
    assert [number_of_file(name, "", titles) for name in names] == [1, 1, 3, None, None]
    assert number_of_file("唐小溪.docx", "代表建议\n关于修路的建议\n……", titles) == 1
    assert parts_of("关于修路的建议\n路坏了。\n为此，建议尽快修。", "关于修路的建议") == (
        "路坏了。",
        "为此，建议尽快修。",
    )


def test_read_table_gives_the_stated_keys(tmp_path):
    (tmp_path / "list.xlsx").write_bytes(workbook(HEAD, LAMPS))
    printed = io.StringIO()
    call_command("read_table", "suggestions", str(tmp_path / "list.xlsx"), "--json", stdout=printed)
    assert json.loads(printed.getvalue())["rows"] == [
        {
            "row": 2,
            "number": 12,
            "title": "关于修复路灯的建议",
            "raisers": ["唐小溪", "苏映荷"],
            "raised_on": "2026-01-12",
            "unit": "交通运输局",
        }
    ]


def stored(suggestion):
    records = Record.objects.filter(source__startswith=f"suggestion:{suggestion.pk}:").order_by("mandate")
    own = Suggestion.objects.values().get(pk=suggestion.pk)
    return (
        {name: value for name, value in own.items() if name not in {"id", "case_ptr_id", "code", "number"}},
        list(suggestion.signers.values_list("mandate", "leads", "signed_at")),
        list(suggestion.handlings.values_list("department", "leads")),
        list(suggestion.steps.values_list("action", "at", "by", "words", "recording__deputy", "recording__action")),
        sorted(recordings_of(suggestion).values_list("action", "happened_on", "owner_name")),
        list(records.values_list("mandate", "kind", "day", "month", "title", "part", "origin", "state")),
        sorted(Todo.objects.filter(subject_id=suggestion.pk).values_list("kind", "department", "due_on"), key=str),
        set(CaseText.objects.get(case=suggestion).pairs.split()) - {str(suggestion.number)},
    )


@pytest.mark.slow
def test_a_namesake_is_accepted_as_the_roster_prints_them(people, clerk):
    deputy = people.deputy_mandate.deputy
    deputy.mark = "东山村村民（种粮）"
    deputy.save()
    confirm(
        clerk, upload(clerk, (*LAMPS[:4], deputy.distinct_name, *LAMPS[5:]), (*BUS[:3], deputy.distinct_name, *BUS[4:]))
    )
    assert Suggestion.objects.count() == 2


@pytest.mark.slow
def test_an_import_stores_what_the_single_steps_store(people, clerk):
    confirm(clerk, upload(clerk, LAMPS, accepted_on="2026-01-15", handed_over_on="2026-02-02"))
    imported = Suggestion.objects.get()
    by_hand = record_paper(
        mandate=people.deputy_mandate,
        by=recording(people.insider, on=RAISED),
        title=LAMPS[2],
        situation="",
        proposal="",
        wished="",
        others=[people.leader_mandate],
    )
    accept(suggestion=by_hand, by=recording(people.insider, on=date(2026, 1, 15)), series=SERIES, number=14)
    lead, *others = Department.objects.all()
    by = recording(people.insider, on=date(2026, 2, 2))
    assert stored(imported) == stored(hand_over(suggestion=by_hand, by=by, lead=lead, others=others))
    assert (imported.number, Todo.objects.filter(kind="suggestion.receive").count()) == (12, 2)


@pytest.mark.slow
def test_word_files_are_read_with_progress_and_kept_as_the_originals(clerk):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        text = ("关于修复路灯的建议", "联系电话：13900000001", "七盏路灯不亮。", "建议：", "请更换。")
        archive.writestr("建议/012.docx", word_file(*text))
        archive.writestr("会议须知.txt", "请准时到会。")
    waiting = upload(clerk, LAMPS, BUS, texts=SimpleUploadedFile("建议.zip", packed.getvalue()))
    assert '<progress value="0" max="2"' in waiting.text
    assert clerk.get(reverse("table_import", args=[TableImport.objects.get().pk])).context["errors"]
    read(Work(Job.objects.get(kind=READ_FILES)))
    preview = clerk.get(reverse("reading_suggestions"), follow=True)
    assert "“会议须知.txt”与各行都对不上" in preview.text
    assert "没有找到这件建议的文件" in preview.text
    confirm(clerk, preview)
    lamps = Suggestion.objects.get(number=12)
    assert (lamps.situation, lamps.proposal) == ("七盏路灯不亮。", "请更换。")
    assert Scan.objects.get().recording.target_id == lamps.pk
    assert not Intake.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("place", "value", "column", "reason"),
    [
        (1, "待定", "编号", "待定"),
        (1, 12, "编号", "第2行"),
        (4, "唐小西", "领衔代表", "唐小溪"),
        (3, "查无此人", "附议代表", "查无此人"),
        (5, "2026-12-27", "提出日期", "2026年12月27日"),
        (5, "2001-01-01", "领衔代表", "不在任"),
        (5, "", "提出日期", "缺少日期"),
    ],
)
def test_a_bad_row_is_named_and_nothing_is_saved(clerk, place, value, column, reason):
    preview = upload(clerk, LAMPS, (*BUS[:place], value, *BUS[place + 1 :]))
    ((row, named, why),) = preview.context["errors"]
    assert (row, named) == (3, column)
    assert reason in why
    clerk.post(preview.request["PATH_INFO"], {"confirm": preview.context["page"].digest})
    assert not Suggestion.objects.exists()
    assert not Department.objects.exists()


@pytest.mark.slow
def test_an_import_is_not_doubled_and_is_undone_until_somebody_works_with_it(people, clerk):
    confirm(clerk, upload(clerk, LAMPS, BUS, handed_over_on="2026-02-02"))
    undo = reverse("undo_table_import", args=[TableImport.objects.get().pk])
    assert "已有记录2件" in confirm(clerk, upload(clerk, LAMPS, BUS)).text
    assert Notice.objects.filter(user=people.deputy.user_id).count() == 1
    clerk.post(undo)
    assert not any(model.objects.exists() for model in (Suggestion, Department, Todo, Notice))
    assert not Record.objects.filter(state="verified").exists()
    assert (
        sign_in(people.deputy)
        .get(reverse("recording", args=[Recording.objects.filter(deputy=people.deputy.deputy_id)[0].code]))
        .status_code
        == 200
    )
    confirm(clerk, upload(clerk, LAMPS, BUS, handed_over_on="2026-02-02"))
    take_back(suggestion=Suggestion.objects.get(number=13), by=people.insider, reason="交错了")
    assert clerk.post(reverse("undo_table_import", args=[TableImport.objects.first().pk])).status_code == 409
    assert Suggestion.objects.count() == 2


def day_of(suggestion, step):
    return str(timezone.localdate(suggestion.steps.get(action=f"suggestion.{step}").at))


@pytest.mark.slow
def test_one_account_takes_a_session_to_its_ratings_each_step_on_its_day(people, clerk):
    confirm(clerk, upload(clerk, LAMPS, BUS))
    lamps, bus = Suggestion.objects.order_by("number")
    typed = {"recorded_on": "2026-02-02", f"day-{bus.pk}": "2026-02-09"}
    for line, _lead, _supporting in clerk.get(reverse("hand_over_meeting")).context["lines"]:
        typed |= {
            f"lead-{line.suggestion.pk}": line.department_id,
            f"help-{line.suggestion.pk}": line.supporting_id or "",
        }
    assert (
        'value="2026-02-02"'
        in clerk.get(clerk.post(reverse("hand_over_meeting"), typed).url.replace("hand-over", "receive")).text
    )
    assert [day_of(each, "hand_over") for each in (lamps, bus)] == ["2026-02-02", "2026-02-09"]
    assert [each.department.name for each in lamps.handlings.all()] == ["交通运输局", "供电所", "财政局"]

    ticked = {"recorded_on": "2026-02-03", f"{lamps.pk}-chosen": "on", f"{bus.pk}-chosen": "on"}
    (too_early,) = clerk.post(reverse("receive_several"), ticked).context["rows"]
    assert "2026年2月9日" in too_early.error
    clerk.post(reverse("receive_several"), {f"{bus.pk}-chosen": "on", f"{bus.pk}-day": "2026-02-09"})
    assert [day_of(each, "receive") for each in (lamps, bus)] == ["2026-02-03", "2026-02-09"]

    letter = {"text": "已更换。", "answer_class": "solved", "contact": "路平", "recorded_on": "2026-05-02"}
    clerk.post(reverse("answer_several"), {f"{lamps.pk}-{name}": value for name, value in letter.items()})
    table = workbook(
        ("识别码", "答复", "答复类别", "联系人和电话", "答复日期"), (bus.code, "暂难办理", "C", "文晓", "2026-05-10")
    )
    import_file(clerk, reverse("answer_by_table"), SimpleUploadedFile("答复.xlsx", table))
    assert [day_of(each, "answer") for each in (lamps, bus)] == ["2026-05-02", "2026-05-10"]
    assert [reply.department.name for reply in Reply.objects.all()] == ["交通运输局", "教育局"]

    typed = {"recorded_on": "2026-05-20"}
    for signer in Signer.objects.all():
        typed |= {f"{signer.pk}-process": "satisfied", f"{signer.pk}-result": "basically"}
    refused = clerk.post(reverse("rate_several"), typed | {f"{signer.pk}-result": "not"})
    assert (refused.status_code, Rating.objects.count()) == (422, 2)
    assert '<option value="not" selected>' in refused.text
    clerk.post(reverse("rate_several"), typed)
    assert {str(timezone.localdate(rating.made_at)) for rating in Rating.objects.all()} == {"2026-05-20"}
    assert list(Suggestion.objects.order_by("number").values_list("state", flat=True)) == ["solved", "closed"]


@pytest.mark.slow
def test_several_are_accepted_and_a_unit_acknowledges_its_own(people, clerk):
    with time_machine.travel("2026-01-12 09:00+08:00"):
        first, second = (submit(suggestion=make_suggestion(people.deputy), by=people.deputy) for _ in "12")
    typed = {"series": SERIES, "recorded_on": "2026-01-15", f"{first.pk}-number": 7, f"{second.pk}-number": 7}
    page = clerk.post(reverse("accept_several"), typed | {f"{first.pk}-chosen": "on", f"{second.pk}-chosen": "on"})
    assert [(row.key, bool(row.error)) for row in page.context["rows"]] == [(second.pk, True)]
    assert Suggestion.objects.values_list("number", "accepted_on").get(pk=first.pk) == (7, date(2026, 1, 15))
    roads, schools = make_department(people.insider), make_department(people.insider, "教育局", "文晓")
    hand_over(suggestion=first, by=people.insider, lead=roads.department)
    for unit, state in ((schools, "handed_over"), (roads, "handling")):
        sign_in(unit).post(reverse("receive_several"), {f"{first.pk}-chosen": "on"})
        assert Suggestion.objects.get(pk=first.pk).state == state


@pytest.mark.slow
def test_rules_entered_in_december_can_have_been_in_force_since_january(people, clerk):
    confirm(clerk, upload(clerk, BUS, handed_over_on="2026-02-02"))
    receive(suggestion=Suggestion.objects.get(), by=recording(people.insider, on=date(2026, 2, 3)))
    clerk.post(reverse("handling_rules"), {"preset": "shanghai"})
    assert Todo.objects.get(kind="suggestion.answer").due_on == date(2026, 5, 2)
    own = {"name": "本地办法", "basis": "第三条", "reply_months": 2, "since": "2026-01-01"}
    clerk.post(reverse("change_handling_rules"), own)
    assert Todo.objects.get(kind="suggestion.answer").due_on == date(2026, 4, 2)
    assert clerk.get(reverse("handling_rules")).context["rules"].name == "本地办法"


@pytest.mark.slow
def test_a_misspelt_unit_is_asked_about_once_and_remembered(people, clerk):
    make_department(people.insider)
    rows = [(n, n, f"第{n}件建议", "", "唐小溪", "2026.1.13", "交通运书局", "教育局、交通运书局") for n in (1, 2, 3)]
    preview = upload(clerk, *rows, handed_over_on="2026-02-01")
    misspelt, new = preview.context["page"].value_questions
    assert (misspelt.choices[0][0], "教育局" in new.label) == ("交通运输局", True)
    preview = clerk.post(preview.request["PATH_INFO"], {misspelt.key: "交通运输局"}, follow=True)
    assert [question.key for question in preview.context["page"].value_questions] == [new.key]
    confirm(clerk, preview)
    assert sorted(Department.objects.values_list("name", flat=True)) == ["交通运输局", "教育局"]
    assert Suggestion.objects.filter(handlings__leads=True, handlings__department__name="交通运输局").count() == 3
    assert not upload(clerk, (4, 4, *rows[0][2:])).context["page"].value_questions


@pytest.mark.slow
def test_a_long_list_is_saved_by_a_worker_unless_it_no_longer_fits(people, clerk, monkeypatch):
    monkeypatch.setattr(SuggestionsImporter, "at_once", 1)
    waiting = confirm(clerk, upload(clerk, LAMPS, BUS))
    address, jobs = waiting.request["PATH_INFO"], Job.objects.filter(kind="tables.save").order_by("pk")
    assert "正在保存表格" in waiting.text
    clerk.post(address, {"confirm": "twice"})
    make_department(people.insider)  # the preview said that this unit was new
    run(jobs.get().pk)
    preview = clerk.get(address)
    assert ("上次导入没有保存任何内容" in preview.text, Suggestion.objects.count()) == (True, 0)
    confirm(clerk, preview)
    assert "hx-get" in clerk.get(address, headers={"HX-Request": "true"}).text
    run(jobs.last().pk)
    assert clerk.get(address, headers={"HX-Request": "true"})["HX-Refresh"] == "true"
    assert ("撤销导入" in clerk.get(address).text, Suggestion.objects.count()) == (True, 2)
    confirm(clerk, upload(clerk, (3, 14, *BUS[2:])))
    assert (jobs.count(), Suggestion.objects.count()) == (2, 3)


@pytest.mark.slow
@pytest.mark.parametrize(("written", "signers"), [("苏映荷等3人", 3), ("苏映荷等", None), ("苏映荷", 1)])
def test_a_lead_with_unnamed_others_did_not_propose_alone(clerk, written, signers):
    confirm(clerk, upload(clerk, (*BUS[:4], written, *BUS[5:])))
    assert Suggestion.objects.filter(JOINTLY).exists() == (signers != 1)
    told = {Suggestion.objects.get().pk: {}}
    particulars._add_signers(told)
    assert [values["signer_count"] for values in told.values()] == [signers]


@pytest.mark.slow
def test_the_office_states_the_day_of_a_receipt(people, clerk):
    confirm(clerk, upload(clerk, BUS, handed_over_on="2026-02-02"))
    page = reverse("receive_several")
    assert not clerk.get(page).context["form"]["recorded_on"].value()
    chosen = {f"{Suggestion.objects.get().pk}-chosen": "on"}
    assert "请填写签收日期" in clerk.post(page, chosen | {"recorded_on": ""}).text
    assert Suggestion.objects.get().state == "handed_over"
    clerk.post(page, chosen | {"recorded_on": "2026-02-03"})
    assert Suggestion.objects.get().state == "handling"


@pytest.mark.slow
@pytest.mark.parametrize("several", [False, True])
@pytest.mark.parametrize(("received_on", "is_told"), [(date(2026, 12, 26), True), (date(2026, 5, 2), False)])
def test_a_reply_dated_before_its_receipt_is_saved_and_pointed_out(people, clerk, several, received_on, is_told):
    confirm(clerk, upload(clerk, BUS, handed_over_on="2026-02-02"))
    bus = receive(suggestion=Suggestion.objects.get(), by=recording(people.insider, on=received_on))
    letter = {"text": "已增加。", "answer_class": "solved", "contact": "文晓", "recorded_on": "2026-05-02"}
    page = reverse("answer_several") if several else reverse("move_suggestion", args=[bus.code, "answer"])
    sent = {f"{bus.pk}-{name}": value for name, value in letter.items()} if several else letter
    assert ("答复日期早于签收日期" in clerk.post(page, sent, follow=True).text) == is_told
    assert Reply.objects.count() == 1


@pytest.mark.slow
def test_the_preview_of_replies_points_out_one_dated_before_its_receipt(people, clerk):
    confirm(clerk, upload(clerk, BUS, handed_over_on="2026-02-02"))
    bus = receive(suggestion=Suggestion.objects.get(), by=recording(people.insider, on=date(2026, 12, 26)))
    head = ("识别码", "答复", "答复类别", "联系人和电话", "答复日期")
    sent = SimpleUploadedFile("答复.xlsx", workbook(head, (bus.code, "暂难办理", "C", "文晓", "2026-05-10")))
    assert "答复日期早于签收日期" in clerk.post(reverse("answer_by_table"), {"file": sent}, follow=True).text


def test_a_list_that_comes_again_tells_its_session(clerk):
    confirm(clerk, upload(clerk, LAMPS, BUS))
    confirm(clerk, upload(clerk, (*LAMPS[:2], "关于架桥的建议", *LAMPS[3:]), series="闭会期间"))
    corrected = (*BUS[:2], "关于增开校车的建议", *BUS[3:])
    assert f"会次：{SERIES}。" in upload(clerk, LAMPS, corrected, series="").text
    Suggestion.objects.filter(number=13).update(series=f"{SERIES}闭会期间")
    assert f"会次：{SERIES}。" in upload(clerk, LAMPS, BUS, series="").text


def test_the_session_is_asked_for_where_the_list_does_not_tell_it(clerk):
    confirm(clerk, upload(clerk, LAMPS))
    confirm(clerk, upload(clerk, BUS, series="十五届人大四次会议"))
    new = [(number, number, f"关于修{number}号路的建议", *BUS[3:]) for number in (20, 21)]
    of_another_year = (*LAMPS[:5], "2025年1月12日", *LAMPS[6:])
    for rows in (new, [LAMPS, *new], [LAMPS, BUS], [of_another_year]):
        assert "请填写会次" in upload(clerk, *rows, series="").context["form"].errors["series"][0]
    assert not Intake.objects.exists()


@pytest.mark.parametrize(
    ("title", "words"),
    [
        ("镇第十五届人民代表大会第三次会议建议目录", "会次：镇十五届三次会议。"),
        ("镇十五届人大四次会议建议目录", "会次：十五届人大四次会议。"),
        ("镇十五届人大三次会议闭会期间建议目录", "请填写会次"),
    ],
)
def test_a_new_list_s_title_tells_its_session(clerk, title, words):
    confirm(clerk, upload(clerk, LAMPS, series="镇十五届三次会议"))
    assert words in upload(clerk, series="", file=SimpleUploadedFile("目录.xlsx", workbook((title,), HEAD, BUS))).text
