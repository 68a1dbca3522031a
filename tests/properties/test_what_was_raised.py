"""Things are raised by every entrance, the office does something with each, and all counts agree with a plain one."""

import os
import re
from collections import Counter
from dataclasses import dataclass
from datetime import timedelta
from random import Random

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.actions.run_sheet import add_remark
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.items import end_item, finish_item, hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.overview import by_year
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.sums import sums_by
from evaluation.cycle.result.letters import letters_of
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.papers.outgoing import news_brief
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.raised.comments import add_comments
from evaluation.cycle.result.raised.gathering import RaisedState, everything_raised
from evaluation.cycle.result.raised.settling import Settlement, settle, turns_in_the_hall
from evaluation.cycle.result.telling.actions import hand_over_letter
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.figures.county.account import account_of as year_of_office
from tests.evaluation.cycle.result.raised.town import Town
from tests.factories import make_assessment, make_plan
from workflows.overview.year import Year

pytestmark = pytest.mark.slow
EARLY, LATE = ("visit", "poster"), ("hall", "ballot")
STATES = (*[RaisedState.PASSED_ON] * 6, *RaisedState)
ENDS = ("undecided", "declined", "listed", "measure", "measure", "late", "done", "dropped")
STILL_OPEN = {"listed", "measure", "late"}


@dataclass
class Thing:
    """What the test itself knows of one thing. No text is part of another."""

    about: Assessment
    entrance: str
    text: str
    state: str
    nature: str
    end: str
    wording: str = ""
    handed_to: Assessment | None = None
    as_handed_over: str = ""

    @property
    def is_problem(self):
        return self.state == RaisedState.PASSED_ON and self.nature == "problem"


def draw(chance, deputies):
    entrances = [*EARLY, *LATE] * 4
    natures = ("problem", "problem", "problem", "praise", "other")
    return [
        Thing(chance.choice(deputies), way, f"原话{number}号", *map(chance.choice, (STATES, natures, ENDS)))
        for number, way in enumerate(entrances, 10)
    ]


def comes_in(thing, by):
    about, text = thing.about, thing.text
    match thing.entrance:
        case "visit":
            add_opinion(assessment=about, channel="visit", heard_on=timezone.localdate(), text=text, by=by)
        case "poster":
            poster = make_poster(plan=about.plan, assessment=about, by=by)
            post_opinion(poster=poster, assessment=about, text=text, by=system_membership(by.congress))
        case "hall":
            add_remark(agenda_item=turns_in_the_hall([about])[about.pk], kind="comment", text=text, by=by)
        case _:
            add_comments(result=Result.objects.get(assessment=about), comments=[VoterRemark(text=text)], by=by)


def is_read(thing, deputies, chance, by):
    """The office gives it a nature, words and a state. Now and then it was meant for the other deputy."""
    entries = everything_raised([thing.about.pk])[thing.about.pk]
    origin = next(entry.origin for entry in entries if entry.origin.text == thing.text)
    meant = chance.choice([thing.about] * 4 + deputies)
    thing.wording = thing.text.replace("原话", "转述")
    settlement = Settlement(thing.state, thing.nature, thing.wording, "另行处理", meant)
    settle(assessment=thing.about, origin=origin, settlement=settlement, by=by)
    thing.about = meant


def is_followed(thing, chance, by):
    [origin] = [each.origin for each in account_of(thing.about).undecided if each.problem == thing.wording]
    if thing.end == "undecided":
        return
    thing.wording = thing.wording.replace("转述", chance.choice(["转述", "履职问题"]))
    raised = {"assessment": thing.about, "raised": origin, "problem": thing.wording, "by": by}
    if thing.end == "declined":
        decide_problem(**raised, reason="查无此事")
        return
    item = add_item(**raised)
    if thing.end != "listed":
        due_on = timezone.localdate() + timedelta(days=-5 if thing.end == "late" else 30)
        measure = {"measure": "联系办理", "responsible": "本人", "due_on": due_on, "lock_version": item.lock_version}
        item = plan_item(item=item, by=by, **measure)
    if thing.end == "dropped":
        end_item(item=item, reason="情况已有变化", by=by)
    elif thing.end == "done" and item.needs_sign_off:
        sign_off_item(item=hand_in_item(item=item, text="已办好", by=by), by=by)
    elif thing.end == "done":
        finish_item(item=item, by=by)


def hands_over(about, things, by):
    """The letter keeps the words of this moment. What was said in the hall needs no reading to be in it."""
    hand_over_letter(result=Result.objects.get(assessment=about), by=by)
    for thing in things:
        is_passed_on = thing.state == RaisedState.PASSED_ON if thing.wording else thing.entrance == "hall"
        if thing.about == about and is_passed_on:
            thing.handed_to, thing.as_handed_over = about, thing.wording or thing.text


def is_taken_back(thing, state, by):
    """After its letter."""
    entries = everything_raised([thing.about.pk])[thing.about.pk]
    origin = next(entry.origin for entry in entries if entry.wording == thing.wording)
    settle(assessment=thing.about, origin=origin, settlement=Settlement(state, reason="另行处理"), by=by)
    thing.state = state


