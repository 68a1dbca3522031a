"""The rules that offices really have, typed on the page; and what happens to what was typed when something changes."""

from collections.abc import Callable

import pytest
from django.test import Client

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.errors import InvalidPlan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from tests.evaluation.cycle.plan.test_plan_pages import as_typed
from tests.people import People
from voting.count.rules import grade

SignedIn = Callable[[Membership], Client]
Typed = dict[str, object]
THREE = "称职\n基本称职\n不称职"
SATISFIED = "满意\n基本满意\n不满意"


class Editor:
    """The page of rules: what is typed lies over what the page showed last."""

    def __init__(self, plan: Plan, client: Client) -> None:
        self.plan, self.client, self.address = plan, client, f"/plans/{plan.code}/grading/"
        self.shown = as_typed(client, self.address)

    def save(self, **typed: str) -> list[str]:
        """What the page asks to be mended; empty once it is saved."""
        answer = self.client.post(self.address, self.shown | typed)
        if answer.status_code == 302:
            self.plan.refresh_from_db()
            self.shown = as_typed(self.client, self.address)
            return []
        form = answer.context["form"]
        self.shown = {field.html_name: field.value() for field in form if field.value() not in (None, False)}
        refusal = answer.context["refusal"]
        return [str(refusal.why)] if refusal else [name for name, found in form.errors.items() if found]


@pytest.fixture
def editor(draft: Plan, people: People, signed_in: SignedIn) -> Editor:
    return Editor(draft, signed_in(people.insider))


def graded(plan: Plan, *counts: int) -> str:
    rules = rules_of(plan)
    assert rules.grading is not None
    given = grade(dict(zip(rules.scale, counts, strict=True)), {rules.grading.base: sum(counts)}, rules.grading)
    return given.grade


