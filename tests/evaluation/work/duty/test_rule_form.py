from evaluation.work.duty.forms import RulesForm
from evaluation.work.duty.models import DutyRules


def test_the_form_starts_with_the_rules_in_force():
    form = RulesForm(rules=DutyRules(one_check=True, reminds=False, basis="办法第八条"))
    assert [(field.name, field.value()) for field in form] == [
        ("one_check", True),
        ("reminds", False),
        ("basis", "办法第八条"),
    ]
