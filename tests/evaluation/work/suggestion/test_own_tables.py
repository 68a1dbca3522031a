"""An office that works on paper: its own table of replies, what is overdue, and a report that says so."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.errors import Refusal
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.table_reader.records import read_records
from evaluation.work.station.actions.concerns import hear, take_up
from evaluation.work.station.queries import due_on
from evaluation.work.station.rules import Rules
from evaluation.work.suggestion.actions.office import accept
from evaluation.work.suggestion.actions.promises import keep_promise, postpone
from evaluation.work.suggestion.actions.raisers import rate, submit
from evaluation.work.suggestion.importers import RepliesImporter
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.yearly_report import busiest, handling_report
from evaluation.work.suggestion.presenters import SuggestionPage
from evaluation.work.suggestion.replies import WaitingSuggestions, replies_layout
from evaluation.work.suggestion.views import meeting
from tests.evaluation.work.suggestion.test_promises import (
    DAY,
    DUE,
    GOOD,
    START,
    deadline,
    handled,
    on,
    promised,
    submitted,
)
from tests.factories import make_department, make_station
from tests.people import sign_in
from tests.previews import rows_shown
from tests.tables import workbook


@pytest.fixture
def roads(people):
    with on(START):
        yield make_department(people.insider)


def titles(member):
    return [ask.title for ask in asked_of(member)]


@pytest.mark.slow
def test_replies_come_in_by_number_and_are_tried_once_for_a_preview(people, roads, monkeypatch):
    suggestion, client, checks = handled(people, roads), sign_in(people.insider), []
    check = RepliesImporter.check
    monkeypatch.setattr(RepliesImporter, "check", lambda *arguments: checks.append(check(*arguments)))
    table = workbook(
        ("建议答复情况表",),
        ("编号", "标题", "答复", "答复类别", "联系人和电话", "答复日期"),
        (suggestion.number, suggestion.title, "已办。", "A", "路平", "3月2日"),
    )
    preview = client.post(reverse("answer_by_table"), {"file": SimpleUploadedFile("a.xlsx", table)}).url
    (question,) = client.get(preview).context["page"].value_questions
    assert len(checks) == 1
    page = client.post(preview, {question.key: "2026"}, follow=True).context["page"]
    assert rows_shown(page)[0]["标题"] == f"{suggestion.number} {suggestion.title}"
    client.post(preview, {"confirm": page.digest})
    assert suggestion.replies.get().text == "已办。"
    rate(suggestion=suggestion, by=people.deputy, **GOOD)
    assert f"第{suggestion.number}号建议此后已有办理记录" in client.get(preview).text
    assert "Replies" not in client.get(reverse("answer_by_table"))["Content-Disposition"]


def test_a_number_must_name_one_suggestion_whose_title_fits():
    rows = [("a", 1, "关于修路的建议"), ("b", 1, "关于通水的建议"), ("c", 2, "关于增开农村校车的建议")]
    waiting = WaitingSuggestions(Suggestion(code=code, number=number, title=title) for code, number, title in rows)
    asked = [("a", "别的"), ("第1号", "通水"), ("002", ""), ("2", "增开校车")]
    assert [waiting.find(*each).code for each in asked] == ["a", "b", "c", "c"]
    for wrong in (("1", ""), ("2", "关于修路的建议"), ("3", "")):
        with pytest.raises(Refusal):
            waiting.find(*wrong)


def test_a_missing_year_is_one_question_for_a_column():
    table, layout = "编号,答复,完成时限\n1,已办,1月15日\n2,已办,2月29日".encode(), replies_layout(None)
    assert {error.facts["question"] for error in read_records(table, layout).errors} == {"value:due_on_year:"}
    reading = read_records(table, layout, {"value:due_on_year:": "2026"})
    assert str(reading.records[0].values["due_on"]) == "2026-01-15"
    assert [(error.row, error.code) for error in reading.errors] == [(3, "day_unreadable")]
    assert read_records("答复,类别\n已办,A".encode(), layout).errors[0].facts["columns"] == "识别码、答复"


@pytest.mark.slow
@pytest.mark.parametrize("days", [-1, 0, 1])
def test_the_office_sees_overdue_replies_and_promises(people, roads, days):
    promised(people, roads)
    unanswered = handled(people, roads)
    with on(DUE + days * DAY):
        assert ("催办逾期未落实的承诺" in titles(people.insider)) == (days > 0)
    with on(deadline(unanswered) + days * DAY):
        assert ("催办逾期未答复的建议" in titles(people.insider)) == (days > 0)
        assert ("其中1件已超过答复期限" in "".join(handling_report(people.town, 2026).handled)) == (days > 0)
        late = sign_in(people.insider).get(reverse("suggestions", query={"show": "late"})).text
        assert (unanswered.code in late) == (days > 0)


@pytest.mark.slow
def test_the_report_numbers_a_missed_promise_and_prints_nothing_assumed(people, roads):
    suggestion = promised(people, roads)
    postpone(suggestion=suggestion, by=people.insider, reason="雨季", due_on=DUE + 9 * DAY)
    with on(DUE + 10 * DAY):
        report = handling_report(people.town, 2026)
    assert report.late[0].title.startswith(f"第{suggestion.number}号")
    assert report.late[0].progress == "延期至2026年6月7日，尚未落实"
    assert not [row for row in report.figures if "政府" in row.group + row.words or row.words == "未填写"]


@pytest.mark.parametrize(
    ("counts", "named"), [((9, 8, 7, 6), 3), ((14, 12, 11, 11, 11, 1), 5), ((5, 5, 5, 5), 0), ((9, *[1] * 8), 1)]
)
def test_units_with_the_same_number_are_named_together(counts, named):
    assert len(busiest([SimpleNamespace(leading=count) for count in counts])) == named


@pytest.mark.slow
def test_a_kept_promise_shows_as_kept_with_the_earlier_rating(people, roads):
    kept = keep_promise(suggestion=promised(people, roads), by=roads, text="已更换")
    page = SuggestionPage(kept, people.insider)
    assert [stage["state"] for stage in page.stages] == [*["done"] * 5, "now"]
    assert len(page.earlier_ratings) == 1
    for address in (page.url, reverse("suggestions")):
        assert "承诺已落实，待代表评价" in sign_in(people.insider).get(address).text


@pytest.mark.slow
def test_the_button_says_all_only_if_all_are_on_the_page(people, roads, monkeypatch):
    monkeypatch.setattr(meeting, "A_TABLE", 1)
    shown = []
    for number in (1, 2, 3):
        accept(suggestion=submitted(people.deputy), by=people.insider, series="一次会议", number=number)
        page = sign_in(people.insider).get(reverse("hand_over_meeting"))
        shown.append((len(page.context["lines"]), "全部交办<" in page.text))
    assert shown == [(1, True), (2, True), (1, False)]


@pytest.mark.slow
def test_a_concern_keeps_a_deadline_until_its_suggestion_is_submitted(people, roads):
    desk = make_station(people.insider)
    desk.deputies.add(people.deputy_mandate)
    concern = hear(station=desk, by=people.insider, text="村口的路灯不亮了").concern
    draft = take_up(concern=concern, by=people.deputy, title="关于路灯的建议", proposal="更换路灯")
    concern.refresh_from_db()
    last = due_on(concern, Rules())
    for days in (-1, 0, 1):
        with on(last + timedelta(days)):
            assert ("催办已转为建议但尚未提交的群众意见" in titles(people.insider)) == (days > 0)
    submit(suggestion=draft, by=people.deputy)
    concern.refresh_from_db()
    assert due_on(concern, Rules()) is None
