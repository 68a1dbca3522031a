"""Tables of totals and score sheets on the tally page: preview, questions, and the form that they fill."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.cycle.meeting.recorded import tally_of
from tests.evaluation.cycle.ballots.counted import add_vote, codes, hold_with, names, record, refused, standings, totals
from tests.evaluation.cycle.single.typed import confirming, figures_read
from tests.table_habits import opened_here, xlsx

pytestmark = pytest.mark.slow
FIRST, SECOND = names(2)
HEAD = ["票号", "对象", "履职"]


@pytest.fixture(autouse=True)
def _in_this_process(monkeypatch):
    monkeypatch.setattr("evaluation.base.table_reader.sheets._opened", opened_here)


@pytest.fixture
def scored(clerk):
    return hold_with(clerk, "", 2, voters=12, ballot_kind="score", criteria="履职 100")


def hall(first, second, ballots=6):
    return [HEAD, *([n, *row] for n in range(1, ballots + 1) for row in ((FIRST, first), (SECOND, second)))]


def file_of(*sheets):
    return SimpleUploadedFile("计票.xlsx", xlsx(*sheets))


def preview(clerk, meeting, *sheets):
    typed = {"table": file_of(*sheets)}
    return clerk.post(reverse("upload_tally", args=[meeting.code]), typed, follow=True)


def answered(clerk, page, answers):
    return clerk.post(page.request["PATH_INFO"], answers, follow=True)


def filled(clerk, page):
    assert not page.context["page"].reading.errors
    return answered(clerk, page, {"confirm": page.context["page"].digest})


def save(clerk, meeting, page, cast):
    address = page.redirect_chain[-1][0]
    confirming(clerk, address, totals(meeting, cast) | page.context["form"].read)
    meeting.refresh_from_db()
    return [each.score for each in standings(meeting)]


def test_each_hall_s_ballots_count(clerk, scored):
    form_page = filled(clerk, preview(clerk, scored, hall(90, 70), hall(60, 70)))
    assert (form_page.context["form"]["returned"].value(), tally_of(scored)) == (12, None)
    assert save(clerk, scored, form_page, 12) == ["75.00", "70.00"]
    assert tally_of(scored).times_typed == 1
    assert "tally-read" not in clerk.session


def named(**sheets):
    def finish(book, _first):
        for sheet, name in zip(book.worksheets(), sheets, strict=True):
            sheet.name = name

    return {"table": SimpleUploadedFile("计票.xlsx", xlsx(*sheets.values(), finish=finish))}


def test_a_hall_reads_its_own_sheet_and_asks_about_another_hall_s(clerk):
    first = hold_with(clerk, "", 2, ballot_kind="score", criteria="履职 100", voter_groups="代表 60\n基层代表 40")
    second = add_vote(clerk, first, group="基层代表", voters=7)
    sheets = {"代表": hall(90, 70), "基层代表打分": hall(60, 70, 7)}
    for meeting, returned in ((first, 6), (second, 7)):
        address = reverse("upload_tally", args=[meeting.code])
        page = clerk.post(address, named(**sheets), follow=True)
        assert "属于其他会场" in page.text
        assert filled(clerk, page).context["form"]["returned"].value() == returned
    page = clerk.post(address, named(代表=sheets["代表"]), follow=True)
    assert "本场统计的是“基层代表”" in page.context["page"].reading.errors[0].facts["reason"]

    record(clerk, first, 6, (540,), (420,))
    assert "confirmed" in refused(clerk, second, 6, (540,), (420,))
    assert clerk.post(reverse("record_tally", args=[second.code]), totals(second, 6, (540,), (421,))).status_code == 302
    step = clerk.post(reverse("add_step", args=[first.plan.code]), {"step": "feedback"}, follow=True)
    assert step.redirect_chain == [(reverse("telling_sheet", args=[first.plan.code]), 302)]
    assert "全部反馈意见书" in step.text


def test_a_hall_reads_its_own_totals(clerk):
    first = hold_with(clerk, "", 1, voter_groups="东片\n西片")
    head, east, west = ["姓名", "满意", "基本满意", "不满意"], [FIRST, 5, 1, 0], [FIRST, 7, 0, 1]
    in_rows = [["会场", *head], ["东片", *east], ["西片", *west]]
    for typed in (named(西片=[head, west], 东片=[head, east]), named(计票=in_rows)):
        page = clerk.post(reverse("upload_tally", args=[first.code]), typed, follow=True)
        assert filled(clerk, page).context["form"][f"{codes(first)[0]}-0"].value() == 5


def test_two_halls_are_added_up_unless_one_is_a_copy_of_the_other(clerk, scored):
    assert "副本" in preview(clerk, scored, hall(90, 70), hall(90, 70)).text
    placed = record(clerk, scored, 12, **figures_read(clerk, scored, file_of(hall(90, 70), hall(60, 70))))
    assert [each.score for each in placed] == ["75.00", "70.00"]


def test_a_void_ballot_is_invalid(clerk, scored):
    table = [[*HEAD, "备注"], *hall(80, 78, 11)[1:], [12, FIRST, 10, "废票"], [12, SECOND, 100, "废票"]]
    assert save(clerk, scored, filled(clerk, preview(clerk, scored, table)), 12) == ["80.00", "78.00"]
    assert tally_of(scored).invalid == 1


def test_all_faults_are_shown_at_once_and_settled_in_the_preview(clerk, scored):
    table = hall(90, 70, 12)
    table[1][2], table[3][1], table[6][2] = "九O", "样例甲冬", 70.5
    page = preview(clerk, scored, table)
    assert [error.row for error in page.context["page"].reading.errors] == [2, 4, 7]
    slips = [error.key for error in page.context["page"].errors if error.key]
    page = answered(clerk, page, {slips[0]: "90", slips[1]: "70", "value:subject:样例甲冬:": FIRST})
    assert save(clerk, scored, filled(clerk, page), 12) == ["90.00", "70.00"]


def test_a_column_counts_only_if_it_is_on_the_ballot_or_confirmed(clerk, scored):
    page = preview(clerk, scored, [["票号", "对象", "打分情况", "加分"], *([*row, 5] for row in hall(90, 70, 12)[1:])])
    assert page.context["page"].as_read.unrecognised == ["打分情况", "加分"]
    page = answered(clerk, page, {"column:打分情况": "履职", "column:加分": ""})
    assert save(clerk, scored, filled(clerk, page), 12) == ["90.00", "70.00"]


def test_the_office_s_means_stand_beside_ours(clerk, scored):
    page = preview(clerk, scored, [*hall(90, 70, 12), ["平均分", FIRST, 90], ["平均分", SECOND, 71.5]])
    assert [(each.theirs, each.ours) for each in page.context["page"].reading.totals] == [
        ("90.00", "90.00"),
        ("71.5", "70.00"),
    ]
    assert "71.5" in page.text


def test_a_table_of_totals_fills_the_form_in_the_ballot_s_order(clerk):
    meeting = hold_with(clerk, "", 2, scale="满意、不满意")
    table = [["收回30张"], ["姓名", "不满意", "满意", "不了解", "合计"], [SECOND, 20, 8, 2, 31], [FIRST, 5, 25, "", 30]]
    page = answered(clerk, preview(clerk, meeting, table), {"column:不了解": "abstained"})
    assert [(each.name, each.theirs, each.ours) for each in page.context["page"].differing] == [(SECOND, "31", "30")]
    form = filled(clerk, page).context["form"]
    second = codes(meeting)[1]
    assert [form[cell].value() for cell in ("returned", *form.cells_of(second))] == [30, 8, 20, 2, None]


def test_what_is_no_table_is_refused_with_a_reason(clerk, scored):
    typed = {"table": SimpleUploadedFile("计票.pdf", b"%PDF-1.7")}
    page = clerk.post(reverse("upload_tally", args=[scored.code]), typed, follow=True)
    assert (page.status_code, "无法读取" in page.text) == (422, True)


def test_criteria_side_by_side_fill_their_own_rows(clerk):
    meeting = hold_with(clerk, "", 1, ballot_kind="criteria", criteria="履职\n作风", scale="满意、不满意")
    table = [["姓名", "作风", "", "履职", ""], ["", *["满意", "不满意"] * 2], [FIRST, 16, 14, 2, 28]]
    form = filled(clerk, preview(clerk, meeting, table)).context["form"]
    assert [form[cell].value() for cell in form.cells_of(codes(meeting)[0])] == [2, 28, 0, None, 16, 14, 0, None]


def test_names_across_fill_the_form_and_a_correction_is_named_by_its_column(clerk, scored):
    table = [["票号", FIRST, SECOND], *([number, 80, 70] for number in range(1, 12)), [12, 80, "七〇分左右"]]
    page = preview(clerk, scored, table)
    (error,) = page.context["page"].reading.errors
    page = answered(clerk, page, {f"cell:13:{error.facts['field']}": "70"})
    assert [cell.column for cell in page.context["page"].corrected] == [SECOND]
    assert save(clerk, scored, filled(clerk, page), 12) == ["80.00", "70.00"]


def test_a_void_ballot_is_in_neither_total(clerk, scored):
    table = [[*HEAD, "总分", "备注"], [1, FIRST, 80, 80], [2, FIRST, 10, 10, "废票"]]
    (total,) = preview(clerk, scored, table).context["page"].reading.totals
    assert (total.theirs, total.ours) == ("80", "80")
