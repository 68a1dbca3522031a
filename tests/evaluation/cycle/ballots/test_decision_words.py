"""The papers of a 票决 never call it a 测评."""

import re

import pytest
from django.urls import reverse

from documents.facts import PAPERS
from documents.papers import render
from documents.speaking import speaking_of
from documents.wording import wording
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.single.forms import usual_title
from tests.evaluation.cycle.ballots.counted import page_text, record
from tests.evaluation.cycle.single.typed import answers, day, hold, pack, paper
from tests.golden.reading_back import lines_of

RATING = re.compile(r".{0,8}(?<!“投出)测评.{0,8}")  # the script quotes the button on the phone as it is


def projects(clerk, reporting="修路\n养老\n托育", **typed):
    return hold(clerk, title=usual_title(), reporting=reporting, day=day(0), subjects="matter", **typed)


def ratings_in(plan):
    texts = {}
    for entry in entries(plan):
        facts = entry.facts()
        texts[entry.kind] = "\n".join([entry.title, entry.file_name(facts), *lines_of(render(facts))])
    return {kind: RATING.findall(text) for kind, text in texts.items() if RATING.search(text)}


@pytest.mark.slow
@pytest.mark.parametrize(
    "typed",
    [
        {"ballot_kind": "choose", "seats": 2, "evaluators": "committee"},
        {"ballot_kind": "for_against", "voting_by": "both"},
    ],
)
def test_no_paper_of_a_decision_speaks_of_rating(clerk, typed):
    meeting = projects(clerk, **typed)
    assert ratings_in(meeting.plan) == {}
    assert "本次票决有效" in pack(clerk, meeting)
    record(clerk, meeting, 30, *((votes, 30 - votes) for votes in (25, 20, 10)))
    assert ratings_in(meeting.plan) == {}
    with speaking_of("decision"):
        later = (
            implementation_plan(meeting.plan),
            feedback_letter(results_of(meeting)[0]),
            presidium_report(meeting.plan),
        )
    assert [words for facts in later for words in RATING.findall("".join(lines_of(render(facts))))] == []
    assert RATING.findall(page_text(clerk, "result_picture", meeting.code)) == []


def test_no_branch_of_a_wording_speaks_of_rating():
    texts = [re.sub(r"\{\{[^{}]*\}\}", "", wording(kind, "decision")) for kind in PAPERS]
    assert RATING.findall("\n".join(texts)) == []


@pytest.mark.slow
def test_typed_names_and_rated_projects_keep_the_word(clerk):
    chosen = projects(clerk, "水质测评\n养老\n托育", ballot_kind="choose", seats=2)
    assert "水质测评" in paper(clerk, chosen, "ballot")
    assert "票决" not in pack(clerk, projects(clerk))


def main_of(clerk, name, *args, **query):
    return page_text(clerk, name, *args, **query).partition("<main")[2]


def test_the_form_for_projects_asks_for_projects(clerk):
    assert "述职代表或其他评议对象" in main_of(clerk, "hold_meeting")
    address = reverse("hold_meeting", query={"for": "projects"})
    refused = clerk.post(address, answers(subjects="matter", ballot_kind="choose", place=""))
    for page in (clerk.get(address), refused):
        assert "或其他评议对象" not in page.text
        assert "候选项目" in page.text
    assert "述职代表或其他评议对象" in clerk.post(address, answers(place="")).text


@pytest.mark.slow
def test_the_pages_of_a_decision_do_not_speak_of_evaluating(clerk):
    evaluating = re.compile(".{0,8}(?:或其他评议对象|由谁评议|汇报|等次评定|约谈).{0,8}")
    meeting = projects(clerk, ballot_kind="choose", seats=2)
    names = ("single_meeting", "revise_meeting", "set_deliveries", "record_tally")
    pages = [main_of(clerk, name, meeting.code) for name in names]
    record(clerk, meeting, 30, (25,), (20,), (10,))
    pages += [main_of(clerk, "single_meeting", meeting.code)]
    pages += [main_of(clerk, "result", result.assessment.code) for result in results_of(meeting)]
    assert evaluating.findall("\n".join(pages)) == []


@pytest.mark.slow
def test_a_rated_project_keeps_its_talks(clerk):
    meeting = projects(clerk)
    record(clerk, meeting, 30, *[(20, 5, 5)] * 3)
    assert "约谈记录" in main_of(clerk, "result", results_of(meeting)[0].assessment.code)


@pytest.mark.slow
@pytest.mark.parametrize("subjects", ["deputy", "department", "matter"])
def test_only_deputies_have_a_group_in_the_list_of_papers(clerk, subjects):
    plan = hold(clerk, subjects=subjects).plan
    assert ("代表小组" in main_of(clerk, "list_papers", plan.code, sort="name")) == (subjects == "deputy")


def test_the_form_for_projects_still_offers_deputies_by_that_name(clerk, settings):
    clerk.cookies[settings.LANGUAGE_COOKIE_NAME] = "en"
    assert '<option value="deputy">Deputies<' in main_of(clerk, "hold_meeting", **{"for": "projects"})


def test_the_form_of_a_meeting_leads_to_one_that_asks_only_about_projects(clerk):
    assert 'href="?for=projects"' in clerk.get(reverse("hold_meeting")).text
    page = clerk.get(reverse("hold_meeting"), {"for": "projects"}).text
    assert re.findall("其他票种|不要求过半数|粘贴姓名，后面可带职务|href=.\\?for=projects", page) == []
