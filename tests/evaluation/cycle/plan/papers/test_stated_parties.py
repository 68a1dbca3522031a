"""Who tells a result, who holds a meeting and whom a street reports to follow from the plan and the roster."""

import pytest
from django.urls import reverse

from documents.facts.base import BLANK_NAME
from documents.papers import render
from documents.statements.proceedings import met
from documents.statements.result import was_told_to_you, will_be_told
from evaluation.base.roster.forms.set_up import SetUpForm
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.office import committee_of, deputies_level, facts_of_office
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.papers.minutes import meeting_summary
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.papers.scheme import implementation_plan, mobilisation_notice
from evaluation.cycle.plan.parties import OF_A_DECISION, announcing_body, session_presidium
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.cycle.review.actions import start_review
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import answers, hold
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from voting.count.kinds import CHOSEN_OR_NOT, BallotSpec

LEADER, OFFICE = "代表小组组长", "青禾镇人大主席团"
PROJECTS = {"subjects": "matter", "reporting": "修路\n养老\n托育", "ballot_kind": "choose", "seats": 2}


@pytest.mark.parametrize("leader_collects", [True, False])
def test_leaders_can_collect_the_reports_while_the_office_tells_the_results(people, leader_collects):
    plan = make_plan(people.town, reviewed_by="office", leader_collects=leader_collects)
    make_assessment(plan, people.deputy_mandate)
    for paper in (implementation_plan, mobilisation_notice):
        assert (f"送{LEADER}" in "".join(lines_of(render(paper(plan))))) == leader_collects
    assert LEADER not in will_be_told(round_of(plan))


@pytest.mark.parametrize(("to_office", "receiver"), [(True, OFFICE), (False, LEADER)])
def test_the_office_can_take_the_plans_while_leaders_tell_the_results(people, to_office, receiver):
    plan = make_plan(people.town, reviewed_by="group_leader", office_takes_plans=to_office)
    make_assessment(plan, people.deputy_mandate)
    assert (round_of(plan).notified_by, round_of(plan).received_by) == (LEADER, receiver)


@pytest.mark.parametrize("known_by", ["account", "roster"])
@pytest.mark.parametrize(("leader_reports", "peers_review"), [(False, False), (True, False), (True, True)])
def test_a_leader_tells_the_result_with_or_without_an_account(people, known_by, leader_reports, peers_review):
    if known_by == "roster":
        Membership.objects.filter(role=Role.GROUP_LEADER).delete()
    else:
        Mandate.objects.update(group_role="member")
    plan = make_plan(people.town, peers_review=peers_review)
    if leader_reports:
        own = round_of(plan, [make_assessment(plan, people.leader_mandate)])
        assert will_be_told(own) == "测评结果不在现场公布，会后向代表本人反馈。"
        assert was_told_to_you(own) == ""
    is_barred = known_by == "account" and leader_reports and not peers_review  # his account cannot tell anybody
    teller = OFFICE if is_barred else LEADER
    assert round_of(plan, [make_assessment(plan, people.deputy_mandate)]).notified_by == teller
    assert round_of(plan).notified_by == teller


@pytest.mark.parametrize("has_account", [True, False])
def test_by_our_default_alone_no_leader_is_named_who_has_no_account(people, has_account):
    if not has_account:
        Membership.objects.filter(role=Role.GROUP_LEADER).delete()
    plan = make_plan(people.town)
    plan.parameters["reviewed_by"]["source"] = "default"
    make_assessment(plan, people.deputy_mandate)
    assert round_of(plan).notified_by == (LEADER if has_account else OFFICE)


def test_an_office_that_reviews_the_reports_is_not_said_to_tell_the_results(people):
    shared = round_of(make_plan(people.town, reviewed_by="office"))
    assert will_be_told(shared) == "测评结果不在现场公布，会后向代表本人反馈。"
    assert (was_told_to_you(shared), shared.received_by) == ("", OFFICE)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("held_by", "story", "by_groups"),
    [
        ("usual", "preset", True),
        ("usual", "read", False),
        ("usual", "read last year", False),
        ("usual", "joint meeting", False),
        ("groups", "read", True),
        ("groups", "joint meeting", False),
        ("organiser", "preset", False),
    ],
)
def test_groups_are_told_to_meet_only_where_the_plan_rules_so_and_no_meeting_differs(people, held_by, story, by_groups):
    plan = make_plan(people.town, year=days_ago(0).year, held_by=held_by)
    heard = [make_assessment(plan, mandate) for mandate in (people.deputy_mandate, people.other_mandate)]
    if story.startswith("read"):
        SchemeText.objects.create(plan=plan, text="召开述职评议会。")
    if story == "read last year":
        plan = copy_plan(plan=plan, year=plan.year + 1, by=people.insider)
    if story == "joint meeting":
        record_held_meeting(plan=plan, sheet=signed_sheet(heard), by=people.insider)
    notice, scheme = ("".join(lines_of(render(paper(plan)))) for paper in (mobilisation_notice, implementation_plan))
    assert ["由各代表小组分别" in notice, "在选区召开" in notice, "另行通知" not in notice] == [by_groups] * 3
    assert ["由各代表小组" in scheme, "在相应选区" in scheme, "确定选民代表、召开" in scheme] == [by_groups] * 3


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "holder"),
    [
        ({"held_by": "usual"}, "青禾镇人大第一代表小组"),
        ({"held_by": "groups"}, "青禾镇人大第一代表小组"),
        ({"held_by": "organiser"}, OFFICE),
        ({"held_by": "usual", "by_constituency": True}, OFFICE),
    ],
)
def test_the_plan_says_whether_a_group_held_its_meeting(people, rules, holder):
    plan = make_plan(people.town, year=days_ago(0).year, **rules)
    sheet = signed_sheet([make_assessment(plan, people.deputy_mandate)])
    meeting = record_held_meeting(plan=plan, sheet=sheet, by=people.insider).meeting
    assert met(meeting_summary(meeting).round) == met(presidium_report(plan).round) == f"{holder}召开述职评议会"


