"""An appraisal follows the office's rules, is fair, belongs to a term, and is fixed on fresh points."""

from contextlib import nullcontext
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import AuditEvent, Notice, Todo
from evaluation.base.roster.actions.congress import close_term, open_term
from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.models import Mandate
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.result.models import Publication
from evaluation.outcomes.appraisal.actions.appraising import (
    ask_to_finalise,
    begin_appraisal,
    edit_scheme,
    finalise_appraisal,
    reopen_appraisal,
)
from evaluation.outcomes.appraisal.actions.checking import ask_to_check, end_check, set_exemption
from evaluation.outcomes.appraisal.actions.spreadsheets import take_ratings
from evaluation.outcomes.appraisal.errors import (
    AppraisalExists,
    BuiltOn,
    CheckTooShort,
    DeputiesChecking,
    ObjectionsOpen,
    RevealsResults,
)
from evaluation.outcomes.appraisal.forms.scheme import SchemeForm
from evaluation.outcomes.appraisal.models import Appraisal, AppraisalObjection, YearOutcome
from evaluation.outcomes.appraisal.papers.results import appraisal_sheet
from evaluation.outcomes.appraisal.queries import deputy_appraisals
from evaluation.outcomes.appraisal.rules import Source, is_reason_to_talk
from evaluation.outcomes.appraisal.schemes import presets, raw_presets
from evaluation.outcomes.appraisal.sheets.columns import ratings_in, ratings_layout
from evaluation.outcomes.points.actions import publish_quarter
from evaluation.outcomes.points.ledger import posting as ledger
from evaluation.outcomes.points.models import Quarter
from evaluation.outcomes.points.rules import Band
from evaluation.outcomes.points.schemes import presets as tables
from evaluation.outcomes.points.wording import number
from tests.evaluation.outcomes.points.office import adopt, as_shown, enter, keep_points
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in
from tests.tables import workbook
from workflows.jobs.run import run_due


@pytest.fixture
def office(people):
    adopt(people, replace(tables()["shigu"], base=Decimal(51)))
    for year in {2026, timezone.localdate().year}:
        keep_points(people, year)
    return people


def begin(people, scheme="rongchang", year=2025, **more):
    return begin_appraisal(congress=people.town, year=year, scheme=scheme, by=people.insider, **more)


def finalise(people, appraisal):
    return finalise_appraisal(appraisal=appraisal, by=people.insider)


def row_of(people, appraisal, mandate=None):
    return appraisal.deputy_appraisals.get(mandate=mandate or people.deputy_mandate)


def change(people, appraisal, **rules):
    return edit_scheme(appraisal=appraisal, rules=replace(appraisal.scheme, **rules), by=people.insider)


@pytest.mark.slow
@pytest.mark.parametrize("shown", ["appraisal", "deputy_appraisal", "confirm_appraisal", "paper", "duty_file"])
def test_whatever_shows_an_open_appraisal_follows_the_records(office, shown):
    appraisal, mandate = begin(office, year=timezone.localdate().year), office.deputy_mandate
    ask_to_check(appraisal=appraisal, check_until=timezone.localdate(), by=office.insider)
    end_check(appraisal=appraisal, reason="全体签字", by=office.insider)
    enter(office, "station_duty", day=timezone.localdate())
    if shown == "paper":
        text = str(appraisal_sheet(appraisal).rows)
    else:
        args = {"deputy_appraisal": [appraisal.code, mandate.pk], "duty_file": [mandate.pk]}
        text = sign_in(office.insider).get(reverse(shown, args=args.get(shown, [appraisal.code]))).text
    points = mandate.year_scores.get(year=appraisal.year).points
    assert points > 51
    assert number(points) in text
    if shown != "duty_file":
        assert row_of(office, appraisal).total == points
    if shown == "confirm_appraisal":
        assert f"有变动：{mandate.deputy.name}（51 " in text
        assert text.count(" → ") == 1


