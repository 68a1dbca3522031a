"""A plan that the product writes, uploaded in another office, gives the rules that it was written from."""

import random
from datetime import date

import pytest

from documents.papers import render
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.schemes.from_text import read, scheme_in
from evaluation.cycle.plan.stages import SWITCHED_STAGES
from evaluation.cycle.plan.validation import find_errors
from evaluation.cycle.review.actions import start_review
from tests.factories import make_assessment
from tests.golden.reading_back import lines_of
from voting.count.kinds import CHOSEN_OR_NOT, FOR_AGAINST, KINDS, BallotSpec
from voting.count.rules import BASES

PLANS = 8  # for each seed
SCALES = ("满意 基本满意 不满意", "优秀 称职 基本称职 不称职", "满意 不满意", "好 较好 一般 差")
CHOICES = {
    "evaluators": ["committee", "voters", "voters", "deputies", "colleagues", "public", "others"],
    "period": ["since_elected", "year", "since_last_year", "none"],
    "coverage": [
        {"every_years": years, "once_a_term": once, "share_a_year": share}
        for years in (0, 1, 3)
        for once in (True, False)
        for share in ("", "1/3")
        if years != 1 or not (once or share)
    ],
    "word_limit": [0, 2500],
    "word_minimum": [0, 800],
    "minutes_limit": [0, 8],
    "oral_share": ["", "1/2"],
    "written_on_ballot": [True, False],
    "meeting_name": ["述职评议会", "代表述职大会", "述职评议大会"],
    "invited": ["", "部分各级人大代表"],
    "voters_about": [0, 40],
    "voters_minimum": [0, 20],
    "voters_share": ["", "1/50"],
    "own_constituency_only": [True, False],
    "leadership_remarks": [True, False],
    "blank_is": ["abstain", "invalid"],
    "void_scope": ["row", "ballot"],
    "own_line": ["filled", "blank", "recused"],
    "quorum": [
        {"op": op, "share": share, "base": base}
        for op, share in ((">", "1/2"), (">=", "2/3"))
        for base in ("due", "members")
    ],
    "announce": ["on_the_spot", "private"],
    "published_later": [True, False],
    "after_poor": [[], ["talk"], ["report_again"], ["talk", "report_again"]],
    "poor_grades": ["lowest", "two_lowest"],
    "poor_votes": [
        {"op": ">", "share": "1/2", "base": "returned"},
        {"op": ">=", "share": "1/3", "base": "present"},
        {"op": "<=", "share": "1/2", "base": "present"},
        {"op": "<", "share": "3/5", "base": "returned"},
    ],
    "reviewed_by": ["office", "group_leader", "person"],
    "channels": [["visit", "forum"], ["visit", "station", "web"], ["telephone"]],
    "use_of_result": ["", "评选优秀代表的重要依据"],
    "objections": [True, False],
    "objection_days": [0, 5, 10],
    "sign_off": [True, False],
    "measures_days": [0, 15],
    "measures_by": ["", "", "12月5日"],
    "approved_by": ["chairs", "committee", "presidium", "nobody"],
    "report_to": ["committee", "presidium", "higher", "own_congress"],
    "report_to_name": ["", "", "", "临江市人大常委会", "县委组织部"],
}
GROUPS = (
    {},
    {},
    {"东会场": "0", "西会场": "0"},
    {"评审团": "60", "服务对象": "40"},
    {"常委": "200/3", "群众": "100/3"},
)
OF_A_REVIEW = {
    "sequence": [["investigation", "report", "questions", "vote", "pledge"], ["report", "vote"]],
    "meeting_name": ["工作评议会", "专题评议会"],
    "evaluation_name": ["", "民生实事项目满意度测评"],
    "reviewed_by": ["office", "person"],
}
# they mean nothing in a review, whose stages are those of its process and whose days are in its schedule
OF_A_YEAR = ("coverage", "own_constituency_only", "stages", "measures_days", "measures_by")