@pytest.mark.parametrize("scheme", ["town", "county"])
def test_where_the_scheme_states_no_rule_no_grade_is_given(scheme: str, people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    client.post("/plans/new/", {"scheme": scheme, "year": 2026, "title": ""})
    plan = Plan.objects.get()
    assert rules_of(plan).grading is None
    assert "不定等次，只公布票数" in client.get(f"/plans/{plan.code}/").content.decode()


def test_the_grade_with_most_votes_is_chosen_kept_and_left_again(editor: Editor) -> None:
    assert editor.save(scale=THREE, grading__known="most_votes") == ["__all__"], "shown before it is saved"
    assert (editor.save(), editor.shown["grading__known"]) == ([], "most_votes")
    assert (editor.save(), graded(editor.plan, 8, 7, 10), graded(editor.plan, 10, 10, 5)) == ([], "不称职", "")
    assert (editor.save(grading__known="majority"), editor.save()) == (["__all__"], [])
    assert graded(editor.plan, 8, 7, 10) == "基本称职"


def test_thresholds_about_the_best_grade_alone(editor: Editor) -> None:
    """大悟: 80% 称职 and more, 50% to 80%, below; 基本称职 votes never help."""
    assert editor.save(scale=THREE, grading__known="dawu") == ["__all__"], "shown before it is saved"
    assert editor.shown["grading__1__share"] == "50%"
    assert editor.save() == []
    assert [graded(editor.plan, *counts) for counts in ((80, 15, 5), (79, 15, 6), (45, 40, 15))] == [
        "称职",
        "基本称职",
        "不称职",
    ]


def test_a_known_rule_is_taken_over_and_changed(editor: Editor) -> None:
    editor.save(grading__known="zhenhai")
    assert editor.save(grading__0__share="2/3") == []
    rule = editor.plan.parameters["grading"]["value"]
    assert (rule["base"], [step["share"] for step in rule["steps"]]) == ("members", ["2/3", "1/2", "1/2"])


def test_what_a_known_rule_does_not_say_is_asked_for(editor: Editor) -> None:
    editor.save(grading__known="dawu")
    assert editor.save() == ["grading__2__share"], "three thresholds for four grades, and the rule has two"


@pytest.mark.slow
def test_a_new_scale_keeps_the_typed_thresholds(editor: Editor) -> None:
    editor.save(grading__known="majority")
    typed = {"grading__0__share": "2/3", "grading__0__op": ">=", "grading__basis": "述职办法第九条"}
    assert editor.save(scale=SATISFIED, **typed) == ["__all__"]
    assert editor.save() == []
    kept = editor.plan.parameters["grading"]
    assert kept["basis"] == "述职办法第九条"
    assert kept["value"]["steps"] == [
        {"grade": "满意", "counts": ["满意"], "op": ">=", "share": "2/3"},
        {"grade": "基本满意", "counts": ["满意", "基本满意"], "op": ">", "share": "1/2"},
    ]


@pytest.mark.slow
def test_a_grade_that_is_added_is_asked_for_its_threshold(editor: Editor) -> None:
    editor.save(scale=THREE, grading__known="dawu")
    assert editor.save(scale="优秀\n" + THREE) == ["grading__0__share", "__all__"]
    assert (editor.shown["grading__1__share"], editor.shown["grading__1__votes"]) == ("80%", "0-1")
    assert editor.save(grading__0__share="90%") == []


def test_a_lower_grade_that_is_harder_to_reach_is_refused_with_an_example(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="majority")
    example = "“满意”11票、“不满意”9票，评定为“满意”；其中1票由“满意”改为“基本满意”，却评定为“不满意”。"
    assert editor.save(grading__1__share="80%") == [f"“基本满意”的条件与其他等次矛盾：{example}"]
    assert editor.shown["grading__1__share"] == "80%", "what was typed stays"
    assert editor.save(grading__1__share="100%") != []


@pytest.mark.slow
def test_a_warning_stands_beside_the_votes(editor: Editor, people: People, signed_in: SignedIn) -> None:
    """Also where no grade is given."""
    assert editor.save(warnings__0__words="予以告诫") == ["warnings__0__share"]
    assert editor.save(warnings__0__share="30%") == []
    sentence = "“不称职”票超过收回票数30%的，予以告诫。"
    page = f"/plans/{editor.plan.code}/"
    assert sentence in editor.client.get(page).content.decode()
    votes = {"due": 10, "grade_0": 3, "grade_1": 3, "grade_2": 0, "grade_3": 4, "blank": 0, "invalid": 0}
    assert editor.client.get(f"{page}simulate/", votes).context["simulation"].reasons == [sentence]
    assert editor.client.get(f"{page}simulate/", votes | {"grade_3": 3, "blank": 1}).context["simulation"].reasons == []
    assert editor.save(warnings__0__share="100%") != [], "more than all can never be"


@pytest.mark.slow
def test_the_simulator_says_how_many_votes_it_takes(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="majority")
    editor.save(quorum__share="2/3", quorum__op=">=")
    address = f"/plans/{editor.plan.code}/simulate/"
    half = {"due": 30, "grade_0": 15, "grade_1": 0, "grade_2": 15}
    tried = editor.client.get(address, half).context["simulation"]
    assert (tried.grade, tried.reasons[0]) == ("不满意", "“满意”票15票；超过收回票数半数（30）须有16票，不够。")
    assert tried.changes == ["有1票由“不满意”改投“基本满意”，结果就是“基本满意”。"], "exactly half is not enough"
    few = {"due": 20, "grade_0": 13}
    assert "到会13人，不足14人，不能测评" in editor.client.get(address, few).content.decode()


def test_what_is_tried_is_answered_and_not_saved(editor: Editor) -> None:
    """By the button without JavaScript, and while typing with it: there only what changes comes back."""
    typed = editor.shown | {"scale": SATISFIED, "grading__known": "majority", "grade_0": 13, "grade_1": 13, "try": "1"}
    before = editor.plan.parameters
    page = editor.client.post(editor.address, typed)
    live = editor.client.post(editor.address, typed, headers={"HX-Request": "true"})
    editor.plan.refresh_from_db()
    assert editor.plan.parameters == before
    for answer in (page, live):
        assert "“满意”票超过收回票数半数的，评定为“满意”" in answer.content.decode()
        assert answer.context["grading"].simulation.grade == "基本满意"
    assert len(live.content) < len(page.content)
    assert "<textarea" not in live.content.decode(), "a field in which somebody types is never replaced"


@pytest.mark.slow
def test_who_changes_a_known_rule_has_an_own_one(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="majority")
    editor.save()
    chosen = editor.client.get(editor.address).context["grading"].cards
    assert [card["key"] for card in chosen if card["chosen"]] == ["majority"]
    assert editor.save(grading__0__share="2/3") == []
    chosen = editor.client.get(editor.address).context["grading"].cards
    assert [card["key"] for card in chosen if card["chosen"]] == ["own"]


@pytest.mark.slow
def test_conditions_outlive_a_look_at_votes_only(editor: Editor) -> None:
    """Whoever looks at another card and comes back finds what was typed."""
    editor.save(scale=SATISFIED, grading__known="majority")
    editor.save(grading__0__share="70%")
    typed = as_typed(editor.client, editor.address) | {"grading__known": "votes", "try": "1"}
    form = editor.client.post(editor.address, typed).context["grading"].form
    typed = {field.html_name: field.value() for field in form if field.value() not in (None, False)}
    form = editor.client.post(editor.address, typed | {"grading__known": "own", "try": "1"}).context["grading"].form
    assert form["grading__0__share"].value() == "70%"


def test_a_contradiction_is_shown_while_it_is_typed(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="majority")
    page = editor.client.post(editor.address, editor.shown | {"grading__1__share": "80%", "try": "1"})
    assert "“满意”11票、“不满意”9票" in page.content.decode()


def test_a_rule_about_unknown_grades_is_refused(draft: Plan, people: People) -> None:
    rule = KNOWN["majority"].facts(["好", "差"])
    with pytest.raises(InvalidPlan) as refusal:
        edit_plan(plan=draft, lock_version=0, parameters={"grading": {"value": rule}}, by=people.insider)
    assert len(refusal.value.errors) == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("card", "typed"),
    [
        ("own", {"grading__0__share": "半数", "grading__2__share": "三分之一"}),
        ("both_ends", {"grading__2__share": "1/3"}),
        ("majority", {"grading__2__share": "1/3"}),
        ("worst_first", {}),
    ],
)
def test_the_worst_grade_is_tested_first_with_its_own_share(editor: Editor, card: str, typed: dict[str, str]) -> None:
    """不满意票超过三分之一为不满意，满意票过半数为满意, from whichever card the clerk starts."""
    editor.save(scale=SATISFIED, grading__known=card)
    assert editor.save(**typed) == []
    counts = ((16, 4, 11), (20, 9, 1), (15, 5, 10), (16, 4, 10))
    assert [graded(editor.plan, *votes) for votes in counts] == ["不满意", "满意", "基本满意", "满意"]
    assert editor.save() == []
    assert graded(editor.plan, 16, 4, 11) == "不满意", "it is shown as it was saved"


