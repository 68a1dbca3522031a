"""Published schemes from the meeting's page to its papers, counted by hand. Unpublished figures are made up."""

from dataclasses import replace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.layout.word_file import build_word_file
from documents.papers import render
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.data_tables import results_table
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.actions.single_meetings import revise_meeting_plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.review.actions import rate_again
from tests.evaluation.cycle.ballots.counted import (
    add_vote,
    codes,
    hold_with,
    names,
    page_text,
    record,
    refused,
    standings,
)
from tests.evaluation.cycle.review.reviews import announced, running_review
from tests.evaluation.cycle.single.typed import confirming, day, figures_read, pack, paper
from tests.golden.reading_back import lines_of
from voting.count.kinds import BallotSpec, Criterion
from voting.count.outcomes import ScoreCount

pytestmark = pytest.mark.slow


def correct(clerk, meeting, **changed):
    address = reverse("correct_tally", args=[meeting.code])
    form = clerk.get(address).context["form"]
    typed = {field.name: field.value() for field in form if field.value() is not None}
    confirming(clerk, address, typed | {"reason": "抄错"} | changed)


def test_a_passes_a_report_with_more_than_half_of_all_members(clerk, people):
    meeting = hold_with(clerk, "", 2, scale="满意、不满意")
    step = {"grade": "满意", "counts": ["满意"], "op": ">", "share": "1/2"}
    rules = {"grading": {"base": "members", "steps": [step], "otherwise": "不满意"}}
    revise_meeting_plan(plan=meeting.plan, title=meeting.title, day=day(0), rules=rules, by=people.insider)
    assert record(clerk, meeting, 24, (15, 9), (16, 8), due=30) == [None, None]
    assert [result.summary for result in results_of(meeting)] == ["不满意", "满意"]


def test_b_weighs_three_groups_and_has_no_result_before_the_last_is_counted(clerk):
    first = hold_with(clerk, "weighted_groups", 37, voters=25)
    assert clerk.post(reverse("add_vote", args=[first.code]), {"group": "群众", "voters": 4}).status_code == 422
    deputies, public = (add_vote(clerk, first, group=group, voters=200) for group in ("人大代表", "群众"))
    assert record(clerk, first, 25, *[(25 * 80,)] * 37) == []
    record(clerk, deputies, 200, *((200 * mean,) for mean in range(96, 59, -1)))
    assert not Result.objects.exists()
    assert "尚未计票" in page_text(clerk, "single_meeting", first.code)
    assert "名次" not in paper(clerk, deputies, "result_sheet")
    assert "returned" in refused(clerk, public, 4, *[(4,)] * 37)
    record(clerk, public, 5, *((5 * mean,) for mean in range(60, 97)))
    placed, results = standings(first), list(results_of(first))
    assert (placed[0].score, placed[-1].score, results[0].returned) == ("88.20", "68.40", 230)
    assert [each.chosen for each in placed] == [True] * 8 + [False] * 29
    assert [is_poor_result(result, rules_of(first.plan)) for result in results] == [False] * 35 + [True] * 2
    assert "常委会组成人员25张、人大代表200张、群众5张" in paper(clerk, first, "result_sheet")
    assert "后2名" in page_text(clerk, "wall", first.code, table=3)
    correct(clerk, public, **{f"{codes(public)[0]}-0": 5 * 80})
    assert standings(first)[0].score == "91.20"
    told_again = [
        new.notified_entered_at != old.notified_entered_at for new, old in zip(results_of(first), results, strict=True)
    ]
    assert told_again == [True] + [False] * 36


def test_d_ranks_inside_a_grade(clerk):
    scale = {"scale": "own", "own_scale": "很满意、满意、基本满意、不满意", "rule": "majority"}
    meeting = hold_with(clerk, "ranked_grades", 7, voters=40, **scale)
    rows = [(5, 30, 5), (21, 19), (20, 18, 2), (30, 5, 5), (10, 25, 5), (25, 15), (0, 25, 9, 6)]
    placed = record(clerk, meeting, 40, *rows)
    assert sorted(each.grade for each in placed) == ["很满意"] * 3 + ["满意"] * 4
    assert [each.rank for each in placed] == [4, 3, 7, 1, 5, 2, 5]
    assert paper(clerk, meeting, "meeting_record").count(" | 5 | 满意") == 2


def table_of(*ballots, heading="票号,对象,政治素质,业务能力,工作实绩,廉洁自律"):
    rows = [
        f"{number},{name}" + f",{score}" * 4
        for number, scores in enumerate(ballots, start=1)
        for name, score in zip(names(3), scores, strict=False)
    ]
    return SimpleUploadedFile("评分.csv", "\n".join([heading, *rows]).encode())


