"""A result leaves an office by name, in a total or not at all, and the papers say why."""

from dataclasses import replace
from itertools import combinations, product

import pytest
from django.urls import reverse
from django.utils import timezone
from hypothesis import given, settings
from hypothesis import strategies as st

from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Role
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.adding import results_by_scale, withheld_in
from evaluation.outcomes.figures.county.disclosure import Results, disclosure
from evaluation.outcomes.figures.models import OfficeReturn
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import (
    VOTES,
    a_return,
    did_not_pass_on,
    download_offered,
    hears,
    papers,
    sends,
    summary_rows,
    this_year,
    votes,
)
from tests.factories import make_assessment, make_plan, make_result
from tests.people import join, make_deputy, sign_in

SCALES = (("满意", "不满意"), ("优秀", "称职", "不称职"))
# level, scale, whether the result is public, whether it has a grade
DEPUTY = st.tuples(st.sampled_from(["county", "town"]), st.sampled_from(SCALES), st.booleans(), st.booleans())


def results_of(office, deputies, first=0):
    """Each deputy's votes are a power of two of their own, so the bits of any figure say who is in it."""
    public, private = [], []
    for number, (level, scale, is_public, is_graded) in enumerate(deputies, first):
        votes = ((scale[0], 1 << number), *((grade, 0) for grade in scale[1:]))
        result = NamedResult(office, f"代表{number}", level, votes=votes, abstained=0, grade=scale[0] * is_graded)
        (public if is_public else private).append(result)
    return Results(public, private)


def who_is_in(rows):
    return [row.votes[0][1] for row in rows if row.votes]


def smallest_by_subtraction(figures, known):
    """The fewest deputies, but for the `known`, that are left by adding and subtracting up to three figures."""
    sets = {figure & ~known for figure in figures} - {0}
    sizes = []
    for chosen in (*combinations(sets, 1), *combinations(sets, 2), *combinations(sets, 3)):
        for signs in product((1, -1), repeat=len(chosen)):
            weights = (
                sum(sign * (one >> bit & 1) for sign, one in zip(signs, chosen, strict=True)) for bit in range(24)
            )
            sizes.append(sum(map(bool, weights)))
    return min(filter(None, sizes), default=3)


def rates(county, town, best, other, counts=None):
    total = UnnamedTotal(town.name, "town", best + other, counts or votes(9), grades=(("优秀", best), ("称职", other)))
    county.gets(town, LevelFigures("town", 40, 9, 9, 0, 9), unnamed=(total,))


@pytest.mark.slow
@settings(max_examples=150)
@given(st.lists(DEPUTY, max_size=12), st.lists(DEPUTY, max_size=12))
def test_nothing_is_found_by_subtraction_in_two_towns_returns_their_corrections_and_the_sums(first, second):
    towns = [results_of("青禾镇", first), results_of("白石镇", second, 12)]
    without, named = (
        [disclosure(Contents("镇", 2026), town, levels).contents for town in towns] for levels in ((), ("county",))
    )
    everything = sum(who_is_in(row for town in towns for row in (*town.public, *town.private)))
    for received in (without, named, [*without, *named]):
        known = sum({*who_is_in(row for contents in received for row in contents.named)})
        figures = who_is_in(row for contents in received for row in contents.unnamed)
        for returns in (without, *[named] * (received != without)):
            figures += who_is_in(results_by_scale("合计", returns).values())
        assert smallest_by_subtraction(figures, known) >= 3
    for returns in (without, named):
        shown = sum(who_is_in(results_by_scale("合计", returns).values()))
        assert (everything & ~shown).bit_count() == withheld_in(returns)
        totals = [total for contents in returns for total in contents.unnamed]
        assert all(sum(dict(total.grades).values()) >= 3 for total in totals if total.grades)
    for town, contents in zip(towns, named, strict=True):
        assert set(contents.named) == {*town.public, *(row for row in town.private if row.level == "county")}
    private = [row for contents in named for row in contents.named]
    totals = [total for contents in named for total in contents.unnamed]
    to_the_city = disclosure(Contents("云岚县", 2026), Results(private=private, totals=totals), ("city",)).contents
    assert not to_the_city.named
    assert smallest_by_subtraction(who_is_in(to_the_city.unnamed), 0) >= 3


