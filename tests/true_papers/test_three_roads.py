"""One story, three roads: the same events give the same papers, statistics and overdue work, however entered."""

import re
from dataclasses import replace
from datetime import date
from difflib import ndiff

import pytest
import time_machine
from django.db import transaction

from tests.true_papers.roads import Afterwards, OnTheDay, Told, WithSlips
from tests.true_papers.stories import STORIES, Story

QUICK = "decision"
HOW_COUNTED = r"计票方式：\w+|本次\w\w为(?:人工计票|纸质投票，逐张登记)[^。]*。|计票单签字人："
# All that may differ, by kind of paper: the sheets' line on the count and the time to object
MAY_DIFFER = {"tally_sheet": HOW_COUNTED, "result_sheet": HOW_COUNTED, "feedback_letter": r"对\w\w结果有异议的[^。]*。"}
TRAIL = ("更正", "补录", "录入", "未计入", "12月29日")  # what is said of the typing, and its day


def told(road, story: Story) -> Told:
    with transaction.atomic(), time_machine.travel(0) as clock:
        entered = road(story, clock.move_to).play()
        transaction.set_rollback(True)
    return entered


def sentences(entered: Told) -> list[str]:
    papers = (
        f"{kind} {name}: {sentence}"
        for (kind, name), lines in entered.papers.items()
        for line in lines
        for sentence in re.findall(r"[^。]+。?", re.sub(MAY_DIFFER.get(kind, "$^"), "", line))
    )
    return [*papers, *entered.statistics, *entered.stages]


def differences(first: list[str], second: list[str]) -> list[str]:
    return [] if first == second else [line for line in ndiff(first, second) if line[0] in "+-"]


def faults_in(story: Story, entered: Told) -> list[str]:
    faults = [f"overdue: {what}" for what in entered.overdue]
    faults += [line for line in sentences(entered) if any(word in line for word in (*story.never, *TRAIL))]
    for kind, phrases in story.says.items():
        texts = ["\n".join(lines) for (of, _name), lines in entered.papers.items() if of == kind] or [""]
        faults += [f"{kind} lacks {phrase}" for phrase in phrases if not all(phrase in text for text in texts)]
    return faults


@pytest.mark.django_db
@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name == QUICK else pytest.mark.slow) for name in STORIES]
)
def test_a_story_reads_the_same_however_it_was_entered(name, settings, tmp_path):
    settings.DATA_DIR, story = tmp_path, STORIES[name]
    on_the_day, afterwards, with_slips = (told(road, story) for road in (OnTheDay, Afterwards, WithSlips))
    assert "\n".join(differences(sentences(on_the_day), sentences(afterwards))) == ""
    assert "\n".join(differences(sentences(afterwards), sentences(with_slips))) == ""
    for entered in (on_the_day, afterwards, with_slips):
        assert "\n".join(faults_in(story, entered)) == ""


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize(("due_on", "stage"), [(date(2027, 3, 31), "done 2026-12-04"), (date(2026, 12, 9), "late")])
def test_measures_with_later_days_of_their_own_do_not_keep_their_stage_open(settings, tmp_path, due_on, stage):
    settings.DATA_DIR, story = tmp_path, replace(STORIES["street"], done_on=None, measures_due=due_on)
    assert any(line.startswith(f"整改 {stage}") for line in told(Afterwards, story).stages)
