from datetime import date, timedelta

import pytest
import time_machine

from documents.papers import render
from documents.statements.result import votes_words
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.importing import OpinionRow, import_opinions
from evaluation.cycle.opinion.papers import opinion_form
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import span_words
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.papers.scheme import deferral, implementation_plan, mobilisation_notice
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.papers.items import open_items_before, rectify_notice, rectify_plan, rectify_report
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.report.papers import duty_report
from evaluation.cycle.result.papers.raised import opinion_summary
from tests.evaluation.cycle.opinion.forums import forum_records
from tests.factories import group_opinions, make_assessment, make_plan, open_report, released, visit_records
from tests.golden.reading_back import lines_of
from tests.people import People


@pytest.mark.parametrize(
    ("first", "last", "words"),
    [
        ((8, 1), (8, 31), "8月"),
        ((9, 1), (10, 31), "9月至10月"),
        ((11, 5), (11, 22), "11月5日至22日"),
        ((11, 25), (12, 5), "11月25日至12月5日"),
        ((2, 1), (2, 28), "2月"),
        ((12, 17), (12, 17), "12月17日"),
        ((11, 21), (11, 30), "11月下旬"),
        ((11, 1), (11, 20), "11月上旬至中旬"),
        ((2, 21), (3, 10), "2月下旬至3月上旬"),
    ],
)
def test_spans_in_words(first: tuple[int, int], last: tuple[int, int], words: str) -> None:
    assert span_words(date(2026, *first), date(2026, *last)) == words


@pytest.mark.parametrize(
    ("first", "last", "words"),
    [
        ((2026, 11, 5), (2026, 11, 22), "11月5日至22日"),
        ((2026, 12, 31), (2027, 3, 31), "12月31日至2027年3月31日"),
        ((2027, 4, 1), (2027, 4, 30), "2027年4月"),
        ((2025, 11, 10), (2026, 11, 9), "2025年11月10日至2026年11月9日"),
        ((2025, 12, 1), (2026, 1, 31), "2025年12月1日至2026年1月31日"),
        ((2027, 5, 1), (2027, 5, 10), "2027年5月上旬"),
    ],
)
def test_days_of_another_year_name_it(first: tuple[int, int, int], last: tuple[int, int, int], words: str) -> None:
    assert span_words(date(*first), date(*last), year=2026) == words


def test_both_schemes_say_who_evaluates(people: People) -> None:
    county = round_of(make_plan(people.district, "county"))
    town = round_of(make_plan(people.town, "town"))
    assert (county.organiser, county.audience, county.announced) == (
        "云岚区人大常委会",
        "云岚区人大常委会组成人员",
        True,
    )
    assert county.notified_by == "云岚区人大常委会办公室", "the host announces, and follows nothing up"
    assert (town.organiser, town.audience, town.notified_by) == ("青禾镇人大主席团", "选民代表", "代表小组组长")
    assert (county.deputies, town.deputies) == ("市人大代表", "区、镇人大代表")


def test_the_scheme_in_print_says_how_opinions_come_and_what_warns(people: People) -> None:
    warning = {"counts": ["不称职"], "share": "3/10", "op": ">", "base": "returned", "words": "由主席团约谈"}
    plan = make_plan(people.town, "town", channels=["visit", "web"], warnings=[warning])
    text = "\n".join(lines_of(render(implementation_plan(plan))))
    assert "走访、网上填写等形式" in text
    assert "座谈" not in text
    assert "“不称职”票超过收回票数30%的，由主席团约谈" in text


@pytest.mark.slow
def test_papers_name_the_office_where_it_was_named_for_a_leader(people: People) -> None:
    plan = make_plan(people.town, "town")
    deputy, leader = make_assessment(plan, people.deputy_mandate), make_assessment(plan, people.leader_mandate)
    Assessment.objects.filter(pk=deputy.pk).update(reviewer=people.colleague)
    Assessment.objects.filter(pk=leader.pk).update(reviewer=people.insider)
    told = [round_of(plan, about).notified_by for about in ([deputy], [leader], None)]
    assert told == ["代表小组组长", "青禾镇人大主席团", "代表小组组长、青禾镇人大主席团"]


@pytest.mark.parametrize("scheme", ["county", "town"])
def test_the_papers_of_the_opening_render(people: People, scheme: str) -> None:
    plan = make_plan(people.town, scheme)
    assessment = make_assessment(plan, people.deputy_mandate)
    facts = implementation_plan(plan)
    assert facts.deputy_count == 1
    assert facts.quorum == "应到人员过半数到会，方可举行会议。" * (
        plan.parameters["evaluators"]["value"] == "committee"
    )
    assert facts.rule.endswith("。")
    for paper in (facts, mobilisation_notice(plan), deferral(assessment)):
        assert render(paper).startswith(b"PK")


