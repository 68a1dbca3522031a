"""What a head of office reads before signing: headings, names, dates and an office's own words."""

import io
import re
import zipfile
from dataclasses import replace
from datetime import date

import pytest

from documents.facts import Form, Letter
from documents.papers import render
from documents.samples import sample
from documents.statements.parts import numbered
from documents.statements.proceedings import met
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import organiser_of, signature_of, staff_office_of
from evaluation.cycle.archive.letters.issuing import framed
from evaluation.cycle.archive.models import Letter as Signed
from evaluation.cycle.rectification.problems.points import points_in
from tests.documents.test_paper_shapes import said
from tests.golden.reading_back import lines_of

OPINION = (
    "一、总体评价\n该局切实完成年度任务。\n二、主要问题\n1.占道经营反复出现。\n2.垃圾清运不及时。\n"
    "三、意见建议\n1.建立常态巡查制度。"
)


@pytest.mark.parametrize(
    "text",
    [
        OPINION,
        (
            "（一）工作成效：一是路面整洁；二是队伍稳定。\n（二）存在的问题和不足：占道经营反复出现；垃圾清运不及时。\n"
            "（三）整改要求：建立常态巡查制度。"
        ),
        "会议进行了评议。\n【基本评价】\n较好完成任务。\n存在问题\n占道经营反复出现\n垃圾清运不及时\n几点建议：\n建立常态巡查制度",
    ],
)
def test_only_what_stands_under_problems_and_suggestions_is_offered(text):
    points = [(point.text, point.is_demand) for point in points_in(text)]
    assert points == [("占道经营反复出现", True), ("垃圾清运不及时", True), ("建立常态巡查制度", True)]


def test_a_numbered_demand_that_ends_like_a_heading_is_none():
    assert [point.text for point in points_in("一、解决停车难问题\n二、认真办理代表建议")] == [
        "解决停车难问题",
        "认真办理代表建议",
    ]


def test_typed_headings_are_set_one_level_lower():
    headings = re.findall("^[一二三（].*", said("feedback_letter", comments=OPINION), re.MULTILINE)
    assert headings == [
        "一、测评结果",
        "二、评议意见",
        "（一）总体评价",
        "（二）主要问题",
        "（三）意见建议",
        "三、提出的问题和建议",
    ]
    _first, second = numbered([("甲", "略"), ("乙", "一、会前\n（一）走访\n1.入户\n1.5万人参加")])
    assert second.paragraphs == ("（一）会前", "1.走访", "（1）入户", "1.5万人参加")


def test_a_short_name_signs_nothing():
    county = Congress(name="云溪县人民代表大会", level="county", short_name="县人大常委会")
    assert (organiser_of(county), signature_of(county)) == ("县人大常委会", "云溪县人民代表大会常务委员会")
    assert staff_office_of(county).startswith("云溪县")


@pytest.mark.django_db
def test_a_letter_does_not_tell_of_feedback_after_its_date():
    told = "测评结果已于2026年11月27日向代表本人反馈。"
    paper = replace(sample("meeting_summary"), recorded="本次测评为人工计票。", announcement=told)
    town = Congress.objects.create(code="qinghe", name="青禾镇人大")
    early, late = (
        "".join(lines_of(render(framed(town, paper, Signed(signed_on=date(2026, 11, day)))))) for day in (26, 27)
    )
    assert ("本次测评为人工计票。" in early, "11月27日向" in early, told in late) == (True, False, True)


def test_the_papers_of_a_decision_call_the_projects_what_the_office_does():
    title = "2027年度民生实事项目票决会"
    assert "确定下列项目为2027年度民生实事项目：" in said("decision_notice", title=title)
    assert "提交票决的2027年度民生实事候选项目" in said("decision_rules", title=title)
    typed = said("decision_rules", title="第七次会议", typed_sections=(("projects", "2028年民生实事项目"),))
    assert "第七次会议2028年民生实事项目票决办法" in typed.replace("\n", "")


def test_an_announcement_under_a_masthead_does_not_repeat_it():
    issuer = sample("decision_notice").round.issuer
    lines = said("decision_notice", letter=Letter(masthead=issuer, number="2026年第1号", form=Form.ANNOUNCEMENT))
    assert lines.split("\n")[:2] == [issuer, "公告"]


def test_a_meeting_named_for_its_body_is_not_said_to_be_called_by_it():
    title = "县十八届人大常委会第三十五次会议"
    assert met(sample("news_brief").round, title, "三楼") == f"{title}在三楼召开"


def test_a_letter_about_a_poor_result_asks_for_improvement():
    letter = said("feedback_letter", is_poor=True, plan_due=None, comments="", problems=(), remarks=())
    assert ("认真查找不足，切实整改" in letter, "感谢" in letter) == (True, False)


def test_a_table_does_not_touch_the_text():
    xml = zipfile.ZipFile(io.BytesIO(render(sample("result_bulletin")))).read("word/document.xml").decode()
    above, below = xml.partition("<w:tbl>")[0].rpartition("<w:p>")[2], xml.partition("</w:tbl>")[2].split("</w:p>")[0]
    assert ('w:after="' in above, 'w:before="' in below) == (True, True)
