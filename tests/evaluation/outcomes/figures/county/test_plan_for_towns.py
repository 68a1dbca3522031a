"""A county sends a plan down, and its towns carry it out."""

import re
from datetime import date
from html import unescape

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval, send_plan_down, unpublish_plan
from evaluation.cycle.plan.errors import NotForTowns
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of, schedule_of, taking_part
from evaluation.cycle.plan.selection.proposal import eligible
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.offices import list_offices
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.returns.actions import confirm_deputies, set_returns_due, store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.queries import scale_of_year
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county import story
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in
from tests.tabs import Tab

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


class County:
    def __init__(self):
        self.clerk, self.browser = story.office("yunlan", "云岚县人大", "county")
        congress = self.congress = self.clerk.congress
        self.seats = [
            make_deputy(congress, congress.terms.get(), name, level="county") for name in ("闻书远", "温若兰")
        ]
        self.plan = create_plan(congress=congress, scheme="town", year=timezone.localdate().year, by=self.clerk)

    def approves(self, body="云岚县人大常委会主任会议"):
        choose_deputies(plan=self.plan, mandates=list(eligible(self.plan)), by=self.clerk)
        record_approval(plan=self.plan, body=body, decided_on=timezone.localdate(), by=self.clerk)
        return self.browser.get(reverse("paper", args=[self.plan.code, "plan"]))

    def confirms(self, *seats):
        (town,) = list_offices(congress=self.congress, names=["青禾镇"], by=self.clerk)
        named = tuple(NamedResult(town.name, seat.deputy.name, "county") for seat in seats)
        stored = store_return(sender=town, contents=Contents("", self.plan.year, named=named), by=self.clerk)
        answers = {(stored.pk, position): seat.pk for position, seat in enumerate(seats)}
        confirm_deputies(congress=self.congress, answers=answers, by=self.clerk)
        return stored

    def awaits(self):
        owing = set(Todo.objects.exclude(deputy=None).values_list("deputy__name", flat=True))
        assert owing == {about.subject.name for about in taking_part(self.plan)}
        return owing


@pytest.fixture
def county():
    return County()


def test_the_voters_scheme_takes_the_countys_level_and_bodies_and_speaks_to_its_towns(county):
    assert rules_of(county.plan).reporting_level == ("county", "town")
    word = county.approves()
    text = words_in(word)
    assert "本方案经主任会议通过后施行。" in text
    assert "各乡镇人大参照本方案组织县、乡镇人大代表述职，并于12月10日前将述职评议情况统计表报送" in text
    assert "主席团" not in text
    clerk, town = story.office("qinghe", "青禾镇人大", "town")
    town.post(reverse("read_plan"), {"file": SimpleUploadedFile("方案.docx", word.content), "year": county.plan.year})
    assert rules_of(clerk.congress.plans.get()).reporting_level == ("county", "town")


def test_the_plan_names_the_meeting_that_approved_it(county):
    assert "本方案经常委会会议通过后施行。" in words_in(county.approves("云岚县人大常委会"))


def test_a_plan_is_under_way_once_it_is_sent_down_and_lists_nobody(county):
    browser, code, address = county.browser, county.plan.code, f"{reverse('send_down')}?year={county.plan.year}"
    assert f'class="button primary" href="{address}"' in browser.get(reverse("choose_deputies", args=[code])).text
    assert "才能下发" in browser.get(address).text
    approval = Tab(browser, reverse("publish_plan", args=[code]), "decided_on")
    recorded = approval.enter("decided_on", str(timezone.localdate())).press().response
    assert browser.get(recorded.url).url == address
    tab = Tab(browser, address, "names")
    assert tab["due_on"] != [""]
    assert tab.enter("names", "青禾镇").press().status == 302
    county.plan.refresh_from_db()
    assert (county.plan.get_state_display(), Todo.objects.count()) == ("已下发", 0)
    home = browser.get("/").text
    assert ("接收、汇总各乡镇的统计表" in home, "发布方案" in home) == (True, False)
    assert browser.get(f"/year/{code}/").url == f"{reverse('subordinates')}?year={county.plan.year}"
    text = words_in(browser.get(reverse("paper", args=[code, "plan"])))
    assert ("代表由各乡镇（街道）确定。" in text, "名单" in text, "送审稿" in text) == (True, False, False)
    assert "各乡镇人大、街道工委" in words_in(browser.get(reverse("paper", args=[code, "issuing"])))


def test_sending_down_drops_a_list_and_can_be_taken_back(county):
    county.approves()
    page = county.browser.get(reverse("send_down"), {"year": county.plan.year}).text
    assert all(words in page for words in ("不再列入本方案", "闻书远", "温若兰"))
    assert not send_plan_down(plan=county.plan, by=county.clerk).assessments.exists()
    text = words_in(county.browser.get(reverse("paper", args=[county.plan.code, "plan"])))
    assert ("主任会议通过" in text, "后经调整" in text) == (True, False)
    assert unpublish_plan(plan=county.plan, reason="本级自己组织", by=county.clerk).state == "draft"


def test_a_towns_own_plan_goes_down_to_nobody(people):
    with pytest.raises(NotForTowns):
        send_plan_down(
            plan=create_plan(congress=people.town, scheme="town", year=2026, by=people.insider), by=people.insider
        )