@pytest.mark.slow
def test_the_papers_about_one_deputy_render(people: People) -> None:
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    heard = [
        released(
            add_opinion(
                assessment=assessment,
                channel=channel,
                heard_on=date(2026, 11, 8),
                text=f"路灯{channel}",
                place="柳湾村",
                is_problem=True,
                by=people.collector,
            )
        )
        for channel in ("visit", "forum")
    ]
    group_opinions("路灯", heard, people.insider)
    summary = opinion_summary(assessment)
    assert [(line.title, line.count, line.channels, line.problem) for line in summary.topics] == [
        ("路灯", 2, "走访1、座谈会1", True)
    ]
    (visit,) = visit_records(assessment)
    assert (visit.collector, visit.place) == ("卢采风", "柳湾村")
    add_item(assessment=assessment, source="last_year", problem="走访偏少", by=people.insider)
    notice = rectify_notice(assessment)
    assert (notice.items[0].source, notice.items[0].carried) == ("上年遗留", True)
    assert open_items_before(assessment.plan)[0].problem == "走访偏少"
    report = open_report(assessment=assessment, by=people.insider)
    report = save_draft(report=report, text="一、学习\n认真学习。", lock_version=0, by=people.deputy)
    facts = (summary, visit, opinion_form(assessment), notice, duty_report(report))
    for paper in (*facts, rectify_plan(assessment), rectify_report(assessment)):
        assert render(paper).startswith(b"PK")


@pytest.mark.slow
def test_a_forum_has_its_record_about_all_of_whom_people_spoke(people: People) -> None:
    plan = make_plan(people.town)
    assessments = [make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.leader_mandate)]
    said = (("路灯亮了", assessments[0], 8), ("走访偏少", assessments[1], 8), ("水渠要修", assessments[0], 9))
    for text, assessment, day in said:
        released(
            add_opinion(
                assessment=assessment,
                channel="forum",
                heard_on=date(2026, 11, day),
                text=text,
                place="柳湾村",
                by=people.collector,
            )
        )
    released(
        add_opinion(
            assessment=assessments[0], channel="visit", heard_on=date(2026, 11, 8), text="常来", by=people.collector
        )
    )
    first, second = forum_records(plan)
    assert (first.place, first.recorder, first.concerning) == ("柳湾村", "卢采风", "唐小溪、苏映荷")
    assert [row.text for row in first.speeches] == ["关于唐小溪：路灯亮了", "关于苏映荷：走访偏少"]
    assert [row.text for row in second.speeches] == ["水渠要修"]
    assert (first.host, first.present) == ("", None), "left for the pen"
    lines = " ".join(lines_of(render(first)))
    assert "路灯亮了" in lines
    assert "None" not in lines
    kept = [entry for entry in entries(plan) if entry.kind == "forum_record"]
    assert [entry.file_name(entry.facts()) for entry in kept] == ["座谈会记录1.docx", "座谈会记录2.docx"]


def test_whoever_typed_or_imported_an_opinion_is_not_said_to_have_heard_it(people: People) -> None:
    about, day = make_assessment(make_plan(people.town), people.deputy_mandate), date(2026, 11, 8)
    for channel in ("visit", "forum"):
        released(add_opinion(assessment=about, channel=channel, heard_on=day, text="常来", by=people.insider))
        row = OpinionRow(2, about.subject.name, channel, day, f"路灯{channel}")
        released(*import_opinions(plan=about.plan, rows=[row], by=people.collector))
    assert [visit.collector for visit in visit_records(about)] == ["", ""]
    assert [forum.recorder for forum in forum_records(about.plan)] == ["", ""]


def test_votes_in_words_name_all_the_ballots() -> None:
    assert votes_words({"满意": 17, "不满意": 3}) == "“满意”17票、“不满意”3票"
    assert votes_words({"满意": 17}, abstained=2, invalid=1) == "“满意”17票、弃权2票、无效1票"


def test_a_roster_without_work_units_leaves_no_empty_column(people: People) -> None:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    people.deputy_mandate.deputy.employer_title = ""
    people.deputy_mandate.deputy.save()
    assessment.refresh_from_db()
    assert [row.post for row in implementation_plan(plan).reporting] == ["镇人大代表"]


def test_a_notice_does_not_ask_for_plan_and_report_on_the_same_day(people: People) -> None:
    plan = make_plan(people.town)
    assessment = make_assessment(plan, people.deputy_mandate)
    with time_machine.travel(plan.schedule.get(stage="rectification").starts_on):  # a passed deadline is left out
        item = add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    notice = rectify_notice(assessment)
    assert notice.report_due is None
    assert (notice.plan_due, notice.finish_by) == (None, notice.stage_ends), "the plan has no day of its own"
    item.due_on = notice.stage_ends + timedelta(days=60)
    item.save()
    assert rectify_notice(assessment).report_due == item.due_on