def test_the_best_grade_can_be_tested_first(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="worst_first")
    assert editor.save(grading__first="best") == []
    assert [graded(editor.plan, *votes) for votes in ((16, 4, 11), (15, 5, 11))] == ["满意", "不满意"]


@pytest.mark.slow
def test_the_share_for_the_worst_grade_outlives_a_new_scale(editor: Editor) -> None:
    editor.save(scale=SATISFIED, grading__known="worst_first")
    editor.save(grading__2__share="30%")
    assert editor.save(scale="非常满意\n" + SATISFIED) == ["grading__0__share", "__all__"]
    assert editor.save(grading__0__share="80%") == []
    assert [graded(editor.plan, *votes) for votes in ((6, 0, 0, 4), (3, 3, 1, 3))] == ["不满意", "满意"]


def test_a_stored_rule_is_untouched_when_another_part_is_saved(editor: Editor, people: People) -> None:
    """A scheme's text may give its steps in an order that the rows do not have."""
    best, good, _fair, worst = rules_of(editor.plan).scale
    steps = [(best, [best], "1/2"), (worst, [worst], "1/3"), (good, [best, good], "1/2")]
    rule = KNOWN["both_ends"].facts(rules_of(editor.plan).scale)
    rule["steps"] = [{"grade": name, "counts": counts, "op": ">", "share": share} for name, counts, share in steps]
    plan = edit_plan(plan=editor.plan, lock_version=0, parameters={"grading": {"value": rule}}, by=people.insider)
    assert Editor(plan, editor.client).save(quorum__share="2/3") == []
    assert plan.parameters["grading"]["value"] == rule


def test_a_missing_share_is_named_and_never_blocks_the_button(editor: Editor) -> None:
    """A browser sends no form with an empty required field, and cannot show one that is folded away."""
    page = editor.client.post(editor.address, editor.shown | {"grading__known": "dawu", "try": "1"})
    grading = page.context["grading"]
    assert [field.name for field in grading.form if field.field.required and not field.value()] == []
    assert "“基本称职”的比例" in "".join(grading.errors)
    editor.save(grading__known="dawu")
    refused = editor.client.post(editor.address, editor.shown).context["grading"]
    assert [line.name for line in refused.parts if line.open] == ["steps"]


def test_a_pass_mark_of_two_thirds_is_a_card(editor: Editor) -> None:
    assert editor.save(scale=SATISFIED, grading__known="pass_mark") == ["__all__"], "shown before it is saved"
    assert editor.save() == []
    grades = [graded(editor.plan, *counts) for counts in ((8, 0, 4), (5, 4, 3), (5, 3, 4), (7, 0, 5))]
    assert grades == ["满意", "基本满意", "基本满意", "不满意"]