@pytest.mark.slow
@settings(max_examples=150)
@given(
    st.lists(
        st.lists(st.tuples(st.sampled_from(["county", "town"]), st.sampled_from(SCALES[1])), max_size=5), max_size=3
    )
)
def test_no_total_and_no_difference_of_two_tells_a_lesser_grade_of_everybody_in_it(meetings):
    """A paper leaves after each meeting. That all got the best grade may be told."""
    rows, traces, figures = [], [], set()
    for level_and_grades in meetings:
        for level, grade in level_and_grades:
            votes = tuple(zip(SCALES[1], (1 << len(rows), 0, 0), strict=True))
            rows.append(NamedResult("镇", f"代表{len(rows)}", level, votes=votes, grade=grade))
        leaving = disclosure(Contents("镇", 2026), Results(private=rows), earlier=traces)
        traces.append(leaving.trace)
        figures |= {*who_is_in(leaving.by_office), *who_is_in(results_by_scale("", [leaving.contents]).values())}
    differences = {whole & ~part for whole, part in product(figures, repeat=2) if whole & part == part}
    for members in (figures | differences) - {0}:
        grades = {row.grade for bit, row in enumerate(rows) if members >> bit & 1}
        assert len(grades) > 1 or grades == {SCALES[1][0]}


def test_two_are_withheld_and_three_are_a_total():
    deputies = [("county", SCALES[0], False, True)] * 2 + [("town", SCALES[0], False, True)] * 3
    assert disclosure(Contents("镇", 2026), results_of("镇", deputies)).contents.unnamed == (
        UnnamedTotal("镇", "town", 3, (("满意", 28), ("不满意", 0)), 0, (("满意", 3),)),
        UnnamedTotal("镇", "county", 2, is_withheld=True),
    )


@pytest.mark.slow
def test_a_town_releases_what_it_saw_and_names_only_by_choice(private_year, people):
    town, address = sign_in(people.insider), reverse("own_return")
    page = town.get(address)
    assert ("阿依古丽" in page.text, "不予公开" in page.text, "<td>17</td>" in page.text) == (True, True, False)
    assert "阿依古丽" not in town.get(address, {"names": "none"}).text
    stale = town.post(f"{address}?names=yes", {"seen": page.context["seen"]})
    assert (stale.status_code, OfficeReturn.objects.count()) == (409, 0)
    assert "<td>17</td>" in stale.text
    town.post(f"{address}?names=yes", {"seen": stale.context["seen"]})
    released = OfficeReturn.objects.get().contents
    assert [(row.name, row.votes) for row in released.named] == [("阿依古丽·买买提", VOTES), ("唐小溪", ())]
    assert released.unnamed == (UnnamedTotal("青禾镇人大", "town", 1, is_withheld=True),)
    again = town.get(address).context
    assert (again["with_names"], again["is_outdated"]) == (True, False)
    make_result(make_assessment(private_year, people.leader_mandate), *VOTES)
    assert town.get(address).context["is_outdated"]
    assert not account_of(people.district, this_year()).leaving(with_names=True).contents.named


@pytest.mark.slow
def test_a_clerk_who_is_not_told_her_result_yet_gets_no_return(private_year, people):
    clerk = join(people.deputy.user, people.town, Role.ORGANISER)
    assert sign_in(clerk).get(reverse("own_return"), {"format": "xlsx"}).status_code == 403


@pytest.mark.slow
def test_the_report_upward_offers_the_same_choice(private_year, people):
    town = sign_in(people.insider)

    def report():
        return words_in(town.get(reverse("paper", args=[private_year.code, "upward"])))

    choice = reverse("names_upward", args=[private_year.code])
    assert choice in town.get(reverse("write_paper", args=[private_year.code, "upward"])).text
    assert not any(words in report() for words in ("阿依古丽", "唐小溪", "“优秀”的2名"))
    town.post(choice, {"names": "yes"})
    assert ("阿依古丽" in report(), "唐小溪" in report(), "已公布" in report()) == (True, False, False)
    town.post(choice, {"names": "no"})
    assert "阿依古丽" not in report()


@pytest.mark.slow
def test_a_deputy_on_the_presidium_does_not_read_her_own_result_in_the_sum(people):
    named = tuple(NamedResult("青禾镇", name, "district", votes=VOTES) for name in ("祝溪", "闻书远", "温若兰"))
    store_return(sender=people.town, contents=a_return("青禾镇", named=named, unnamed=()), by=people.superior)
    herself = sign_in(join(people.presidium.user, people.district, Role.PRESIDIUM))
    assert "85.7" in sign_in(people.superior).get(reverse("subordinates")).text
    assert "85.7" not in herself.get(reverse("subordinates")).text


