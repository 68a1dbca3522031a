"""A corrected list of suggestions changes what differs, and leaves alone what was recorded by hand."""

from datetime import date

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.cases.models import Promise, Step
from evaluation.base.core.models import Recording, Scan
from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Department
from evaluation.work.duty.models import Record
from evaluation.work.suggestion.actions import departments, office, taking_back
from evaluation.work.suggestion.figures.yearly import IN_TIME
from evaluation.work.suggestion.importers import SuggestionsImporter
from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from tests.evaluation.work.suggestion.test_intake import word_file
from tests.factories import make_department
from tests.people import sign_in
from tests.replacing import Preview, undo
from tests.tables import csv_of
from workflows.jobs.run import run_due

pytestmark = pytest.mark.slow
HEAD = ("编号", "案由", "领衔代表", "承办单位")
LAMPS, BUS = (1, "关于修复路灯的建议", "唐小溪", "交通运输局"), (2, "关于增加校车的建议", "苏映荷", "教育局")
CANAL = (3, "关于疏通水渠的建议", "温向阳", "水利局")
SESSION = {"series": "三次会议", "raised_on": "2026-01-12"}
CHAIR = "主任会议或者主席团"


@pytest.fixture
def clerk(people):
    with time_machine.travel("2026-12-01 09:00+08:00"):
        yield sign_in(people.insider)


def upload(clerk, *rows, head=HEAD, **sent):
    return Preview(clerk, reverse("import_suggestions"), [head, *rows], "file", **SESSION | sent)


def titles():
    return list(Suggestion.objects.order_by("number").values_list("title", flat=True))


def test_a_suggestion_that_has_gone_on_is_corrected_but_not_deleted(people, clerk):
    upload(clerk, LAMPS, BUS, CANAL).add()
    for suggestion in Suggestion.objects.filter(number__lt=3):
        office.name_key(suggestion=suggestion, by=people.insider, supervision="chair", supervisor="何清")
    preview = upload(clerk, (1, "关于路灯的建议", *LAMPS[2:]))
    assert preview.changes == [("删除", "第3号"), ("修改", "第1号"), ("保持不变", "第2号")]
    assert clerk.get(preview.url).text.partition('id="changes"')[2].partition("</th>")[0].endswith(">编号")
    preview.replace()
    assert titles() == ["关于路灯的建议", BUS[1]]


def test_another_session_s_list_is_not_offered(clerk):
    upload(clerk, LAMPS).add()
    assert upload(clerk, LAMPS, series="四次会议").page.addition.repeats.count == 0


def test_a_session_in_other_words_does_not_double_its_list(clerk):
    upload(clerk, LAMPS).add()
    assert '<option value="三次会议">' in clerk.get(reverse("import_suggestions")).text
    (error,) = upload(clerk, LAMPS, BUS, series="第三次会议").page.reading.errors
    assert "“三次会议”" in error.facts["reason"]
    assert not upload(clerk, LAMPS, series="四次会议", raised_on="2025-01-12").page.reading.errors


def test_a_renumbered_suggestion_keeps_its_text_its_file_and_its_assignment(clerk):
    texts = [SimpleUploadedFile("2.docx", word_file("校车不够。"))]
    sent = {"file": SimpleUploadedFile("表.csv", csv_of(HEAD, LAMPS, BUS)), "texts": texts}
    reading = clerk.post(reverse("import_suggestions"), sent | SESSION | {"handed_over_on": "2026-02-02"})
    run_due()
    preview = clerk.get(reading.url, follow=True)
    clerk.post(preview.request["PATH_INFO"], {"confirm": preview.context["page"].digest})
    done = upload(clerk, (1, *BUS[1:])).replace()
    assert list(Suggestion.objects.values_list("number", "situation", "state")) == [(1, "校车不够。", "handed_over")]
    assert Scan.objects.get().recording.target_id == Suggestion.objects.get().pk
    assert (undo(clerk, done), titles()) == (302, [LAMPS[1], BUS[1]])
    with Scan.objects.get().file.open() as file:
        assert file.read(2) == b"PK"


