"""People choose the outstanding deputies from a ranked list, and the plan and the appraisal share that list."""

from datetime import date
from functools import partial
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.actions.issue_letter import issue_letter, withdraw_letter
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting
from evaluation.outcomes.appraisal.actions.appraising import reopen_appraisal
from evaluation.outcomes.appraisal.commending.actions import commend, take_back_commendation
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.commending.overtaken import has_overtaken_choice
from evaluation.outcomes.appraisal.errors import CommendationIssued
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.appraisal.rules import RECORDS, RESULT, Source
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.outcomes.appraisal.test_fixing import begin, change, finalise, row_of
from tests.evaluation.outcomes.appraisal.test_honours import rate
from tests.evaluation.outcomes.appraisal.test_result_papers import paper
from tests.evaluation.outcomes.figures.term.office import excel, printed
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import make_deputy, sign_in

PAGE = reverse("commend", args=[2025])
DAY = date(2025, 12, 10)


def hear(plan, mandate, *votes):
    grades = zip(("满意", "基本满意", "不满意"), votes, strict=True)
    make_result(make_assessment(plan, mandate), *grades, people=sum(votes), notified_at=timezone.now())


@pytest.fixture
def plan(people):
    """苏映荷 did badly and 唐小溪 well; the two others did not report."""
    plan = make_plan(people.town, year=2025, coverage={"every_years": 0, "once_a_term": False, "share_a_year": ""})
    Plan.objects.update(term=people.term)
    plan.refresh_from_db()
    hear(plan, people.leader_mandate, 8, 7, 10)
    hear(plan, people.deputy_mandate, 24, 1, 0)
    return plan


def choose(people, *mandates):
    meeting = {"decided_by": "镇人大主席团", "decided_on": DAY}
    return commend(congress=people.town, year=2025, term=people.term, mandates=mandates, by=people.insider, **meeting)


def notice(people, plan):
    answer = sign_in(people.insider).get(reverse("paper", args=[plan.code, "commendation"]))
    return "\n".join(lines_of(answer.getvalue())) if answer.status_code == 200 else answer.status_code


def test_those_who_reported_are_ranked_by_their_share_of_votes_and_nobody_is_ticked(people, plan):
    hear(plan, make_deputy(people.town, people.term, "闻书远"), 48, 2, 0)
    hear(plan, make_deputy(people.town, people.term, "岑雨禾"), 24, 0, 1)
    page = Candidates(people.insider, 2025, people.term)
    ranked = [(row.rank, row.mandate.deputy.name) for row in page.shown]
    assert sorted(ranked) == [(1, "唐小溪"), (1, "闻书远"), (3, "岑雨禾"), (4, "苏映荷")]
    assert [rank for rank, _name in ranked] == [1, 1, 3, 4]
    assert (page.ticked, len(page.others)) == (set(), 2)


@pytest.mark.slow
def test_the_choice_needs_no_appraisal_and_reaches_the_notice_the_duty_file_and_the_table(people, plan):
    clerk, chosen = sign_in(people.insider), people.deputy_mandate
    assert notice(people, plan) == 404
    typed = {"mandate": [chosen.pk], "decided_by": "镇人大主席团", "decided_on": "2025-12-10"}
    assert "下载通报表扬" in clerk.post(PAGE, typed, follow=True).text
    said = notice(people, plan)
    assert "关于表扬2025年度优秀镇人大代表的通报" in said.replace("\n", "")
    assert "根据述职评议结果，经2025年12月10日镇人大主席团研究，决定对镇人大代表唐小溪予以通报表扬。" in said
    assert "苏映荷" not in said
    report = "".join(lines_of(clerk.get(reverse("paper", args=[plan.code, "upward"])).getvalue()))
    assert "2025年12月10日，镇人大主席团研究确定唐小溪为2025年度优秀镇人大代表。" in report
    files = [clerk.get(reverse("duty_file", args=[seat.pk])).text for seat in (chosen, people.leader_mandate)]
    assert ["优秀代表" in text for text in files] == [True, False]
    table = reverse("term_table")
    assert [text.count("优秀代表") for text in (printed(clerk, table), excel(clerk, table))] == [1, 1]


