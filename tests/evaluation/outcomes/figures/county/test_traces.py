"""Two papers that leave one office give no private result away by their difference."""

import io

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.models import OfficeReturn, SentTrace, UnsentDownloads
from evaluation.outcomes.figures.returns.contents import UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import did_not_pass_on, hears, sends, summary_rows
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow
WARNING = "相减"


class Town:
    def __init__(self, people):
        self.people, self.browser = people, sign_in(people.insider)
        self.plan = make_plan(people.town, year=timezone.localdate().year)

    def hears(self, *best, grade="优秀"):
        for votes in best:
            seat = make_deputy(self.people.town, self.people.term, f"代表{votes}", level="district")
            make_result(make_assessment(self.plan, seat), ("优秀", votes), ("称职", 28 - votes), grade=grade)

    def page(self, names="no"):
        return self.browser.get(reverse("own_return"), {"names": names})

    def downloads(self, names="no", **more):
        """The rows of the unnamed results."""
        file = self.browser.get(reverse("own_return"), {"names": names, "format": "xlsx", **more})
        rows = load_workbook(io.BytesIO(file.content)).active.iter_rows(values_only=True)
        rows = [[cell for cell in row if cell is not None] for row in rows]
        start = rows.index(["四、未逐人列出的测评结果（票）"])
        return [row[1:] for row in rows[start:] if row[:1] in (["区级"], ["不分层级"])]

    def releases(self):
        self.browser.post(reverse("own_return"), {"seen": self.page().context["seen"]})
        return [
            (total.deputies, dict(total.votes).get("优秀")) for total in OfficeReturn.objects.last().contents.unnamed
        ]


@pytest.fixture
def town(people):
    return Town(people)


def test_those_who_came_after_a_download_are_withheld_until_they_are_three(town):
    town.hears(20, 21, 22)
    (first,) = town.downloads()
    town.hears(2)
    assert town.downloads() == [[*first[:-1], "优秀：3人"], [1, "不予公开"]]
    town.hears(3)
    assert town.releases() == [(3, 63), (2, None)]
    assert WARNING not in town.page().text
    town.hears(4)
    assert town.releases() == [(6, 72)]
    town.hears(5)
    assert town.releases() == [(6, 72), (1, None)]


def test_results_that_went_by_name_hide_nobody_in_a_later_total(town):
    town.hears(20, 21)
    town.downloads(names="yes")
    town.hears(2)
    assert town.downloads() == [[3, "不予公开"]]


def test_the_one_grade_among_three_newcomers_stays_out(town):
    town.hears(20, 21, 22)
    town.downloads()
    town.hears(2, grade="称职")
    town.hears(3, 4, grade="")
    ((deputies, best, *_others, grades),) = town.downloads()
    assert (deputies, best, grades) == (6, 72, "优秀：3人")


def test_a_total_that_has_lost_one_deputy_is_withheld_unless_the_earlier_one_was_not_sent(town):
    town.hears(20, 21, 22, 23)
    town.downloads()
    Mandate.objects.filter(deputy__name="代表20").update(level="town")
    assert town.downloads() == [[4, "不予公开"]]
    assert reverse("downloads_unsent") in town.page().text
    did_not_pass_on(town.browser)
    (total,) = town.downloads()
    assert total[:2] == [3, 66]
    assert town.downloads() == [total]


def corrects_one_after_a_download(town):
    town.hears(20, 21, 22, 23)
    town.downloads()
    GradeCount.objects.filter(count=20).update(count=19)


def choice(town, way, names="no"):
    """Return the value that the page's link for this choice sends."""
    return town.page(names).context["page"].correction_links[way].rpartition("=")[2]


def test_a_correction_of_one_does_not_leave_before_the_clerk_has_chosen(town):
    corrects_one_after_a_download(town)
    page = town.page()
    assert (WARNING in page.text, "format=xlsx" in page.text) == (True, False)
    for asked in ({}, {"warned": "yes"}, {"corrected": "send"}):
        assert WARNING in town.browser.get(reverse("own_return"), {"format": "xlsx", **asked}).text
    town.browser.post(reverse("own_return"), {"seen": page.context["seen"]})
    assert not OfficeReturn.objects.exists()


def test_a_correction_that_is_withheld_takes_its_total_along_and_can_be_sent_later(town):
    corrects_one_after_a_download(town)
    address = town.page().context["page"].correction_links["withhold"]
    assert town.downloads(corrected="withhold") == [[4, "不予公开"]]
    town.browser.post(address, {"seen": town.browser.get(address).context["seen"]})
    assert [total.is_withheld for total in OfficeReturn.objects.get().contents.unnamed] == [True]
    assert not town.page().context["is_outdated"]
    assert town.downloads(corrected=choice(town, "send"))[0][:2] == [4, 85]
    assert WARNING not in town.page().text