def test_an_overview_adds_a_reply_to_the_same_suggestion_and_its_correction_changes_it(clerk):
    upload(clerk, LAMPS, BUS, handed_over_on="2026-02-02").add()
    codes, head = set(Suggestion.objects.values_list("code", flat=True)), (*HEAD, "答复日期", "答复内容")
    upload(clerk, (*LAMPS, "2026-04-01", "已修"), BUS, head=head).replace()
    assert set(Suggestion.objects.values_list("code", flat=True)) == codes
    assert upload(clerk, BUS).changes == [("保持不变", "第1号")]
    done = upload(clerk, (*LAMPS, "2026-04-01", "已全部修复"), BUS, head=head).replace()
    assert Reply.objects.get().text == "已全部修复"
    assert (undo(clerk, done), Reply.objects.get().text) == (302, "已修")


@pytest.mark.parametrize(("head", "row", "series"), [(HEAD[:2], LAMPS[:2], ""), (HEAD[:1], LAMPS[:1], "三次会议")])
def test_a_handling_list_needs_only_what_identifies_its_suggestions(clerk, head, row, series):
    upload(clerk, LAMPS, BUS, handed_over_on="2026-02-02").add()
    head, row = (*head, "答复日期", "答复内容"), (*row, "2026-04-01", "已修")
    upload(clerk, row, head=head, series=series, raised_on="").add()
    assert (Reply.objects.get().suggestion.title, titles()) == (LAMPS[1], [LAMPS[1], BUS[1]])


def test_a_list_that_is_added_corrects_only_what_it_states_and_is_undone_first(clerk):
    first = upload(clerk, LAMPS, BUS, handed_over_on="2026-02-02").add()
    before = everything()
    preview = upload(clerk, (1, "市政局"), (2, ""), head=("编号", "承办单位"), handed_over_on="2026-03-01")
    (row,) = preview.page.overwritten
    assert [[text for text, differs in cells if differs] for cells in (row.before, row.after)] == [
        [LAMPS[3]],
        ["市政局"],
    ]
    done = preview.add()
    assert (sorted(units()), titles()) == (["市政局", BUS[3]], [LAMPS[1], BUS[1]])
    assert (undo(clerk, first), undo(clerk, done), everything()) == (409, 302, before)


def test_a_worker_replaces_a_long_list(clerk, monkeypatch):
    upload(clerk, LAMPS, BUS, CANAL).add()
    monkeypatch.setattr(SuggestionsImporter, "at_once", 1)
    upload(clerk, LAMPS, BUS).replace()
    run_due()
    assert titles() == [LAMPS[1], BUS[1]]


def test_a_similar_unit_can_be_declared_another_and_is_not_asked_about_again(people, clerk):
    make_department(people.insider, "区民政局")
    preview = upload(clerk, (*LAMPS[:3], "区财政局"), handed_over_on="2026-02-02").answer("不是，是另一个单位")
    assert not preview.page.value_questions
    preview.add()
    assert set(Department.objects.values_list("name", flat=True)) == {"区民政局", "区财政局"}


@pytest.mark.parametrize("is_known", [False, True])
def test_key_suggestions_are_read_credited_and_undone(clerk, is_known):
    if is_known:
        upload(clerk, LAMPS, BUS).add()
    preview = upload(clerk, (*LAMPS, "是", "何清"), (*BUS, "", ""), head=(*HEAD, "是否重点建议", "督办领导"))
    done = preview.answer(CHAIR).add()
    marks = Suggestion.objects.order_by("number").values_list("supervision", "supervisor")
    credited = Record.objects.filter(kind="key_suggestion", state="verified")
    assert (list(marks), credited.count()) == ([("chair", "何清"), ("", "")], 1)
    assert (undo(clerk, done), credited.count(), marks.exclude(supervision="").count()) == (302, 0, 0)


def test_a_corrected_suggestion_keeps_its_address_and_its_signers_records(people, clerk):
    def identities():
        return sorted(Suggestion.objects.values_list("pk", "code"))

    def credited():
        return list(Record.objects.filter(state="verified").order_by("pk").values_list("pk", "title"))

    upload(clerk, LAMPS, BUS, CANAL).add()
    before, records = identities(), credited()
    rows = (1, "修灯", *LAMPS[2:]), (3, *BUS[1:]), (2, CANAL[1], "唐小溪", CANAL[3])
    done = upload(clerk, *rows).replace()
    assert (identities(), credited()[:2]) == (before, [(records[0][0], "修灯"), records[1]])
    assert Suggestion.objects.get(code=before[1][1]).title == BUS[1]
    assert (undo(clerk, done), identities(), credited()) == (302, before, records)
    upload(clerk, *rows).replace()
    assert (identities(), len(credited())) == (before, 3)


