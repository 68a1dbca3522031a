"""Points and grades of earlier years are those that the office's tables give, and no others."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.table_imports import remember
from evaluation.base.roster.models import KnownAnswer, Mandate, TableImport
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.forms.scheme import SchemeForm
from evaluation.outcomes.points.importers import BalancesImporter
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.schemes import presets
from tests.evaluation.base.roster.importing.test_table_imports import undo, upload
from tests.evaluation.outcomes.figures.term.office import excel, printed
from tests.evaluation.outcomes.points.office import adopt, as_shown, confirm, enter
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of

TOTALS = "青禾镇人大代表2025年度履职积分表\n姓名,年度积分\n唐小溪,88\n苏映荷,40"


def send_totals(office, text=TOTALS):
    return upload(office, reverse("import_balances"), "table", text)


def test_a_year_in_which_nothing_was_kept_has_no_points(people, signed_in):
    office, day = signed_in(people.insider), date(2026, 5, 6)
    adopt(people, replace(presets()["shigu"], base=Decimal(7)))
    make_result(make_assessment(make_plan(people.town, year=day.year), people.other_mandate), ("称职", 28))
    count_year(people.town, day.year)
    assert "积分7" not in printed(office, reverse("term_table"))
    assert f"{day.year}年积分" not in excel(office, reverse("term_table"))
    assert not office.get(reverse("points"), {"year": 2026}).context["table"].rows
    appraisal = begin_appraisal(congress=people.town, year=day.year, scheme="top_tenth", by=people.insider)
    assert set(appraisal.deputy_appraisals.values_list("total", "honour")) == {(None, "")}
    enter(people, "station_duty", day=day)
    count_year(people.town, day.year)
    assert "积分7" in printed(office, reverse("term_table"))


def test_totals_need_no_table_go_to_the_year_of_their_title_and_grade_nobody(people, signed_in):
    office = signed_in(people.insider)
    preview = send_totals(office)
    assert "本表计入2025年度积分" in office.get(preview).text
    confirm(office, preview)
    assert set(YearScore.objects.values_list("year", "points", "band")) == {(2025, 88, ""), (2025, 40, "")}
    assert table_of(people.town, 2025) is None
    assert "88" in office.get(reverse("points_of", args=[people.deputy_mandate.pk]), {"year": 2025}).text
    assert printed(office, reverse("term_table")).count("积分") == 2
    undo(office)
    assert not YearScore.objects.exists()


def test_totals_of_a_year_to_come_are_refused(people, signed_in):
    sent = {"pasted": TOTALS.replace("2025", "2099").replace(",", "\t")}
    assert "表格标题是2099年" in signed_in(people.insider).post(reverse("import_balances"), sent).text


def test_a_quota_alone_gives_no_grade(people, signed_in):
    office = signed_in(people.insider)
    others = people.term.mandates.exclude(pk=people.deputy_mandate.pk)
    rows = "".join(f"\n{name},40" for name in others.values_list("deputy__name", flat=True))
    confirm(office, send_totals(office, f"2025年度积分\n姓名,积分\n唐小溪,88{rows}"))
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="top_tenth", by=people.insider)
    assert SchemeForm(as_shown(SchemeForm(scheme=appraisal.scheme)), scheme=appraisal.scheme).is_valid()
    assert not SchemeForm(as_shown(SchemeForm(scheme=appraisal.scheme), quota=""), scheme=appraisal.scheme).is_valid()
    finalise_appraisal(appraisal=appraisal, by=people.insider)
    assert "合格" not in office.get(reverse("appraisal", args=[appraisal.code])).text
    assert "合格" not in printed(office, reverse("term_table"))
    for kind in ("appraisal_sheet", "appraisal_bulletin"):
        paper = office.get(reverse("appraisal_paper", args=[appraisal.code, kind])).getvalue()
        text = "\n".join(lines_of(paper))
        is_named = kind == "appraisal_sheet"  # the bulletin names only those whom a meeting chose
        assert ("唐小溪" in text, "名代表参加考核。" in text, "等次" in text) == (is_named, True, False)


def test_a_deputy_who_left_keeps_the_constituency_and_gets_no_day(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_reports"), "table", "年度,姓名,选区,评议结果\n2025,钱有福,西岭村选区,满意")
    TableImport.objects.update(answers={"value:has_left:钱有福:": "已离任，补入名册，任职至2025年"})
    confirm(office, preview)
    mandate = Mandate.objects.get(deputy__name="钱有福")
    assert mandate.constituency.name == "西岭村选区"
    assert "2025年代表资格终止" in printed(office, reverse("term_table"))
    assert "12月31日" not in office.get(reverse("duty_file", args=[mandate.pk])).text


def test_the_search_finds_honours_while_the_appraisal_is_switched_off(people, signed_in):
    assert f'href="{reverse("appraisals")}"' in signed_in(people.insider).get(reverse("find"), {"q": "表彰"}).text


def test_totals_of_other_years_say_how_to_import_them(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_balances"), "table", "姓名,2024年,2025年,合计\n唐小溪,60,70,130")
    assert "只有2024、2025年的" in office.get(preview).text


@pytest.mark.parametrize("heading", ["2024年,2025年", "2024年度积分,2025年度积分", "2024,2025"])
def test_points_come_from_the_column_of_the_chosen_year_whatever_is_remembered(people, heading):
    earlier, chosen = heading.split(",")
    answers = {f"column:{earlier}": "points", f"column:{chosen}": "", "column:合计": "points"}
    remember(people.town.pk, "balances", answers)
    reading = BalancesImporter(people.insider, "2025").read(f"姓名,{heading},合计\n唐小溪,90,95,185".encode())
    assert (reading.errors, reading.records[0].values["points"]) == ([], 95)


def test_another_years_column_is_taken_only_for_the_file_of_which_that_was_said(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_balances"), "table", "姓名,2025年结转\n唐小溪,9")
    office.post(preview, {"column:2025年结转": "points"})
    assert office.get(preview).context["page"].can_add
    assert not KnownAnswer.objects.exists()


def test_a_blank_total_is_passed_over_only_for_somebody_who_was_no_deputy_that_year(people):
    Mandate.objects.filter(pk=people.leader_mandate.pk).update(ended_on=date(2024, 6, 30))
    table = "姓名,积分\n唐小溪,90\n苏映荷,\n莫远山,/\n温向阳,"
    reading = BalancesImporter(people.insider, "2025").read(table.encode())
    assert [(error.row, error.code) for error in reading.errors] == [(5, "value_missing")]
