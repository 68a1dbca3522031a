"""The questionnaire is handed out, and its exports are read as they come."""

import json
import re
from datetime import date, datetime, timedelta
from io import StringIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, TableImport
from evaluation.base.table_reader.sheets import open_file
from evaluation.cycle.opinion.models import Opinion
from tests.factories import make_assessment, make_plan
from tests.replacing import confirm
from tests.table_habits import xlsx
from workflows.jobs.runners.pruning import delete_what_is_over

pytestmark = pytest.mark.slow
QUESTIONS = ["1、您要对哪位代表提意见？", "2、您的意见或建议：", "3、您所在的村（社区）："]
ANSWERS = [
    ["唐小溪", "希望多来走走。\n三组也要来", "东岭村"],
    ["唐小溪┋苏映荷", "一年没见来过村里。", "(空)"],
    ["不针对某位代表", "路灯坏了半年。", "西河村"],
    ["苏映荷", "(空)", "(空)"],
    ["(跳过)", "(跳过)", "(跳过)"],
]
SAVED = [
    ("唐小溪", "希望多来走走。\n三组也要来", "东岭村"),
    ("唐小溪", "一年没见来过村里。", ""),
    ("苏映荷", "一年没见来过村里。", ""),
    (None, "路灯坏了半年。", "西河村"),
]
TRACES = re.compile(r"192\.0\.2|山间清风|19:47|来自IP|昵称|64秒")


def wenjuanxing(answers, questions=QUESTIONS, at="2026/11/12 19:47:21", first=1):
    head = ["序号", "提交答卷时间", "所用时间", "来源", "来源详情", "来自IP", "微信昵称", *questions]
    traces = [at, "64秒", "微信", "山间清风", "192.0.2.17(某省-某市)", "山间清风"]
    return xlsx([head, *([number, *traces, *answer] for number, answer in enumerate(answers, first))])


def tencent(whom, choices, encoding="utf-8-sig"):
    lines = [f"编号,开始答题时间,结束答题时间,答题时长,昵称,{whom},2.您的意见或建议,3.您所在的村（社区）,4.您的昵称"]
    for number, (chosen, (_whom, text, village)) in enumerate(zip(choices, ANSWERS, strict=False), 1):
        times = "2026/11/11 23:59,2026/11/12 19:47,64"
        lines.append(f'{number},{times},山间清风,{chosen},"{text}",{village.replace("(空)", "")},山间清风')
    return "\r\n".join(lines).encode(encoding)


CODED = [[*ticks, *answer[1:]] for ticks, answer in zip([(1, 0, 0), (1, 1, 0), (0, 0, 1)], ANSWERS, strict=False)]
EXPORTS = {
    "as text": lambda: wenjuanxing(ANSWERS),
    "saved again in WPS": lambda: wenjuanxing(ANSWERS, at=datetime.fromisoformat("2026-11-12 19:47:21")),
    "without numbers": lambda: wenjuanxing(ANSWERS, [question[2:] for question in QUESTIONS]),
    "coded": lambda: wenjuanxing(
        [*CODED, [-3, -3, -3, -3, -2]], [f"{QUESTIONS[0]}(唐小溪)", "1、(苏映荷)", "1 (不针对某位代表)", *QUESTIONS[1:]]
    ),
    "lettered": lambda: tencent("1.您要对哪位代表提意见？", ["A.唐小溪", '"A.唐小溪,B.苏映荷"', "C.不针对某位代表"]),
    "a column for each choice": lambda: tencent(
        ",".join(f"1.您要对哪位代表提意见？:{choice}" for choice in ("唐小溪", "苏映荷", "不针对某位代表")),
        ["A.唐小溪,,", "A.唐小溪,B.苏映荷,C.不针对某位代表", ",,C.不针对某位代表"],
        "gb18030",
    ),
}