@pytest.mark.slow
def test_alike_poor_grades_leave_no_votes_no_zero_and_no_telling_note(county, people):
    rates(county, people.town, 4, 0)
    rates(county, people.neighbour, 0, 3, (("优秀", 6), ("称职", 777)))
    upward = county.file()
    assert ("优秀：4人" in upward, "称职：0人" in upward) == (True, False)
    assert county.account.leaving().contents.unnamed[-1].deputies == 3
    for words in (*papers(county), upward):
        is_report = "现将有关情况报告如下" in words  # which gives no reasons
        assert ("单位注明或不宜公开的3名" in words, "等次只统计了" in words) == (not is_report, not is_report)
        assert "只计票数" not in words


@pytest.mark.slow
def test_each_paper_gives_the_true_reasons(county, people):
    few = UnnamedTotal("白石镇", "town", 1, votes(3))
    marked = UnnamedTotal("白石镇", "district", 2, is_withheld=True)
    county.gets(people.neighbour, LevelFigures("town", 40, 9, 9, 0, 9), unnamed=(few, marked))
    rates(county, people.town, 3, 2)
    county.file()
    rates(county, people.town, 3, 1)
    own = county.browser.get(reverse("own_return")).text
    assert reverse("downloads_unsent") in own
    for words in (own, *papers(county)[:2], county.file()):
        assert "不足三人的1名；单位注明或不宜公开的2名；与此前的材料对照可推算出个人结果的4名。" in words


@pytest.mark.slow
def test_grades_that_are_not_given_are_not_called_withheld(county, people):
    total = UnnamedTotal("青禾镇", "town", 5, votes(9), grades=(("称职", 1),))
    county.gets(people.town, LevelFigures("town", 40, 5, 5, 0, 9), unnamed=(total,))
    assert "等次不予公开" not in papers(county)[2]


@pytest.mark.slow
def test_the_reason_for_withholding_is_the_earlier_download(county, people):
    for count in (4, 5):
        total = UnnamedTotal(people.town.name, "town", count, votes(count))
        county.gets(people.town, LevelFigures("town", 40, count, count, 0, 9), unnamed=(total,))
        page, rows = county.browser.get(reverse("subordinates")).text, summary_rows(county.browser)
    assert (
        "不足三" in page,
        reverse("downloads_unsent") in page.partition("结果不予公开人数")[0],
        ["青禾镇", 5, 5] in rows,
    ) == (
        False,
        True,
        True,
    )
    assert "与此前的材料对照可推算出个人结果的5名" in page
    assert f"涉及{people.town.name}。" in page


@pytest.mark.slow
@pytest.mark.parametrize("with_votes", [True, False])
@pytest.mark.parametrize(
    ("given", "leaves"), [("称职 称职 称职", False), ("优秀 优秀 优秀", True), ("优秀 称职 称职", True)]
)
def test_grades_that_are_all_alike_leave_only_if_they_are_the_best(given, leaves, with_votes):
    rows = [
        NamedResult("镇", f"代表{number}", "town", votes=votes(number) * with_votes, grade=grade)
        for number, grade in enumerate(given.split())
    ]
    (total,) = disclosure(Contents("镇", 2026), Results(private=rows)).contents.unnamed
    assert (bool(total.grades), bool(total.votes), total.is_withheld) == (
        leaves,
        leaves and with_votes,
        not leaves,
    )


@pytest.mark.slow
def test_all_that_is_withheld_is_one_row():
    rows = [NamedResult("镇", level, level, votes=votes(3)) for level in ("county", "town")]
    assert disclosure(Contents("镇", 2026), Results(private=rows)).contents.unnamed == (
        UnnamedTotal("镇", "", 2, is_withheld=True),
    )


@pytest.mark.slow
@pytest.mark.parametrize(("grades", "tells"), [((("优秀", 3),), True), ((("优秀", 2), ("称职", 1)), False)])
def test_the_page_of_a_return_says_when_its_total_tells_everybodys_grade(county, people, grades, tells):
    total = UnnamedTotal(people.town.name, "town", 3, votes(20), grades=grades)
    Result.objects.update(grade="")
    county.gets(people.town, LevelFigures("town", 9, 3, 3, 0, 3), unnamed=(total,))
    assert ("各人等次相同" in county.browser.get(reverse("own_return")).text) == tells


@pytest.mark.slow
def test_the_reasons_for_leaving_out_are_of_both_kinds_where_there_are_two(county, people):
    in_part = UnnamedTotal(people.town.name, "town", 3, votes(20), grades=(("优秀", 2),))
    county.gets(people.town, LevelFigures("town", 9, 3, 3, 0, 3), unnamed=(in_part,))
    county.gets(people.neighbour, LevelFigures("town", 9, 2, 2, 0, 3), unnamed=(replace(in_part, deputies=2),))
    assert "等次未计入。以上两种情形中，" in county.browser.get(reverse("subordinates")).text


