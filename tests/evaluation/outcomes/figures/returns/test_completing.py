"""A list of names and totals that an office sends apart complete each other."""

from dataclasses import replace
from datetime import date

import pytest

from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.states import Role
from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.completing import completed, giving_way, lacking, without_rows
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, UnnamedTotal
from evaluation.outcomes.figures.returns.queries import current_returns
from tests.evaluation.outcomes.figures.returns.parts import JOIN, KEEP, REPLACE, choices_of, named, votes
from tests.evaluation.outcomes.figures.returns.uploads import drop, save
from tests.people import join, make_user, sign_in


def total(good, level="district"):
    return UnnamedTotal("青禾镇人大", level, 2, (("满意", good), ("基本满意", 2), ("不满意", 0)))


LIST = Contents(
    "青禾镇人大",
    2026,
    levels=(LevelFigures("district", reported=2),),
    named=(named("石晚晴", counts=votes(20)), named("闻书远", counts=votes(21))),
)
TOTALS = Contents("青禾镇人大", 2026, 1, 30, (LevelFigures("district", 6, 2, 2, 0, 4),), unnamed=(total(41),))


def test_totals_and_a_list_make_the_same_whole_in_either_order():
    whole = replace(TOTALS, named=LIST.named, unnamed=())
    assert completed(TOTALS, LIST) == completed(LIST, TOTALS) == whole
    assert lacking(TOTALS, LIST) == ["述职代表名单（石晚晴、闻书远）"]
    assert lacking(LIST, TOTALS) == [
        "评议会场次",
        "参加选民人次",
        "区级代表总数",
        "区级其中口头述职",
        "区级本届已述职人数",
    ]


def test_other_totals_take_the_place_of_the_results_and_the_names_stay():
    corrected = replace(TOTALS, unnamed=(total(40),))
    assert completed(corrected, LIST) == replace(corrected, named=(named("石晚晴"), named("闻书远")))


def without_each_column(contents):
    """Yield the return once for each column, with that one left blank."""
    (level,), (row,) = contents.levels, contents.named
    for field in ("meetings", "voters", "problems_raised", "problems_solved"):
        yield replace(contents, **{field: None})
    for field in ("deputies", "reported", "reported_in_term"):
        yield replace(contents, levels=(replace(level, **{field: None}),))
    yield replace(contents, levels=(replace(level, orally=None, in_writing=None),))
    blank = named(row.name)
    for field in ("constituency", "delivery", "day", "voters", "votes", "abstained", "grade"):
        yield replace(contents, named=(replace(row, **{field: getattr(blank, field)}),))


def test_whichever_column_a_later_return_lacks_the_clerk_is_asked_and_joining_erases_nothing():
    details = {"constituency": "石桥", "delivery": "oral", "day": date(2026, 11, 5), "voters": 30, "abstained": 1}
    row = replace(named("石晚晴", counts=votes(20)), grade="满意", **details)
    figures = LevelFigures("district", 6, 1, 1, 0, 4)
    whole = Contents("青禾镇人大", 2026, 1, 30, (figures,), (row,), problems_raised=5, problems_solved=3)
    for later in without_each_column(whole):
        assert lacking(later, whole), later
        assert completed(later, whole) == whole, later


def listing(*rows):
    return replace(LIST, levels=(LevelFigures("district", reported=len(rows)),), named=rows)


def test_a_part_of_the_list_corrects_its_rows_and_loses_nobody():
    bare, corrected = listing(named("闻书远")), listing(named("闻书远", counts=votes(9)))
    assert lacking(bare, LIST) == ["述职代表名单（石晚晴）", "2人的测评结果"]
    assert lacking(corrected, LIST) == ["述职代表名单（石晚晴）", "1人的测评结果"]
    assert completed(bare, LIST) == LIST
    assert completed(corrected, LIST) == listing(LIST.named[0], *corrected.named)


def test_a_file_for_each_meeting_adds_up_and_never_lowers_the_stated_number():
    first, second = (listing(row) for row in LIST.named)
    figures = replace(TOTALS, unnamed=())
    assert completed(second, first) == LIST
    ways = (listing(replace(row, delivery=way)) for row, way in zip(LIST.named, ("oral", "written"), strict=True))
    assert completed(*ways).levels == (LevelFigures("district", None, 2, 1, 1),)
    assert completed(first, figures).levels == figures.levels
    assert completed(second, completed(first, figures)) == replace(figures, named=LIST.named)