def test_a_summary_or_a_report_leaves_a_correction_out_until_the_clerk_has_sent_it(town):
    def totals():
        """Return the totals as every paper other than the return takes them."""
        account = account_of(town.people.town, town.plan.year)
        return [dict(total.votes).get("优秀") for total in account.leaving().contents.unnamed]

    corrects_one_after_a_download(town)
    assert totals() == [None]
    town.downloads(corrected=choice(town, "send"))
    assert totals() == [85]


def test_the_choice_to_send_one_correction_sends_no_other(town):
    corrects_one_after_a_download(town)
    sending = choice(town, "send")
    town.downloads(corrected=sending)
    GradeCount.objects.filter(count=21).update(count=18)
    assert WARNING in town.browser.get(reverse("own_return"), {"format": "xlsx", "corrected": sending}).text


def test_a_corrected_name_is_no_newcomer(town):
    town.hears(20, 21, 22, 23)
    first = town.downloads()
    Deputy.objects.filter(name="代表20").update(name="闻书远")
    assert town.downloads() == first


def test_a_late_deputy_is_not_found_between_two_summaries(people, year):
    county = sign_in(people.superior)
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 3, (("优秀", 60), ("称职", 24))),))
    summary_rows(county)
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 4, (("优秀", 61), ("称职", 51))),))
    assert not [row for row in summary_rows(county) if 61 in row]
    assert "有4名代表的测评结果暂不计入" in county.get(reverse("subordinates")).text
    did_not_pass_on(county)
    assert [row for row in summary_rows(county) if 61 in row]


def test_downloads_that_were_marked_by_mistake_hold_results_back_again(town, people, year):
    town.hears(20, 21, 22)
    town.downloads()
    town.hears(2)
    assert account_of(people.town, year).held_back == 1

    page = did_not_pass_on(town.browser)
    assert (account_of(people.town, year).held_back, SentTrace.objects.count()) == (0, 1)

    way_back = reverse("take_back", args=["figures.unmark_unsent", UnsentDownloads.objects.get().pk])
    assert way_back in page.text
    town.browser.post(way_back)
    assert (account_of(people.town, year).held_back, SentTrace.objects.count()) == (1, 1)


@pytest.mark.parametrize("as_draft", [{}, {"as": "draft"}])
def test_a_return_adds_nobody_to_the_grades_of_an_earlier_report(people, year, as_draft):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    assert "“优秀”的3" in words_in(town.get(reverse("paper", args=[plan.code, "upward"]), as_draft))
    hears(plan, people.term, "town", 2, grade="不称职")
    shown, withheld = account_of(people.town, year).leaving().contents.unnamed
    assert (shown.deputies, dict(shown.grades).get("不称职"), withheld.deputies) == (3, None, 1)


def test_a_report_adds_nobody_to_the_grades_of_an_earlier_return(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    town.get(reverse("own_return"), {"format": "xlsx"})
    hears(plan, people.term, "town", 2, grade="不称职")
    report = words_in(town.get(reverse("paper", args=[plan.code, "upward"])))
    assert ("“优秀”的3" in report, "“不称职”的" in report) == (True, False)
    assert "（另有1人的结果不予公开，未计入）" in report


def test_a_report_leaves_a_corrected_grade_out_and_sends_no_corrected_votes(town):
    def report():
        return words_in(town.browser.get(reverse("paper", args=[town.plan.code, "upward"])))

    town.plan = make_plan(town.people.town, year=town.plan.year, report_to="higher")
    town.hears(20, 21, 22, 23)
    assert "“优秀”的4" in report()
    GradeCount.objects.filter(count=20).update(count=19)
    assert "“优秀”的4" in report()
    assert WARNING in town.page().text
    Result.objects.filter(grades__count=19).update(grade="称职")
    assert "“优秀”的" not in report()
    town.downloads(corrected=choice(town, "send"))
    assert "“优秀”的3" in report()


def test_a_report_on_one_plan_is_not_subtracted_from_the_return_on_two(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    hears(make_plan(people.town, year=year), people.term, "town", 2, grade="不称职")
    town.get(reverse("own_return"), {"format": "xlsx"})
    assert "“优秀”的" not in words_in(town.get(reverse("paper", args=[plan.code, "upward"])))
