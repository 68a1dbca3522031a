"""From the signed tally sheet, or the ballots themselves, to the result papers."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.models import RecordedTally
from tests.evaluation.cycle.single.typed import day, hold, paper, sheet

pytestmark = pytest.mark.slow
BALLOTS = "11\n１ ２\n\n20\n39\n*"
FIVE = {"present": 5, "issued": 5, "returned": ""}


@pytest.fixture
def meeting(clerk):
    return hold(clerk, reporting="柳承安、石晚晴", day=day(0), rule="majority")


def send(clerk, meeting, *rows, **changed):
    return clerk.post(reverse("record_tally", args=[meeting.code]), sheet(meeting, *rows, **changed), follow=True)


def test_totals_give_the_result_sheet_the_minutes_and_the_picture(clerk, meeting):
    page = send(clerk, meeting, (20, 8), (14, 1, 13)).context["page"]
    assert [result.grade for result in page.results] == ["满意", "基本满意"]
    for kind in ("result_sheet", "meeting_record", "meeting_summary", "tally_sheet"):
        words = paper(clerk, meeting, kind)
        assert ("为人工计票。" if kind.endswith("sheet") else "纸质投票。") in words
        assert not [claim for claim in ("方案", "代表小组", "校验码", "系统") if claim in words]
    assert "基本满意" in clerk.get(reverse("result_picture", args=[meeting.code])).content.decode()


@pytest.mark.parametrize("announce", ["private", "on_the_spot"])
def test_what_was_not_announced_has_no_picture(clerk, announce):
    meeting = hold(clerk, reporting="柳承安", day=day(0), announce=announce)
    assert send(clerk, meeting, (28,), notified="not_yet").context["page"].results
    assert clerk.get(reverse("result_picture", args=[meeting.code])).status_code == 404


def test_cells_are_checked_while_they_are_typed_and_nothing_is_saved(clerk, meeting):
    first, second = meeting.deputies.values_list("assessment__code", flat=True)

    def checked(*rows, **changed):
        return send(clerk, meeting, *rows, check_only="yes", **changed).json()

    unfinished = checked((20,), issued="", returned="", scrutineers="")
    assert (unfinished["wrong"], unfinished["sums"]) == ({}, {first: ["20", "later"]})
    answer = checked((20, 7), (20, 9), scrutineers="")
    assert answer["sums"] == {first: ["还差1票", "wait"], second: ["多了1票", "late"]}
    assert "复点" in answer["wrong"][f"{second}-0"]
    assert list(checked(returned=30)["wrong"]) == ["returned"]
    assert list(checked(("2o",))["wrong"]) == [f"{first}-0"]
    assert checked((20, 8), (28,))["wrong"] == {}
    assert checked(ballots=BALLOTS, **FIVE)["summed"][f"{first}-0"] == 2
    assert not RecordedTally.objects.exists()


@pytest.mark.parametrize("again", ["", BALLOTS])
def test_typed_ballots_are_added_up_and_the_papers_say_so(clerk, meeting, again):
    assert "逐张登记" in send(clerk, meeting, ballots=BALLOTS, ballots_again=again, **FIVE).content.decode()
    tally = RecordedTally.objects.get()
    assert (tally.returned, tally.invalid) == (5, 1)
    assert [(row.counts, row.abstained, row.invalid) for row in tally.rows.all()] == [
        ([2, 1, 1], 0, 1),
        ([1, 1, 0], 1, 2),
    ]
    for kind in ("result_sheet", "meeting_record", "tally_sheet"):
        words = paper(clerk, meeting, kind)
        assert ("逐张登记后汇总" if kind.endswith("sheet") else "为纸质投票。") in words
        assert "计票单" not in words
    address = reverse("correct_tally", args=[meeting.code])
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    clerk.post(address, typed | {"tellers": "文华", "reason": "漏录计票人", "fault": "sheet"})
    assert [entry.times_typed for entry in RecordedTally.objects.all()] == [tally.times_typed] * 2


def test_ballots_that_are_unreadable_or_disagree_are_named(clerk, meeting):
    def errors(*rows, **changed):
        page = send(clerk, meeting, *rows, **FIVE, **changed)
        assert page.status_code == 422
        return {name.rpartition("-")[2]: words[0] for name, words in page.context["form"].errors.items()}

    assert "第2、3行" in errors(ballots="11\n1\n14")["ballots"]
    assert "多出：11 × 1" in errors(ballots=BALLOTS, ballots_again="11\n11\n20\n39")["ballots_again"]
    assert list(errors(ballots="", ballots_again=BALLOTS)) == ["returned", "ballots_again"]
    assert list(errors((3,), ballots=BALLOTS)) == ["0"]


@pytest.mark.parametrize("days", [0, -14])
def test_the_day_is_folded_away_only_on_that_day(clerk, days):
    meeting = hold(clerk, reporting="柳承安", day=day(days))
    assert clerk.get(reverse("record_tally", args=[meeting.code])).context["form"].is_meeting_known == (not days)
