"""Reading notices. Those of past years are held against the shipped calendar."""

from contextlib import nullcontext
from datetime import date, timedelta

import pytest

from evaluation.administration.holiday import errors
from evaluation.administration.holiday.notice import as_notice, read_notice
from evaluation.base.core.calendar import is_working_day

NOTICE_2026 = """国务院办公厅关于2026年
部分节假日安排的通知
国办发明电〔2025〕7号
经国务院批准，现将2026年元旦、春节、清明节、劳动节、端午节、中秋节和国庆节放假调休日期的具体安排通知如下。
一、元旦：1月1日（周四）至3日（周六）放假调休，共3天。1月4日（周日）上班。
二、春节：2月15日（农历腊月二十八、
周日）至23日（农历正月初七、周一）放假调休，共9天。2月14日（周六）、2月
28日（周六）上班。
三、清明节：4月4日（周六）至6日（周一）放假，共3天。
四、劳动节：5月1日（周五）至5日（周二）放假调休，共5天。5月9日（周六）上班。
五、端午节：6月19日（周五）至21日（周日）放假，共3天。
六、中秋节：9月25日（周五）至27日（周日）放假，共3天。
七、国庆节：10月1日（周四）至7日（周三）放假调休，共7天。9月20日（周日）、10月10日（周六）上班。
2025年11月4日"""
NOTICE_2024 = """一、元旦：1月1日放假，与周末连休。
二、春节：2月10日至17日放假调休，共8天。2月4日（星期日）、2月18日（星期日）上班。鼓励安排职工在除夕（2月9日）休息。
三、清明节：4月4日至6日放假调休，共3天。4月7日（星期日）上班。
四、劳动节：5月1日至5日放假调休，共5天。4月28日（星期日）、5月11日（星期六）上班。五、端午节：6月10日放假，与周末连休。
六、中秋节：9月15日至17日放假调休，共3天。9月14日（星期六）上班。
七、国庆节：10月1日至7日放假调休，共7天。9月29日（星期日）、10月12日（星期六）上班。"""


@pytest.mark.parametrize(("year", "text"), [(2026, NOTICE_2026), (2024, NOTICE_2024)], ids=["2026", "2024"])
def test_a_pasted_notice_gives_every_working_day_of_its_year(year, text) -> None:
    days = read_notice(text, year).arrangement
    for day in (date(year, 1, 1) + timedelta(number) for number in range(365)):
        assert (day in days.worked or (day.weekday() < 5 and day not in days.days_off)) == is_working_day(day), day
    assert read_notice(as_notice(days), year).arrangement == days


@pytest.mark.parametrize(
    "text",
    [
        "2018年12月30日至2019年1月1日放假调休，共3天。2018年12月29日（星期六）上班。",
        "12月30日至1月1日放假，12月29日上班",
        "放假：2018-12-30 ~ 2019-01-01 上班：2018/12/29",
        "１２月３０号—１月１号 放假\r\n12月29日 补班",
    ],
)
def test_new_year_may_begin_in_december_however_it_is_typed(text) -> None:
    reading = read_notice(text, 2019)
    assert reading.arrangement.days_off == {date(2018, 12, 30), date(2018, 12, 31), date(2019, 1, 1)}
    assert (reading.arrangement.worked, reading.unused) == ({date(2018, 12, 29)}, ())


def test_what_was_not_understood_is_named_and_not_used() -> None:
    reading = read_notice("10月1-7日放假\n5月1日至5日\n2/15放假", 2026)
    assert len(reading.arrangement.days_off) == 7
    assert reading.unused == ("5月1日至5日", "2/15放假")


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("关于2025年部分节假日安排的通知。1月1日放假。", errors.OtherYear),
        ("1月1日（周三）放假。", errors.OtherWeekday),
        ("10月1日至6日放假，共7天。", errors.OtherLength),
        ("2月30日放假。", errors.NoSuchDay),
        ("10月7日至1日放假。", errors.NoSuchDay),
        ("1月1日至10月7日放假。", errors.NoSuchDay),
        ("10月1日放假。10月9日上班。", errors.CannotBeWorked),
        ("10月1日至7日放假。10月4日上班。", errors.CannotBeWorked),
        ("10月10日上班。", errors.NoDaysOff),
    ],
)
def test_a_text_that_contradicts_the_calendar_is_refused(text, refusal) -> None:
    with pytest.raises(refusal):
        read_notice(text, 2026)


@pytest.mark.parametrize("days", [19, 20, 21])
def test_one_holiday_has_at_most_twenty_days(days):
    with pytest.raises(errors.NoSuchDay) if days > 20 else nullcontext():
        assert len(read_notice(f"春节：2月1日至{days}日放假。", 2027).arrangement.days_off) == days


@pytest.mark.parametrize("first", [23, 24, 25])
def test_new_year_reaches_back_to_24_december(first):
    with pytest.raises(errors.NoSuchDay) if first < 24 else nullcontext():
        assert min(read_notice(f"元旦：12月{first}日至1月1日放假。", 2027).arrangement.days_off) == date(
            2026, 12, first
        )


@pytest.mark.parametrize(
    "sentence",
    [
        "10月8日（周日）不上班",
        "10月8日无需补班",
        "3月8日妇女放假半天",
        "3月8日下午放假",
        "10月8日上午上班",
        "3月8日不放假",
    ],
)
def test_a_negation_or_a_half_day_changes_no_day(sentence):
    plain, reading = read_notice("10月1日至7日放假。", 2028), read_notice(f"10月1日至7日放假。{sentence}。", 2028)
    assert reading.arrangement == plain.arrangement
    assert bool(reading.unused) == ("半天" in sentence or "午" in sentence)


def test_a_day_that_is_excepted_from_a_period_is_not_off():
    days = read_notice("10月1日至7日放假，其中10月6日不放假。", 2028).arrangement.days_off
    assert sorted(day.day for day in days) == [1, 2, 3, 4, 5, 7]