def test_a_newcomer_is_in_the_draft_at_once(office):
    appraisal = begin(office, year=timezone.localdate().year)
    add_deputy(congress=office.town, name="路新", level=office.town.level, by=office.insider)
    assert next(row.cells[0] for row in appraisal_sheet(appraisal).rows if row.name == "路新") == "51"


def test_the_draft_of_a_city_says_when_it_is_behind(office, monkeypatch):
    appraisal = begin(office, year=timezone.localdate().year)
    monkeypatch.setattr(ledger, "WHILE_WAITING", 3)
    assert "尚未计入" not in appraisal_sheet(appraisal).note
    enter(office, "station_duty", day=timezone.localdate())
    assert "尚未计入" in appraisal_sheet(appraisal).note


@pytest.mark.slow
@pytest.mark.parametrize("is_city", [False, True])
def test_it_is_fixed_on_fresh_points(office, monkeypatch, is_city):
    appraisal = begin(office)
    run_due()
    enter(office, "station_duty", quantity=4)
    monkeypatch.setattr(ledger, "WHILE_WAITING", 3 if is_city else 4)
    sign_in(office.insider).post(reverse("finalise_appraisal", args=[appraisal.code]))
    assert YearOutcome.objects.exists() != is_city
    run_due()
    outcome = YearOutcome.objects.get(mandate=office.deputy_mandate)
    assert (outcome.points, outcome.band) == (71, "60分至80分")
    assert Notice.objects.filter(user=office.deputy.user, about__contains="final").exists()


def test_a_veto_stands_above_any_score_and_points_above_100_stay(office):
    enter(office, "session", quantity=3)
    enter(office, "breach")
    appraisal = begin(office)
    row = row_of(office, appraisal)
    assert (row.total, row.band, row.rank) == (146, "一票否决", None)
    assert (list(deputy_appraisals(appraisal, "best")), list(deputy_appraisals(appraisal, "talk"))) == ([], [row])


def test_the_bands_of_the_adopted_table_are_used(people):
    bands = (Band("称职", Decimal(65)), Band("不称职", talk=True))
    adopt(people, replace(tables()["shigu"], base=Decimal(64), bands=bands))
    row = row_of(people, begin(people))
    assert (row.band, row.is_poor) == ("不称职", True)


@pytest.mark.slow
def test_sources_weights_scale_bands_and_ranks_are_edited_on_a_page(office):
    appraisal, clerk = begin(office), sign_in(office.insider)
    typed = {"source-0-weight": 3, "source-2-title": "小组评分", "source-2-weight": 1, "band-0-at_least": 62}
    sent = as_shown(SchemeForm(scheme=appraisal.scheme), full_points=102, ranks="on", **typed)
    assert clerk.post(reverse("edit_appraisal_rules", args=[appraisal.code]), sent).status_code == 302
    appraisal.refresh_from_db()
    take_ratings(
        appraisal=appraisal,
        reading=read_records(
            workbook(("姓名", "小组评分"), ("唐小溪", 98)), ratings_layout(appraisal.scheme.handed_in)
        ),
        by=office.insider,
    )
    row = row_of(office, appraisal)
    assert (row.total, row.band, row.rank) == (62, "80分以上", 1)  # (50 × 3 + 98) ÷ 4
    assert "名次" in clerk.get(reverse("appraisal", args=[appraisal.code])).text
    assert begin(office, "as_before", 2026).scheme.full_points == 102


@pytest.mark.parametrize(
    "typed",
    [{"source-1-weight": 0}, {"band-2-at_least": 10}, {"band-0-at_least": 101}, {"source-2-weight": 5}],
)
def test_rules_that_cannot_work_are_refused(typed):
    scheme = presets()["halves"]
    assert SchemeForm(as_shown(SchemeForm(scheme=scheme)), scheme=scheme).is_valid()
    assert not SchemeForm(as_shown(SchemeForm(scheme=scheme), **typed), scheme=scheme).is_valid()