def any_rules(chance):
    values = {key: chance.choice(choices) for key, choices in CHOICES.items()}
    scale, card = chance.choice(SCALES).split(), chance.choice([None, *KNOWN])
    rule = KNOWN[card].facts(scale) if card else {}
    rule |= {"base": chance.choice(BASES)} if rule.get("steps") else {}
    warning = {"counts": scale[-1:], "op": ">", "share": "3/10", "base": "returned", "words": "予以告诫"}
    return values | {
        "scale": scale,
        "grading": rule if all(step["share"] for step in rule.get("steps", ())) else {},
        "warnings": chance.choice([[], [warning]]),
        "stages": [stage for stage in SWITCHED_STAGES if chance.random() < 0.5],
    }


def any_ballot(chance, values):
    """The rules that go with a ballot of any kind. The caller throws away what contradicts itself."""
    kind, scale = chance.choice(KINDS), values["scale"]
    share = {"op": chance.choice([">", ">="]), "share": chance.choice(["1/2", "2/3"]), "base": chance.choice(BASES)}
    bands = [
        {"grade": "优秀", "start": "179/2"},
        {"grade": "良好", "start": "60", "below": "179/2"},
        {"grade": "较差", "below": "60"},
    ]
    graded = {"points": [100, 80, 60, 0][: len(scale)], "ranked": True, "bands": bands}
    further = {
        "grade": graded,
        "criteria": graded | {"overall": True, "veto": {"criterion": "勤勉", **share}},
        "score": {"averaged": True, "trim": 2, "void_all_full": True, "void_all_same": True, "bands": bands},
        "for_against": {"choices": 3, "majority": share},
        "choose": {"choices": 3, "majority": share},
    }[kind] | {"seats": 2, "last": 1}
    spec = {"kind": kind} | {key: value for key, value in further.items() if chance.random() < 0.4}
    if kind in {"criteria", "score"}:
        spec["criteria"] = [{"name": name, "maximum": 50 * (kind == "score")} for name in ("依法履职", "勤勉")]
    if spec.keys() & {"seats", "last", "points"}:  # they bring ranks anyway
        spec.pop("ranked", None)
    groups = [{"name": name, "weight": weight} for name, weight in chance.choice(GROUPS).items()]
    marks = {"for_against": list(FOR_AGAINST), "choose": list(CHOSEN_OR_NOT)}.get(kind, scale)
    ungraded = {} if kind in {"grade", "criteria"} else {"grading": {}, "warnings": []}
    ballot = BallotSpec.of(spec)
    stored = {} if ballot.is_plain and not groups else ballot.as_json()
    return {"ballot": stored, "voter_groups": groups, "scale": marks, **ungraded}


def in_effect(values, plan):
    """Without the rules that mean nothing beside the others."""
    spec = BallotSpec.of(values.get("ballot"))
    decides = plan.subjects == "matter" and spec.is_election
    is_weighted = any(group["weight"] != "0" for group in values.get("voter_groups", ()))
    has_poor_grades = not decides and bool(spec.bands or spec.kind not in {"score", "choose"})
    follows = has_poor_grades and values["after_poor"]
    needs = {
        "channels": "opinions" in values["stages"],
        "measures_days": "rectification" in values["stages"],
        "measures_by": "rectification" in values["stages"],
        "sign_off": "rectification" in values["stages"],
        "objection_days": values["objections"],
        "poor_grades": follows and len(spec.bands or values["scale"]) > 2,
        "after_poor": has_poor_grades or (spec.last and not decides),
        "evaluators": not is_weighted,
        "scale": not spec.is_scored,
        "blank_is": spec.kind != "choose",
        "void_scope": spec.kind != "choose",
        # a name overrules the rule, and a town has no standing committee
        "report_to": not values["report_to_name"]
        and (plan.congress.level, values["report_to"]) != ("town", "committee"),
        "report_to_name": values["report_to_name"],
        "poor_votes": follows and not (values["grading"] or spec.bands),
        "voters_about": values["evaluators"] == "voters" and not is_weighted,
        "written_on_ballot": values["oral_share"],
    } | dict.fromkeys(OF_A_YEAR if plan.is_review else (), False)
    return {key: value for key, value in values.items() if needs.get(key, True)}


