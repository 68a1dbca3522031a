"""Pages that no other test opens in a browser: a report that is too long, the poster of a village, a paper sign-in."""

import pytest

from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.report.actions import save_draft
from evaluation.cycle.report.models import DutyReport
from tests.e2e.browser import barriers
from tests.e2e.conftest import Opens
from tests.e2e.givens import PARAGRAPH
from tests.evaluation.cycle.meeting.hall import Hall
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)

LANGUAGES = pytest.mark.parametrize("language", ["zh-hans", "en"])


def page_advises_to_hand_in_all(text: str) -> bool:
    """What is said of a report that is within the limit and too long to be spoken."""
    return "提交全文" in text or "Submit the full report" in text


@LANGUAGES
def test_a_report_over_the_limit_shows_a_warning_before_submission(people: People, phone: Opens, language: str) -> None:
    assessment = make_assessment(make_plan(people.town, "county"), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    report = DutyReport.objects.get(assessment=assessment)
    save_draft(report=report, text=PARAGRAPH * 80, lock_version=report.lock_version, by=people.deputy)
    visitor = phone(people.deputy, language=language).opens(f"/reports/{assessment.code}/hand-in/")
    assert "2500" in visitor.text.replace(",", "")
    assert page_advises_to_hand_in_all(visitor.text) is False


@LANGUAGES
def test_a_poster_says_when_no_phone_will_find_it(people: People, desk: Opens, phone: Opens, language: str) -> None:
    assessment = make_assessment(make_plan(people.town, channels=["visit", "web"]), people.deputy_mandate)
    poster = make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)
    for window in (desk, phone):
        page = window(people.insider, language=language).opens(f"/posters/{poster.code}/").page
        assert page.locator(".notice.warning:not(#lost)").is_visible()


@LANGUAGES
def test_the_paper_sheet_presumes_nobody(people: People, phone: Opens, language: str) -> None:
    here = Hall.make(people, "county", 7).prepare()
    sheet = phone(people.insider, language=language).opens(f"/meetings/{here.meeting.code}/desk/paper/")
    chosen = sheet.page.locator(".rows select").evaluate_all("lists => lists.map(list => list.value)")
    assert chosen
    assert not any(chosen)


@LANGUAGES
def test_the_longest_choice_of_a_table_is_no_wider_than_a_phone(people: People, phone: Opens, language: str) -> None:
    assert phone(people.insider, language=language).opens("/tables/").answer == (200, language)


def test_a_field_under_a_sticky_bar_comes_out_with_the_focus(people: People, phone: Opens) -> None:
    here = Hall.make(people, "county", 12).prepare()
    page = phone(people.insider).opens(f"/meetings/{here.meeting.code}/desk/paper/").page
    field, button = page.locator("main select").nth(7), page.locator("main .primary")
    edge = "element => element.getBoundingClientRect()"
    below = round(field.evaluate(edge)["top"] - button.evaluate(edge)["top"])
    page.set_viewport_size({"width": 360, "height": 740 + below + 19})
    assert field.evaluate(edge)["bottom"] > button.evaluate(edge)["top"], "all but a sliver is covered"
    assert not barriers(page)
    field.focus()
    assert field.evaluate(edge)["bottom"] < button.evaluate(edge)["top"]
    field.evaluate("field => field.style.translate = '0 -46px'")
    assert "target-size" in "".join(barriers(page)), "what no scrolling uncovers is a finding"