def test_an_office_may_give_the_average_to_those_who_had_no_turn(office):
    assessment = make_assessment(make_plan(office.town, year=2025), office.leader_mandate)
    make_result(assessment, ("优秀", 28), ("称职", 0), ("不称职", 0), notified_at=timezone.now())
    appraisal = change(office, begin(office, "halves"), without_turn="average")
    reported, other = row_of(office, appraisal, office.leader_mandate), row_of(office, appraisal)
    assert (reported.total, reported.averaged, other.total, other.averaged) == (75.5, False, 75.5, True)
    assert row_of(office, change(office, appraisal, without_turn="others")).total == 51


def report(office, count, *, public=0):
    """So many of the other deputies get a result, the first of them in public."""
    plan = office.town.plans.first() or make_plan(office.town, year=2025)
    others = office.term.mandates.exclude(pk=office.deputy_mandate.pk).filter(assessments=None)
    for place, mandate in enumerate(others[:count]):
        votes = ("优秀", 7), ("称职", 21), ("不称职", 0)
        result = make_result(make_assessment(plan, mandate), *votes, notified_at=timezone.now())
        if place < public:
            result.publication = Publication.objects.create(
                plan=plan, day=timezone.localdate(), way="公告栏", by=office.insider, number=place + 1
            )
            result.save()


def with_average(office):
    return change(office, begin(office, "halves"), without_turn="average")


@pytest.mark.slow
@pytest.mark.parametrize(("reported", "public", "reveals"), [(2, 0, True), (3, 0, False), (3, 1, True), (2, 2, False)])
def test_totals_that_reveal_one_or_two_private_results_reach_nobody(office, reported, public, reveals):
    report(office, reported, public=public)
    appraisal = with_average(office)
    for name in ("ask_to_check_appraisal", "confirm_appraisal"):
        assert ("readers_may_know" in sign_in(office.insider).get(reverse(name, args=[appraisal.code])).text) is reveals
    if reveals:
        with pytest.raises(RevealsResults):
            ask_to_check(appraisal=appraisal, check_until=timezone.localdate(), by=office.insider)
        with pytest.raises(RevealsResults):
            ask_to_finalise(appraisal=appraisal, by=office.insider)
    with pytest.raises(RevealsResults) if reveals else nullcontext():
        finalise_appraisal(appraisal=appraisal, by=office.insider)
    assert YearOutcome.objects.exists() is not reveals


@pytest.mark.slow
def test_rules_that_hide_the_results_let_the_appraisal_be_finalised(office):
    report(office, 1)
    finalise_appraisal(appraisal=change(office, with_average(office), without_turn="others"), by=office.insider)
    assert YearOutcome.objects.get(mandate=office.deputy_mandate).points == 51


@pytest.mark.slow
@pytest.mark.parametrize("step", ["ask_to_check_appraisal", "finalise_appraisal"])
def test_the_clerk_may_say_that_readers_may_know(office, step):
    report(office, 2)
    appraisal = with_average(office)
    typed = {"check_until": timezone.localdate(), "readers_may_know": "yes"}
    assert sign_in(office.insider).post(reverse(step, args=[appraisal.code]), typed).status_code == 302
    own = sign_in(office.deputy).get(reverse("own_appraisal", args=[appraisal.code]), follow=True)
    assert (own.status_code, "60.5" in own.text, "70（" in own.text) == (200, True, False)
    assert AuditEvent.objects.filter(facts__revealed=2).count() == 1


@pytest.mark.slow
def test_a_result_that_comes_during_the_check_holds_the_averaged_totals_back(office):
    report(office, 1)
    today = timezone.localdate()
    appraisal = ask_to_check(
        appraisal=with_average(office), check_until=today, by=office.insider, readers_may_know=True
    )
    report(office, 1)
    change(office, appraisal, without_turn="average")
    own = sign_in(office.deputy).get(reverse("own_appraisal", args=[appraisal.code]), follow=True)
    assert ("暂不能显示" in own.text, "60.5" in own.text) == (True, False)


@pytest.mark.parametrize(("day", "band"), [((6, 30), "不满60分"), ((7, 1), "不满60分"), ((7, 2), "不参加考核")])
def test_six_months_of_service_are_needed(office, day, band):
    Mandate.objects.filter(pk=office.deputy_mandate.pk).update(started_on=date(2025, *day))
    finalise(office, begin(office))
    outcome = YearOutcome.objects.get(mandate=office.deputy_mandate)
    assert (outcome.band, outcome.is_poor) == (band, band == "不满60分")


