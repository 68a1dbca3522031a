"""A corrected list of suggestions replaces the earlier one, as far as their handling has not gone on."""

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.cases.models import Promise, Step
from evaluation.core.models import Scan
from evaluation.duty.models import Record
from evaluation.roster.models import Department
from evaluation.suggestion import actions
from evaluation.suggestion.figures.yearly import IN_TIME
from evaluation.suggestion.importers import SuggestionsImporter
from evaluation.suggestion.models import Rating, Reply, Suggestion
from tests.evaluation.suggestion.test_intake import word_file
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


def test_a_suggestion_that_has_gone_on_is_neither_deleted_nor_changed(people, clerk):
    upload(clerk, LAMPS, BUS, CANAL).add()
    for suggestion in Suggestion.objects.filter(number__lt=3):
        actions.name_key(suggestion=suggestion, by=people.insider, supervision="chair", supervisor="何清")
    preview = upload(clerk, (1, "关于路灯的建议", *LAMPS[2:]))
    assert preview.changes == [("删除", "第3号"), ("保持不变", "第1号"), ("保持不变", "第2号")]
    preview.replace()
    assert titles() == [LAMPS[1], BUS[1]]


def test_another_session_s_list_is_not_offered(clerk):
    upload(clerk, LAMPS).add()
    assert upload(clerk, LAMPS, series="四次会议").page.replacement is None


def test_a_renumbered_suggestion_keeps_its_text_its_file_and_its_assignment(clerk):
    texts = [SimpleUploadedFile("2.docx", word_file("校车不够。"))]
    sent = {"file": SimpleUploadedFile("表.csv", csv_of(HEAD, LAMPS, BUS)), "texts": texts, "preview": "yes"}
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
    assert (preview.page.can_add, preview.page.replacement.is_ready) == (False, False)
    preview.answer(answer).replace()
    assert rounds() == (["B"] * count, ["not"] * count)


def test_an_imported_second_reply_can_be_taken_back_step_by_step_and_sent_again(people, clerk):
    overview(clerk, *UNSATISFIED).add()
    overview(clerk, *SATISFIED).add()
    for _step in ("rating", "reply"):
        actions.take_back_step(suggestion=Suggestion.objects.get(), by=people.insider, reason="看错了行")
    assert (rounds(), Promise.objects.get().outcome) == ((["B"], ["not"]), "open")
    overview(clerk, *SATISFIED).add()
    assert rounds() == BOTH
