"""What stands beside the votes is what the plan says: no grade without a rule, and a warning where there is one."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from documents.papers import render
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet
from tests.evaluation.cycle.meeting.hall import Hall
from tests.golden.reading_back import lines_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]

Make = Callable[..., Hall]
SignedIn = Callable[..., Client]


def test_without_a_rule_the_votes_are_shown_and_no_grade(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county", grading={}).to_certified("00", "01", "02", "02", "02", "02")
    browser = signed_in(here.people.insider)
    browser.post(reverse("announce_results", args=[here.meeting.code]))
    results = list(Result.objects.all())
    assert [result.grade for result in results] == ["", ""]
    sheet = browser.get(reverse("results", args=[here.meeting.code])).content.decode()
    assert ">等次</th>" not in sheet
    assert ">弃权</th>" in sheet
    for paper in (host_script(here.fresh()), result_sheet(here.meeting), feedback_letter(results[1])):
        assert paper is not None
        said = "\n".join(lines_of(render(paper)))
        assert "评定为" not in said
        assert "等次为" not in said
    assert "百分比的基数：收回票数6" in sheet.replace("</strong>", "")
    letter = "\n".join(lines_of(render(feedback_letter(results[1]))))
    assert "上述意见" not in letter
    assert "苏映荷代表：“满意”1票、“基本满意”1票、“不满意”4票。" in lines_of(render(host_script(here.fresh())))


def test_a_warning_stands_in_words_beside_the_result(hall: Make, signed_in: SignedIn) -> None:
    warning = {"counts": ["不满意"], "op": ">", "share": "3/10", "base": "returned", "words": "予以告诫"}
    here = hall("county", grading={}, warnings=[warning]).to_certified("00", "01", "02", "02", "02", "02")
    browser = signed_in(here.people.insider)
    browser.post(reverse("announce_results", args=[here.meeting.code]))
    assert [result.warnings for result in Result.objects.all()] == ["", "“不满意”票超过收回票数30%的，予以告诫。"]
    sheet = browser.get(reverse("results", args=[here.meeting.code])).content.decode()
    assert sheet.count("予以告诫") == 1
    assert "予以告诫" in browser.get(reverse("result", args=[here.assessments[1].code])).content.decode()
