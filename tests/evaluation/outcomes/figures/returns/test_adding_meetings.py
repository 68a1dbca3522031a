"""Returns for single meetings add up if the clerk says so, and none counts twice."""

from dataclasses import replace
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.adding import added, may_be_another_meeting
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, UnnamedTotal
from evaluation.outcomes.figures.returns.models import ReturnFile
from evaluation.outcomes.figures.returns.queries import current_returns
from evaluation.outcomes.figures.returns.workbook import filled_workbook
from tests.evaluation.outcomes.figures.returns.parts import KEEP, REPLACE, choices_of, named, votes
from tests.evaluation.outcomes.figures.returns.uploads import drop, save
from tests.people import join, make_user, sign_in

ADD = "另一次评议会，两份相加"
TOWN = "青禾镇人大"


def total(deputies, good, grades):
    return UnnamedTotal(TOWN, "district", deputies, (("满意", good), ("基本满意", 3), ("不满意", 0)), grades=grades)


JUNE = Contents(
    TOWN,
    2026,
    1,
    30,
    (LevelFigures("district", 12, 3, 3, 0, 5),),
    unnamed=(total(3, 87, (("满意", 3),)),),
    problems_raised=4,
    problems_solved=1,
)
NOVEMBER = Contents(
    TOWN,
    2026,
    1,
    25,
    (LevelFigures("district", 11, 4, 3, 1, 9),),
    unnamed=(total(3, 72, (("满意", 2), ("基本满意", 1))),),
    problems_raised=2,
    problems_solved=2,
)
YEAR = Contents(
    TOWN,
    2026,
    2,
    55,
    (LevelFigures("district", 11, 7, 6, 1, 9),),
    problems_raised=6,
    problems_solved=3,
    unnamed=(
        UnnamedTotal(
            TOWN, "district", 6, (("满意", 159), ("基本满意", 6), ("不满意", 0)), grades=(("满意", 5), ("基本满意", 1))
        ),
    ),
)


def by_name(contents, *names, day=None):
    rows = tuple(replace(named(name, counts=votes(20)), day=day) for name in names)
    return replace(contents, named=rows, unnamed=())


def test_what_happened_adds_up_and_what_stands_does_not():
    assert added(JUNE, NOVEMBER) == YEAR
    assert added(NOVEMBER, JUNE).levels[0].reported_in_term == 9


def test_a_figure_that_one_meeting_lacks_is_unknown_and_so_is_a_term_smaller_than_the_year():
    short = replace(NOVEMBER, voters=None, levels=(LevelFigures("district", None, 4, 4, None, 4),))
    whole = added(JUNE, short)
    assert (whole.voters, whole.levels) == (None, (LevelFigures("district", 12, 7, 7, 0, None),))


def test_a_deputy_counts_once_and_one_report_is_never_two_meetings():
    june, again = by_name(JUNE, "石晚晴", day=date(2026, 6, 1)), by_name(NOVEMBER, "石晚晴", day=date(2026, 11, 1))
    assert added(june, again).levels == (LevelFigures("district", 11, 6, None, None, 9),)
    assert added(june, by_name(NOVEMBER, "石晚晴")) is None


def test_withheld_results_stay_apart_from_the_others():
    withheld = UnnamedTotal(TOWN, "district", 1, is_withheld=True)
    assert added(JUNE, replace(NOVEMBER, unnamed=(withheld,))).unnamed == (*JUNE.unnamed, withheld)


def test_neither_one_corrected_figure_nor_the_year_so_far_is_taken_for_a_meeting():
    assert [may_be_another_meeting(later, JUNE) for later in (NOVEMBER, replace(JUNE, voters=31), YEAR)] == [
        True,
        False,
        False,
    ]


@pytest.mark.slow
@pytest.mark.parametrize("has_names", [False, True])
def test_a_later_meeting_is_asked_about_and_added_only_once(people, year, has_names):
    june, november = (replace(each, year=year) for each in (JUNE, NOVEMBER))
    if has_names:
        june, november = by_name(june, "岑雨禾", "闻书远"), by_name(november, "路听松")
    client = sign_in(people.superior)
    save(client, drop(client, 六月=june))
    preview = drop(client, 十一月=november)
    key, choices = choices_of(preview)
    assert (choices[0], "评议会场次2，参加选民人次55，区级本年述职人数7" in preview.text) == (ADD, True)
    assert "全年累计数" not in preview.text
    save(client, preview, **{key: ADD})
    assert current_returns(people.district, year).get().contents == added(june, november)
    for again in (june, november):
        page = drop(client, 重发=again).context["page"]
        assert (page.questions, page.to_save, "已经计入" in str(page.warnings)) == ([], 0, not has_names)


@pytest.mark.slow
def test_a_meeting_that_was_replaced_by_mistake_can_still_be_added(people, year):
    for contents in (JUNE, NOVEMBER):
        store_return(sender=people.town, contents=replace(contents, year=year), by=people.superior)
    assert choices_of(drop(sign_in(people.superior), 六月=replace(JUNE, year=year)))[1] == [ADD, KEEP, REPLACE]


@pytest.mark.slow
def test_meetings_that_are_dropped_together_add_up_and_both_files_stay(people, year):
    client = sign_in(people.superior)
    preview = drop(client, 六月=replace(JUNE, year=year), 十一月=replace(NOVEMBER, year=year))
    key, choices = choices_of(preview)
    save(client, preview, **{key: choices[-1]})
    assert current_returns(people.district, year).get().contents == replace(YEAR, year=year)
    assert ReturnFile.objects.filter(waits_for=None).count() == 2