def test_the_office_exempts_includes_and_converts_to_a_whole_year(office):
    Mandate.objects.filter(pk=office.deputy_mandate.pk).update(started_on=date(2025, 10, 20))  # a fifth of the year
    enter(office, "station_duty", day=date(2025, 11, 1))
    appraisal = change(office, begin(office), by_service=True)
    ill = row_of(office, appraisal, office.leader_mandate)
    with pytest.raises(ReasonMissing):
        set_exemption(row=ill, is_exempt=True, reason=" ", by=office.insider)
    set_exemption(row=ill, is_exempt=True, reason="长期患病", by=office.insider)
    set_exemption(row=row_of(office, appraisal), is_exempt=False, reason="", by=office.insider)
    assert [(row.pk, row.exempt) for row in deputy_appraisals(appraisal, "exempt")] == [(ill.pk, "长期患病")]
    assert row_of(office, appraisal).total == 51 + 5 * 5


@pytest.mark.slow
def test_a_change_of_term_doubles_nobody_and_zeroes_nobody(office):
    close_term(term=office.term, ended_on=date(2025, 12, 29), by=office.insider)
    new = open_term(congress=office.town, number=16, started_on=date(2025, 12, 30), by=office.insider)
    Mandate.objects.create(deputy=office.deputy_mandate.deputy, term=new, level="town")
    clerk = sign_in(office.insider)
    for name in ("唐小溪", "苏映荷"):  # elected again, and not
        late = {"name": name, "kind": "session", "title": "人代会", "day": "2025-03-27", "quantity": 1}
        assert clerk.post(reverse("add_record"), late).status_code == 302
    old = begin(office, "tianhuangping")
    take_ratings(
        appraisal=old,
        reading=read_records(
            workbook(("姓名", "主席团评分", "代表互评"), ("唐小溪", 90, 90)), ratings_layout(old.scheme.handed_in)
        ),
        by=office.insider,
    )
    assert (old.term, old.deputy_appraisals.count(), row_of(office, old).total) == (office.term, 4, 90)
    with pytest.raises(AppraisalExists):
        begin(office)
    assert [row.band for row in begin(office, term=new).deputy_appraisals.all()] == ["不参加考核"]
    assert sign_in(office.deputy).get(reverse("points"), {"year": 2025}).context["page"].points == "86"
    listed = [clerk.get(reverse("points"), {"year": 2025, "term": term}).context["table"].rows for term in ("", 16)]
    assert list(map(len, listed)) == [4, 1]
    quarter = Quarter.objects.create(congress=office.town, year=2025, number=4, check_until=date(2026, 1, 9))
    sheet = publish_quarter(quarter=quarter, by=office.insider).lines.values_list("points", flat=True)
    assert sorted(sheet) == [51, 51, 86, 86]


@pytest.mark.parametrize("days", [-1, 0, 1])
def test_it_is_fixed_only_after_the_last_day_to_check(office, days):
    until = timezone.localdate() + timedelta(days=3)
    appraisal = ask_to_check(appraisal=begin(office), check_until=until, by=office.insider)
    with time_machine.travel(timezone.now() + timedelta(days=3 + days)):
        if days > 0:
            assert finalise(office, appraisal).state == "final"
        else:
            with pytest.raises(DeputiesChecking):
                finalise(office, appraisal)


