"""An office that starts in December: one answer on talks, a check that can end, and a ledger that shows."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.table_reader.cells import squeezed
from evaluation.outcomes.appraisal.actions.appraising import finalise_appraisal
from evaluation.outcomes.appraisal.actions.checking import (
    ask_to_check,
    end_check,
    set_exemption,
    usual_deadline,
    withdraw_check,
)
from evaluation.outcomes.appraisal.errors import CheckKnown, CheckTooShort, DeputiesChecking
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.figures.statistics import all_parts
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.schemes import line_for, presets
from evaluation.outcomes.points.wording import words_of
from tests.evaluation.outcomes.appraisal.test_fixing import begin, row_of
from tests.evaluation.outcomes.points.office import adopt, confirm, keep_points, points, upload
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.previews import rows_shown

HEAD = ("姓名", "日期", "项目", "说明")


@pytest.fixture
def office(people):
    adopt(people, "default")
    keep_points(people)
    return people


def ledger(office, *rows):
    client, name = sign_in(office.insider), office.deputy_mandate.deputy.name
    return client, upload(client, HEAD, *((name, *row) for row in rows))


def test_every_title_of_a_table_is_found_as_a_cell_gives_it():
    lines = [(table, line) for table in presets().values() for line in table.lines]
    assert [line.title for table, line in lines if line_for(table, squeezed(line.title)) is None] == []


@pytest.mark.parametrize(("rows", "corrections"), [(2, 2), (3, 3), (4, 1)])
def test_an_unmatched_word_is_not_shown_as_an_item_and_is_asked_once(office, rows, corrections):
    client, preview = ledger(office, *[(f"2025-03-0{day + 1}", "献爱心", "") for day in range(rows)])
    page = client.get(preview).context["page"]
    assert {row["项目"] for row in rows_shown(page)} == {""}
    assert (len(page.value_questions), len(page.errors)) == (1, corrections)


@pytest.mark.slow
def test_points_and_appraisal_name_the_same_deputies_for_a_talk(office):
    plan = make_plan(office.town, year=2025)
    make_assessment(plan, office.deputy_mandate)

    def named(appraisal):
        by_points = set(YearScore.objects.filter(year=2025).exclude(talk="").values_list("mandate", flat=True))
        assert by_points == set(appraisal.deputy_appraisals.filter(talk=True).values_list("mandate", flat=True))
        return by_points

    with time_machine.travel("2025-12-26 09:00+08:00"):
        appraisal = begin(office)
        assert named(appraisal) == {office.deputy_mandate.pk}
    points(office)
    assert named(appraisal) == {office.deputy_mandate.pk}
    own = reverse("points_of", args=[office.deputy_mandate.pk], query={"year": 2025})
    assert "按积分表应当约谈" in sign_in(office.insider).get(own).text
    set_exemption(row=row_of(office, appraisal), is_exempt=True, reason="长期患病", by=office.insider)
    assert named(appraisal) == set()


@pytest.mark.slow
def test_a_ledger_shows_in_the_statistics_and_the_duty_file(office):
    confirm(*ledger(office, ("2025-03-01", "调研", ""), ("2025-04-01", "调研", "")))
    assert "履职记录（含台账导入）3条" in [part.title for part in all_parts(office.town, 2025)]  # one is the fixture's
    paper = duty_file(DutyFile(office.deputy_mandate, office.insider))
    text = "".join(lines_of(render(paper)))
    assert "视察、调研、执法检查（2次）" in text
    assert "None" not in text
    assert {year.invited for year in paper.years} == {None}


@pytest.mark.slow
def test_a_row_after_the_final_appraisal_is_warned_of_and_undo_is_no_longer_offered(office):
    client, preview = ledger(office, ("2025-03-01", "调研", ""))
    confirm(client, preview)
    assert "<button>撤销导入" in client.get(preview).text
    appraisal = finalise_appraisal(appraisal=begin(office, "halves"), by=office.insider)
    imported, page = client.get(preview).text, reverse("appraisal", args=[appraisal.code])
    assert "<button>撤销导入" not in imported
    assert "2025年度考核结果此后已经确定" in imported
    assert "积分有变动" not in client.get(page).text
    assert "全体代表都没有述职测评的得分" in client.get(page).text
    client, late = ledger(office, ("2025-04-01", "调研", ""))
    assert "不改变考核结果" in client.get(late).text
    confirm(client, late)
    assert TableImport.objects.exclude(saved_at=None).count() == 2
    assert f"{office.deputy_mandate.deputy.name}的积分有变动" in client.get(page).text
    assert "不改变考核结果" in client.get(reverse("points", query={"year": 2025})).text


def test_a_line_says_that_co_signers_score_as_the_lead():
    table = presets()["default"]
    assert "联名与领衔同分" in words_of(table.named("suggestion"))
    assert "联名与领衔同分" not in words_of(table.named("motion_led"))


@pytest.mark.parametrize(
    ("today", "deadline"),
    [("12-22", "2026-12-29"), ("12-23", "2026-12-30"), ("12-29", "2026-12-30"), ("12-30", "2027-01-06")],
)
def test_the_usual_deadline_lets_the_year_be_finished(today, deadline):
    with time_machine.travel(f"2026-{today} 09:00+08:00"):
        assert str(usual_deadline(Appraisal(year=2026))) == deadline


def asked(office):
    return ask_to_check(appraisal=begin(office), check_until=timezone.localdate() + timedelta(7), by=office.insider)


@pytest.mark.slow
def test_a_check_ends_early_only_when_all_have_answered(office):
    appraisal, by = asked(office), office.insider
    with pytest.raises(CheckTooShort):
        ask_to_check(appraisal=appraisal, check_until=timezone.localdate(), by=by)
    with pytest.raises(CheckKnown):
        withdraw_check(appraisal=appraisal, reason="点错了", by=by)
    with pytest.raises(ReasonMissing):
        end_check(appraisal=appraisal, reason=" ", by=by)
    end_check(appraisal=appraisal, reason="均已签字", by=by)
    ask_to_check(appraisal=appraisal, check_until=appraisal.check_until, by=by)
    with pytest.raises(DeputiesChecking):
        finalise_appraisal(appraisal=appraisal, by=by)
    client = sign_in(by)
    sent = {"ground": "answered", "reason": "均已签字"}
    assert "均已签字" in client.post(reverse("end_appraisal_check", args=[appraisal.code]), sent, follow=True).text
    assert finalise_appraisal(appraisal=appraisal, by=by).state == "final"


def test_a_check_that_nobody_was_told_of_can_be_withdrawn(office):
    Membership.objects.filter(role="deputy").update(ended_at=timezone.now())
    appraisal = asked(office)
    sent = {"ground": "untold", "reason": "核对表还没有发出"}
    sign_in(office.insider).post(reverse("end_appraisal_check", args=[appraisal.code]), sent)
    assert finalise_appraisal(appraisal=appraisal, by=office.insider).check_until is None
