"""Help stands where people are: each page leads to the guide about it."""

import re
from collections.abc import Callable
from http import HTTPStatus

import pytest
from django.test import Client
from django.utils.translation import override

from config.ui.guides import FOLDER, GUIDE_OF, grouped_guides, read_guide
from evaluation.base.roster.models import Membership
from tests.people import People


@pytest.mark.parametrize("name", sorted(set(GUIDE_OF.values())))
def test_every_page_leads_to_a_guide_that_exists_in_both_languages(name: str) -> None:
    chinese = read_guide(name)
    with override("en"):
        english = read_guide(name)
    assert chinese
    assert english
    assert chinese.title != english.title


def test_every_guide_stands_once_in_the_index_and_has_no_link_that_leads_nowhere() -> None:
    listed = [guide for _label, group in grouped_guides() for guide in group]
    assert sorted(guide.name for guide in listed) == sorted(file.name.split(".")[0] for file in FOLDER.glob("*.zh-*"))
    assert not [guide.name for guide in listed if ".md" in guide.text]


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_a_link_to_a_section_of_another_guide_finds_its_heading(language: str) -> None:
    with override(language):
        texts = {guide.name: guide.text for _label, group in grouped_guides() for guide in group}
    links = re.findall(r'href="/help/([\w-]+)/#([^"]+)"', "".join(texts.values()))
    assert links
    assert [(name, section) for name, section in links if f'id="{section}"' not in texts[name]] == []


def test_the_foot_of_a_list_leads_to_its_guide(people: People, signed_in: Callable[[Membership], Client]) -> None:
    browser = signed_in(people.insider)
    assert "/help/collect-duty-reports/" in browser.get("/reports/").content.decode()
    assert browser.get("/help/collect-duty-reports/").status_code == HTTPStatus.OK
    assert browser.get("/help/nothing/").status_code == HTTPStatus.NOT_FOUND
