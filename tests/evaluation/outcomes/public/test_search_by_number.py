"""A constituency is found however its number is written."""

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Constituency, Mandate
from evaluation.outcomes.public.actions import switch_parts
from evaluation.outcomes.public.states import Part


@pytest.mark.slow
@pytest.mark.parametrize(
    ("twelfth", "second"), [("第12选区", "第2选区"), ("第十二选区", "第二选区"), ("12选区", "02选区")]
)
def test_digits_and_chinese_numerals_find_the_same_constituency(people, twelfth, second):
    switch_parts(congress=people.town, by=people.insider, parts=Part.values)
    for mandate, name in ((people.deputy_mandate, twelfth), (people.other_mandate, second)):
        constituency = Constituency.objects.create(congress=people.town, name=name)
        Mandate.objects.filter(pk=mandate.pk).update(constituency=constituency)

    def listed(typed):
        page = Client().get(reverse("public_deputies", args=[people.town.code]), {"q": typed})
        return {row.record.constituency.name for row in page.context["table"].rows if row.record.constituency}

    for typed in ("第十二选区", "十二选区", "第12选区", "12选区", "第 12 选区", "第１２选区"):
        assert listed(typed) == {twelfth}, typed
    assert listed("第二选区") & {twelfth, second} == {second}
    assert listed("(12[") == listed("9" * 100) == set()