@pytest.mark.parametrize("returned", [1, 2])
def test_a_deputy_whom_a_town_has_returned_owes_nothing_until_that_is_withdrawn(county, returned):
    county.approves()
    publish_plan(plan=county.plan, by=county.clerk)
    stored = county.confirms(*county.seats[:returned])
    assert county.awaits() == {seat.deputy.name for seat in county.seats[returned:]}
    assert "青禾镇人大报送" in county.browser.get(f"/year/{county.plan.code}/").text
    withdraw_return(office_return=stored, by=county.clerk)
    assert county.awaits() == {"闻书远", "温若兰"}


def test_a_plan_that_is_published_after_the_return_does_not_ask_either(county):
    county.approves()
    county.confirms(county.seats[0])
    publish_plan(plan=county.plan, by=county.clerk)
    assert county.awaits() == {"温若兰"}


def test_each_of_two_schemes_has_a_report_that_cites_it(county):
    county.approves()
    send_plan_down(plan=county.plan, by=county.clerk)
    county.confirms(county.seats[0])
    hall = make_plan(county.congress, "county", county.plan.year)
    make_result(make_assessment(hall, county.seats[1]), ("满意", 20), ("基本满意", 8), ("不满意", 0))
    Plan.objects.filter(pk=county.plan.pk).update(title="向选民述职的实施意见")
    Plan.objects.filter(pk=hall.pk).update(title="向常委会述职的实施方案")
    page = county.browser.get(reverse("subordinates")).text
    links = re.findall(r'href="([^"]+)">向(?:选民|常委会)述职的', page)
    reports = [words_in(county.browser.get(unescape(link))) for link in (*links, reverse("county_report"))]
    cited = [("向选民述职的实施意见》" in text, "向常委会述职的实施方案》" in text) for text in reports]
    assert cited == [(True, False), (False, True), (True, True)]


def test_the_copy_of_a_plan_that_went_down_goes_down_with_the_day_that_was_set(county):
    plan, year = county.plan, county.plan.year
    edit_plan(
        plan=plan, lock_version=plan.lock_version, parameters={"report_to": {"value": "presidium"}}, by=county.clerk
    )
    county.approves()
    send_plan_down(plan=plan, by=county.clerk)
    set_returns_due(congress=county.congress, year=year, due_on=date(year, 12, 20), by=county.clerk)
    answer = county.browser.post(reverse("copy_plan", args=[plan.code]), {"year": year + 1})
    copy = Plan.objects.get(copied_from=plan)
    assert answer.url == f"{reverse('send_down')}?year={year + 1}"
    due = schedule_of(copy)["reporting"][1]
    assert date(year + 1, 12, 20) <= due <= date(year + 1, 12, 22)  # a working day
    text = words_in(county.browser.get(reverse("paper", args=[copy.code, "plan"])))
    assert f"于12月{due.day}日前将述职评议情况统计表报送云岚县人大常委会办公室。" in text
    assert ("向乡镇人大主席团书面报告" in text, "县、镇人大代表" in text) == (True, False)


def test_a_day_due_that_is_not_the_plans_is_pointed_out(db, tmp_path):
    _plan, browser = story.hand_down(tmp_path)
    assert "与此处不一致" not in browser.get(reverse("send_down")).text
    saved = browser.post(reverse("send_down"), {"due_on": f"{timezone.localdate().year}-03-03"}, follow=True)
    assert "与此处不一致" in saved.text


def test_a_call_is_typed_on_the_scale_of_the_plan_sent_down_and_not_of_an_older_draft(people):
    year = timezone.localdate().year
    for state, scale in (("draft", story.OTHER_SCALE), ("sent_down", story.SCALE)):
        plan = make_plan(people.district, year=year, scale=list(scale))
        Plan.objects.filter(pk=plan.pk).update(state=state)
    assert scale_of_year(people.district, year) == story.SCALE


def test_a_draft_that_leaves_the_choice_to_the_towns_says_what_they_do(county):
    county.plan.parameters["reporting_level"]["value"] = ["county"]
    county.plan.save()
    assert "各乡镇人大参照本方案" in words_in(county.browser.get(reverse("paper", args=[county.plan.code, "plan"])))
    assert "各乡镇人大参照本方案" not in words_in(county.approves())


def test_a_town_is_asked_for_a_level_that_its_plan_covers_and_its_roster_lacks(people):
    year = timezone.localdate().year
    people.term.mandates.update(level="town")
    plan = make_plan(people.town, year=year, reporting_level=["district", "town"])
    make_result(make_assessment(plan, people.deputy_mandate), ("优秀", 28))
    clerk, address = sign_in(people.insider), reverse("own_return", query={"year": year})
    assert "没有的填0" in clerk.get(address).text
    state_figures(congress=people.town, year=year, figures={"district_deputies": 0}, by=people.insider)
    assert "没有的填0" not in clerk.get(address).text


@pytest.mark.parametrize("is_sent_down", [False, True])
def test_the_levels_of_a_preset_ask_for_nothing_unless_the_county_sent_a_plan(people, is_sent_down):
    year = timezone.localdate().year
    people.term.mandates.update(level="town")
    plan = create_plan(congress=people.town, scheme="town", year=year, by=people.insider)
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.RUNNING)
    make_result(make_assessment(plan, people.deputy_mandate), ("优秀", 28))
    if is_sent_down:
        Plan.objects.filter(pk=make_plan(people.town.parent, year=year).pk).update(state=PlanState.SENT_DOWN)
    page = sign_in(people.insider).get(reverse("own_return", query={"year": year}))
    assert ("没有的填0" in page.text) == is_sent_down