@pytest.mark.parametrize(
    ("name", "higher_body", "committee", "level"),
    [
        ("江湾区人大常委会柳岸街道工作委员会", "", "江湾区人大常委会", "district"),
        ("云岚县人民代表大会常务委员会城关街道工作委员会", "", "云岚县人民代表大会常务委员会", "county"),
        ("江湾区人大柳岸街道工委", "", "江湾区人大常委会", "district"),
        ("柳岸街道人大工委", "临江市人大常委会", "临江市人大常委会", "county"),
        ("柳岸街道人大工委", "", "", "district"),
    ],
)
def test_a_street_keeps_its_name_and_belongs_to_the_committee_above(name, higher_body, committee, level):
    street = Congress(name=name, level="town", higher_body=higher_body)
    office = facts_of_office(street, 2026)
    assert {office.organiser, office.issuer, office.work_office} == {name}
    assert (committee_of(street), deputies_level(street)) == (committee, level)
    assert announcing_body(street) == (committee or BLANK_NAME)


def test_set_up_knows_a_street_by_its_name(db):
    typed = {"name": "江湾区人大常委会柳岸街道工作委员会", "user_name": "何清", "username": "heqing"}
    form = SetUpForm(typed | {"password": "Rain-over-paddy-7"})
    assert form.is_valid(), form.errors
    assert form.facts()["level"] == "town"


@pytest.mark.slow
@pytest.mark.parametrize(("evaluators", "majority"), [("committee", OF_A_DECISION), ("public", None)])
def test_a_standing_committee_decides_by_the_majority_of_all_its_members(people, signed_in, evaluators, majority):
    meeting = hold(signed_in(people.insider), **PROJECTS, evaluators=evaluators, held_by="organiser")
    assert rules_of(meeting.plan).ballot.majority == majority


def test_a_plan_for_a_session_takes_the_majority_of_the_law(people):
    plan = make_plan(people.town, evaluators="deputies", grading={}, scale=list(CHOSEN_OR_NOT))
    Plan.objects.update(subjects="matter", state="draft")
    rules = {"ballot": BallotSpec(kind="choose", seats=2).as_json(), "held_by": "session"}
    changes = {key: {"value": value} for key, value in rules.items()}
    plan = edit_plan(plan=plan, lock_version=plan.lock_version, parameters=changes, by=people.insider)
    assert rules_of(plan).ballot.majority == OF_A_DECISION


@pytest.mark.slow
@pytest.mark.parametrize(
    ("held_by", "title", "signs"),
    [("organiser", "镇五届人大三次会议", ""), ("session", "工作评议会", "青禾镇人大主席团")],
)
def test_a_review_by_all_deputies_says_who_holds_it_when_it_is_published(people, signed_in, held_by, title, signs):
    by, names = people.insider, [TypedName("镇水利站", "")]
    plan = start_review(congress=people.town, scheme="department", names=names, meeting_on=days_ago(-90), by=by)
    record_approval(plan=plan, body="主席团会议", decided_on=days_ago(0), by=by)
    clerk, address = signed_in(by), reverse("publish_plan", args=[plan.code])
    form = clerk.get(address).context["form"]
    assert [box.data["value"] for box in form["held_by"]] == ["organiser", "session"]
    typed = {"seen": form["seen"].value()}
    assert clerk.post(address, typed | {"held_by": held_by}).status_code == 302
    assert session_presidium(people.town, rules_of(Plan.objects.get(pk=plan.pk)), title) == signs


@pytest.mark.slow
def test_a_name_alone_makes_no_session(people, signed_in):
    typed = answers(title="镇五届人大三次会议", evaluators="deputies", held_by="usual")
    page = signed_in(people.insider).post(reverse("hold_meeting"), typed)
    assert list(page.context["form"].errors) == ["held_by"]