def test_results_keep_the_details_of_the_list_and_a_second_report_has_its_own_row():
    details = {"constituency": "一选区", "delivery": "oral", "day": date(2026, 6, 1)}
    roll, result = listing(replace(named("石晚晴"), **details)), listing(LIST.named[0])
    assert lacking(result, roll) == ["选区", "述职方式", "述职日期"]
    assert completed(result, roll).named == (replace(LIST.named[0], **details),)
    again = listing(replace(LIST.named[0], day=date(2026, 11, 1)))
    assert completed(again, roll) == replace(roll, named=(*roll.named, *again.named))


def test_a_total_stays_beside_the_names_of_fewer_than_it_holds():
    one = listing(LIST.named[0])
    assert (giving_way(one, TOTALS), completed(one, TOTALS)) == (one, replace(TOTALS, named=(named("石晚晴"),)))


@pytest.mark.parametrize("deputies", [1, 2, None])
@pytest.mark.parametrize("earlier", [LIST, TOTALS], ids=["list", "totals"])
def test_no_earlier_result_stays_where_a_later_part_withholds_more(earlier, deputies):
    withheld = UnnamedTotal("青禾镇人大", "district", deputies, is_withheld=True)
    later = replace(TOTALS, unnamed=(withheld,))
    whole = completed(later, earlier)
    assert (giving_way(later, earlier), whole.unnamed) == (earlier, (withheld,))
    assert whole.named == tuple(named(row.name) for row in earlier.named)


def test_a_part_that_repeats_what_is_withheld_takes_no_result_away():
    withheld = UnnamedTotal("青禾镇人大", "district", 1, is_withheld=True)
    earlier = replace(LIST, unnamed=(withheld,))
    whole = completed(replace(TOTALS, unnamed=(withheld,)), earlier)
    assert (whole.named, whole.unnamed) == (earlier.named, earlier.unnamed)


def test_another_grade_does_not_keep_the_votes_that_gave_the_old_one():
    earlier = listing(replace(LIST.named[0], grade="满意"))
    corrected, same = (listing(replace(named("石晚晴"), grade=grade)) for grade in ("不满意", "满意"))
    assert (completed(corrected, earlier), completed(same, earlier)) == (corrected, earlier)


def test_the_list_of_one_level_leaves_the_other_level_as_it_was():
    of_town = replace(LIST, levels=(LevelFigures("town", reported=1),), named=(named("岑雨禾", "town", votes(9)),))
    whole = completed(of_town, TOTALS)
    assert (whole.levels, whole.unnamed) == ((*TOTALS.levels, *of_town.levels), TOTALS.unnamed)
    assert completed(of_town, LIST).named == (*LIST.named, *of_town.named)


def test_the_ways_of_reporting_are_not_kept_for_another_number_and_levels_are_not_mixed_with_none():
    three = Contents("青禾镇人大", 2026, levels=(LevelFigures("district", reported=3),))
    assert completed(three, TOTALS).levels == (LevelFigures("district", 6, 3, None, None, 4),)
    assert completed(replace(three, levels=(LevelFigures("", reported=3),)), TOTALS) is None


@pytest.fixture
def listed(people, year, seat):
    stored = store_return(sender=people.town, contents=replace(LIST, year=year), by=people.superior)
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat.pk}, by=people.superior)


@pytest.mark.slow
@pytest.mark.usefixtures("listed")
@pytest.mark.parametrize(
    ("answer", "meetings", "has_reported"),
    [("-", None, True), (JOIN, 1, True), (KEEP, None, True), (REPLACE, 1, False)],
)
def test_a_confirmed_report_goes_only_if_the_clerk_says_so(people, year, seat, answer, meetings, has_reported):
    client = sign_in(people.superior)
    preview = drop(client, 青禾=replace(TOTALS, year=year))
    key, choices = choices_of(preview)
    assert (choices, "不再计入：述职代表名单（石晚晴、闻书远）" in preview.text) == ([JOIN, KEEP, REPLACE], True)
    assert "闻书远" in preview.text.partition("保存的内容如下")[2]
    save(client, preview, **{key: answer})
    assert current_returns(people.district, year).get().contents.meetings == meetings
    assert bool(reported_years([seat]).get(seat.pk)) == has_reported


