"""A confidential title and a note to a unit reach only their readers, by every road."""

from datetime import timedelta
from importlib import import_module
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from evaluation.base.cases.models import Step
from evaluation.base.core.models import Call, Notice
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.outcomes.points.actions import adopt_table, draw_up_table
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.models import Record
from evaluation.work.suggestion.actions import departments, office, raisers
from evaluation.work.suggestion.errors import MergingWouldDisclose
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.presenters import SuggestionPage, public_history
from evaluation.work.suggestion.queries import visible_to
from tests.factories import hand_over, make_department, make_suggestion
from workflows.notices.mail import message

SECRET = "关于某局账目的建议"


def accepted(people, author, number, *, is_confidential=False, **text):
    submitted = raisers.submit(suggestion=make_suggestion(author, **text), by=author)
    return office.accept(
        suggestion=submitted, by=people.insider, series="三次会议", number=number, is_confidential=is_confidential
    )


@pytest.mark.slow
def test_a_title_that_becomes_confidential_is_left_in_no_record_notice_or_ledger_page(people, signed_in) -> None:
    by, year = people.insider, timezone.localdate().year
    table = draw_up_table(congress=people.town, by=by, rules=presets()["default"])
    adopt_table(table=table, year=year, basis="主任会议", by=by)
    suggestion = accepted(people, people.deputy, 7, title=SECRET)
    count_year(people.town, year)
    office.confine(suggestion=suggestion, by=by, is_confidential=True)
    office.name_key(suggestion=suggestion, by=by, supervision="chair", supervisor="主席")
    Call.objects.bulk_create((Call(notice=notice) for notice in Notice.objects.all()), ignore_conflicts=True)

    assert set(Record.objects.values_list("title", flat=True)) == {"三次会议第7号建议"}
    assert not [notice for notice in Notice.objects.all() if SECRET in str(notice.facts)]
    assert Entry.objects.filter(title=SECRET).exists()
    points = reverse("points_of", args=[people.deputy_mandate.pk])
    for reader, url in (people.colleague, points), (people.administrator, reverse("list_calls")):
        page = signed_in(reader).get(url).text
        assert SECRET not in page
        assert "三次会议第7号建议" in page
    assert SECRET in signed_in(people.deputy).get(reverse("list_notices")).text
    assert SECRET in signed_in(by).get(reverse("list_calls")).text
    assert SECRET in message(Notice.objects.filter(user=people.deputy.user)[0], "deputy@example.org").subject

    office.confine(suggestion=suggestion, by=by, is_confidential=False)
    assert set(Record.objects.values_list("title", flat=True)) == {SECRET}


@pytest.mark.slow
def test_merging_lets_nobody_read_more(people, signed_in) -> None:
    by, other = people.insider, people.other_deputy
    main, merged = accepted(people, people.deputy, 1, title=SECRET), accepted(people, other, 2)
    secret, second = (
        accepted(people, author, n, is_confidential=True) for author, n in ((other, 3), (people.deputy, 4))
    )
    for suggestion, into in (secret, 1), (main, 3), (second, 3):
        with pytest.raises(MergingWouldDisclose):
            office.merge(suggestion=suggestion, by=by, into=into)

    office.merge(suggestion=merged, by=by, into=1)
    unit = make_department(by)
    office.hand_over(suggestion=main, by=by, lead=unit.department)
    departments.receive(suggestion=main, by=unit)
    departments.answer(suggestion=main, by=unit, text="已查账", contact="路平")
    office.confine(suggestion=main, by=by, is_confidential=True)
    leader = signed_in(people.colleague)
    page = leader.get(reverse("suggestion", args=[merged.code])).text
    assert SECRET not in page
    assert "三次会议第1号建议" in page
    assert leader.get(reverse("suggestion_paper", args=[merged.code, "reply"])).status_code == 404

    for suggestion, is_confidential in (main, False), (merged, True):  # as an earlier release allowed
        Suggestion.objects.filter(pk=suggestion.pk).update(is_confidential=is_confidential)
    page = leader.get(reverse("suggestion", args=[main.code])).text
    assert other.deputy.name not in page
    assert merged.title not in page


