"""Taking a table over: nothing without a preview, nothing by halves, nothing twice."""

from collections.abc import Callable
from datetime import date, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.actions.congress import close_term
from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.comparing.deputies import compare
from evaluation.base.roster.comparing.preview import Preview, preview_of
from evaluation.base.roster.errors import (
    NotAllowed,
    NoTerm,
    OpenQuestions,
    PreviewStale,
    TableErrors,
    UnreadableTable,
)
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.models import Deputy, Mandate, Membership, PriorReport, StandingMember, Term, VoterRep
from tests.evaluation.base.roster.taking import NEW, TANG, roster, take
from tests.people import People
from tests.tables import TOWN_ROSTER, workbook

SignedIn = Callable[[Membership], Client]


def counts(preview: Preview) -> tuple[int, int, int]:
    return len(preview.created), len(preview.changed), len(preview.left_alone)


def test_everything_of_a_new_deputy_arrives(people: People) -> None:
    assert counts(take(people, roster(TANG, NEW))) == (1, 0, 1)
    mandate = Mandate.objects.get(deputy__name="新来人")
    assert (mandate.level, mandate.group_role, mandate.term) == ("town", "deputy_leader", people.term)
    assert mandate.group is not None
    assert mandate.constituency is not None
    assert (mandate.group.name, mandate.group.order, mandate.constituency.name) == ("第三代表小组", 3, "第7选区")
    assert list(PriorReport.objects.filter(mandate=mandate).values_list("year", flat=True)) == [2024]
    assert (mandate.deputy.pinyin, mandate.deputy.initials) == ("xinlairen", "xlr")


def test_again_changes_nothing(people: People) -> None:
    data = workbook(*TOWN_ROSTER)
    take(people, data)
    before = list(Mandate.objects.values()), list(Deputy.objects.values())
    created, changed, left = counts(take(people, data))
    assert (created, changed, left) == (0, 0, 3)
    assert (list(Mandate.objects.values()), list(Deputy.objects.values())) == before


def test_a_preview_saves_nothing(people: People) -> None:
    before = Deputy.objects.count()
    preview = preview_of(people.town, read_for(people.town, roster(NEW)))
    assert counts(preview) == (1, 0, 0)
    assert preview.absent == 4
    assert Deputy.objects.count() == before


def test_what_differs_is_changed_and_a_blank_is_not(people: People) -> None:
    moved = ("1", "唐小溪", None, "第二代表小组", "第9选区", "镇人大代表", "组长", "13900000005", "2025")
    with pytest.raises(OpenQuestions):  # another group and another telephone: perhaps another person
        take(people, roster(moved))
    preview = take(people, roster(moved), person_3="1")
    (step,) = preview.changed
    assert {change.field for change in step.changes} == {"group", "constituency", "group_role", "phone"}
    people.deputy_mandate.refresh_from_db()
    people.deputy_mandate.deputy.refresh_from_db()
    assert people.deputy_mandate.group == people.second_group
    assert people.deputy_mandate.deputy.sex == "female"
    assert people.deputy_mandate.deputy.phone == "13900000005"
    assert people.deputy_mandate.prior_reports.get().year == 2025


def test_a_fault_saves_nothing(people: People) -> None:
    conflicting = ("3", "新来人", "男", "第二代表小组", "第7选区", "镇人大代表", "副组长", "13900000007", "2024")
    with pytest.raises(TableErrors):
        take(people, roster(NEW, conflicting))
    assert not Deputy.objects.filter(name="新来人").exists()


def test_who_confirms_confirms_what_was_shown(people: People) -> None:
    data = roster(NEW)
    shown = preview_of(people.town, read_for(people.town, data)).digest
    take(people, data)
    with pytest.raises(PreviewStale):
        take(people, data, shown=shown)


def test_a_second_mandate_is_added_with_a_warning(people: People) -> None:
    preview = take(people, roster(("1", "唐小溪", "女", None, None, "区人大代表", None, "13900000000", None)))
    assert [warning.code for warning in preview.warnings] == ["second_mandate"]
    assert set(people.deputy_mandate.deputy.mandates.values_list("level", flat=True)) == {"town", "district"}


def test_another_sex_is_asked_about(people: People) -> None:
    table = roster(("1", "唐小溪", "男", None, None, "镇人大代表", None, "13900000000", None))
    with pytest.raises(OpenQuestions):
        take(people, table)
    assert counts(take(people, table, person_3="1")) == (0, 1, 0)
    assert counts(take(people, table)) == (0, 0, 1)


ZHANG = ("1", "张伟", "男", "第一代表小组", None, "镇人大代表", None, "13900000021", None)


def names(people: People) -> list[str]:
    return sorted(str(deputy) for deputy in Deputy.objects.filter(congress=people.town, name="张伟"))