@pytest.mark.slow
@pytest.mark.usefixtures("listed")
def test_a_part_that_adds_nothing_is_left_out_or_is_a_correction(people, year):
    client = sign_in(people.superior)
    preview = drop(client, 青禾=replace(TOTALS, year=year))
    save(client, preview, **{choices_of(preview)[0]: JOIN})
    again = drop(client, 青禾=replace(TOTALS, year=year))
    key, choices = choices_of(again)
    save(client, again, **{key: KEEP})
    assert (choices, OfficeReturn.objects.count()) == ([KEEP, REPLACE], 2)
    assert "内容都已保存过" in again.text


@pytest.mark.slow
@pytest.mark.usefixtures("listed")
def test_parts_that_contradict_each_other_are_not_joined(people, year):
    one = Contents("青禾镇", year, levels=(LevelFigures("district", 6, 1),))
    preview = drop(sign_in(people.superior), 青禾=one)
    assert (choices_of(preview)[1], "两份合在一起对不上" in preview.text) == ([KEEP, REPLACE], True)


@pytest.mark.slow
def test_a_clerk_cannot_come_by_their_own_result_by_joining(people, year):
    store_return(sender=people.town, contents=replace(LIST, year=year), by=people.superior)
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    page = drop(sign_in(herself), 青禾=replace(TOTALS, year=year)).context["page"]
    assert (page.questions, page.to_save, len(page.errors)) == ([], 0, 1)


@pytest.mark.slow
def test_parts_that_are_dropped_together_are_told_the_way_to_be_joined(people, year):
    preview = drop(sign_in(people.superior), 名单=replace(LIST, year=year), 数字=replace(TOTALS, year=year))
    assert "都要：逐份收取后合并" in preview.text


@pytest.mark.slow
@pytest.mark.usefixtures("listed")
def test_a_list_without_a_wrong_name_takes_that_one_out_and_keeps_the_others_results(people, year, seat):
    client = sign_in(people.superior)
    preview = drop(client, 青禾=replace(listing(named("石晚晴")), year=year))
    key, choices = choices_of(preview)
    assert choices == ["两份合并，删去闻书远", KEEP, REPLACE]
    save(client, preview, **{key: choices[0]})
    contents = current_returns(people.district, year).get().contents
    assert ([(row.name, row.votes) for row in contents.named], contents.levels[0].reported) == (
        [("石晚晴", votes(20))],
        1,
    )
    assert reported_years([seat])[seat.pk] == {year}


@pytest.mark.slow
def test_the_preview_of_a_return_that_she_may_not_replace_shows_no_results(people, year):
    store_return(sender=people.town, contents=replace(LIST, year=year), by=people.superior)
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    (file,) = drop(sign_in(herself), 青禾=replace(LIST, year=year)).context["page"].by_file
    assert [row.votes for row in file.rows] == [[]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("names", "answer", "ways"),
    [
        (("石晚青", "闻书远"), JOIN, (2, 0)),
        (("石晚青", "闻书远"), f"{JOIN}，删去石晚青", (2, 0)),
        (("石晚青", "闻书远", "石晚晴"), f"{JOIN}，删去石晚青", (None, None)),
    ],
)
def test_a_deputy_whose_name_is_corrected_counts_once(people, year, seat, names, answer, ways):
    figures, rows = LevelFigures("district", 6, len(names), *ways, 4), [named(name, counts=votes(9)) for name in names]
    earlier = replace(listing(*rows), year=year, levels=(figures,))
    stored = store_return(sender=people.town, contents=earlier, by=people.superior)
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat.pk}, by=people.superior)
    client = sign_in(people.superior)
    preview = drop(client, 青禾=replace(LIST, year=year))
    save(client, preview, **{choices_of(preview)[0]: answer})
    contents = current_returns(people.district, year).get().contents
    assert ({*contents.named}, contents.levels) == ({*LIST.named}, (replace(figures, reported=2),))


@pytest.mark.parametrize(("stated", "unnamed", "left"), [(2, (), 1), (3, (), 3), (2, (total(41),), 2)])
def test_a_removed_name_lowers_only_a_number_that_rests_on_the_list(stated, unnamed, left):
    rows, levels = (named("石晚晴"), named("闻书远")), (LevelFigures("district", 6, stated, stated, 0, 4),)
    contents = replace(TOTALS, levels=levels, named=rows, unnamed=unnamed)
    assert without_rows(contents, rows[:1]).levels == (LevelFigures("district", 6, left, left, 0, 4),)
