"""A subject that is a name alone, and its tie to the roster."""

from datetime import timedelta

import pytest
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.actions.mandates import move_mandate
from evaluation.base.roster.models import Constituency, Deputy, Mandate, RosterImport
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.plan.actions.bare_names import add_name
from evaluation.cycle.plan.actions.publishing import publish_plan
from evaluation.cycle.plan.actions.single_meetings import create_meeting_plan
from evaluation.cycle.plan.actions.tie_names import tie_names, untie_name
from evaluation.cycle.plan.errors import NotTied, ReportsTwice, WrongDeputies, WrongTies
from evaluation.cycle.plan.forms.ties import TiesForm
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.relations import interested, own, stands_to
from evaluation.cycle.plan.selection.matching import Matching
from evaluation.cycle.plan.selection.proposal import heard_on, replacements
from evaluation.cycle.plan.subjects import subject_name
from tests.evaluation.base.roster.taking import NEW, roster, take
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy


@pytest.fixture
def plan(people):
    return make_plan(people.town)


def namesake(mandate, mark):
    deputy = Deputy.objects.create(congress=mandate.deputy.congress, name=mandate.deputy.name, mark=mark)
    return Mandate.objects.create(deputy=deputy, term=mandate.term, level=mandate.level)


def test_the_database_refuses_a_subject_that_is_nothing_or_two_things(plan, people):
    add_name(plan, "路无册")
    for columns in (
        {},
        {"kind": "name"},
        {"kind": "name", "name": "路无册"},
        {"kind": "ship", "name": "路远"},
        {"mandate": people.deputy_mandate, "name": "路远"},
    ):
        with pytest.raises(IntegrityError), transaction.atomic():
            Assessment.objects.create(plan=plan, **columns)


@pytest.mark.parametrize(("name", "post"), [("", ""), ("123", ""), ("唐 小溪", ""), ("路远", "长" * 121)])
def test_a_name_is_refused_if_unreadable_listed_already_or_too_long(plan, people, name, post):
    make_assessment(plan, people.deputy_mandate)
    with pytest.raises(WrongDeputies):
        add_name(plan, name, post=post)
    assert plan.assessments.count() == 1


def test_queries_and_rows_give_the_same_names(plan, people):
    make_assessment(plan, people.other_mandate)
    make_assessment(plan, namesake(people.deputy_mandate, "石桥村"))
    marked = add_name(plan, "路 远(柳湾村)", post="柳湾村会计")
    names = ["阿依古丽·买买提", "唐小溪（石桥村）", "路远（柳湾村）"]
    assert [about.subject.name for about in plan.assessments.all()] == names
    assert list(plan.assessments.values_list(subject_name(), flat=True)) == names
    assert (marked.subject.plain_name, marked.subject.post_beside_name) == ("路远", "")


def test_a_bare_name_is_nobodys_own_and_conflicts_only_with_its_bearer(plan, people):
    other = add_name(plan, "路无册")
    assert not other.subject.accounts.exists()
    assert not other.subject.is_reader(people.insider)
    assert not stands_to(other, own(people.insider) | own(people.deputy))
    assert stands_to(other, ~interested(people.insider))
    assert people.deputy_mandate in replacements(other)
    assert stands_to(add_name(plan, people.insider.user.name), interested(people.insider))


def test_a_tie_counts_for_the_term_until_it_is_undone(plan, people):
    about, mandate = add_name(plan, "唐晓溪"), people.deputy_mandate
    make_result(about, ("优秀", 28))
    [about] = tie_names(plan=plan, ties={about: mandate}, by=people.insider)
    assert reported_years([mandate])[mandate.pk] == {2026}
    assert stands_to(about, own(people.deputy))
    assert about.subject.name == "唐晓溪"
    with pytest.raises(ChangedMeanwhile):
        tie_names(plan=plan, ties={about: people.other_mandate}, by=people.insider)
    untie_name(assessment=about, by=people.insider)
    assert not reported_years([mandate])[mandate.pk]
    assert not stands_to(about, own(people.deputy))
    logged = AuditEvent.objects.filter(action__in=["plan.tie_names", "plan.untie_name"])
    assert ["唐小溪" in str(event.facts) for event in logged] == [True, True]
    for untied in (about, make_assessment(plan, people.other_mandate)):
        with pytest.raises(NotTied):
            untie_name(assessment=untied, by=people.insider)


def test_a_tie_is_refused_whole_if_a_deputy_would_report_twice(plan, people):
    first, second = add_name(plan, "路远"), add_name(plan, "路近")
    make_assessment(plan, people.leader_mandate)
    for taken in (people.deputy_mandate, people.leader_mandate):
        with pytest.raises(WrongTies):
            tie_names(plan=plan, ties={first: people.deputy_mandate, second: taken}, by=people.insider)
    make_assessment(make_plan(people.town), people.other_mandate)
    Assessment.objects.update(reports_in=2026)
    with pytest.raises(ReportsTwice):
        tie_names(plan=plan, ties={first: people.deputy_mandate, second: people.other_mandate}, by=people.insider)
    assert plan.assessments.filter(mandate=None).count() == 2


