"""Official letters: number, frame, register, and the paper that stays as it was issued."""

import re
from datetime import date

import pytest
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse

from documents.errors import Refusal
from documents.facts import Form
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.issue_letter import issue_letter, withdraw_letter
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.errors import GapUnexplained, LetterIssued, NumberTaken
from evaluation.cycle.archive.letters.issuing import proposed_number
from evaluation.cycle.archive.models import LetterNumber, Paper
from evaluation.cycle.plan.models import Plan
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.raisers import submit
from tests.evaluation.cycle.plan.selection.test_choose_deputies import SignedIn
from tests.factories import hand_over, make_assessment, make_department, make_plan, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import People

DAY = date(2026, 8, 5)
FORM = {
    "drafted_by": "何清", "drafted_on": "2026-08-03", "signed_by": "尚书远", "signed_on": "2026-08-05",
    "copied_to": "镇党委办公室", "printed_on": "2026-08-06", "code": "青人发", "year": 2026, "number": 1,
}  # fmt: skip


@pytest.fixture
def plan(people: People) -> Plan:
    plan = make_plan(people.town)
    make_assessment(plan, people.deputy_mandate)
    return plan


@pytest.fixture
def office(people: People, signed_in: SignedIn) -> Client:
    return signed_in(people.insider)


def issue(plan: Plan, people: People, number: int, key: str = "mobilisation", between: str = "") -> None:
    sheet: dict[str, str | date | None] = {"signed_by": "尚书远", "signed_on": DAY, "printed_on": DAY}
    issue_letter(
        congress=plan.congress,
        plan=plan,
        key=key,
        code="青人发",
        year=2026,
        number=number,
        between=between,
        sheet=sheet,
        by=people.insider,
    )


def word(browser: Client, plan: Plan, key: str = "mobilisation") -> bytes:
    return browser.get(reverse("paper", args=[plan.code, key])).content


@pytest.mark.slow
def test_an_issued_letter_bears_its_number_and_stays_as_it_was(plan: Plan, people: People, office: Client) -> None:
    assert "青人发" not in "".join(lines_of(word(office, plan)))
    assert office.post(reverse("issue_letter", args=[plan.code, "mobilisation"]), FORM).status_code == 302
    issued = word(office, plan)
    lines = lines_of(issued)
    assert lines[:2] == ["青禾镇人大主席团文件", "青人发〔2026〕1号"]
    assert "2026年8月5日" in lines, "dated by the day on which it was signed"
    assert lines[-2:] == ["\u3000抄送：镇党委办公室。", "\u3000青禾镇人大主席团\t\u30002026年8月6日印发"]
    people.town.staff_office = "青禾镇人大办公室"
    people.town.save()
    assert word(office, plan) == issued
    file_papers(plan=plan, pdf=False, by=people.insider)
    kept = [row for row in index_rows(plan) if row.document_number]
    assert [(row.document_number, row.date) for row in kept] == [("青人发〔2026〕1号", "20260805")]
    assert word(office, plan) == issued


@pytest.mark.slow
def test_what_was_saved_on_the_way_is_there_when_the_letter_is_signed(plan: Plan, office: Client) -> None:
    address = reverse("letter", args=[plan.code, "mobilisation"])
    assert office.post(address, {"drafted_by": "何清", "checked_by": "林居"}).status_code == 302
    page = office.get(address).content.decode()
    assert 'value="林居"' in page
    sheet = "".join(lines_of(office.get(reverse("letter_sheet", args=[plan.code, "mobilisation"])).content))
    assert re.search("核稿.*林居.*拟稿.*何清", sheet)
    refused = office.post(reverse("issue_letter", args=[plan.code, "mobilisation"]), FORM | {"signed_by": ""})
    assert refused.status_code == 422


@pytest.mark.slow
def test_no_number_is_given_twice_and_none_is_missing(plan: Plan, people: People) -> None:
    with pytest.raises(GapUnexplained):
        issue(plan, people, 3)
    issue(plan, people, 3, between="办公室其他发文")
    for taken in (2, 3):
        with pytest.raises(NumberTaken):
            issue(plan, people, taken, key="upward")
    issue(plan, people, 4, key="upward")
    register = LetterNumber.objects.order_by("number").values_list("number", "used_for")
    assert list(register) == [(1, "办公室其他发文"), (2, "办公室其他发文"), (3, ""), (4, "")]
    with pytest.raises(IntegrityError), transaction.atomic():
        LetterNumber.objects.create(congress=people.town, code="青人发", year=2026, number=4)


@pytest.mark.slow
def test_a_withdrawn_letter_keeps_its_number_and_is_issued_anew(plan: Plan, people: People, office: Client) -> None:
    issue(plan, people, 1)
    with pytest.raises(LetterIssued):
        issue(plan, people, 2)
    with pytest.raises(Refusal):
        withdraw_letter(congress=people.town, plan=plan, key="mobilisation", reason=" ", by=people.insider)
    withdraw_letter(congress=people.town, plan=plan, key="mobilisation", reason="日期有误", by=people.insider)
    issue(plan, people, 2)
    assert "青人发〔2026〕2号" in lines_of(word(office, plan))
    register = office.get(reverse("letters")).content.decode()
    assert "日期有误" in register
    assert Paper.objects.filter(kind="dispatch_sheet").count() == 2


@pytest.mark.slow
def test_letters_about_suggestions_need_no_plan_and_take_the_same_numbers(people: People, office: Client) -> None:
    one = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    roads = make_department(people.insider)
    one = hand_over(one, people.insider, roads)
    notice = f"hand_over-{one.clock_from:%Y%m%d}"
    page = office.get(reverse("suggestion", args=[one.code]))
    letters = {notice: 1, page.context["page"].reminder_letter: 2}
    links = (office.get(reverse("hand_over_meeting")).content + page.content).decode()
    for key, number in letters.items():
        letter, issue = (reverse(name, args=["suggestions", key]) for name in ("letter", "issue_letter"))
        assert letter in links
        assert office.get(letter).status_code == 200
        assert office.post(issue, FORM | {"number": number}).status_code == 302
    answer(suggestion=one, by=roads, text="已更换。", contact="路平", answer_class="solved")
    for key, number in letters.items():
        for kind in ("paper", "letter_sheet"):
            lines = lines_of(office.get(reverse(kind, args=["suggestions", key])).content)
            assert any(f"青人发〔2026〕{number}号" in line for line in lines), "as it went out, whatever came since"


def test_each_issuer_counts_its_own_announcements(people: People) -> None:
    session = "青禾镇第五届人民代表大会第三次会议主席团"
    LetterNumber.objects.create(congress=people.town, series=Form.ANNOUNCEMENT, issuer=session, year=2026, number=1)
    proposed = [proposed_number(people.town, 2026, Form.ANNOUNCEMENT, issuer) for issuer in ("", session)]
    assert proposed == [("", 1), ("", 2)]
    LetterNumber.objects.create(congress=people.town, series=Form.ANNOUNCEMENT, year=2026, number=1)
    people.town.letter_code = "青人发"
    assert [proposed_number(people.town, 2026, issuer=issuer)[0] for issuer in ("", "青禾镇人大办公室")] == [
        "青人发",
        "",
    ]
