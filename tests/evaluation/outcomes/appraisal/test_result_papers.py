"""An appraisal ends with a table to sign and a 通报 that shames nobody."""

import io
from dataclasses import replace
from datetime import date
from decimal import Decimal

import openpyxl
import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.archive.models import KeptCopy
from evaluation.outcomes.appraisal.actions.appraising import (
    begin_appraisal,
    edit_scheme,
    finalise_appraisal,
    reopen_appraisal,
)
from evaluation.outcomes.appraisal.commending.actions import commend
from evaluation.outcomes.appraisal.commending.candidates import Candidates
from evaluation.outcomes.appraisal.rules import RESULT, Source
from evaluation.outcomes.points.rules import Band
from evaluation.outcomes.points.schemes import presets as tables
from tests.evaluation.outcomes.points.office import adopt
from tests.golden.reading_back import lines_of
from tests.people import sign_in

OWN_BANDS = (Band("先进", Decimal(85)), Band("合格", Decimal(50)), Band("不合格", talk=True))


@pytest.fixture
def appraisal(people):
    adopt(people, replace(tables()["shigu"], base=Decimal(51)))
    begun = begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=people.insider)
    edit_scheme(appraisal=begun, rules=replace(begun.scheme, bands=OWN_BANDS), by=people.insider)
    return begun


def paper(people, appraisal, kind):
    answer = sign_in(people.insider).get(reverse("appraisal_paper", args=[appraisal.code, kind]))
    return "".join(lines_of(answer.content)) if answer.status_code == 200 else answer.status_code


def as_if_finalised_so():
    """The rows were set by hand, so the papers are kept anew from them."""
    KeptCopy.objects.all().delete()


def finalise(people, appraisal):
    """One deputy comes out best, and another needs a talk."""
    finalise_appraisal(appraisal=appraisal, by=people.insider)
    best, worst, *_others = appraisal.deputy_appraisals.all()
    appraisal.deputy_appraisals.filter(pk=best.pk).update(total=93.5, band="先进")
    appraisal.deputy_appraisals.filter(pk=worst.pk).update(total=17, band="不合格", talk=True)
    as_if_finalised_so()
    return best.mandate.deputy.name, worst.mandate.deputy.name


def test_before_it_is_final_there_is_a_draft_table_and_no_bulletin(people, appraisal):
    assert "考核结果表（草案）" in paper(people, appraisal, "appraisal_sheet")
    assert paper(people, appraisal, "appraisal_bulletin") == 404


def test_the_bulletin_names_only_the_best_and_gives_no_score(people, appraisal):
    best, worst = finalise(people, appraisal)
    commend_by_name(people, best)
    bulletin, sheet = paper(people, appraisal, "appraisal_bulletin"), paper(people, appraisal, "appraisal_sheet")
    count = appraisal.deputy_appraisals.count()
    assert f"共有{count}名代表参加考核，考核等次为“先进”1名" in bulletin
    assert (best in bulletin, worst in bulletin, "93.5" in bulletin) == (True, False, False)
    assert all(said in sheet for said in ("93.5", "应当约谈", "届内连续2年考核等次为“不合格”的"))
    assert not any(said in sheet for said in ("草案", "荣昌", "系统", "None"))


@pytest.mark.slow
def test_a_result_that_was_made_anew_says_which_it_replaces(people, appraisal):
    finalise(people, appraisal)
    reopen_appraisal(appraisal=appraisal, reason="漏计一次视察", by=people.insider)
    finalise(people, appraisal)
    assert "确定的考核结果经重新考核" in paper(people, appraisal, "appraisal_bulletin")


def test_the_footnote_follows_the_offices_own_bands(people, appraisal):
    page = sign_in(people.insider).get(reverse("appraisal", args=[appraisal.code])).text
    assert ("荣昌" in page, "不满60分" in page, "考核等次为“不合格”的，应当约谈" in page) == (False, False, True)


def test_the_excel_file_has_a_title_and_says_in_words_who_needs_a_talk(people, appraisal):
    finalise(people, appraisal)
    answer = sign_in(people.insider).get(reverse("appraisal", args=[appraisal.code]), {"format": "xlsx"})
    rows = list(openpyxl.load_workbook(io.BytesIO(answer.content)).active.values)
    assert "2025" in rows[0][0]
    assert [row[-1] for row in rows[2:] if row[-1]] == ["应当约谈"]


def test_the_papers_give_no_weight_to_a_source_from_which_nobody_has_a_score(people, appraisal):
    rules = replace(appraisal.scheme, sources=(Source(RESULT, "选民测评", 70), *appraisal.scheme.sources))
    edit_scheme(appraisal=appraisal, rules=rules, by=people.insider)
    finalise(people, appraisal)
    bulletin = paper(people, appraisal, "appraisal_bulletin")
    assert ("70%" in bulletin, "考核得分按履职积分计算。当年没有选民测评结果" in bulletin) == (False, True)
    appraisal.deputy_appraisals.filter(band="先进").update(scores={RESULT: "90"})
    as_if_finalised_so()
    others = appraisal.deputy_appraisals.count() - 1
    assert f"{others}名代表当年没有选民测评结果，按其余项目" in paper(people, appraisal, "appraisal_bulletin")


def test_somebody_who_has_left_is_not_proposed(people, appraisal):
    best, _worst = finalise(people, appraisal)
    assert Candidates(people.insider, 2025, people.term).ticked == {Mandate.objects.get(deputy__name=best).pk}
    Mandate.objects.filter(deputy__name=best).update(ended_on=date(2026, 1, 5))
    assert not Candidates(people.insider, 2025, people.term).ticked


def commend_by_name(people, name):
    meeting = {"decided_by": "镇人大主席团", "decided_on": date(2025, 12, 10)}
    mandates = Mandate.objects.filter(deputy__name=name)
    commend(congress=people.town, year=2025, term=people.term, mandates=mandates, by=people.insider, **meeting)


@pytest.mark.slow
def test_a_bulletin_that_was_read_before_the_choice_is_no_correction_afterwards(people, appraisal):
    best, _worst = finalise(people, appraisal)
    assert best not in paper(people, appraisal, "appraisal_bulletin")
    commend_by_name(people, best)
    bulletin = paper(people, appraisal, "appraisal_bulletin")
    assert (best in bulletin, "更正" in bulletin) == (True, False)


def test_a_namesake_has_the_post_of_that_term(people, appraisal):
    best, _worst = finalise(people, appraisal)
    commend_by_name(people, best)
    Deputy.objects.filter(name=best).update(employer_title="副局长", mark="副局长")
    Mandate.objects.filter(deputy__name=best).update(last_post="小学校长", last_mark="小学校长")
    as_if_finalised_so()
    office, mandate = sign_in(people.insider), Mandate.objects.get(deputy__name=best)
    texts = [paper(people, appraisal, kind) for kind in ("appraisal_sheet", "appraisal_bulletin")]
    texts.append(office.get(reverse("appraisal", args=[appraisal.code])).text)
    own = office.get(reverse("deputy_appraisal", args=[appraisal.code, mandate.pk])).text
    texts.append(own.partition("</h1>")[0])  # a form below it names for whom the office acts today
    assert [(f"{best}（小学校长）" in text, "副局长" in text) for text in texts] == [(True, False)] * 4
