"""第2 and 第二 come before 第10 and 第十, in Python and in each database."""

from random import Random

import pytest
from django.urls import reverse

from documents.numerals import chinese_number
from evaluation.base.core.lists.natural_order import Natural, natural_key, numbered_in_order
from evaluation.base.roster.models import Constituency
from evaluation.base.roster.saving.rows import groups_by_name
from tests.people import make_deputy, sign_in

IN_ORDER = [
    "第一选区",
    "第2选区",
    "第０３选区",
    "第九选区",
    "第十选区",
    "第11选区",
    "第十二选区",
    "第二十选区",
    "第二十一选区",
    "第99选区",
    "第一百选区",
    "第一百零五选区",
    "第一百一十选区",
    "第一百一十二选区",
    "第1000选区",
]


def shuffled(names):
    return Random(1).sample(names, len(names))  # noqa: S311


def test_a_number_has_one_key_however_it_is_written():
    assert all(natural_key(f"第{chinese_number(n)}组") == natural_key(f"第{n}组") for n in range(1, 100))
    assert sorted(shuffled(IN_ORDER), key=natural_key) == IN_ORDER
    assert natural_key("2村10组") < natural_key("10村2组") < natural_key("10村10组")


def test_the_database_makes_the_same_keys_and_lists_constituencies_by_them(people):
    names = [*shuffled(IN_ORDER), "百花村", "十里铺", "0", "12345678901234", "3村007组", "100%'村"]
    Constituency.objects.bulk_create(Constituency(congress=people.neighbour, name=name) for name in names)
    keys = dict(people.neighbour.constituencies.values_list("name", Natural("name")))
    assert keys == {name: natural_key(name) for name in names}
    assert [name for name in keys if name in IN_ORDER] == IN_ORDER


@pytest.mark.parametrize("sort", ["constituency", "-constituency"])
def test_a_list_sorts_by_the_numbers_in_a_column(people, sort):
    for name in shuffled(IN_ORDER):
        place = Constituency.objects.get_or_create(congress=people.town, name=name)[0]
        make_deputy(people.town, people.term, f"代表{place.pk}", constituency=place)
    table = sign_in(people.insider).get(reverse("deputies"), {"sort": sort}).context["table"]
    listed = dict.fromkeys(str(row.record.constituency) for row in table.page.object_list)
    assert [name for name in listed if name in IN_ORDER] == IN_ORDER[:: -1 if sort.startswith("-") else 1]


def test_numbered_groups_are_put_in_order_and_named_ones_keep_their_place(people):
    assert numbered_in_order(["西片", "十组", "东片", "二组"], str) == ["西片", "二组", "十组", "东片"]
    groups_by_name(people.neighbour, ["第10代表团", "解放军代表团", "第二代表团"])
    groups_by_name(people.neighbour, ["第1代表团"])
    listed = [group.name for group in people.neighbour.groups.filter(name__endswith="代表团")]
    assert listed == ["第1代表团", "第二代表团", "第10代表团", "解放军代表团"]