@pytest.mark.slow
def test_a_deputy_checks_only_the_own_row_and_an_objection_needs_its_reply(office):
    appraisal, deputy, clerk = begin(office), sign_in(office.deputy), sign_in(office.insider)
    own, other = ([appraisal.code, mandate.pk] for mandate in (office.deputy_mandate, office.other_mandate))
    assert deputy.get(reverse("deputy_appraisal", args=own)).status_code == 404
    ask_to_check(appraisal=appraisal, check_until=timezone.localdate(), by=office.insider)
    assert "51" in deputy.get(Notice.objects.get(user=office.deputy.user).link, follow=True).text
    assert deputy.get(reverse("deputy_appraisal", args=other)).status_code == 404
    deputy.post(reverse("object_to_appraisal", args=own), {"words": "漏记一次视察"})
    clerk.post(reverse("object_to_appraisal", args=other), {"words": "电话提出", "recorded_on": timezone.localdate()})
    assert Todo.objects.filter(kind="appraisal.reply_to_objection").count() == 2
    assert "答复考核异议" in clerk.get("/", follow=True).text
    assert "代录" in clerk.get(reverse("deputy_appraisal", args=other)).text
    Appraisal.objects.update(check_until=date(2026, 1, 1))
    with pytest.raises(ObjectionsOpen, match="唐小溪"):
        finalise(office, appraisal)
    for objection in AppraisalObjection.objects.all():
        clerk.post(reverse("reply_to_appraisal_objection", args=[objection.pk]), {"reply": "已核对签到表"})
    assert "已核对签到表" in deputy.get(reverse("deputy_appraisal", args=own)).text
    assert not Todo.objects.filter(kind="appraisal.reply_to_objection").exists()
    assert finalise(office, appraisal).state == "final"


@pytest.mark.slow
def test_reopening_needs_a_reason_and_keeps_what_had_been_final(office):
    first, second = finalise(office, begin(office)), finalise(office, begin(office, year=2026))
    enter(office, "station_duty", quantity=4)
    with pytest.raises(ReasonMissing):
        reopen_appraisal(appraisal=second, reason="", by=office.insider)
    with pytest.raises(BuiltOn):
        reopen_appraisal(appraisal=first, reason="漏记", by=office.insider)
    for appraisal in (second, first):
        reopen_appraisal(appraisal=appraisal, reason="漏记", by=office.insider)
    assert not YearOutcome.objects.exists()
    assert first.reopenings.get().results[str(office.deputy_mandate.pk)] == ["51", "不满60分"]
    assert row_of(office, first).total == 71


def test_an_open_appraisal_of_an_earlier_release_gets_its_term(office):
    stored = Appraisal.objects.create(congress=office.town, year=2025, data=raw_presets()["rongchang"])
    assert finalise(office, stored).term == office.term


@pytest.mark.parametrize("later", [-1, 0, 1])
def test_the_last_day_to_check_is_never_brought_forward(office, later):
    until = timezone.localdate() + timedelta(days=3)
    appraisal = ask_to_check(appraisal=begin(office), check_until=until, by=office.insider)
    until += timedelta(later)
    with pytest.raises(CheckTooShort) if later < 0 else nullcontext():
        assert ask_to_check(appraisal=appraisal, check_until=until, by=office.insider).check_until == until


def test_two_poor_years_in_a_row_call_for_a_talk():
    terms = [True], [True, True], [True, True, True], [True, False, True], [False, True, True]
    assert [is_reason_to_talk(poor, 2) for poor in terms] == [False, True, True, False, True]


@pytest.mark.parametrize("group", ["代表小组", "小组"])
def test_the_column_of_groups_is_not_their_score(group):
    layout = ratings_layout([Source("presidium", "小组评分", Decimal(30))])
    reading = read_records(workbook((group, "姓名", "评分"), ("城关", "苏映荷", 90)), layout)
    assert (list(reading.errors), [rated.points for rated in ratings_in(reading)]) == ([], [90])


@pytest.mark.slow
def test_converted_points_are_shown_with_the_real_ones(office):
    Mandate.objects.filter(pk=office.deputy_mandate.pk).update(started_on=date(2025, 6, 1))
    enter(office, "station_duty", day=date(2025, 11, 1))
    appraisal, said = change(office, begin(office), by_service=True), "实际积分56分，按任职214天折算为全年"
    sheet, clerk = appraisal_sheet(appraisal), sign_in(office.insider)
    assert [row.remark for row in sheet.rows if row.remark] == [said]
    assert "积分按任职天数折算为全年" in sheet.scoring
    assert said in clerk.get(reverse("appraisal", args=[appraisal.code])).text
    assert said in clerk.get(reverse("deputy_appraisal", args=[appraisal.code, office.deputy_mandate.pk])).text


