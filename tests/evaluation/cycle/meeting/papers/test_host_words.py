"""An office words the host's sentences itself; what it leaves, or cannot be said yet, the house says."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.cycle.meeting.actions.run_sheet import word_host
from evaluation.cycle.meeting.errors import UnknownPlaceholder
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import host_words
from evaluation.cycle.meeting.steps import RunSheetStep
from tests.architecture.reading import Page
from tests.evaluation.cycle.meeting.hall import Hall

pytestmark = pytest.mark.django_db


@pytest.mark.slow
def test_own_words_are_filled_in(hall: Callable[..., Hall]) -> None:
    here = hall("county").prepare()
    own = {"report": "请{{姓名}}代表述职，时间｛｛时限｝｝分钟。", "scrutineers": "请{{人员}}上台。"}
    word_host(congress=here.people.town, words=own, by=here.by)
    assert sentence(here.meeting, RunSheetStep("report", 1)) == "请唐小溪代表述职，时间10分钟。"
    assert sentence(here.meeting, RunSheetStep("scrutineers")) == "请____上台。", "nobody is enrolled yet"


def test_an_emptied_sentence_is_the_houses_again(hall: Callable[..., Hall]) -> None:
    here = hall("county")
    usual = sentence(here.meeting, RunSheetStep("box"))
    word_host(congress=here.people.town, words={"box": "请验箱。"}, by=here.by)
    assert sentence(here.meeting, RunSheetStep("box")) == "请验箱。"
    word_host(congress=here.people.town, words={"box": " "}, by=here.by)
    assert sentence(here.meeting, RunSheetStep("box")) == usual


def test_what_nobody_knows_is_refused(hall: Callable[..., Hall]) -> None:
    here = hall("county")
    with pytest.raises(UnknownPlaceholder):
        word_host(congress=here.people.town, words={"box": "请验箱。", "close": "感谢{{姓名}}。"}, by=here.by)
    assert host_words(here.meeting.plan.congress_id) == {}


@pytest.mark.slow
def test_english_pages_mark_the_chairs_words_as_chinese(
    hall: Callable[..., Hall], signed_in: Callable[..., Client]
) -> None:
    here = hall("town").to_certified(*["00"] * 6)
    client, code = signed_in(here.people.insider), here.meeting.code
    client.post(reverse("set_language"), {"language": "en"})
    for path in (reverse("word_host"), reverse("run_sheet", args=[code]), reverse("wall", args=[code])):
        page = client.get(path).text
        assert "结果" in page
        assert not [words for words in Page(path, page).words if "结果" in words], path