@pytest.mark.parametrize(("days", "began", "ended"), [(-1, True, False), (0, True, False), (1, False, True)])
def test_only_a_seat_held_on_the_day_of_the_meeting_is_proposed(plan, people, days, began, ended):
    day = heard_on(plan) + timedelta(days=days)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(started_on=day)
    Mandate.objects.filter(pk=people.other_mandate.pk).update(ended_on=day)
    matching = Matching(plan)
    assert (bool(matching.proposed("唐小溪")), bool(matching.proposed("阿依古丽·买买提"))) == (began, ended)


@pytest.mark.slow
def test_the_page_proposes_a_sure_match_and_asks_about_namesakes(plan, people, signed_in):
    twin = namesake(people.deputy_mandate, "石桥村")
    sure, doubtful, unknown = (add_name(plan, name) for name in ("阿依古丽·买买提", "唐小溪", "路无册"))
    clerk, address = signed_in(people.insider), reverse("tie_names", args=[plan.code])
    assert address in clerk.get(reverse("plan", args=[plan.code])).text
    fields = clerk.get(address).context["form"].fields
    assert [field.initial for field in fields.values()] == [str(people.other_mandate.pk), "", ""]
    assert {key for key, _words in fields[doubtful.code].choices} == {"", str(twin.pk), str(people.deputy_mandate.pk)}
    assert Matching(plan).proposed("唐小溪（石桥村）") == twin
    clerk.post(address, {sure.code: people.other_mandate.pk, doubtful.code: twin.pk, unknown.code: ""})
    assert [about.mandate for about in plan.assessments.all()] == [people.other_mandate, twin, None]
    assert "已撤销唐小溪" in clerk.post(reverse("untie_name", args=[doubtful.code]), follow=True).text
    assert [about.mandate for about in plan.assessments.all()] == [people.other_mandate, None, None]


@pytest.mark.slow
def test_a_name_of_a_single_meeting_is_found_and_its_page_offers_no_report(people, signed_in):
    plan = create_meeting_plan(congress=people.town, title="述职评议会", day=timezone.localdate(), by=people.insider)
    about = add_name(plan, "路无册")
    publish_plan(plan=plan, by=people.insider)
    clerk, address = signed_in(people.insider), reverse("assessment", args=[about.code])
    assert address in clerk.get("/find/", {"q": "lwc"}).text
    assert address not in signed_in(people.stranger).get("/find/", {"q": "lwc"}).text
    assert reverse("report", args=[about.code]) not in clerk.get(address).text


@pytest.mark.slow
def test_an_import_is_not_undone_from_under_a_tie(plan, people):
    take(people, roster(NEW))
    mandate = Mandate.objects.latest("pk")
    [about] = tie_names(plan=plan, ties={add_name(plan, "路无册"): mandate}, by=people.insider)
    with pytest.raises(Refusal):
        undo_import(done=RosterImport.objects.get(), by=people.insider)
    untie_name(assessment=about, by=people.insider)
    undo_import(done=RosterImport.objects.get(), by=people.insider)
    assert not Mandate.objects.filter(pk=mandate.pk).exists()


@pytest.mark.parametrize("employers", [("", ""), ("卫生院", "中心小学")])
def test_namesakes_are_offered_with_their_place_and_not_their_birth(plan, people, employers):
    for place, born, employer in zip(("石桥村", "云坑村"), ("1973-01", "1985-06"), employers, strict=True):
        constituency = Constituency.objects.create(congress=people.town, name=place)
        mandate = make_deputy(people.town, people.term, "王伟", constituency=constituency)
        Deputy.objects.filter(pk=mandate.deputy_id).update(birth_month=born, employer_title=employer)
    mark_namesakes(people.town)
    about = add_name(plan, "王伟（石桥）")
    first, second, _nobody = dict(TiesForm(names=[about], matching=Matching(plan)).fields[about.code].choices).values()
    assert (first.count("石桥村"), second.count("云坑村"), "19" in first + second) == (1, 1, False)


def test_a_namesakes_mark_follows_a_corrected_constituency(people):
    places = [Constituency.objects.create(congress=people.town, name=name) for name in ("石桥村", "云坑村", "柳湾村")]
    moved, _other = (make_deputy(people.town, people.term, "王伟", constituency=place) for place in places[:2])
    mark_namesakes(people.town)
    move_mandate(mandate=moved, group=None, group_role=moved.group_role, constituency=places[2], by=people.insider)
    assert Deputy.objects.get(pk=moved.deputy_id).distinct_name == "王伟（柳湾村）"
