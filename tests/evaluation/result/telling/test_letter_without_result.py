"""A deputy who reported in writing and was not rated is told what voters said."""

from datetime import date

import pytest
from django.urls import reverse

from documents.finals import lines_of_draft
from evaluation.archive.actions import file_papers
from evaluation.archive.catalogue import find
from evaluation.archive.readers import may_read
from evaluation.archive.unfinished import without_letter
from evaluation.plan.models import Assessment
from tests.factories import make_assessment, make_plan
from tests.people import sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def about(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    about = make_assessment(make_plan(people.town, written_on_ballot=False), people.deputy_mandate)
    Assessment.objects.update(delivery="written")
    for text, state in (("路灯坏了没有回音", "kept"), ("未经审阅的原话", "unread")):
        about.opinions.create(channel="visit", heard_on=date(2026, 11, 2), text=text, is_problem=True, state=state)
    about.opinions.create(channel="visit", heard_on=date(2026, 11, 2), text="常来村里走访", is_praise=True)
    return about


def test_the_letter_gives_what_was_passed_on_and_speaks_of_no_votes(about, people):
    address = reverse("papers_of_kind", args=[about.plan.code, "feedback_letter"])
    text = "\n".join(lines_of_draft(sign_in(people.insider).get(address, {"day": "2026-11-28"}).content))
    for words in ("以书面形式", "一、选民肯定的方面", "二、选民提出的问题和建议", "路灯坏了没有回音", "2026年11月28日"):
        assert words in text
    assert not [words for words in ("未经审阅", "测评结果", "得票", "异议", "进行了测评") if words in text]


def test_sealing_names_the_letter_until_it_is_downloaded(about, people):
    file_papers(plan=about.plan, by=people.insider, pdf=False)
    assert without_letter(about.plan) == [about]
    sign_in(people.insider).get(reverse("paper", args=[about.plan.code, f"feedback_letter-{about.code}"]))
    assert without_letter(about.plan) == []


def test_it_is_not_for_its_subject_to_print_and_needs_something_to_say(about, people):
    key = f"feedback_letter-{about.code}"
    assert not may_read(people.deputy, about.plan, find(about.plan, key))
    about.opinions.filter(state="kept").delete()
    assert (find(about.plan, key), without_letter(about.plan)) == (None, [])
