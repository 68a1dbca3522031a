"""A street's working committee has no presidium, and hears the deputies of its district."""

import pytest

from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.plan.queries import rules_of


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("样例区人大常委会样例街道工作委员会", ("committee", "higher", ("district",), "样例区人大常委会")),
        ("样例镇人大", ("presidium", "presidium", ("district", "town"), "样例镇人大主席团")),
    ],
)
def test_a_new_plan_proposes_only_bodies_that_the_office_has(people, name, expected):
    office = people.town
    office.name, office.parent, office.short_name, office.higher_body = name, None, "", ""
    office.save()
    plan = create_plan(congress=office, scheme="town", year=2026, by=people.insider)
    rules = rules_of(plan)
    assert (rules.approved_by, rules.report_to, rules.reporting_level, upward_addressee(plan)) == expected