@pytest.mark.slow
def test_two_people_of_one_name_are_both_taken_over_and_told_apart(people: People) -> None:
    header = ("序号", "姓名", "出生年月", "工作单位及职务", "代表层级", "联系电话")
    one = (1, "张伟", "1973.01", "石桥村", "镇人大代表", "13900000021")
    other = (2, "张伟", "1985.06", "柳湾村", "镇人大代表", "13900000022")
    table = workbook(("镇人大代表名册",), header, one, other)
    assert counts(take(people, table)) == (2, 0, 0)
    assert names(people) == ["张伟（柳湾村）", "张伟（石桥村）"]
    assert counts(take(people, table)) == (0, 0, 2)
    moved = workbook(("镇人大代表名册",), header, (*one[:3], "清水村", *one[4:]))
    assert counts(take(people, moved)) == (0, 1, 0)
    assert names(people) == ["张伟（柳湾村）", "张伟（清水村）"]


@pytest.mark.parametrize(("answer", "created", "known"), [("0", 2, 2), ("1", 1, 1)])
def test_a_doubtful_namesake_is_asked_about_once(people: People, answer: str, created: int, known: int) -> None:
    table = roster(ZHANG, ("2", "张伟", "男", "第二代表小组", None, "镇人大代表", None, "13900000022", None))
    with pytest.raises(OpenQuestions):
        take(people, table)
    assert not names(people)
    assert counts(take(people, table, person_4=answer)) == (created, 0, 0)
    assert len(names(people)) == known
    assert counts(take(people, table)) == (0, 0, known)


@pytest.mark.slow
def test_a_name_alone_makes_nobody_the_same_person(people: People) -> None:
    header = ("序号", "姓名", "性别", "乡镇", "代表层级")
    take(people, workbook(("镇人大代表名册",), header, (1, "张伟", "男", "石桥镇", "镇人大代表")))
    table = roster(ZHANG)  # the same name and sex, and nothing else in common
    with pytest.raises(OpenQuestions):
        take(people, table)
    assert counts(take(people, table, person_3="0")) == (1, 0, 0)


@pytest.mark.slow
def test_somebody_else_of_a_known_name_is_somebody_new(people: People) -> None:
    take(people, roster(ZHANG))
    stranger = roster(("1", "张伟", "男", "第二代表小组", None, "镇人大代表", None, "13900000022", None))
    with pytest.raises(OpenQuestions):
        take(people, stranger)
    assert counts(take(people, stranger, person_3="0")) == (1, 0, 0)
    assert names(people) == ["张伟（第一代表小组）", "张伟（第二代表小组）"]
    assert counts(take(people, stranger)) == (0, 0, 1)


def test_namesakes_on_the_committees_list_keep_their_own_vote(people: People) -> None:
    header = ("序号", "姓名", "职务", "备注")
    table = workbook(("应到人员名册",), header, (1, "张伟", "委员", None), (2, "张伟", "县医院院长", "列席"))
    with pytest.raises(OpenQuestions):
        take(people, table)
    assert counts(take(people, table, person_4="0")) == (2, 0, 0)
    assert counts(take(people, table)) == (0, 0, 2)
    assert set(StandingMember.objects.values_list("title", "votes")) == {("委员", True), ("县医院院长", False)}


@pytest.mark.parametrize("column", ["单位", "备注"])
def test_namesakes_with_one_title_are_told_apart_by_the_next_column(people: People, column: str) -> None:
    rows = (1, "王伟", "委员", "县教育局"), (2, "王伟", "委员", "县医院"), (3, "郝桂", "委员", "县医院")
    table = workbook(("应到人员名册",), ("序号", "姓名", "职务", column), *rows)
    with pytest.raises(OpenQuestions):
        take(people, table)
    assert counts(take(people, table, person_4="0")) == (3, 0, 0)
    assert counts(take(people, table)) == (0, 0, 3)
    assert [member.title for member in StandingMember.objects.all()] == ["县教育局 委员", "县医院 委员", "委员"]


def test_an_ended_mandate_stays_ended(people: People) -> None:
    people.deputy_mandate.ended_on = people.term.started_on
    people.deputy_mandate.save()
    preview = take(people, roster(("1", "唐小溪", "女", "第二代表小组", None, "镇人大代表", None, "13900000000", None)))
    assert [warning.code for warning in preview.warnings] == ["mandate_ended"]
    people.deputy_mandate.refresh_from_db()
    assert people.deputy_mandate.group == people.first_group


def test_without_a_running_term_there_are_no_mandates(people: People) -> None:
    close_term(term=people.term, ended_on=people.term.started_on.replace(year=2026), by=people.administrator)
    with pytest.raises(NoTerm):
        take(people, roster(NEW))