def test_f_reads_a_table_voids_full_and_equal_marks_and_drops_five_at_each_end(clerk):
    meeting = hold_with(clerk, "trimmed_scores", 3, voters=50)
    assert "最高的5个总分" in pack(clerk, meeting)
    preview = clerk.post(reverse("upload_tally", args=[meeting.code]), {"table": table_of((1, 2))}, follow=True)
    assert "样例甲西" in preview.text
    ballots = [(100, 100, 100), (80, 80, 80), (101, 70, 60), *[(100, 70, 60)] * 5, *[(10, 70, 60)] * 5]
    placed = record(clerk, meeting, 50, **figures_read(clerk, meeting, table_of(*ballots, *[(90, 70, 60)] * 37)))
    assert [(each.score, each.scored, each.rank) for each in placed] == [
        ("90.00", 47, 1),
        ("70.00", 48, 2),
        ("60.00", 48, 3),
    ]
    assert tally_of(meeting).invalid == 2
    for kind in ("result_sheet", "meeting_summary"):
        assert all(part in paper(clerk, meeting, kind) for part in ("47份（计入37份）", "48份（计入38份）", "分项分数"))
    assert "去掉5个最高分" in clerk.get(reverse("wall", args=[meeting.code]), {"table": 1}).text
    correct(clerk, meeting, tellers="文华")
    assert standings(meeting) == placed
    assert "更正前" in page_text(clerk, "results", meeting.code)
    result = results_of(meeting)[0]
    assert "得分90.00分，第1名" in feedback_letter(result).counts
    assert "90.00" in page_text(clerk, "result", result.assessment.code)
    assert "90.00" in page_text(clerk, "result_picture", meeting.code)
    assert "得分90.00分" in b"".join(results_table(meeting.plan)).decode()
    assert "90.00" in "".join(lines_of(render(presidium_report(meeting.plan))))
    for name, code in (("results", meeting.code), ("result", result.assessment.code)):
        assert clerk.get(reverse(name, args=[code]), {"format": "xlsx"}).content.startswith(b"PK")


def test_typed_sums_of_scores_are_checked(clerk):
    meeting = hold_with(clerk, "", 1, ballot_kind="score", criteria="履职 10", trim=1)
    (code,) = codes(meeting)
    ends = {f"{code}-highest": "10", f"{code}-lowest": "2"}
    assert "最多只能有50分" in refused(clerk, meeting, 5, (51,), **ends)[f"{code}-0"]
    assert f"{code}-highest" in refused(clerk, meeting, 5, (40,))
    assert f"{code}-highest" in refused(clerk, meeting, 5, (43,), **ends)
    assert record(clerk, meeting, 5, (42,), **ends)[0].score == "10.00"


def test_g_in_two_halls_gives_the_published_votes(clerk):
    first = hold_with(clerk, "", 4, voter_groups="主会场\n分会场")
    record(clerk, add_vote(clerk, first, group="分会场", voters=8), 8, (8,), (8,), (0, 8), (0, 7, 1))
    placed = record(clerk, first, 20, (17, 3), (18, 2), (20,), (20,))
    assert [each.deciding.counts for each in placed] == [[25, 3, 0], [26, 2, 0], [20, 8, 0], [20, 7, 1]]
    assert [count.count for count in results_of(first)[0].grades.all()] == [25, 3, 0]


def test_h_votes_for_or_against_each_project(clerk):
    meeting = hold_with(clerk, "each_project", 4, voters=282)
    placed = record(clerk, meeting, 282, (281, 1), (276, 6), (142, 140), (141, 141))
    assert [each.chosen for each in placed] == [True, True, True, False]
    assert "未通过" in paper(clerk, meeting, "result_sheet")