@pytest.fixture
def plan(people):
    plan = make_plan(people.town, channels=["visit"])
    for mandate in (people.deputy_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    return plan


@pytest.fixture
def clerk(plan, people, signed_in):
    return signed_in(people.insider)


def upload(browser, data):
    return browser.post(reverse("import_opinions"), {"file": SimpleUploadedFile("答卷.xlsx", data)}).url


def saved():
    return [(row.assessment and row.assessment.subject.name, row.text, row.place) for row in Opinion.objects.all()]


@pytest.mark.parametrize("export", EXPORTS)
def test_an_export_is_saved_with_one_press_and_nothing_of_the_voter_is_stored(export, clerk, plan):
    preview = upload(clerk, EXPORTS[export]())
    assert not TRACES.search(str(open_file(bytes(TableImport.objects.get().data))))
    shown = clerk.get(preview)
    assert not TRACES.search(shown.text.replace("IP地址、昵称", ""))
    assert shown.context["page"].reading.findings.all == []
    assert confirm(clerk, preview).url == reverse("opinion_sheet", args=[plan.code])
    assert saved() == SAVED
    opinions = Opinion.objects.all()
    assert {(row.channel, row.heard_on, row.nature) for row in opinions} == {
        ("survey", date(2026, 11, 12), "undecided")
    }
    assert opinions[1].joint_code == opinions[2].joint_code != ""
    done = TableImport.objects.get()
    assert (bytes(done.data), re.findall(r"\d+", done.summary)) == (b"", ["3", "0"])


def test_the_export_of_our_questionnaire_tells_namesakes_apart_without_their_marks(clerk, plan):
    for about, mark in zip(plan.assessments.all(), ("某小学教师", "某厂会计"), strict=True):
        Deputy.objects.filter(pk=about.mandate.deputy_id).update(name="王建国", mark=mark)
    for text in clerk.get(reverse("opinion_survey", args=[plan.code])).context["texts"].values():
        assert "某小学教师" not in text
        _title, whom, what, where = re.sub(r"\[.*\]", "", text).split("\n\n")
        question, *choices = whom.splitlines()
        answers = [[choice, "路不平", "东岭村"] for choice in choices]
        confirm(clerk, upload(clerk, wenjuanxing(answers, [question, what, where])))
        assert saved() == [(name, "路不平", "东岭村") for name in ("王建国（某小学教师）", "王建国（某厂会计）", None)]


@pytest.mark.parametrize("first", [1, 101])
def test_a_later_export_adds_only_its_new_answers_whatever_became_of_the_old(first, clerk, plan, people, signed_in):
    confirm(clerk, upload(clerk, wenjuanxing(ANSWERS)))
    Opinion.objects.update(
        text="改写", place="别村", heard_on=date(2026, 11, 1), in_plan=None, assessment=plan.assessments.last()
    )
    collector = signed_in(people.collector)
    preview = upload(collector, wenjuanxing([*ANSWERS, ANSWERS[2], ["唐小溪", "水压低", ""]], first=first))
    assert 'name="instead"' not in collector.get(preview).text
    confirm(collector, preview)
    assert saved()[4:] == [SAVED[3], ("唐小溪", "水压低", "")]
    assert re.findall(r"\d+", TableImport.objects.first().summary) == ["2", "3"]


def test_the_answers_of_an_undone_import_can_come_again(clerk):
    confirm(clerk, upload(clerk, wenjuanxing(ANSWERS)))
    undoing = reverse("table_import", args=[TableImport.objects.get().pk])
    assert undoing in clerk.get(reverse("import_opinions")).text
    clerk.post(reverse("undo_table_import", args=[TableImport.objects.get().pk]))
    assert saved() == []
    confirm(clerk, upload(clerk, wenjuanxing(ANSWERS)))
    assert saved() == SAVED


def test_a_name_that_is_not_on_the_plan_is_asked_about_once(clerk):
    export = wenjuanxing([[name, f"意见{at}", ""] for at, name in enumerate(("唐小西", "唐小西", "周书记", 2))])
    preview = upload(clerk, export)
    page = clerk.get(preview).context["page"]
    questions = page.value_questions
    assert (page.can_add, [question.proposed for question in questions]) == (False, ["", "", ""])
    assert [word for word, _label in questions[0].choices] == ["唐小溪", "苏映荷", "不针对某位代表"]
    meant = ("唐小溪", "不针对某位代表", "苏映荷")
    clerk.post(preview, {question.key: name for question, name in zip(questions, meant, strict=True)})
    confirm(clerk, preview)
    assert [name for name, _text, _village in saved()] == ["唐小溪", "唐小溪", None, "苏映荷"]
    assert clerk.get(upload(clerk, export)).context["page"].value_questions == []


def test_the_file_goes_when_its_preview_is_discarded_or_has_expired(clerk):
    clerk.post(upload(clerk, wenjuanxing(ANSWERS)), {"discard": ""})
    assert not TableImport.objects.exists()
    upload(clerk, wenjuanxing(ANSWERS))
    delete_what_is_over()
    assert TableImport.objects.update(made_at=timezone.now() - timedelta(hours=25)) == 1
    delete_what_is_over()
    assert not TableImport.objects.exists()


def test_the_command_reads_an_export(tmp_path):
    (file := tmp_path / "答卷.xlsx").write_bytes(wenjuanxing(ANSWERS))
    call_command("read_table", "opinions", str(file), "--json", stdout=(printed := StringIO()))
    rows = json.loads(printed.getvalue())["rows"]
    assert [(row["name"], row["text"], row["place"] or "") for row in rows] == SAVED
    assert ([row["row"] for row in rows], rows[0]["channel"]) == ([2, 3, 3, 4], "survey")
