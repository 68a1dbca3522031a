"""The reader of schemes: lists over paragraphs, report items, quotations, levels, and two schemes in a file."""

import pytest
from django.urls import reverse

from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.errors import NoScheme
from evaluation.cycle.plan.forms.confirming import ConfirmForm
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.recognition.schedule import schedule
from evaluation.cycle.plan.recognition.text import SchemeText
from evaluation.cycle.plan.schemes.from_text import read, scheme_in

FIRST = """青禾镇代表述职工作实施方案
一、述职内容
1.学习法律的情况；
2.出席会议的情况；
3.收集居民意见，督促整改。
二、时间安排
代表向选民述职，每人不超过10分钟。"""
SECOND = FIRST.replace("青禾镇", "云岭镇")


@pytest.mark.parametrize(
    "listed",
    [
        "述职内容：（一）学法情况；（二）出席情况；\n（三）走访情况。",
        "第三条 述职的主要内容：1.学法情况；\n2.出席情况；3.走访情况。",
        "一、述职内容\n主要包括：一是学法情况；二是出席情况；\n三是走访情况。",
    ],
)
def test_a_list_that_runs_over_paragraphs_is_kept_whole(listed):
    text = clean(f"代表述职办法\n{listed}\n四、其他事项\n另行通知。")
    assert read(text).items.value == ["学法情况", "出席情况", "走访情况"]


def test_a_report_item_is_no_stage_and_a_default_stage_has_no_quotation(people):
    assert read(clean(FIRST)).rules["stages"].value == []
    plan = read_plan(congress=people.town, text=FIRST, year=2026, by=people.insider)
    [line] = [line for line in ConfirmForm(plan=plan).stated() if line.fields and line.fields[0].name == "stages"]
    assert line.sentences == ()


def test_an_open_level_falls_back_to_one_that_the_text_names():
    text = clean("县人大代表向选民述职。\n镇人大代表向选民述职。")
    assert scheme_in(text, "town").parameters["reporting_level"]["value"] == ["town"]
    assert scheme_in(text, "district").parameters["reporting_level"]["value"] == ["county"]


def test_one_rule_about_reporting_among_other_duties_is_a_scheme(people):
    duties = "代表履职管理办法\n第一条 代表应当按时出席会议。\n"
    with pytest.raises(NoScheme):
        read_plan(congress=people.town, text=duties, year=2026, by=people.insider)
    plan = read_plan(
        congress=people.town, text=f"{duties}第二条 代表在任期内至少述职一次。", year=2026, by=people.insider
    )
    assert plan.parameters["coverage"]["value"]["once_a_term"]


def test_the_page_says_when_a_file_holds_two_schemes(people, signed_in):
    assert read(clean(FIRST)).schemes == ()
    plan = read_plan(congress=people.town, text=f"{FIRST}\n{SECOND}", year=2026, by=people.insider)
    page = signed_in(people.insider).get(reverse("confirm_scheme", args=[plan.code])).text
    assert "不止一个方案" in page
    assert "<li>云岭镇代表述职工作实施方案</li>" in page


@pytest.mark.slow
@pytest.mark.parametrize(
    ("city", "level"),
    [("云岭市", "county"), ("市", "county"), ("江州市", "city")],
)
def test_the_deputies_of_a_county_level_city_are_its_own(people, signed_in, city, level):
    office = people.insider.congress
    office.name, office.level, office.parent, office.higher_body = (
        "云岭市人民代表大会",
        "county",
        None,
        "江州市人大常委会",
    )
    office.save()
    text = f"代表述职制度\n第一条 {city}人大代表每年应向常委会组成人员述职。\n第二条 常委会组成人员进行测评。"
    plan = read_plan(congress=office, text=text, year=2026, by=people.insider)
    assert plan.parameters["reporting_level"]["value"] == [level]
    assert ConfirmForm(plan=plan).found.rules["reporting_level"].value == [level]
    page = signed_in(people.insider).get(reverse("choose_deputies", args=[plan.code])).text
    assert "前往修改规则" in page
    assert "已为您勾选" not in page


@pytest.mark.parametrize(
    ("words", "levels"),
    [
        ("一、述职对象\n区、镇两级人大代表，任期内至少向原选区选民述职一次。", ["district", "town"]),
        ("一、述职对象\n市、区、镇三级人大代表。", ["city", "district", "town"]),
        ("组织区乡两级人大代表向选民述职。", ["district", "town"]),
    ],
)
def test_levels_that_the_text_counts_hold_though_the_title_names_one(words, levels):
    level = read(clean(f"云岚区人大常委会关于区人大代表向选民述职评议工作的实施方案\n{words}")).rules["reporting_level"]
    assert (level.is_certain, level.value) == (True, levels)


def test_content_items_need_no_numbers_under_their_title():
    assert read("方案\n二、述职内容\n学法的情况；出席、走访的情况。\n三、步骤").items.value == [
        "学法的情况",
        "出席、走访的情况",
    ]


@pytest.mark.parametrize(
    ("sentence", "who"),
    [
        ("选民现场评议，以无记名投票方式按满意、不满意测评。", "voters"),
        ("由选民代表进行评议，并填写测评表。", "voters"),
        ("邀请选民参加评议，常委会组成人员投票测评。", "committee"),
    ],
)
def test_voters_who_comment_are_those_who_vote_unless_others_are_named(sentence, who):
    scheme = scheme_in(f"县人大代表述职评议方案\n一、方法\n{sentence}", "county")
    assert scheme.parameters["evaluators"]["value"] == who


@pytest.mark.parametrize(
    ("words", "ends"),
    [
        ("各镇、街道于12月5日前完成述职评议，12月15日前将统计表报区人大常委会代表工委。", "12-05"),
        ("11月底前全部完成代表述职测评。", "11-30"),
        ("11月20日召开述职评议会。12月5日前完成述职评议。", "11-20"),
        ("12月5日前完成述职评议材料归档。", None),
        ("完成述职评议后，于12月15日前报送统计表。", None),
    ],
)
def test_a_deadline_for_finishing_the_evaluation_ends_the_meetings(words, ends):
    meeting = schedule(SchemeText(f"方案\n{words}"), 2026).get("meeting")
    assert (meeting and f"{meeting.last:%m-%d}") == ends