def test_h_chooses_eight_of_ten_and_a_tie_waits_for_its_run_offs(clerk):
    first = hold_with(clerk, "eight_projects", 10, voters=102)
    words = pack(clerk, first)
    assert "赞成超过8项的，整张票无效" in words
    assert "只选一个等次" not in words
    assert clerk.post(reverse("add_vote", args=[first.code]), {"run_off": "yes"}).status_code == 409
    rows = [(votes,) for votes in (102, 100, 99, 99, 90, 85, 80, 60, 60)]
    assert "816" in refused(clerk, first, 102, *rows, (42,))["returned"]
    assert [each.chosen for each in record(clerk, first, 102, *rows, (41,))] == [True] * 7 + [None, None, False]
    assert "并列，待定" in paper(clerk, first, "result_sheet")
    for votes, chosen in (((51, 51), [None, None]), ((50, 52), [False, True])):
        assert 'name="run_off"' in page_text(clerk, "single_meeting", first.code)
        run_off = add_vote(clerk, first, run_off="yes")
        assert clerk.post(reverse("add_vote", args=[first.code]), {"run_off": "yes"}).status_code == 409
        assert codes(run_off) == codes(first)[7:9]
        assert "赞成超过1项的" in pack(clerk, run_off)
        record(clerk, run_off, 102, *((count,) for count in votes))
        assert [each.chosen for each in standings(first)[7:9]] == chosen
    assert 'name="run_off"' not in page_text(clerk, "single_meeting", first.code)
    assert "经再次投票入选" in paper(clerk, first, "result_sheet")
    assert "52" in paper(clerk, run_off, "result_sheet")


def test_a_run_off_for_the_last_place_names_its_loser_and_is_archived(clerk, people):
    first = hold_with(clerk, "", 3, ballot_kind="score", criteria="履职 10", last=1)
    assert [each.last for each in record(clerk, first, 5, (50,), (30,), (30,))] == [False, None, None]
    record(clerk, add_vote(clerk, first, run_off="yes"), 5, (2,), (3,))
    assert [each.last for each in standings(first)] == [False, True, False]
    for step in ("archive", "report_upward"):
        add_step(plan=first.plan, name=step, by=people.insider)
    assert seal_bundle(plan=first.plan, by=people.insider).sha256
    assert "经再次投票后1名" in "".join(lines_of(render(presidium_report(first.plan))))
    report_upward(plan=first.plan, by=people.insider)


@pytest.mark.parametrize("overall", [True, False])
def test_criteria_are_typed_line_by_line_or_ballot_by_ballot(clerk, overall):
    meeting = hold_with(clerk, "", 1, ballot_kind="criteria", criteria="德、能", overall=overall, rule="majority")
    (code,) = codes(meeting)
    assert f"{code}-c1-0" in refused(clerk, meeting, 5, **{f"{code}-c0-0": 5, f"{code}-c1-0": 4})
    typed = "\n".join(keys[: 2 + overall] for keys in ("132", "132", "132", "121", "091"))
    (placed,) = record(clerk, meeting, 5, returned="", ballots=typed)
    assert [(line.counts, line.grade) for line in placed.lines[:2]] == [([4, 0, 0], "满意"), ([0, 1, 3], "不满意")]
    assert placed.grade == ("基本满意" if overall else "")
    assert "测评项目" in paper(clerk, meeting, "tally_sheet")
    for kind in ("meeting_record", "result_sheet"):
        assert "能 | 0 | 1 | 3 | 0 | 1" in paper(clerk, meeting, kind)


def test_a_unit_in_the_last_place_is_rated_again_without_places(clerk, people):
    plan = running_review(people.insider, days=3)
    spec = BallotSpec(kind="score", criteria=(Criterion("履职", 10),), last=1, void_all_same=True)
    for key, value in (("ballot", spec.as_json()), ("grading", {}), ("warnings", [])):
        plan.parameters[key] = {"value": value, "source": "local", "basis": ""}
    plan.save()
    sheet = announced(plan.assessments.all(), 17, days=3)
    cast = sheet.totals.returned - sheet.totals.invalid
    scores = tuple(ScoreCount(cast, (cast * mean,), invalid=sheet.totals.invalid) for mean in (9, 5))
    record_held_meeting(
        plan=plan, sheet=replace(sheet, totals=replace(sheet.totals, rows=(), scores=scores)), by=people.insider
    )
    assert "得分5.00分" in page_text(clerk, "review", plan.code)
    last = plan.assessments.order_by("order").last()
    again = rate_again(plan=plan, subjects=[last], starts_at=timezone.now(), place="会议室", by=people.insider)
    assert rules_of(again.plan).ballot == replace(spec, last=0, void_all_same=False)


def test_an_own_template_for_one_grade_is_passed_over(clerk, people):
    wording = "@ballot\n# 本镇测评票\n{{#述职代表}}{{姓名}}{{等次列举}}{{/述职代表}}\n"
    OwnTemplate.objects.create(
        congress=people.town, kind="ballot", file=build_word_file(wording), uploaded_by=people.insider
    )
    assert "本镇测评票" in paper(clerk, hold_with(clerk, "", 2), "ballot")
    assert "□基本满意" in paper(clerk, hold_with(clerk, "five_criteria", 2), "ballot")