def test_voters_arrive_and_are_changed(people: People) -> None:
    header = ("序号", "姓名", "所属小组", "身份", "电话")
    data = workbook(
        ("选民代表名单",),
        header,
        (1, "卢采风", "第一代表小组", "医生", "13900000001"),
        (2, "毛强", "第三代表小组", "教师", "1"),
    )
    assert counts(take(people, data)) == (1, 1, 0)
    people.voter_rep.refresh_from_db()
    assert (people.voter_rep.trade, people.voter_rep.village) == ("医生", "柳湾村")
    moved = workbook(("选民代表名单",), header, (1, "卢采风", "第二代表小组", "医生", "13900000001"))
    assert counts(take(people, moved)) == (0, 1, 0)
    people.voter_rep.refresh_from_db()
    assert people.voter_rep.group == people.second_group
    assert VoterRep.objects.count() == 2


def test_voters_join_the_group_that_the_table_means(people: People) -> None:
    """The office writes 一组 in one table and 第一代表小组 in the other; one line says nothing."""
    listed = (("毛强", "一组"), ("石兰", "第1小组"), ("新来人", "第九组"), ("何处去", None))
    preview = take(people, workbook(("选民代表名单",), ("姓名", "参加哪个小组"), *listed))
    groups = dict(VoterRep.objects.filter(name__in=dict(listed)).values_list("name", "group__name"))
    assert groups == {"毛强": "第一代表小组", "石兰": "第一代表小组", "新来人": "第九组", "何处去": None}
    assert [(finding.code, finding.facts) for finding in preview.warnings] == [("group_missing", {"people": 1})]


def test_those_due_arrive_in_their_order(people: People) -> None:
    header = ("序号", "姓名", "职务", "备注")
    first = workbook(("应到人员名册",), header, (1, "郝桂", "主任", None), (2, "覃永", "县委办", "列席"))
    assert counts(take(people, first)) == (2, 0, 0)
    second = workbook(("应到人员名册",), header, (1, "覃永", "县委办", None), (2, "郝桂", "主任", None))
    assert counts(take(people, second)) == (0, 2, 0)
    members = StandingMember.objects.filter(congress=people.town)
    assert list(members.values_list("name", "votes", "order")) == [("覃永", False, 1), ("郝桂", True, 2)]
    take(people, workbook(("应到人员名册",), header, (1, "覃永", "县委办", "出席"), (2, "郝桂", "主任", "出席")))
    assert members.get(name="覃永").votes, "an empty cell leaves a guest a guest, and a word changes it"


def test_only_the_office_takes_tables_over(people: People) -> None:
    parsed = read_for(people.town, roster(NEW))
    for who in (people.deputy, people.colleague, people.presidium, people.stranger, people.superior):
        with pytest.raises(NotAllowed):
            import_roster(congress=people.town, parsed=parsed, by=who)


def test_it_is_on_record(people: People) -> None:
    take(people, roster(NEW))
    event = AuditEvent.objects.get(action="roster.import_roster")
    assert event.facts == {"kind": "deputies", "created": 1, "changed": 0, "left_alone": 0, "warnings": 0}


def test_a_picture_is_refused_in_words(people: People) -> None:
    with pytest.raises(UnreadableTable) as refused:
        read_for(people.town, b"\x89PNG\x00")
    assert len(refused.value.sentences()) == 3


def test_a_column_that_was_matched_once_is_read_from_then_on(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    rows = (("镇人大代表名册",), ("姓名", "性别", "从事工作", "爱好"), ("新来人", "男", "农民", "书法"))
    for times in range(2):
        answer = client.post("/tables/", {"table": SimpleUploadedFile("list.xlsx", workbook(*rows))}, follow=True)
        page, address = answer.content.decode(), answer.redirect_chain[-1][0]
        assert ("没有识别的列" in page) is (times == 0)
        if times == 0:
            client.post(address, {"column:从事工作": "category", "column:爱好": ""})
    assert read_for(people.town, workbook(*rows)).deputies()[0].category == "农民"


def test_a_pasted_table_is_read(people: People, signed_in: SignedIn) -> None:
    pasted = "镇人大代表名册\n姓名\t性别\t代表小组\n新来人\t男\t一组\n"
    page = signed_in(people.insider).post("/tables/", {"pasted": pasted}, follow=True).content.decode()
    assert "新来人" in page
    assert "第一代表小组" in page


@pytest.mark.parametrize("days_before", [0, 1])
def test_somebody_who_left_the_last_term_early_is_pointed_out(people: People, days_before: int) -> None:
    last = date(2025, 12, 31)
    Mandate.objects.update(ended_on=last)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=last - timedelta(days_before))
    Term.objects.update(ended_on=last)
    term = Term.objects.create(congress=people.town, number=people.term.number + 1, started_on=date(2026, 1, 1))
    rows = [step.row for step in preview_of(people.town, read_for(people.town, roster(TANG))).steps]
    _steps, findings, _identified = compare(people.town, term, rows, {}, (), {})
    assert [finding.code for finding in findings] == ["left_early"] * days_before
