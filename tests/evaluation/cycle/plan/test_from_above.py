"""A town starts from its county's plan: as a Word file, or with one button on a site that they share."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from documents.finals import lines_of_draft
from evaluation.base.roster.models import Congress
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.from_above import issuer_above
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.plan.queries import rules_of, schedule_of
from tests.factories import make_plan
from tests.people import sign_in

TITLE = "云岚区人大常委会代表述职评议工作实施方案"


@pytest.fixture
def above(people):
    plan = make_plan(
        people.district, "county", timezone.localdate().year, scale=["很满意", "满意", "不满意"], word_limit=1800
    )
    Plan.objects.filter(pk=plan.pk).update(title=TITLE)
    return Plan.objects.get(pk=plan.pk)


def check_own_draft(draft, above, people):
    rules = rules_of(draft)
    assert (draft.state, draft.title) == ("draft", f"{above.year}年代表述职评议工作实施方案")
    assert (rules.scale, rules.word_limit, rules.grading) == (
        ("很满意", "满意", "不满意"),
        1800,
        rules_of(above).grading,
    )
    assert (rules.reporting_level, rules.invited) == (("district", "town"), "")
    assert rules.approved_by in {"presidium", "nobody"}
    assert upward_addressee(draft) == "云岚区人大常委会"
    text = "".join(lines_of_draft(sign_in(people.insider).get(reverse("paper", args=[draft.code, "plan"])).content))
    assert "青禾镇人大主席团决定" in text
    assert "云岚区" not in text.replace("向云岚区人大常委会书面报告", "")


@pytest.mark.slow
def test_one_button_gives_a_town_the_rules_with_its_own_parties(above, people):
    town, address = sign_in(people.insider), reverse("take_over_plan", args=[above.code])
    assert address in town.get(reverse("create_plan")).text
    answer = town.post(address)
    draft = people.town.plans.get()
    assert answer.url == reverse("choose_deputies", args=[draft.code])
    assert (schedule_of(draft), rules_of(draft).approved_by) == (schedule_of(above), "presidium")
    check_own_draft(draft, above, people)
    assert (town.post(address).status_code, people.town.plans.count()) == (404, 1)


def test_a_draft_that_nobody_has_approved_is_not_handed_down(people):
    draft = create_plan(congress=people.district, scheme="county", year=timezone.localdate().year, by=people.superior)
    assert sign_in(people.insider).post(reverse("take_over_plan", args=[draft.code])).status_code == 404


@pytest.mark.slow
def test_a_town_on_its_own_laptop_gets_the_same_from_the_word_file(above, people):
    word = sign_in(people.superior).get(reverse("paper", args=[above.code, "plan"])).content
    Congress.objects.filter(pk=people.town.pk).update(parent=None)
    sent = {"file": SimpleUploadedFile("实施方案.docx", word), "year": above.year}
    sign_in(people.insider).post(reverse("read_plan"), sent)
    check_own_draft(people.town.plans.get(), above, people)


@pytest.mark.parametrize(
    ("signature", "name", "level", "issuer"),
    [
        ("云岚县人民代表大会常务委员会", "青禾镇人大", "town", "云岚县人大常委会"),
        ("云岚县人大常委会代表工委", "青禾镇人大", "town", "云岚县人大常委会"),
        ("青禾镇人大主席团", "青禾镇人大", "town", ""),
        ("江湾区人大常委会柳岸街道工委", "江湾区人大常委会柳岸街道工委", "town", ""),
        ("云岚县人大常委会", "云岚县人大", "county", ""),
    ],
)
def test_only_the_signature_of_a_higher_body_makes_a_plan_a_model(signature, name, level, issuer):
    text = f"代表述职方案\n根据云岚县人大常委会的要求，制定本方案。\n{signature}\n2026年11月2日"
    assert issuer_above(text, Congress(name=name, level=level)) == issuer


@pytest.mark.parametrize("state", ["sealed", "finished"])
def test_a_year_that_is_over_is_not_handed_down(above, people, state):
    Plan.objects.filter(pk=above.pk).update(state=state)
    assert sign_in(people.insider).post(reverse("take_over_plan", args=[above.code])).status_code == 404