@pytest.mark.slow
def test_a_corrected_return_names_those_whom_the_first_one_named(people, year):
    town = sign_in(people.insider)
    hears(make_plan(people.town, year=year), people.term, "district", 20, 21)
    assert [row for row in download_offered(town, names="yes") if "代表20" in row and 20 in row]
    GradeCount.objects.filter(count=20).update(count=19)
    assert [row for row in download_offered(town) if "代表20" in row and 19 in row]
    for names in ("no", "yes", "none"):
        download_offered(town, names=names)
        assert town.get(reverse("own_return")).context["page"].names == names


@pytest.mark.slow
def test_a_return_that_is_released_again_keeps_its_named_results(people, year):
    town = sign_in(people.insider)
    hears(make_plan(people.town, year=year), people.term, "district", 20, 21)
    for asked in ({"names": "yes"}, {}):
        shown = town.get(reverse("own_return"), asked).context
        town.post(shown["page"].address, {"seen": shown["seen"]})
        GradeCount.objects.filter(count=20).update(count=19)
    assert [row.votes[0][1] for row in OfficeReturn.objects.last().contents.named] == [19, 21]


@pytest.mark.slow
def test_the_county_keeps_named_results_through_a_correction(people, year):
    rows = [NamedResult("青禾镇", f"代表{best}", "district", votes=votes(best)) for best in (20, 21, 22)]
    county = sign_in(people.superior)
    for first in (rows[0], replace(rows[0], votes=votes(19))):
        sends(people, people.town, year, named=(first, *rows[1:]))
        assert ["青禾镇", 3, first.votes[0][1] + 43] in [row[:3] for row in summary_rows(county)]
        did_not_pass_on(county)  # else the next summary would withhold the correction


@pytest.mark.slow
def test_names_that_are_not_confirmed_are_told_before_the_return_leaves_without_them(people, year):
    term = Term.objects.create(
        congress=people.district, number=5, started_on=timezone.localdate().replace(month=1, day=1)
    )
    seat, county = make_deputy(people.district, term, "闻书远", level="district"), sign_in(people.superior)
    named = tuple(NamedResult("青禾镇", name, "district") for name in ("闻书远", "霍青"))
    sends(people, people.town, year, levels=(LevelFigures("district", reported=2),), named=named)
    for page in (county.get(reverse("subordinates")), county.get(reverse("own_return"), {"format": "xlsx"})):
        assert "闻书远（青禾镇）、霍青（青禾镇）" in page.text
        assert reverse("returned_deputies") in page.text
    assert "闻书远" not in str(download_offered(county))
    stored = OfficeReturn.objects.get().pk
    confirm_deputies(congress=people.district, answers={(stored, 0): seat.pk, (stored, 1): None}, by=people.superior)
    assert "尚未确认" not in county.get(reverse("own_return")).text
    assert "闻书远" in str(download_offered(county))


@pytest.mark.slow
@pytest.mark.parametrize(
    "results",
    [
        {"named": (NamedResult("白石镇", "闻书远", "district", votes=votes(13)),)},
        {"unnamed": (UnnamedTotal("白石镇", "town", 1, votes(13)),)},
    ],
    ids=["named", "as a total"],
)
def test_a_towns_only_result_is_in_no_row_and_no_total(people, year, results):
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 3, votes(21)),))
    sends(people, people.neighbour, year, **results)
    county = sign_in(people.superior)
    rows = summary_rows(county)
    start = rows.index(["优秀、称职"])
    assert [row[:4] for row in rows[start + 2 : start + 4]] == [["青禾镇", 3, 21, 7], ["合计", 3, 21, 7]]
    assert rows[start + 4] == [
        "注：测评结果各行及合计均不含结果不予公开的1名代表。其中，同一单位可合并统计的结果不足三人的1名。"
    ]
    assert ["白石镇", 1] in rows
    assert "均不含结果不予公开的1名代表" in county.get(reverse("subordinates")).text
    assert "优秀21票次" in words_in(county.get(reverse("county_report")))
    assert [total.votes for total in account_of(people.district, year).leaving().contents.unnamed] == [votes(21), ()]


@pytest.mark.slow
def test_the_offices_own_presidium_reads_every_grade(people, year):
    plan = make_plan(people.town, year=year, report_to="presidium")
    hears(plan, people.term, "town", 2, grade="不称职")
    assert "“不称职”的1" in words_in(sign_in(people.insider).get(reverse("paper", args=[plan.code, "upward"])))