@pytest.mark.slow
def test_points_converted_for_a_change_of_term_say_so(office):
    enter(office, "station_duty", day=date(2025, 11, 1))
    appraisal, clerk = change(office, begin(office), by_service=True), sign_in(office.insider)
    finalise(office, appraisal)
    close_term(term=office.term, ended_on=date(2025, 12, 25), by=office.insider)
    appraisal.refresh_from_db()
    assert not any(row.remark for row in appraisal_sheet(appraisal).rows)
    assert "任职天数计至本届结束之日" in clerk.get(reverse("reopen_appraisal", args=[appraisal.code])).text
    reopen_appraisal(appraisal=appraisal, reason="漏计一次视察", by=office.insider)
    appraisal.refresh_from_db()
    assert "实际积分56分，按换届前任职359天折算为全年" in [row.remark for row in appraisal_sheet(appraisal).rows]
    confirming = clerk.get(reverse("confirm_appraisal", args=[appraisal.code])).text
    assert "积分已按任职天数折算为全年：唐小溪（56 → 56.1）" in confirming


@pytest.mark.parametrize(("chosen", "passes_at"), [({"bands": "scheme"}, 60), ({"bands": "table"}, 20), ({}, 20)])
def test_the_office_chooses_between_the_bands_of_the_scheme_and_of_its_table(people, chosen, passes_at):
    adopt(people, replace(tables()["shigu"], bands=(Band("合格", Decimal(20)), Band("不合格", talk=True))))
    client, page = sign_in(people.insider), reverse("appraisals", query={"year": 2025})
    offered = client.get(page)
    assert ("合格 20" in offered.text, offered.context["form"]["bands"].value()) == (True, "scheme")
    client.post(page, {"year": 2025, "scheme": "rongchang", **chosen})
    assert Appraisal.objects.get().scheme.bands[-2].at_least == passes_at


@pytest.mark.slow
def test_a_missing_score_of_one_who_has_left_leads_to_the_exemption(office):
    Mandate.objects.filter(pk=office.other_mandate.pk).update(ended_on=date(2025, 9, 10))
    appraisal, clerk = begin(office), sign_in(office.insider)
    appraisal.ratings.create(mandate=office.leader_mandate, source="group", points=90)
    change(office, appraisal, sources=(Source("records", "履职积分", 1), Source("group", "小组评分", 1)))
    left, serving = (
        reverse("deputy_appraisal", args=[appraisal.code, mandate.pk])
        for mandate in (office.other_mandate, office.deputy_mandate)
    )
    confirm = reverse("confirm_appraisal", args=[appraisal.code])
    refusal = clerk.get(confirm).text
    assert f"。{office.other_mandate.deputy.name}的代表资格已经终止" in refusal
    assert (f'href="{left}#exemption"' in refusal, serving in refusal) == (True, False)
    assert ['id="exemption" open' in clerk.get(page).text for page in (left, serving)] == [True, False]
    set_exemption(row=row_of(office, appraisal, office.other_mandate), is_exempt=True, reason="调离", by=office.insider)
    assert "已经终止" not in clerk.get(confirm).text


@pytest.mark.slow
def test_the_office_is_reminded_to_finalise_what_the_deputies_have_checked(office):
    appraisal = ask_to_check(appraisal=begin(office), check_until=timezone.localdate(), by=office.insider)
    assert "确定考核结果" in sign_in(office.insider).get("/", follow=True).text
    end_check(appraisal=appraisal, reason="全体签字", by=office.insider)
    finalise(office, Appraisal.objects.get())
    assert not Todo.objects.filter(kind="appraisal.finalise").exists()


@pytest.mark.slow
def test_a_year_without_ratings_has_no_column_and_no_remark_for_them(office):
    sheet = appraisal_sheet(change(office, begin(office, "halves"), without_turn="others"))
    assert "述职" not in str((sheet.headings, sheet.rows))
    assert "述职" in sheet.exceptions