@pytest.mark.slow
def test_a_choice_is_taken_back_until_its_paper_is_issued_and_corrected_afterwards(people, plan):
    take_back_commendation(commendation=choose(people, people.leader_mandate), by=people.insider)
    assert notice(people, plan) == 404
    choose(people, people.leader_mandate)
    commendation = choose(people, people.deputy_mandate)
    assert "更正" not in notice(people, plan)
    number = {"code": "青人发", "year": 2025, "number": 1, "sheet": {"signed_on": date(2025, 12, 15)}}
    issue_letter(congress=people.town, plan=plan, key="commendation", by=people.insider, **number)
    with pytest.raises(CommendationIssued):
        take_back_commendation(commendation=commendation, by=people.insider)
    clerk, appraisal = sign_in(people.insider), finalise(people, begin(people, "halves"))
    choose(people, people.deputy_mandate)
    assert "下载通报表扬" in clerk.get(PAGE).text
    choose(people, people.deputy_mandate, people.other_mandate)
    assert ("下载通报表扬" in clerk.get(PAGE).text, "更正已发的通报" in clerk.get(PAGE).text) == (False, True)
    withdraw_letter(congress=people.town, plan=plan, key="commendation", reason="名单有误", by=people.insider)
    assert "2025年12月15日印发的表扬名单予以更正" in notice(people, plan)
    assert "更正" not in paper(people, appraisal, "appraisal_bulletin")


def test_an_office_without_points_is_offered_votes_alone_which_grade_nobody_anew(people, plan):
    assert sign_in(people.insider).get(reverse("appraisals")).context["form"]["scheme"].value() == "votes"
    row = row_of(people, begin(people, "votes"), people.leader_mandate)
    assert (float(row.total), row.band) == (48.8, "")


@pytest.mark.slow
def test_an_appraisal_of_votes_alone_leaves_out_who_has_no_part_and_shows_its_sum(people, plan):
    appraisal = finalise(people, begin(people, "halves"))
    rows = [row_of(people, appraisal, seat) for seat in (people.leader_mandate, people.other_mandate)]
    assert [(row.total and float(row.total), row.band) for row in rows] == [(48.8, "待改进"), (None, "不参加考核")]
    page = sign_in(people.insider).get(reverse("deputy_appraisal", args=[appraisal.code, people.leader_mandate.pk]))
    assert "“满意”每票100分、“基本满意”每票60分、“不满意”每票0分" in page.text
    assert "(8 × 100 + 7 × 60 + 10 × 0) ÷ 25 = 48.8" in page.text
    assert "考核得分按述职测评计算。" in paper(people, appraisal, "appraisal_bulletin")


@pytest.mark.slow
def test_the_appraisal_only_proposes_and_its_bulletin_names_the_one_list(people, plan):
    appraisal = finalise(people, begin(people, "halves"))
    assert Candidates(people.insider, 2025, people.term).ticked == {people.deputy_mandate.pk}
    assert "表扬" not in paper(people, appraisal, "appraisal_bulletin")
    choose(people, people.other_mandate)
    bulletin = paper(people, appraisal, "appraisal_bulletin")
    assert "对经2025年12月10日镇人大主席团研究确定的1名代表予以通报表扬" in bulletin
    assert ("阿依古丽" in bulletin, "唐小溪" in bulletin) == (True, False)


def test_the_page_that_asks_for_missing_scores_takes_them(people, plan):
    sources = (Source(RESULT, "述职测评", 1), Source(RECORDS, "履职积分", 1), Source("presidium", "主席团评分", 1))
    appraisal = change(people, begin(people, "halves"), sources=sources)
    appraisal.ratings.create(mandate=people.deputy_mandate, source="presidium", points=90)
    page = sign_in(people.insider).post(
        reverse("work_out_appraisal", args=[appraisal.code]), {"confirm": ""}, follow=True
    )
    assert "苏映荷" in page.context["obstacle"]
    assert reverse("take_ratings", args=[appraisal.code]) in page.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("quota", "said"),
    [(None, "对考核等次为“优秀”的2名代表（不含届中离任的代表）"), (1, "对考核得分居前的1名代表（不含")],
)
def test_an_appraisal_that_was_final_before_keeps_the_list_of_its_rule(people, quota, said):
    appraisal = change(people, begin(people, "halves"), sources=(Source("presidium", "主席团评分", 1),), quota=quota)
    left, *_others = rate(people, appraisal, 99, 95, 90, 70)
    Mandate.objects.filter(pk=left).update(ended_on=date(2026, 1, 5))
    appraisal = finalise(people, appraisal)
    import_module("evaluation.outcomes.appraisal.migrations.0008_lists_of_final_appraisals").keep_lists(apps, None)
    assert said in paper(people, appraisal, "appraisal_bulletin")
    reopen_appraisal(appraisal=appraisal, reason="漏记", by=people.insider)
    assert not Commendation.objects.exists()


