"""A roster that lists a whole group under a new name asks once."""

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.importing import undo_import
from evaluation.base.roster.actions.table_imports import keep_upload
from evaluation.base.roster.comparing.preview import preview_of
from evaluation.base.roster.errors import ImportInUse, OpenQuestions
from evaluation.base.roster.importers import RosterImporter
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy, DeputyGroup, Mandate, RosterImport, VoterRep
from evaluation.base.roster.presenters.preview_data import preview_data
from tests.evaluation.base.roster.taking import take
from tests.people import sign_in

NAMES = ("闵秋实", "柳承安", "邵听雨", "霍知远")
WAS, NOW = "河东小组", "河湾小组"


def table(*groups: str, heading: str = "镇人大代表名册") -> bytes:
    rows = [
        f"{name},{group},第{number}选区" for number, (name, group) in enumerate(zip(NAMES, groups, strict=False), 21)
    ]
    return "\n".join([heading, "姓名,代表小组,选区", *rows]).encode()


@pytest.fixture
def group(people):
    take(people, table(*[WAS] * 4))
    return DeputyGroup.objects.get(name=WAS)


def groups_of_members() -> set[tuple[int, str]]:
    return set(Mandate.objects.filter(deputy__name__in=NAMES).values_list("group", "group__name"))


def test_the_page_asks_once_and_the_group_keeps_its_row(people, group):
    count, office = Deputy.objects.count(), sign_in(people.insider)
    upload = keep_upload(RosterImporter(people.insider), "名册.csv", table(*[NOW] * 4))
    page = office.get(reverse("table_import", args=[upload.pk]))
    assert (page.context["preview"].unanswered, page.text.count(f"“{WAS}”是否更名为“{NOW}”")) == (1, 1)
    page = office.post(reverse("table_import", args=[upload.pk]), {"answer": "group:3=yes"}, follow=True)
    office.post(reverse("table_import", args=[upload.pk]), {"confirm": page.context["preview"].digest})
    assert (groups_of_members(), Deputy.objects.count()) == ({(group.pk, NOW)}, count)


def test_nothing_is_saved_unasked_and_the_command_names_the_answer(people, group):
    with pytest.raises(OpenQuestions):
        take(people, table(*[NOW] * 4))
    findings = preview_data(preview_of(people.town, read_for(people.town, table(*[NOW] * 4))))["findings"]
    assert sum("--answer group:3=yes" in finding["text"] for finding in findings) == 1


def test_no_moves_the_same_people_to_a_new_group(people, group):
    count = Deputy.objects.count()
    take(people, table(*[NOW] * 4), group_3="no")
    [(pk, name)] = groups_of_members()
    assert (pk != group.pk, name, Deputy.objects.count()) == (True, NOW, count)
    assert DeputyGroup.objects.get(pk=group.pk).name == WAS


@pytest.mark.parametrize("groups", [(NOW,), (NOW, NOW), (NOW, NOW, NOW, WAS), (NOW, NOW, "山前小组", "山前小组")])
def test_a_part_of_a_group_renames_nothing(people, group, groups):
    assert not preview_of(people.town, read_for(people.town, table(*groups))).group_questions


def test_undoing_the_import_restores_the_name_unless_it_was_taken(people, group):
    take(people, table(*[NOW] * 4), group_3="yes")
    done = RosterImport.objects.latest("pk")
    other = DeputyGroup.objects.create(congress=people.town, name=WAS)
    with pytest.raises(ImportInUse):
        undo_import(done=done, by=people.insider)
    other.delete()
    undo_import(done=done, by=people.insider)
    assert groups_of_members() == {(group.pk, WAS)}


def test_a_list_of_voter_representatives_asks_too(people):
    take(people, table(*[WAS] * 4, heading="选民代表名单"))
    before = set(VoterRep.objects.values_list("pk", "group"))
    take(people, table(*[NOW] * 4, heading="选民代表名单"), group_3="yes")
    assert set(VoterRep.objects.values_list("pk", "group")) == before
    assert VoterRep.objects.filter(group__name=NOW).count() == len(NAMES)