def check_counts(town, things):
    """Each counts where it came from. Only what was set aside before its letter counts nowhere."""
    told = [thing for thing in things if thing.state == RaisedState.PASSED_ON or thing.handed_to == thing.about]
    counted = [thing for thing in things if thing in told or thing.state != RaisedState.SET_ASIDE]
    early, late = ([thing for thing in counted if thing.entrance in ways] for ways in (EARLY, LATE))
    referred = [sum(thing.state == RaisedState.REFERRED for thing in part) for part in (early, late)]
    brief, report = news_brief(town.plan.meetings.get()), presidium_report(town.plan)
    assert [brief.opinions, brief.remarks, brief.referred, brief.voiced_referred] == [len(early), len(late), *referred]
    assert [report.opinions, report.voiced] == [len(early), len(late)]
    assert [report.referred, report.voiced_referred] == referred
    waiting = [thing for thing in early if thing.state == RaisedState.WAITING and thing not in told]
    assert report.complaints == (0 if waiting else sum(thing.nature == "problem" for thing in early))
    for about in (town.tang, town.other):
        line = Year(town.plan, town.by).lines.get(pk=about.pk)
        assert line.opinions_kept == sum(thing.about == about for thing in counted)
        own, summary = [thing for thing in early if thing.about == about], opinion_summary(about)
        marks = {RaisedState.REFERRED: "（转交有关机关处理）", RaisedState.SET_ASIDE: "（不予采纳）"}
        worded = sorted(thing.wording + marks.get(thing.state, "") for thing in own if thing in told)
        unread = sum(thing in waiting for thing in own)
        assert (summary.total, summary.unread, summary.withheld) == (len(own), unread, len(own) - len(worded) - unread)
        assert sorted(row.title for row in summary.topics) == worded
        assert bool(find(town.plan, f"opinion_summary-{about.code}")) == bool(worded)


def check_states_and_letters(town, things):
    for about in (town.tang, town.other):
        own = [thing for thing in things if thing.about == about]
        assert Counter(entry.state for entry in town.raised(about)) == Counter(thing.state for thing in own)
        numbers = [letter.number for letter in letters_of(Result.objects.get(assessment=about))]
        letters = "".join(town.letter(about, number) for number in numbers)
        told = [thing.as_handed_over for thing in things if thing.handed_to == about]
        told += [thing.wording for thing in own if thing.state == RaisedState.PASSED_ON and thing.handed_to != about]
        assert sorted(re.findall(r"(?:原话|转述|履职问题)\d+号", letters)) == sorted(told)


def check_what_is_open(clerk, by, problems):
    """In all years together."""

    def listed(show):
        page = clerk.get(reverse("list_items", query={"show": show})).text
        return sorted(thing.wording for thing in problems if thing.wording in page)

    still_open = sorted(thing.wording for thing in problems if thing.end in STILL_OPEN)
    assert listed("open") == still_open
    late_plans = Todo.objects.filter(kind="rectification.plan_items", due_on__lt=timezone.localdate())
    of_late_plans = Item.objects.filter(assessment__in=late_plans.values("subject_id"))
    unplanned = set(of_late_plans.values_list("problem", flat=True))
    late = [
        thing for thing in problems if thing.end == "late" or (thing.end == "listed" and thing.wording in unplanned)
    ]
    assert listed("overdue") == sorted(thing.wording for thing in late)
    assert sum(year.counts.still_open for year in by_year(by)) == len(still_open)
    assert sorted(row[2] for row in TermChange(by).sheet()[1] if row[1] == "整改") == still_open


@pytest.mark.parametrize("number", [1, 2])
@pytest.mark.parametrize("sign_off", [True, False])
def test_each_thing_is_in_one_state_and_everything_agrees_on_what_is_open(people, signed_in, sign_off, number):
    chance = Random(f"{os.environ['TEST_SEED']} {sign_off} {number}")  # noqa: S311 - no secret
    by = people.insider
    town = Town(people, signed_in, sign_off=sign_off, ballot_remarks=True, channels=["visit", "web"])
    deputies, plan = [town.tang, town.other], town.plan
    things = draw(chance, deputies)
    for thing in (thing for thing in things if thing.entrance in EARLY):
        comes_in(thing, by)
    town.meets()
    for thing in (thing for thing in things if thing.entrance in LATE):
        comes_in(thing, by)
    chance.shuffle(things)
    handed_over_after = chance.choice(things)
    for thing in things:
        is_read(thing, deputies, chance, by)
        if thing is handed_over_after:
            hands_over(thing.about, things, by)
    check_counts(town, things)
    for ways in (EARLY, LATE):
        told = [thing for thing in things if thing.entrance in ways and thing.as_handed_over == thing.wording]
        for thing, state in zip(told, (RaisedState.SET_ASIDE, RaisedState.REFERRED), strict=False):
            is_taken_back(thing, state, by)
    check_counts(town, things)
    problems = [thing for thing in things if thing.is_problem]
    for thing in problems:
        is_followed(thing, chance, by)
        summed = sums_by(plan.assessments.all(), "pk", with_referred=False)
        assert [summed[about.pk].counts for about in deputies] == [account_of(about).counts for about in deputies]

    check_states_and_letters(town, things)
    check_what_is_open(signed_in(by), by, problems)
    ends, report = Counter(thing.end for thing in problems), presidium_report(plan)
    still_open = sum(ends[end] for end in STILL_OPEN)
    raised = len(problems) + sum(thing.state == RaisedState.REFERRED and thing.nature == "problem" for thing in things)
    assert (report.problems, report.closed, report.in_hand) == (raised, ends["done"], still_open)
    assert (report.ended, report.not_taken_up, report.undecided) == (
        ends["dropped"],
        ends["declined"],
        ends["undecided"],
    )
    returned = year_of_office(people.town, plan.year).leaving().contents
    assert (returned.problems_raised, returned.problems_solved) == (raised, ends["done"])

    # next year one of the two reports again
    following = make_assessment(make_plan(people.town, year=plan.year + 1, sign_off=sign_off), people.deputy_mandate)
    carry_over_items(assessments=[following], by=by)
    check_what_is_open(signed_in(by), by, problems)
    earlier = presidium_report(following.plan).earlier
    assert (earlier.counts.still_open if earlier else 0) == still_open