def test_another_suggestion_under_a_freed_number_takes_nothing_over(clerk):
    upload(clerk, LAMPS).add()
    code = Suggestion.objects.get().code
    upload(clerk, (1, "校车太少", *BUS[2:])).replace()
    assert Suggestion.objects.get().code != code


def overview(clerk, *outcome, row=LAMPS):
    head = (*HEAD, "答复日期", "办理结果", "代表意见", "完成时限")
    return upload(clerk, (*row, *outcome), head=head, handed_over_on="2026-02-02")


def rounds():
    return list(Reply.objects.values_list("letter", flat=True)), list(Rating.objects.values_list("result", flat=True))


UNSATISFIED, SATISFIED = ("2026-04-01", "B", "不满意", "2027-03-01"), ("2026-09-20", "A", "满意")
BOTH = (["B", "A"], ["not", "satisfied"])


@pytest.mark.parametrize(("way", "title"), [("add", LAMPS[1]), ("replace", LAMPS[1]), ("replace", "关于修路灯的建议")])
def test_a_later_reply_after_an_unsatisfied_rating_is_a_second_one(clerk, way, title):
    overview(clerk, *UNSATISFIED).add()
    done = getattr(overview(clerk, *SATISFIED, row=(1, title, *LAMPS[2:])), way)()
    assert (rounds(), Suggestion.objects.get().state, Promise.objects.get().outcome) == (BOTH, "solved", "replaced")
    assert not Reply.objects.exclude(IN_TIME).exists()
    assert Step.objects.filter(action="suggestion.handle_again").count() == 1
    corrected = overview(clerk, *SATISFIED, row=(1, title, "苏映荷", LAMPS[3])).replace()
    assert (rounds(), undo(clerk, corrected), undo(clerk, done)) == (BOTH, 302, 302)
    assert (rounds(), Promise.objects.get().outcome) == ((["B"], ["not"]), "open")
    assert Suggestion.objects.get().state == "not_satisfied"


@pytest.mark.parametrize(("answer", "count"), [("再次答复", 2), ("更正答复日期", 1)])
def test_a_later_day_that_is_still_rated_unsatisfied_is_asked_about_before_either_way_of_saving(clerk, answer, count):
    overview(clerk, *UNSATISFIED).add()
    preview = overview(clerk, "2026-04-11", *UNSATISFIED[1:])
    assert not preview.page.can_add
    assert not preview.replacing().page.replacement.is_ready
    preview.answer(answer).replace()
    assert rounds() == (["B"] * count, ["not"] * count)


def test_an_imported_second_reply_can_be_taken_back_step_by_step_and_sent_again(people, clerk):
    overview(clerk, *UNSATISFIED).add()
    overview(clerk, *SATISFIED).add()
    for _step in ("rating", "reply"):
        taking_back.take_back_step(suggestion=Suggestion.objects.get(), by=people.insider, reason="看错了行")
    assert (rounds(), Promise.objects.get().outcome) == ((["B"], ["not"]), "open")
    overview(clerk, *SATISFIED).add()
    assert rounds() == BOTH


WHOLE = {
    "编号": 1,
    "案由": LAMPS[1],
    "领衔代表": "唐小溪",
    "联名代表": "苏映荷",
    "承办单位": "交通运输局",
    "交办日期": "2026-02-02",
    "答复日期": "2026-04-01",
    "办理结果": "A",
    "答复内容": "已修",
    "完成时限": "",
    "代表意见": "满意",
}
UNANSWERED = dict.fromkeys(("答复日期", "办理结果", "答复内容", "代表意见"), "")


def send(clerk, cells=None, **sent):
    return upload(clerk, tuple((WHOLE | (cells or {})).values()), head=tuple(WHOLE), **sent)


def receive(people):
    departments.receive(suggestion=Suggestion.objects.get(), by=recording(people.insider, on=date(2026, 2, 3)))


def entries():
    return dict(Step.objects.values_list("action", "recording"))


def credited():
    return set(Record.objects.filter(state="verified").values_list("mandate__deputy__name", "part", "title"))


