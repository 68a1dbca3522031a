"""The clerk is asked what an office's own table leaves open: its day, its levels and who has reported."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import set_returns_due, store_return
from evaluation.outcomes.figures.returns.contents import LevelFigures
from evaluation.outcomes.figures.returns.forms import TypedForm
from tests.evaluation.outcomes.figures.returns.own_sheet import days_ago, preview, save
from tests.people import sign_in
from tests.previews import choice, meanings_shown, rows_shown
from tests.table_habits import xlsx

pytestmark = pytest.mark.slow
ANSWERS = {"层级": "区级", "梁文、谢芬": "是几名代表，分开计"}


def drop(browser, *lines):
    data = xlsx([[f"青禾镇{days_ago(0).year}年代表述职情况统计表"], *lines])
    return browser.post(reverse("returns_in"), {"returns": [SimpleUploadedFile("青禾.xlsx", data)]}, follow=True)


def choose(browser, shown, **meanings):
    """Choose what columns mean, by their headings, and return the preview that follows."""
    (file,) = shown.context["page"].by_file
    chosen = {key: field for heading, word in meanings.items() for key, field in choice(file, heading, word).items()}
    return browser.post(reverse("returns_preview"), {"columns": shown.context["shown"], **chosen})


def answer(browser, shown, answers):
    questions = shown.context["page"].questions
    save(browser, shown, **{each.key: answers[word] for each in questions for word in answers if word in each.label})
    if (again := browser.get(reverse("returns_preview"))).status_code == 200:
        save(browser, again)
    return OfficeReturn.objects.get().contents


def test_headings_that_name_a_level_are_read(people):
    county = sign_in(people.superior)
    save(county, preview(county))
    contents = OfficeReturn.objects.get().contents
    assert (contents.meetings, contents.levels) == (3, (LevelFigures("district", 6, 2), LevelFigures("town", 48, 16)))


def test_the_sheets_own_day_is_proposed_and_a_correction_makes_nobody_late(people):
    county, filled = sign_in(people.superior), days_ago(5)
    set_returns_due(congress=people.district, year=days_ago(0).year, due_on=days_ago(3), by=people.superior)
    shown = preview(county, "填报单位：青禾镇人大", "", f"填报日期：{filled.year}年{filled.month}月{filled.day}日")
    assert f'value="{filled}"' in shown.text
    ((_row, field),) = shown.context["rows"]
    assert (save(county, shown, **{field.name: days_ago(-2)}).status_code, OfficeReturn.objects.count()) == (422, 0)
    save(county, shown, **{field.name: days_ago(4)})
    save(county, preview(county, meetings=4))
    assert [stored.received_on for stored in OfficeReturn.objects.all()] == [days_ago(4), days_ago(0)]
    assert "迟报" not in county.get(reverse("subordinates"), {"year": days_ago(0).year}).text


@pytest.mark.parametrize("is_dated", [True, False])
def test_the_preview_says_where_the_proposed_day_is_from_and_what_it_decides(people, is_dated):
    labels = ["填报单位：青禾镇人大", "", f"填报日期：{days_ago(5)}"] * is_dated
    shown = preview(sign_in(people.superior), *labels).text
    assert ("按对方表中的填报日期预填。是否迟报以收到日期为准" in shown) == is_dated
    assert ("表中没有日期" in shown) != is_dated


def test_the_telephone_form_opens_with_the_towns_figures_and_keeps_its_rows(people, sent):
    county, address = sign_in(people.superior), reverse("return_typed")
    assert "office=qinghe" in county.get(address).text
    form = county.get(address, {"office": "qinghe"}).context["form"]
    shown = {field.name: field.value() for field in form if field.value() is not None}
    assert shown["voters"] == 60
    assert county.post(f"{address}?office=qinghe", shown | {"voters": 63}).status_code == 302
    now = OfficeReturn.objects.last().contents
    assert (now.voters, now.meetings, now.levels) == (63, 2, sent.levels)
    assert (now.named, now.unnamed) == (sent.named, sent.unnamed)


@pytest.mark.parametrize("labels", ["填报日期：1.15", "{year}年1月15日", "1月15日"])
def test_the_day_is_read_without_its_year_and_beside_the_office(people, labels):
    county, year = sign_in(people.superior), days_ago(0).year
    shown = preview(county, "填报单位：青禾镇人大", "", labels.format(year=year))
    save(county, shown, **{shown.context["rows"][0][1].name: days_ago(0)})
    assert str(OfficeReturn.objects.get().filled_on) == f"{year}-01-15"


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_file_without_a_day_is_late_only_if_the_clerk_gives_one(people, is_typed):
    county, year = sign_in(people.superior), days_ago(0).year
    set_returns_due(congress=people.district, year=year, due_on=days_ago(3), by=people.superior)
    shown = preview(county)
    ((_row, field),) = shown.context["rows"]
    save(county, shown, **{field.name: days_ago(0) if is_typed else field.value() or ""})
    assert ("迟报" in county.get(reverse("subordinates"), {"year": year}).text) == is_typed


@pytest.mark.parametrize(
    "headings",
    [
        ["单位", "区代表总数", "今年述职人数", "开了几次", "参会选民数", "述职代表"],
        ["单位", "代表总数", "本年述职人数", "评议会场次", "参加选民人次", "述职代表姓名"],
    ],
)
def test_one_row_with_figures_and_names_is_read_whole_once_its_questions_are_answered(people, headings):
    browser = sign_in(people.superior)
    shown = drop(browser, headings, ["青禾镇", 6, 2, 1, 36, "梁文、谢芬"])
    assert shown.context["page"].to_save == 0
    if "开了几次" in headings:
        shown = choose(browser, shown, 开了几次="评议会场次")
    contents = answer(browser, shown, ANSWERS)
    assert (contents.meetings, contents.voters, contents.levels) == (1, 36, (LevelFigures("district", 6, 2),))
    assert [(row.name, row.level) for row in contents.named] == [("梁文", "district"), ("谢芬", "district")]


def test_the_clerk_may_leave_the_level_open_and_a_column_out(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["单位", "代表总数", "本年述职人数", "开了几次"], ["青禾镇", 6, 2, 1])
    contents = answer(browser, choose(browser, shown, 开了几次="不导入"), {"层级": "不分层级"})
    assert (contents.meetings, contents.levels) == (None, (LevelFigures("", 6, 2),))


def test_two_names_cannot_share_one_result(people):
    shown = drop(sign_in(people.superior), ["姓名", "层级", "满意", "不满意"], ["梁文、谢芬", "区级", 30, 1])
    assert (shown.context["page"].to_save, "每名代表各占一行" in shown.text) == (0, True)


@pytest.mark.parametrize(
    ("heading", "cell", "count"),
    [
        ("备注", "因病请假，未述职", 1),
        ("备注", "缓述", 1),
        ("是否述职", "否", 1),
        ("述职日期", "请假", 1),
        ("测评结果", "未述职", 1),
        ("备注", "请假，书面述职", 2),
    ],
)
def test_a_deputy_who_is_marked_as_absent_has_not_reported(people, heading, cell, count):
    browser = sign_in(people.superior)
    rows = ["青禾镇", "梁文", "区级", 30, 1, None], ["青禾镇", "谢芬", "区级", None, None, cell]
    shown = drop(browser, ["乡镇", "姓名", "层级", "满意", "不满意", heading], *rows)
    assert ("不计入述职人数" in shown.text, len(answer(browser, shown, {}).named)) == (count == 1, count)


@pytest.mark.parametrize(
    ("remark", "said", "count"), [("会议延期", "未述职", 1), ("因汛情延期召开", "已述职", 3), ("住院", "未述职", 1)]
)
def test_a_day_beside_a_remark_may_be_the_planned_one_and_is_asked_about_once(people, remark, said, count):
    browser, remarks = sign_in(people.superior), {"梁文": "已补述", "谢芬": remark, "韩冬": remark}
    rows = (["青禾镇", name, "区级", str(days_ago(0)), text] for name, text in remarks.items())
    shown = drop(browser, ["乡镇", "姓名", "层级", "述职日期", "备注"], *rows)
    assert (len(shown.context["page"].questions), len(answer(browser, shown, {remark: said}).named)) == (1, count)


@pytest.mark.parametrize("heading", ["备注", "层级"])
def test_one_deputys_level_is_kept_and_that_of_the_others_is_asked(people, heading):
    browser = sign_in(people.superior)
    rows = ["青禾镇", "梁文", 30, 1, "区代表"], ["青禾镇", "谢芬", 29, 2, None]
    shown = drop(browser, ["乡镇", "姓名", "满意", "不满意", heading], *rows)
    contents = answer(browser, shown, {"层级": "乡镇级"})
    assert [row.level for row in contents.named] == [row.level for row in contents.levels] == ["district", "town"]


def test_opinions_beside_solved_problems_may_be_those_that_were_raised(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["单位", "层级", "本年述职人数", "提出意见（条）", "已整改"], ["青禾镇", "区级", 2, 12, 9])
    assert shown.context["page"].to_save == 0
    shown = choose(browser, shown, **{"提出意见（条）": "提出问题数"})
    assert answer(browser, shown, {}).problems_raised == 12


def test_a_column_of_numbers_under_a_heading_for_names_is_how_many_reported(people):
    browser = sign_in(people.superior)
    headings = [
        "单位",
        "述职场次",
        "参加选民（人）",
        "区代表总数",
        "述职代表（人）",
        "满意票",
        "不满意票",
        "已整改（条）",
    ]
    shown = drop(browser, headings, ["青禾镇", 2, 60, 4, 3, 80, 1, 7])
    (file,) = shown.context["page"].by_file
    assert (file.errors, meanings_shown(file)["述职代表（人）"]) == ([], "本年述职人数")
    assert rows_shown(file) == [dict(zip(headings, ["青禾镇", "2", "60", "4", "3", "80", "1", "7"], strict=True))]
    contents = answer(browser, shown, {"层级": "区级"})
    assert (contents.meetings, contents.voters, contents.levels) == (2, 60, (LevelFigures("district", 4, 3),))
    assert (contents.named, contents.unnamed[0].votes) == ((), (("满意", 80), ("不满意", 1)))


def test_a_changed_meaning_is_seen_before_the_return_is_saved(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["单位", "层级", "姓名", "代表总数", "评议会场次"], ["青禾镇", "区级", 3, 6, 1])
    shown = choose(browser, shown, 姓名="本年述职人数")
    assert shown.context["page"].to_save == 1
    shown = save(browser, shown, **choice(shown.context["page"].by_file[0], "评议会场次", "不导入"))
    assert not OfficeReturn.objects.exists()
    contents = answer(browser, shown, {})
    assert (contents.meetings, contents.levels) == (None, (LevelFigures("district", 6, 3),))


def test_a_return_without_any_known_heading_is_read_once_its_columns_are_named(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["开了几次", "来了多少"], [2, 60])
    contents = answer(browser, choose(browser, shown, 开了几次="评议会场次", 来了多少="参加选民人次"), {})
    assert (contents.meetings, contents.voters) == (2, 60)


def test_a_day_that_may_have_lost_its_nought_is_asked_about(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["姓名", "层级", "述职日期", "满意", "不满意"], ["梁文", "区级", 1.2, 30, 1])
    (question,) = shown.context["page"].questions
    assert list(dict(question.choices)) == ["1月2日", "1月20日"]
    (named,) = answer(browser, shown, {"1.2": "1月20日"}).named
    assert (named.day.month, named.day.day) == (1, 20)


@pytest.mark.parametrize(
    ("remark", "said", "count"), [("在外务工", "未述职", 1), ("去年未述职", "已述职", 2), (None, "未述职", 1)]
)
def test_a_name_without_votes_among_rated_ones_is_asked_about(people, remark, said, count):
    browser = sign_in(people.superior)
    rows = ["青禾镇", "梁文", "区级", 30, 1, None], ["青禾镇", "谢芬", "区级", None, None, remark]
    shown = drop(browser, ["乡镇", "姓名", "层级", "满意", "不满意", "备注"], *rows)
    assert (shown.context["page"].to_save, len(answer(browser, shown, {"谢芬": said}).named)) == (0, count)


def test_the_level_is_asked_where_a_town_without_a_roster_states_none(people):
    browser = sign_in(people.superior)
    shown = drop(browser, ["乡镇", "姓名", "层级", "满意", "不满意"], ["青禾镇", "梁文", "不分层级", 30, 1])
    assert [row.level for row in answer(browser, shown, ANSWERS).levels] == ["district"]


def test_the_names_of_a_call_are_counted_again_and_hold_nobody_absent(people):
    def call(names, typed=None, **more):
        sent = {"sender": people.town.code, "received_on": str(days_ago(0)), "district_names": names, **more}
        return TypedForm(sent, congress=people.district, year=days_ago(0).year, scale=(), typed=typed)

    assert "district_names" in call("韩冬、于洋（请假未述职）").errors
    first = call("韩冬、唐丽、于洋")
    assert first.is_valid()
    stored = store_return(sender=people.town, contents=first.cleaned_data["contents"], by=people.superior)
    second = call("韩冬、唐丽", stored, district_reported="3")
    assert second.is_valid()
    assert second.cleaned_data["contents"].levels[0].reported == 2


def test_a_name_without_a_day_among_dated_ones_is_asked_about(people):
    browser = sign_in(people.superior)
    rows = ["青禾镇", "梁文", "区级", str(days_ago(0)), None], ["青禾镇", "谢芬", "区级", None, "住院"]
    shown = drop(browser, ["乡镇", "姓名", "层级", "述职日期", "备注"], *rows)
    assert len(answer(browser, shown, {"谢芬": "未述职"}).named) == 1


@pytest.mark.parametrize("cells", [(None, "去年已述职"), (None, "2019年已述职"), ("12月31日", None)])
def test_a_report_of_another_year_or_after_the_list_was_made_is_asked_about(people, cells):
    browser, first = sign_in(people.superior), f"{days_ago(0).year}年1月1日"
    rows = ["青禾镇", "梁文", "区级", 30, 1, first, None], ["青禾镇", "谢芬", "区级", None, None, *cells]
    shown = drop(browser, [f"填报日期：{first}"], ["乡镇", "姓名", "层级", "满意", "不满意", "述职日期", "备注"], *rows)
    assert len(answer(browser, shown, {"谢芬": "未述职"}).named) == 1


def test_a_remark_may_give_the_way_of_reporting(people):
    browser = sign_in(people.superior)
    shown = drop(
        browser, ["乡镇", "姓名", "层级", "满意", "不满意", "备注"], ["青禾镇", "梁文", "区级", 30, 1, "书面述职"]
    )
    assert answer(browser, shown, {}).levels[0].in_writing == 1


@pytest.mark.parametrize(("heading", "days"), [("计划述职时间", 0), ("拟述职时间", 0), ("述职时间", -400)])
def test_a_planned_day_is_asked_about_unless_the_row_says_that_it_is_done(people, heading, days):
    browser = sign_in(people.superior)
    rows = ["青禾镇", "梁文", "区级", str(days_ago(0)), "已完成"], ["青禾镇", "谢芬", "区级", str(days_ago(days)), None]
    shown = drop(browser, ["乡镇", "姓名", "层级", heading, "备注"], *rows)
    assert [row.name for row in answer(browser, shown, {"是否已述职": "未述职"}).named] == ["梁文"]
