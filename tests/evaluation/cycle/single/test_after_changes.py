"""Prints, to-dos and a year's figures follow what really happened at meetings of the one page."""

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.core.models import Todo
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.base.roster.models import Mandate, Term
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.actions.assessments import add_assessment
from evaluation.cycle.plan.actions.editing import add_step, record_paper_stages
from evaluation.cycle.plan.actions.single_meetings import join_year
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.ballots.test_shortfalls import decide, with_quorum
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.single.test_in_the_year import asked, count, name, year
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack, revise, words_in
from tests.golden.reading_back import lines_of
from workflows.overview.results_table import results_table
from workflows.overview.year import Year
from workflows.overview.year_charts import YearCharts

__all__ = ["year"]
pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _late_december(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    with time_machine.travel("2026-12-26T10:00:00+08:00"):
        yield


@pytest.mark.parametrize(("days", "downloads"), [(-1, False), (1, True)])
def test_only_a_meeting_to_come_hands_over_its_pack_by_itself(clerk, days, downloads):
    meeting = hold(clerk, day=day(days))
    assert ("single/pack" in clerk.get(reverse("single_meeting", args=[meeting.code])).text) == downloads


def test_the_archive_holds_the_last_download_before_the_meeting_ended_and_asks_nothing(people, clerk):
    by, meeting = people.insider, hold(clerk, reporting="柳承安", day=day(0))
    pack(clerk, meeting)
    meeting = revise(clerk, meeting, reporting="柳承安、石晚晴", day=day(0))
    clerk.get(reverse("paper", args=[meeting.plan.code, f"agenda-{meeting.code}"]))
    run_comparisons()
    count(meeting, by, announced_at_meeting=True, notified_on=day(0))
    add_step(plan=meeting.plan, name="archive", by=by)
    assert not clerk.get(reverse("single_meeting", args=[meeting.code])).context["outdated"]
    assert not clerk.get(reverse("seal_bundle", args=[meeting.plan.code])).context["outdated"]
    file_papers(plan=meeting.plan, by=by, pdf=False)
    filed = [paper for paper in papers(meeting.plan) if paper.kind in {"agenda", "host_script"}]
    names_both = [(paper.kind, "石晚晴" in "".join(lines_of(content_of(paper)))) for paper in filed]
    assert names_both == [("agenda", True), ("host_script", False)]


def test_a_print_that_was_right_at_its_meeting_is_not_asked_about(people, clerk):
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    pack(clerk, meeting)
    count(meeting, people.insider, announced_at_meeting=True, notified_on=day(0))
    run_comparisons()
    add_step(plan=meeting.plan, name="archive", by=people.insider)
    assert not clerk.get(reverse("seal_bundle", args=[meeting.plan.code])).context["outdated"]


@pytest.mark.parametrize("in_other_seat", [False, True])
def test_a_re_elected_deputy_has_reported_in_the_year_of_the_change(people, clerk, year, in_other_seat):
    old = people.deputy_mandate
    count(hold(clerk, year=year.code, reporting=name(old)), people.insider)
    if in_other_seat:
        Mandate.objects.filter(pk=old.pk).update(level="city")
        Mandate.objects.create(deputy=old.deputy, term=old.term, level=old.level)
    change_term(congress=people.town, number=old.term.number + 1, started_on=day(0), by=people.insider)
    new = Mandate.objects.create(deputy=old.deputy, term=Term.objects.latest("pk"), level=old.level)
    (shown,) = DutyFile(new, people.insider).years
    assert (bool(shown.reports), f"第{old.term.in_words}届任内" in shown.evaluation.words) == (True, True)


@pytest.fixture
def joined(people, clerk, year):
    by = people.insider
    add_assessment(plan=year, mandate=people.leader_mandate, by=by)
    count(hold(clerk, year=year.code, reporting=name(people.leader_mandate)), by)
    meeting = hold(clerk, title="补充评议会", reporting=name(people.deputy_mandate), day=day(0))
    count(meeting, by, announced_at_meeting=True, notified_on=day(0))
    join_year(plan=meeting.plan, year=year, by=by)
    return Plan.objects.get(pk=meeting.plan_id)


def test_a_joined_meeting_is_to_be_archived_before_the_report_says_so(people, clerk, year, joined):
    by, address = people.insider, reverse("archive", args=[joined.code])
    assert any(kind.endswith(".archive") for kind in asked(joined))
    assert address in clerk.get(reverse("list_archives")).text
    assert address in clerk.get(reverse("archive", args=[year.code])).text
    year.bundles.create(sealed_by=by, sha256="0" * 64, size=1)
    assert not presidium_report(year).archived
    seal_bundle(plan=joined, by=by, cut_off=True)
    assert presidium_report(year).archived


def test_annex_chart_and_export_count_a_joined_meeting(people, clerk, year, joined):
    by, both = people.insider, {name(people.deputy_mandate), name(people.leader_mandate)}
    annex = words_in(clerk.get(reverse("paper", args=[year.code, "upward"]))).rpartition("序号")[2]
    assert all(text in annex for text in (*both, "全年共2名"))
    heading, rows = results_table(year, by)
    assert {row[0] for row in rows if row[heading.index("满意")] or row[heading.index("优秀")]} == both
    assert len(rows) == 2
    chart = YearCharts(Year(year, by)).grades
    assert {"满意", "优秀"} <= set(chart["series"])
    assert [len(counts) for _name, counts in chart["rows"]] == [len(chart["series"])] * 2


@pytest.mark.parametrize(("announce", "is_named"), [("on_the_spot", True), ("private", False)])
def test_the_bulletin_names_only_public_results_of_a_joined_meeting(people, clerk, year, announce, is_named):
    by, told = people.insider, {"announced_at_meeting": True, "notified_on": day(0)}
    year.parameters["announce"]["value"] = "on_the_spot"
    Plan.objects.filter(pk=year.pk).update(parameters=year.parameters)
    count(hold(clerk, year=year.code, reporting=name(people.deputy_mandate)), by, **told)
    meeting = hold(clerk, title="补充评议会", reporting="柳承安", day=day(0), announce=announce)
    count(meeting, by, **(told if is_named else {}))
    join_year(plan=meeting.plan, year=year, by=by)
    bulletin = words_in(clerk.get(reverse("paper", args=[year.code, "bulletin"])))
    assert ("全年共2名代表述职" in bulletin, "柳承安" in bulletin) == (True, is_named)


def test_a_low_turnout_asks_for_the_decision_and_not_for_the_meeting(people, clerk, year, signed_in):
    record_paper_stages(plan=year, on_paper={"drafting": days_ago(2), "review": days_ago(1)}, by=people.insider)
    meeting = with_quorum(hold(clerk, year=year.code, reporting=name(people.deputy_mandate)), "scheme")
    record(clerk, meeting, 14, (14,), due=30)
    assert asked(year) & {"cycle.meeting", "cycle.count", "result.decide_shortfalls"} == {"result.decide_shortfalls"}
    address = reverse("awaited_decision", args=[year.code])
    assert address in signed_in(people.colleague).get(reverse("my_todos")).text  # who leads the meeting
    assert clerk.get(address).url == reverse("decide_shortfalls", args=[meeting.code])
    decide(clerk, meeting)
    assert not Todo.objects.filter(kind="result.decide_shortfalls").exists()


def test_a_change_of_term_warns_only_of_meetings_to_come_and_asks_about_those_held(people, clerk, year):
    address = reverse("change_term")
    assert year.title in clerk.get(address).text
    count(hold(clerk, year=year.code, reporting=name(people.deputy_mandate)), people.insider, held_on=days_ago(2))
    assert year.title not in clerk.get(address).text
    typed = {"number": people.deputy_mandate.term.number + 1, "started_on": days_ago(2)}
    page = clerk.post(address, typed)
    assert (page.status_code, "代表述职评议会" in page.text) == (422, True)
    assert clerk.post(address, typed | {"started_on": days_ago(1)}).status_code == 302
    moving = reverse("correct_term", args=[typed["number"]])
    assert clerk.post(moving, typed).status_code == 422
    confirming(clerk, moving, typed)


def test_another_meeting_like_this_leaves_out_former_deputies_and_says_so(people, clerk):
    gone, others = name(people.deputy_mandate), f"{name(people.leader_mandate)}、乔本、孟知远、夏青禾、高望舒"
    meeting = hold(clerk, reporting="柳承安", voters=f"{gone}、{others}")
    end_mandate(mandate=people.deputy_mandate, ended_on=day(-1), reason="调离", by=people.insider)
    page = clerk.get(reverse("hold_meeting"), {"like": meeting.code})
    voters = page.context["form"].initial["voters"]
    assert (gone in voters, name(people.leader_mandate) in voters, gone in page.text) == (False, True, True)


def test_the_headline_of_one_result_names_the_grade_with_most_votes(people, clerk):
    count(hold(clerk, reporting="柳承安", day=day(0)), people.insider, best=2)
    assert votes_sentence([Result.objects.get()]) == "30票中27票不满意"


@pytest.mark.parametrize("read_out", [True, False])
def test_the_page_says_how_results_were_told_whatever_was_planned(people, clerk, read_out):
    meeting = hold(clerk, reporting="柳承安", day=day(0), announce="private")
    count(meeting, people.insider, announced_at_meeting=read_out, notified_on=day(0))
    page = clerk.get(reverse("single_meeting", args=[meeting.code])).text
    assert ("当场宣布" in page, "会后个别反馈" in page) == (read_out, not read_out)


@pytest.mark.parametrize(("announce", "is_said"), [("private", True), ("on_the_spot", False)])
def test_the_tally_says_that_reading_results_out_opens_them_to_nobody(clerk, announce, is_said):
    meeting = hold(clerk, reporting="柳承安", day=day(0), announce=announce)
    assert ("人员范围不因此扩大" in clerk.get(reverse("record_tally", args=[meeting.code])).text) == is_said


@pytest.mark.parametrize("kind", ["meeting_summary", "rectify_ledger"])
def test_a_download_that_an_earlier_release_found_outdated_is_not_to_be_printed_again(people, clerk, kind):
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    count(meeting, people.insider, announced_at_meeting=True, notified_on=day(0))
    clerk.get(reverse("paper", args=[meeting.plan.code, f"meeting_summary-{meeting.code}"]))
    run_comparisons()
    outdated = {"kind": kind, "lines": ["旧的文字"], "outdated_digest": "0" * 16}
    assert KeptCopy.objects.filter(kind="meeting_summary").update(**outdated) == 1
    assert not clerk.get(reverse("single_meeting", args=[meeting.code])).context["outdated"]
    listed = clerk.get(reverse("list_papers", args=[meeting.plan.code]), {"meeting": meeting.code})
    assert not listed.context["outdated"]