@pytest.mark.slow
def test_notes_between_office_and_unit_reach_neither_other_deputies_nor_the_voter(people, signed_in) -> None:
    by, unit = people.insider, make_department(people.insider)
    suggestion = hand_over(raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy), by, unit)
    departments.answer(suggestion=suggestion, by=unit, text="已修", contact="路平")
    raisers.rate(suggestion=suggestion, by=people.deputy, process="not", result="not", reason="没修")
    form = signed_in(by).get(reverse("move_suggestion", args=[suggestion.code, "again"])).context["form"]
    assert "承办单位" in form["reason"].help_text
    suggestion = office.handle_again(suggestion=suggestion, by=by, reason="注意口径")
    assert "注意口径" in str(SuggestionPage(suggestion, unit).steps)
    assert "注意口径" not in str([SuggestionPage(suggestion, people.other_deputy).steps, public_history(suggestion)])


def test_an_upgrade_removes_the_stored_copies(people, signed_in) -> None:
    secret = accepted(people, people.deputy, 7, title=SECRET, is_confidential=True)
    Record.objects.update(title=SECRET)
    Step.objects.create(case=secret, by=people.insider, action="suggestion.merge", words=f"7\u3000{SECRET}")
    link = reverse("suggestion", args=[secret.code])
    for name, fact in ("title", SECRET), ("what", f"答复建议 {SECRET}"), ("about", SECRET):
        stored = {"text": f"%({name})s", "facts": {name: fact}, "link": link}
        Notice.objects.create(congress=people.town, user=people.deputy.user, about=name, **stored)
    editor = SimpleNamespace(connection=connection)
    import_module("evaluation.work.suggestion.migrations.0002_neutral_titles").remove_copies(apps, editor)
    import_module("evaluation.work.station.migrations.0004_refer_to_private_titles").refer_to_titles(apps, editor)
    assert SECRET not in str([list(model.objects.values()) for model in (Record, Step, Notice)])
    lines = signed_in(people.deputy).get(reverse("list_notices")).context["lines"]
    assert [line.text for line in lines] == [SECRET, f"答复建议 {SECRET}", SECRET]


@pytest.mark.parametrize(
    ("situation", "warned"), [("住3栋502室，电话138 0000 0002。", True), ("镇上不能透析。", False)]
)
def test_the_office_is_warned_of_a_voters_details_on_accepting(people, signed_in, situation, warned) -> None:
    suggestion = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    Suggestion.objects.update(from_voters=True, situation=situation)
    page = signed_in(people.insider).get(reverse("move_suggestion", args=[suggestion.code, "accept"]))
    assert "来自群众意见" in page.text
    assert ("3栋502室" in page.text, "138 0000 0002" in page.text) == (warned, warned)
    assert page.context["form"]["is_confidential"].value() is warned


def test_a_deputys_own_suggestion_that_names_somebody_is_not_opened_to_all_unasked(people, signed_in) -> None:
    suggestion, clerk = (
        raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy),
        signed_in(people.insider),
    )
    Suggestion.objects.update(situation="住3栋502室，电话138 0000 0002。")
    page = clerk.get(reverse("move_suggestion", args=[suggestion.code, "accept"]))
    assert page.context["form"]["is_confidential"].value() is True
    page = clerk.post(reverse("accept_several"), {"series": "闭会期间", f"{suggestion.pk}-chosen": "on"})
    assert ("请逐件受理" in page.text, Suggestion.objects.get().state) == (True, "submitted")


@pytest.mark.slow
@pytest.mark.parametrize(("days", "serves"), [(1, True), (0, False), (-1, False)])
def test_a_former_deputy_keeps_only_their_own_suggestions(people, signed_in, days, serves) -> None:
    own, other = accepted(people, people.deputy, 1), accepted(people, people.other_deputy, 2)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=timezone.localdate() + timedelta(days=days))
    assert set(visible_to(people.deputy)) == ({own, other} if serves else {own})
    assert signed_in(people.deputy).get(reverse("suggestions")).context["writes"] is serves


def test_the_sheet_gives_a_signers_number_only_to_those_who_may_read_it(people, signed_in) -> None:
    Deputy.objects.filter(pk=people.deputy.deputy_id).update(phone="19900001111")
    suggestion = accepted(people, people.deputy, 1)
    suggestion.signers.create(mandate=people.other_mandate, signed_at=timezone.now())
    url = reverse("suggestion_paper", args=[suggestion.code, "sheet"])
    for reader, reads in (people.insider, True), (people.deputy, True), (people.other_deputy, False):
        sheet = ZipFile(BytesIO(signed_in(reader).get(url).getvalue())).read("word/document.xml")
        assert (b"19900001111" in sheet) is reads