@pytest.mark.slow
def test_a_clerk_cannot_come_by_their_own_result_by_adding(people, year):
    store_return(sender=people.town, contents=by_name(replace(JUNE, year=year), "石晚晴"), by=people.superior)
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    page = drop(sign_in(herself), 十一月=replace(NOVEMBER, year=year)).context["page"]
    assert (page.questions, page.to_save, len(page.errors)) == ([], 0, 1)


DECEMBER = Contents(
    TOWN,
    2026,
    1,
    20,
    (LevelFigures("district", 11, 2, 2, 0, 11),),
    unnamed=(total(2, 37, (("满意", 2),)),),
    problems_raised=1,
    problems_solved=0,
)


@pytest.mark.slow
@pytest.mark.parametrize("sent", [("十一月", "十二月"), ("六月", "十一月", "十二月")])
def test_meetings_that_are_dropped_together_join_the_one_that_was_saved_before(people, year, sent):
    meetings = {"六月": JUNE, "十一月": NOVEMBER, "十二月": DECEMBER}
    meetings = {name: replace(each, year=year) for name, each in meetings.items()}
    store_return(sender=people.town, contents=meetings["六月"], by=people.superior)
    client = sign_in(people.superior)
    preview = drop(client, **{name: meetings[name] for name in sent})
    while ReturnFile.objects.exclude(waits_for=None).exists():
        key, choices = choices_of(preview)
        save(client, preview, **{key: ADD if ADD in choices else choices[-1]})
        preview = client.get(reverse("returns_preview"))
    assert current_returns(people.district, year).get().contents == added(*meetings.values())
    assert ReturnFile.objects.count() == len(sent)


@pytest.mark.slow
@pytest.mark.parametrize("has_names", [False, True])
def test_one_meeting_of_several_is_corrected_alone(people, year, has_names):
    june, november = (replace(each, year=year) for each in (JUNE, NOVEMBER))
    if has_names:
        june, november = by_name(june, "岑雨禾", "闻书远"), by_name(november, "路听松")
    store_return(sender=people.town, contents=added(june, november), by=people.superior)
    client, corrected = sign_in(people.superior), replace(june, problems_solved=4)
    preview = drop(client, 六月更正=corrected)
    key, choices = choices_of(preview)
    (choice,) = [choice for choice in choices if choice.startswith("更正第1份")]
    assert not any("合并" in choice for choice in choices)
    save(client, preview, **{key: choice})
    assert current_returns(people.district, year).get().contents.parts == (corrected, november)


@pytest.mark.slow
def test_an_office_has_reported_on_the_day_of_its_last_meeting_whatever_it_corrects_later(people, year):
    june, november = (replace(each, year=year) for each in (JUNE, NOVEMBER))
    for month, contents in enumerate((june, added(june, november), added(replace(june, voters=31), november)), 1):
        store_return(sender=people.town, contents=contents, received_on=date(year, month, 1), by=people.superior)
    redone = added(replace(june, voters=32), november)
    store_return(sender=people.town, contents=redone, received_on=date(year, 1, 5), by=people.superior)
    older = added(june, november, replace(DECEMBER, year=year))
    store_return(sender=people.town, contents=older, received_on=date(year, 1, 9), by=people.superior)
    (row,) = [row for row in account_of(people.district, year).lower if row.office == people.town]
    assert row.first_on == date(year, 2, 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("counted", "answer", "level"), [("city", 0, "county"), ("city", 1, "city"), ("county", 0, "county")]
)
def test_a_county_level_city_is_asked_whose_deputies_a_city_has(people, year, counted, answer, level):
    Congress.objects.filter(pk=people.district.pk).update(name="云岚市人大", level="county")
    rows = (LevelFigures(counted, 6, 1),)
    contents = Contents(TOWN, year, levels=rows, named=(named("路听松", "city"),))
    client = sign_in(people.superior)
    preview = drop(client, 青禾=contents)
    key, choices = choices_of(preview)
    save(client, preview, **{key: choices[answer]})
    stored = current_returns(people.district, year).get().contents
    assert (stored.levels[0].level, stored.named[0].level) == (level, level)


@pytest.mark.slow
@pytest.mark.parametrize("uploads", [[[1], [2], [2]], [[1, 2], [1]]], ids=["singly", "together"])
def test_equal_totals_of_another_day_may_be_another_meeting(people, year, uploads):
    client, june = sign_in(people.superior), replace(JUNE, year=year, levels=(LevelFigures("district", 12, 3),))
    for days in uploads:
        files = [SimpleUploadedFile(f"{day}.xlsx", filled_workbook(june, filled_on=date(year, 1, day))) for day in days]
        preview = client.post(f"{reverse('returns_in')}?year={year}", {"returns": files}, follow=True)
        asked = preview.context["page"].questions
        answers = {each.key: next(way for way, label in each.choices if "相加" in label) for each in asked}
        save(client, preview, **answers)
    stored = current_returns(people.district, year).get().contents
    assert (stored.meetings, [part.filled_on.day for part in stored.parts]) == (2, [1, 2])


@pytest.mark.slow
def test_a_meeting_that_is_sent_again_with_a_new_day_is_said_to_count_already(people, year):
    june, november = (replace(each, year=year, filled_on=date(year, 1, 1)) for each in (JUNE, NOVEMBER))
    for contents in (june, added(june, november)):
        store_return(sender=people.town, contents=contents, by=people.superior)
    file = SimpleUploadedFile("重发.xlsx", filled_workbook(june, filled_on=date(year, 12, 31)))
    text = sign_in(people.superior).post(f"{reverse('returns_in')}?year={year}", {"returns": [file]}, follow=True).text
    assert ("相同的数字已经计入" in text, "统计表替换" in text, "更新如下" in text) == (True, False, False)
