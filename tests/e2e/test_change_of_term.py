"""A clerk puts a wrong day of the change of term right, and then takes the change back."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils.timezone import localdate

from evaluation.base.roster.models import Term
from evaluation.outcomes.succession.actions.seats import change_term


@pytest.mark.parametrize("device", ["desk", "phone"])
def test_a_change_of_term_is_moved_and_taken_back(desk, phone, people, device):
    change_term(congress=people.town, number=16, started_on=localdate() + timedelta(days=9), by=people.insider)
    clerk = {"desk": desk, "phone": phone}[device](people.insider).opens(reverse("terms")).sees("撤销本届")
    clerk.opens(reverse("term_change")).presses("更正首日").writes("开始日期", str(localdate())).presses("更正首日")
    assert Term.objects.get(pk=people.term.pk).ended_on == localdate() - timedelta(days=1)
    clerk.presses("撤销本届").sees("第十五届继续").presses("撤销本届").sees("这一届已撤销")
    clerk.opens(reverse("edit_deputy", args=[people.deputy_mandate.deputy_id])).sees("任职起始日期")
    clerk.opens(reverse("stars")).presses(f"查看{localdate().year - 1}年")
    assert list(people.town.terms.values_list("number", "ended_on")) == [(15, None)]