def everything():
    tables = (Suggestion, Signer, Handling, Reply, Rating, Promise, Step)
    rows = [list(table.objects.order_by("pk").values()) for table in tables]
    for row in (row for table in rows for row in table):  # a kept copy has milliseconds
        row |= {key: row[key].replace(microsecond=0) for key in ("at", "made_at") if key in row}
    return rows, credited(), set(Recording.objects.filter(withdrawn_at=None))


@pytest.mark.parametrize(
    "cells", [{"案由": "请把灯修好"}, {"联名代表": "温向阳"}, {"领衔代表": "苏映荷", "联名代表": "唐小溪"}]
)
def test_title_and_names_are_corrected_and_the_reply_is_added_after_a_step_by_hand(people, clerk, cells):
    send(clerk, UNANSWERED).add()
    receive(people)
    before, receipt, row = everything(), entries()["suggestion.receive"], WHOLE | cells
    preview = send(clerk, cells)
    assert preview.changes == [("修改", "第1号")]
    done = preview.replace()
    assert (titles(), Suggestion.objects.get().state, "修改1条" in done.summary) == ([row["案由"]], "solved", True)
    assert credited() == {(row["领衔代表"], "lead", row["案由"]), (row["联名代表"], "co_signer", row["案由"])}
    assert entries()["suggestion.receive"] == receipt
    assert not send(clerk, cells).changes
    assert (undo(clerk, done), everything()) == (302, before)


def units():
    return list(Handling.objects.values_list("department__name", flat=True))


@pytest.mark.parametrize(("cells", "state"), [(UNANSWERED, "handed_over"), ({}, "solved")])
@pytest.mark.parametrize("assigned_on", ["2026-02-02", ""])
def test_another_unit_after_the_receipt_recalls_and_reassigns(people, clerk, cells, state, assigned_on):
    send(clerk, UNANSWERED | {"交办日期": assigned_on}).add()
    if not assigned_on:
        by, lead = recording(people.insider, on=date(2026, 2, 2)), Department.objects.get()
        office.hand_over(suggestion=Suggestion.objects.get(), by=by, lead=lead)
    receive(people)
    before, cells = everything(), cells | {"承办单位": "教育局", "交办日期": assigned_on}
    preview = send(clerk, cells)
    assert preview.changes == [("修改", "第1号")]
    assert "从交通运输局收回，改交教育局" in str(preview.page.changes.rows[0].after)
    done = preview.replace()
    steps = [name.partition(".")[2] for name in Step.objects.values_list("action", flat=True)]
    assert (units(), Suggestion.objects.get().state) == (["教育局"], state)
    assert steps[3:7] == ["hand_over", "receive", "take_back", "hand_over"]
    assert not send(clerk, cells).changes
    assert (undo(clerk, done), everything()) == (302, before)


def test_a_list_does_not_undo_a_reassignment_by_hand(people, clerk):
    send(clerk, UNANSWERED).add()
    office.take_back(suggestion=Suggestion.objects.get(), by=people.insider, reason="不属其职责")
    lead = make_department(people.insider, "市政局").department
    office.hand_over(suggestion=Suggestion.objects.get(), by=people.insider, lead=lead)
    assert send(clerk, UNANSWERED).changes == [("保持不变", "第1号")]


def test_the_unit_that_has_replied_stays_and_the_rest_of_the_row_is_saved(people, clerk):
    send(clerk, UNANSWERED).add()
    receive(people)
    send(clerk).replace()
    preview = send(clerk, {"承办单位": "教育局", "案由": "请把灯修好"})
    assert preview.changes == [("修改", "第1号"), ("保持不变", "第1号")]
    assert preview.page.changes.rows[1].after == [("教育局", True)]
    assert "已答复，承办单位不变" in str(preview.page.changes.rows[1])
    assert "修改1条" in preview.replace().summary
    assert (units(), Reply.objects.get().department.name) == (["交通运输局"], "交通运输局")


