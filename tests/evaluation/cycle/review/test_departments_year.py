"""A review of four departments, played once; then all its papers and pages are read."""

import re
from collections import Counter
from datetime import date
from random import Random
from urllib.parse import urlsplit

import pytest
from django.test import Client
from django.urls import resolve, reverse

from documents.papers import render
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.review.ratings import ratings_of
from tests.evaluation.cycle.review.words import about_deputies, main_of
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from workflows.rehearsal import departments
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import begin

STOPS = ("report.draft", "report.review", "review.count", "rectification.sign_off", "")


def pages_of(member, first):
    """One page of each route that links lead to, as far as its address names a row of the review."""
    client, waiting, routes = sign_in(member), list(first), set()
    codes = {
        code for model in (Plan, Assessment, Meeting, Item) for code in model.objects.values_list("code", flat=True)
    }
    while waiting:
        address = waiting.pop(0)
        match = resolve(urlsplit(address).path)
        if match.url_name in routes or match.url_name in {"paper", "archive_progress"}:
            continue
        routes.add(match.url_name)
        response = client.get(address, follow=True)
        assert response.status_code < 500
        page = response.content.decode() if "html" in response["Content-Type"] else ""
        yield match.url_name, response.status_code, main_of(page)
        links = re.findall(r'href="(/[^"#]*)', page.partition("<main")[2].partition("</main>")[0])
        waiting += [link.replace("&amp;", "&") for link in links if codes & set(re.findall(r"\w+", link))]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_department_fails_rectifies_and_passes_and_is_never_called_a_deputy(tmp_path):
    wrong, dead, read = {}, set(), Counter()
    chance = Random(7)  # noqa: S311 - people and choices
    with made_up_time(date(2026, 4, 20), chance) as clock:
        world = begin(OFFICES["departments"], clock, chance, tmp_path, "Lian-xi-2026-mima")
        plan, failing = world.plan, world.plan.assessments.get(name=departments.FAILS)
        readers = {
            world.organiser: [reverse("review", args=[plan.code])],
            failing.subject.accounts.get(): [reverse("review_subject", args=[failing.code]), "/"],
        }
        for stop in STOPS:
            play(world, until=stop)
            for member, first in readers.items():
                for name, status, text in pages_of(member, first):
                    read[name] += 1
                    wrong[name] = wrong.get(name) or about_deputies(text)
                    dead |= {(member.role, name)} if status == 404 else set()
            for meeting in Meeting.objects.all():
                wall = Client().get(reverse("wall", args=[meeting.code])).content.decode()
                wrong["wall"] = wrong.get("wall") or about_deputies(main_of(wall))
            for entry in {entry.kind: entry for entry in entries(plan)}.values() if stop in STOPS[2:] else ():
                read[entry.kind] += 1
                text = "\n".join([entry.title, entry.file_name(paper := entry.facts()), *lines_of(render(paper))])
                wrong[entry.kind] = wrong.get(entry.kind) or about_deputies(text)

    assert {name: places for name, places in wrong.items() if places} == {}
    assert dead == set()
    assert {"write_report", "result", "item", "host_script", "ballot", "rating_rounds", "rectify_report"} <= set(read)
    plan.refresh_from_db()
    assert plan.state == PlanState.FINISHED
    subjects = ratings_of(list(plan.assessments.all()))
    assert [len(ratings.each) for ratings in subjects] == [1, 2, 1, 1]
    assert [about.result.grade for about in subjects[1].each] == ["不满意", "满意"]
    assert "对县水利局再次进行测评，测评结果为“满意”，已通过。" in presidium_report(plan).rated_again
    assert plan.papers.filter(kind="result_sheet").values("file_name").distinct().count() == 2