@pytest.mark.slow
def test_a_commendation_that_was_only_proofread_is_issued_as_no_correction(people, plan):
    choose(people, people.deputy_mandate)
    assert "唐小溪" in notice(people, plan)
    choose(people, people.other_mandate)
    number = {"code": "青人", "year": 2025, "number": 1, "sheet": {"signed_by": "何清", "signed_on": DAY}}
    issue_letter(congress=people.town, plan=plan, key="commendation", by=people.insider, **number)
    issued = notice(people, plan)
    assert (people.other_mandate.deputy.name in issued, "更正" in issued) == (True, False)


@pytest.mark.slow
@pytest.mark.parametrize("has_plan", [True, False])
def test_one_click_gives_a_commendation_out_until_that_is_taken_back(people, request, has_plan):
    code = request.getfixturevalue("plan").code if has_plan else "office"
    key = "commendation" if has_plan else f"commendation-2025-{people.term.number}"
    clerk, address = sign_in(people.insider), reverse("paper", args=[code, key])
    giving = reverse("give_out", args=[code, key])
    state = reverse("office_copy", args=[key], query={"plan": code} if has_plan else {})

    def text():
        return "".join(lines_of(clerk.get(address).getvalue()))

    assert clerk.post(giving).status_code == 404, "nobody was chosen yet"
    choose(people, people.deputy_mandate)
    page = clerk.get(PAGE).text
    assert (address in page, state in page, giving in clerk.get(state).text) == (True, True, True)
    assert clerk.post(giving).url == clerk.post(giving).url
    given, first = text(), KeptCopy.objects.get(is_sent=True)
    choose(people, people.other_mandate)
    assert (text(), "情况有变" in clerk.get(state).text) == (given, True)

    clerk.post(reverse("correct_copy", args=[first.code]))
    assert text().startswith("更正件")
    clerk.post(reverse("take_back_giving", args=[KeptCopy.objects.get(is_sent=True, is_replaced=False).code]))
    assert text() == given
    assert clerk.post(reverse("take_back_giving", args=[first.code]), follow=True).status_code == 200
    assert ("唐小溪" in text(), "更正" in text(), giving in clerk.get(state).text) == (False, False, True)


@pytest.mark.slow
def test_a_correction_that_makes_a_chosen_deputy_poor_asks_for_the_choice_again(people):
    stages = [*rules_of(make_plan(people.neighbour, "county")).stages, "commendation"]
    plan, by = make_plan(people.town, "county", year=timezone.localdate().year, stages=stages), people.insider
    about, told = make_assessment(plan, people.deputy_mandate), {"notified_on": timezone.localdate()}
    tally = record_held_meeting(plan=plan, sheet=signed_sheet([about], best=28, **told), by=by)
    decision = {"decided_by": "镇人大主席团", "decided_on": timezone.localdate(), "mandates": [people.deputy_mandate]}
    chooses = partial(commend, congress=people.town, year=plan.year, term=plan.term, by=by, **decision)

    def is_asked():
        page = sign_in(by).get(reverse("year_of", args=[plan.code]))
        upward = sign_in(by).post(reverse("report_upward", args=[plan.code]), {"reported_on": timezone.localdate()})
        return "请复核优秀代表名单" in page.text, "测评结果变为较差" in upward.text

    chooses()
    assert not has_overtaken_choice(plan)
    worse = signed_sheet([about], best=2, **told)
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=worse, reason="计票有误", by=by)
    assert is_asked() == (True, True)
    chooses()
    assert is_asked() == (False, False)