@pytest.mark.parametrize(
    ("cells", "steps", "state"),
    [
        ({"案由": "关于修路灯的建议"}, set(), "solved"),
        ({"联名代表": "温向阳"}, {"sign"}, "solved"),
        ({"联名代表": "苏映荷、温向阳"}, set(), "solved"),
        ({"领衔代表": "温向阳"}, {"submit", "rate"}, "solved"),
        ({"交办日期": "2026-02-05"}, {"hand_over"}, "solved"),
        ({"承办单位": "市政局"}, {"hand_over", "answer"}, "solved"),
        ({"答复内容": "已全部修复"}, {"answer"}, "solved"),
        ({"办理结果": "B", "完成时限": "2027-03-01"}, {"answer"}, "promised"),
        ({"答复日期": "2026-04-03"}, {"answer", "rate", "close_rating"}, "solved"),
        ({"代表意见": "不满意"}, {"rate"}, "not_satisfied"),
    ],
)
def test_only_the_steps_that_differ_are_recorded_anew(clerk, cells, steps, state):
    send(clerk).add()
    before, recorded = everything(), entries()
    done = send(clerk, cells).replace()
    assert {name.partition(".")[2] for name, entry in entries().items() if entry != recorded[name]} == steps
    assert (Suggestion.objects.get().state, send(clerk, cells).changes) == (state, [])
    assert (undo(clerk, done), everything()) == (302, before)


def test_the_corrected_day_of_a_second_reply_leaves_the_first_round_alone(clerk):
    overview(clerk, *UNSATISFIED).add()
    first = list(Step.objects.values())
    overview(clerk, *SATISFIED).replace()
    overview(clerk, "2026-09-22", *SATISFIED[1:]).replace()
    assert list(Step.objects.values())[: len(first)] == first
    assert {step.at.day for step in Step.objects.all()[len(first) :]} == {22}
    assert overview(clerk, *UNSATISFIED).changes == [("保持不变", "第1号")]


def test_a_list_adds_the_assignment_and_the_reply_at_once(clerk):
    send(clerk, UNANSWERED | {"交办日期": ""}).add()
    before = everything()
    done = send(clerk).replace()
    assert Suggestion.objects.get().state == "solved"
    assert send(clerk, {"交办日期": "2026-02-05"}).changes == [("修改", "第1号")]
    assert (undo(clerk, done), everything()) == (302, before)


def test_a_corrected_day_out_of_order_is_refused(clerk):
    send(clerk).add()
    assert not send(clerk, {"交办日期": "2026-04-02"}).replacing().page.replacement.is_ready
    assert not send(clerk, raised_on="2026-02-03").replacing().page.replacement.is_ready


def test_a_correction_is_not_undone_under_a_later_step(people, clerk):
    send(clerk, UNANSWERED).add()
    done = send(clerk, UNANSWERED | {"联名代表": "温向阳"}).replace()
    receive(people)
    undo(clerk, done)
    assert (Suggestion.objects.get().state, Signer.objects.last().mandate.deputy.name) == ("handling", "温向阳")


def test_no_row_takes_the_number_of_a_suggestion_that_stays(people, clerk):
    upload(clerk, LAMPS, BUS).add()
    office.name_key(suggestion=Suggestion.objects.get(number=1), by=people.insider, supervision="chair", supervisor="")
    assert not upload(clerk, (1, *BUS[1:])).replacing().page.replacement.is_ready


@pytest.mark.parametrize("way", ["add", "replace"])
@pytest.mark.parametrize("first", [("满意", ""), ("满意", "2027-03-01"), ("", "")])
def test_what_was_planned_and_is_solved_later_keeps_its_punctual_reply(people, clerk, way, first):
    overview(clerk, "2026-04-01", "B", *first).add()
    before = Suggestion.objects.get().state, rounds()
    done = getattr(overview(clerk, *SATISFIED).answer("再次答复"), way)()
    assert (rounds()[0], Suggestion.objects.get().state) == (["B", "A"], "solved")
    assert not Reply.objects.exclude(IN_TIME).exists()
    assert list(Promise.objects.values_list("outcome", flat=True)) == ["kept"] * bool(first[1])
    if way == "replace":
        undo(clerk, done)
    for _step in ("rating", "reply") if way == "add" else ():
        taking_back.take_back_step(suggestion=Suggestion.objects.get(), by=people.insider, reason="看错了行")
    assert (Suggestion.objects.get().state, rounds()) == before


def test_a_later_reply_of_the_same_category_is_asked_about_by_its_number(clerk):
    overview(clerk, "2026-04-01", "B", "满意").add()
    preview = overview(clerk, "2026-11-01", "B", "满意")
    assert ["1号" in question.label for question in preview.page.value_questions] == [True]
    assert "11月1日" in str(preview.replacing().answer("再次答复").page.changes.rows[0].after)
    assert "4月1日" in str(preview.page.changes.rows[0].before)
    preview.replace()
    assert rounds()[0] == ["B", "B"]
