"""What the sweep of two tabs cannot show: conflicts in words, older requests, races, and rows."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from threading import Barrier

import pytest
from django import forms
from django.http import QueryDict
from django.urls import reverse
from django.utils.timezone import localdate, now

from documents.forms.locking import SaveLock
from documents.forms.merging import controls_of, merge, proposed, shown_by
from documents.forms.stale_pages import TOKEN, MergeStalePages
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.models import Congress, Deputy
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.states import Supervision
from tests.architecture.permissions import archive
from tests.factories import hand_over, make_assessment, make_department, make_plan, make_suggestion
from tests.people import sign_in
from tests.tabs import Tab
from tests.walker.race import close_connections


def office_tab(people):
    return Tab(sign_in(people.insider), reverse("set_office"), "phone")


def deputy_tab(people):
    return Tab(sign_in(people.insider), reverse("edit_deputy", args=[people.deputy_mandate.deputy_id]), "phone")


def office(people):
    return Congress.objects.values_list("contact", "fonds_number").get(pk=people.town.pk)


def test_the_second_of_two_who_changed_one_field_sees_both_values_and_can_save_again(people):
    first = office_tab(people)
    second = first.copy()
    first.enter("contact", "何清").enter("fonds_number", "12").press()
    refused = second.enter("contact", "路平").press()
    assert (refused.status, refused["contact"], refused["fonds_number"]) == (409, ["路平"], ["12"])
    assert "现已保存为“何清”，您填写的是“路平”" in refused.refusal
    assert office(people) == ("何清", "12")
    assert refused.press().status == 302
    assert office(people) == ("路平", "12")


def test_a_further_change_after_a_conflict_is_a_further_conflict(people):
    stale = office_tab(people)
    stale.copy().enter("contact", "何清").press()
    refused = stale.enter("contact", "路平").press()
    office_tab(people).enter("contact", "方远").press()
    assert "现已保存为“方远”" in refused.press().refusal


def test_saving_draws_no_form_only_to_compare_it(people, monkeypatch):
    tab, drawn = office_tab(people).enter("contact", "何清"), []
    monkeypatch.setattr(forms.BaseForm, "__str__", lambda form: drawn.append(form) or "")
    assert (tab.press().status, drawn) == (302, [])


def test_two_who_entered_the_same_value_are_not_asked(people):
    tab = office_tab(people).enter("contact", "何清")
    assert [tab.press().status, tab.press().status] == [302, 302]


@pytest.mark.slow
def test_a_form_that_came_back_with_an_error_still_undoes_nothing(people):
    refused = deputy_tab(people).enter("birth_month", "去年").press()
    assert refused.status == 422
    deputy_tab(people).enter("township", "石桥").press()
    told = refused.enter("birth_month", "1973-01").press()
    assert ("现已保存为“石桥”" in told.refusal, told.press().status) == (True, 302)
    deputy = Deputy.objects.get(pk=people.deputy_mandate.deputy_id)
    assert (deputy.township, deputy.birth_month) == ("石桥", "1973-01")


def test_a_token_that_cannot_be_read_is_refused_once_and_the_entries_stay(people):
    refused = office_tab(people).enter(TOKEN, "damaged").enter("contact", "何清").press()
    assert (refused.status, refused["contact"], office(people)[0]) == (409, ["何清"], "")
    assert refused.press().status == 302


def test_nothing_is_saved_if_the_page_cannot_be_compared(people, monkeypatch):
    tab = office_tab(people).enter("contact", "何清")
    monkeypatch.setattr(MergeStalePages, "_reopen", lambda *_given: None)
    refused = tab.press()
    assert (refused.status, refused["contact"], office(people)[0]) == (409, ["何清"], "")


def test_a_second_click_is_no_conflict_with_the_version_that_the_first_has_raised(people):
    tab = deputy_tab(people).enter("township", "石桥")
    assert [tab.press().status, tab.press().status] == [302, 302]


def test_a_request_without_a_token_is_saved_or_refused_by_its_lock_version(people):
    tab = deputy_tab(people).enter(TOKEN, "")
    assert tab.copy().enter("township", "石桥").press().status == 302
    assert tab.enter("township", "河口").press().status == 409
    assert Deputy.objects.get(pk=people.deputy_mandate.deputy_id).township == "石桥"


def test_a_token_shows_nothing_of_a_page_that_the_sender_may_not_open(people):
    theirs = office_tab(people)
    theirs.copy().enter("contact", "何清").press()
    own = Tab(sign_in(people.deputy), reverse("my_public_page"), "words")
    answer = own.client.post(own.address, {TOKEN: theirs[TOKEN], "contact": "路平", "phone": "不是号码"})
    assert answer.status_code == 422
    assert "现已保存为" not in answer.text


@pytest.mark.slow
def test_a_measure_and_its_deadline_are_changed_from_two_tabs(people):
    assessment, due = make_assessment(make_plan(people.town), people.deputy_mandate), localdate() + timedelta(days=9)
    item = add_item(assessment=assessment, source="question", problem="走访偏少", by=people.insider)
    plan_item(item=item, measure="进站", responsible="唐小溪", due_on=due, lock_version=0, by=people.deputy)
    tab = Tab(sign_in(people.insider), reverse("item", args=[item.code]), "measure-measure")
    assert tab.copy().enter("measure-measure", "每月进站").press("确定措施").refusal == ""
    told = tab.enter("measure-responsible", "何清").press("确定措施")
    assert "现已保存为“每月进站”，您打开页面时是“进站”" in told.refusal
    assert told.press("确定措施").refusal == ""
    item.refresh_from_db()
    assert (item.measure, item.responsible) == ("每月进站", "何清")


@pytest.mark.slow
def test_an_open_agenda_keeps_an_order_that_was_saved_since(people):
    plan = make_plan(people.town)
    first, second = (make_assessment(plan, mandate) for mandate in (people.leader_mandate, people.deputy_mandate))
    meeting = create_meeting(plan=plan, title="述职评议会", place="镇政府", starts_at=now(), by=people.insider)
    set_agenda(meeting=meeting, assessments=[first, second], by=people.insider)
    tab = Tab(sign_in(people.insider), reverse("set_agenda", args=[meeting.code]), first.code)
    tab.copy().enter(first.code, "2").enter(second.code, "1").press()
    assert tab.press().status == 302
    assert [item.assessment for item in meeting.deputies.order_by("order")] == [second, first]


@pytest.mark.slow
def test_two_who_name_the_supervisor_of_a_suggestion_are_told_of_each_other(people):
    submitted = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    suggestion = hand_over(submitted, people.insider, make_department(people.insider))
    tab = Tab(sign_in(people.insider), reverse("move_suggestion", args=[suggestion.code, "key"]), "supervisor")
    tab.enter("supervision", Supervision.values[0])
    assert tab.copy().enter("supervisor", "何清").press().status == 302
    assert "现已保存为“何清”，您填写的是“路平”" in tab.enter("supervisor", "路平").press().refusal


@pytest.mark.slow
def test_the_routing_sheet_of_a_letter_is_filled_in_from_two_tabs(people):
    address = reverse("letter", kwargs=archive.arguments(people)["letter"])
    tab = Tab(sign_in(people.insider), address, "drafted_by")
    assert tab.copy().enter("drafted_by", "路平").press("先保存，尚未签发").refusal == ""
    assert tab.enter("copied_to", "镇政府").press("先保存，尚未签发").refusal == ""
    assert (tab.reopened()["drafted_by"], tab.reopened()["copied_to"]) == (["路平"], ["镇政府"])


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("field", "statuses"), [("fonds_number", [302, 302]), ("contact", [302, 409])])
def test_two_saves_at_the_same_moment_are_compared_under_the_lock(people, monkeypatch, field, statuses):
    tabs = [office_tab(people).enter("contact", "何清"), office_tab(people).enter(field, "12")]
    both_sent, acquire = Barrier(2, timeout=60), SaveLock.acquire

    def when_both_have_come(*given):
        both_sent.wait()
        return acquire(*given)

    monkeypatch.setattr(SaveLock, "acquire", when_both_have_come)
    events = AuditEvent.objects.count()
    with ThreadPoolExecutor(2) as threads:
        try:
            answers = [answer.status for answer in threads.map(Tab.press, tabs)]
        finally:
            close_connections(threads)
    assert sorted(answers) == statuses
    assert AuditEvent.objects.count() == events + statuses.count(302)
    assert office(people) == (("何清", "12") if field == "fonds_number" else (["何清", "12"][answers.index(302)], ""))


class Row(forms.Form):
    note = forms.CharField(label="备注", required=False)
    came = forms.BooleanField(required=False)


class Sheet(forms.Form):
    def __init__(self, **rows):
        super().__init__()
        self.rows = [Row(prefix=key, initial=stored) for key, stored in rows.items()]


def merged(shown, sent, stored):
    return merge(shown_by(controls_of(shown)), QueryDict(sent), controls_of(stored))


def test_the_rows_of_a_sheet_are_merged_cell_by_cell():
    shown = Sheet(a={"note": "甲", "came": True}, b={})
    stored = Sheet(a={"note": "乙", "came": True}, b={"came": True}, c={"note": "丙"})
    result = merged(shown, "a-note=甲&b-note=丁", stored)
    assert result.data.dict() == {"a-note": "乙", "b-note": "丁", "b-came": "on", "c-note": "丙"}
    assert not result.conflicts


def test_an_entry_in_a_row_that_has_gone_is_shown_and_an_untouched_row_is_not():
    result = merged(Sheet(a={}, b={"note": "乙"}, c={}), "a-note=出差&b-note=乙&c-note=", Sheet(c={}))
    assert list(result.conflicts.values()) == ["您填写“出差”的那一行或栏目已不存在。"]


def test_line_ends_of_a_browser_are_no_change():
    result = merged(Sheet(a={"note": "甲\n乙"}), "a-note=甲%0D%0A乙", Sheet(a={"note": "丙"}))
    assert (result.data["a-note"], result.conflicts) == ("丙", {})


def test_a_proposal_is_saved_as_it_was_seen_unless_something_was_stored_since():
    shown = Sheet(a={"note": proposed("5")}, b={"note": proposed("5")})
    result = merged(shown, "a-note=5&b-note=5", Sheet(a={"note": proposed("6")}, b={"note": "7"}))
    assert (result.data.dict(), result.conflicts) == ({"a-note": "5", "b-note": "7"}, {})


def test_what_a_hidden_field_says_was_seen_stays_as_it_was_sent():
    class Approval(forms.Form):
        seen = forms.CharField(widget=forms.HiddenInput)

    assert merged(Approval(initial={"seen": "1"}), "seen=1", Approval(initial={"seen": "2"})).data["seen"] == "1"
    assert "seen" not in merged(Sheet(), "", Approval(initial={"seen": "2"})).data