def assert_reads_back(plan, values):
    text = clean("\n".join(lines_of(render(implementation_plan(plan)))))
    scheme, facts = scheme_in(text, plan.congress.level), read(text).rules
    assert [key for key, fact in facts.items() if not fact.is_certain] == [], text
    stated = {
        key: facts[key].value if key == "published_later" and key in facts else entry["value"]
        for key, entry in scheme.parameters.items()
    }
    assert {
        key: (stated[key], value) for key, value in in_effect(values, plan).items() if stated[key] != value
    } == {}, text
    assert (scheme.process, scheme.subjects) == (plan.process, plan.subjects)
    if stated["report_to"] != "own_congress":  # that one depends on the deputies' level too
        assert upward_addressee(Plan(congress=plan.congress, parameters=scheme.parameters)) == upward_addressee(plan)
    assert list(scheme.content_items) == [item.text for item in plan.content_items.all()]
    left_out = ({"rectification"} if plan.is_review else {*SWITCHED_STAGES}) - {*values["stages"]}
    days = {stage: span for stage, span in schedule_of(plan).items() if stage not in left_out}
    assert {stage: scheme.schedule[stage].in_year(plan.year) for stage in days} == days


@pytest.fixture(params=["county", "town", "department", "official", "special_report"])
def plan(request, people):
    if request.param not in {"town", "special_report"}:
        people.town.level, people.town.name = "county", "云岚县人大"
        people.town.save()
    if request.param not in {"county", "town"}:
        names, day = [TypedName("甲一", ""), TypedName("乙二", "")], date(2026, 10, 22)
        return start_review(congress=people.town, scheme=request.param, names=names, meeting_on=day, by=people.insider)
    plan = create_plan(congress=people.town, scheme=request.param, year=2026, by=people.insider)
    make_assessment(plan, people.deputy_mandate)
    return plan


def test_the_plan_of_a_preset_reads_back(plan):
    keys = [*CHOICES, "scale", "grading", "warnings", "stages", "sequence", "legal_basis"]
    assert_reads_back(plan, {key: plan.parameters[key]["value"] for key in keys})


@pytest.mark.slow
@pytest.mark.parametrize("has_other_ballots", [False, True])
@pytest.mark.parametrize("seed", range(3))
def test_a_plan_with_any_rules_reads_back(plan, seed, has_other_ballots):
    chance, usual, written = random.Random(f"{seed} {plan.scheme} {has_other_ballots}"), plan.parameters, 0  # noqa: S311 - made-up plans
    while written < PLANS:
        values = any_rules(chance)
        values |= any_ballot(chance, values) if has_other_ballots else {}
        if plan.is_review:
            values |= {key: chance.choice(choices) for key, choices in OF_A_REVIEW.items()}
            values |= {key: usual[key]["value"] for key in OF_A_YEAR}
            values["sequence"] = values["sequence"] + ["leadership"] * values["leadership_remarks"]
        plan.parameters = usual | {key: {"value": value, "source": "local"} for key, value in values.items()}
        if not find_errors(plan.parameters, ["履职情况"], {}, dated=False, process=plan.process):
            assert_reads_back(plan, values)
            written += 1


@pytest.mark.slow
def test_the_plan_of_a_review_is_uploaded_as_a_review(people, signed_in):
    names, day = [TypedName("镇水利站", "")], date(2026, 10, 22)
    first = start_review(congress=people.town, scheme="department", names=names, meeting_on=day, by=people.insider)
    text, clerk = "\n".join(lines_of(render(implementation_plan(first)))), signed_in(people.insider)
    page = clerk.post("/plans/read/", {"text": text, "year": 2027}, follow=True)
    form = page.context["form"]
    typed = {field.html_name: field.value() for field in form if field.value() is not None}
    page = clerk.post(page.request["PATH_INFO"], typed | {"ask__announce": "0"}, follow=True)
    assert not page.context["form"].errors
    plan = Plan.objects.get(year=2027)
    assert (plan.is_review, plan.subjects, plan.title) == (True, "department", "2027年部门工作评议实施方案")
    assert page.templates[0].name == "plan/choose_subjects.html"
    assert schedule_of(plan).keys() == schedule_of(first).keys()
