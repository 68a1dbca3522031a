"""Who votes, as offices write it: in columns, headings, notes, marks; what is doubtful is never guessed."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.http import HttpResponse
from django.test import Client

from evaluation.base.roster.models import Membership, StandingMember
from evaluation.base.roster.parsing import read_table
from tests.people import People
from tests.tables import Row, workbook

SignedIn = Callable[[Membership], Client]

TITLE = ("县人大常委会述职评议会议应到人员名单",)


def voting(*rows: Row) -> str:
    """One letter a person: V votes, G is a guest, ? is asked about."""
    parsed = read_table(workbook(*rows))
    assert parsed.kind == "attendance"
    assert not parsed.errors
    return "".join({True: "V", False: "G", None: "?"}[row.entitlement.votes] for row in parsed.attendance())


def persons(*marks: object) -> list[Row]:
    """Three people and what stands beside each."""
    names = ("郝桂", "覃永", "李子木")
    return [
        (number, name, "某局局长", mark) for number, (name, mark) in enumerate(zip(names, marks, strict=True), start=1)
    ]


@pytest.mark.parametrize(
    ("header", "marks", "expected"),
    [
        ("备注", (None, None, "列席"), "VVG"),
        ("参会身份", ("出席", "出席", "列 席"), "VVG"),
        ("出席/列席", ("出席", "出席", "列席"), "VVG"),
        ("人员类别", ("常委会组成人员", "常委会组成人员", "特邀列席人员"), "VVG"),
        ("是否参加测评", ("是", "是", "否"), "VVG"),
        ("是否列席", ("否", "否", "是"), "VVG"),
        ("列席", (None, None, "√"), "VVG"),
        ("是否有表决权", ("有", "有", "无"), "VVG"),
        ("参加测评", ("√", "√", "×"), "VVG"),
        ("参加测评", ("√", "√", None), "VV?"),  # forgotten, or no vote?
        ("参会身份", ("出席", "列席", "同上"), "VGG"),
        ("参会身份", ("出席", "列席", None), "VG?"),
        ("参会身份", ("出席", "出席", "待定"), "VV?"),
        ("备注", (None, None, "列席？"), "VV?"),
        ("备注", (None, None, "特邀"), "VV?"),
        ("备注", (None, None, "出席（列席）"), "VV?"),
        ("备注", (None, "请假，不能出席", "不参加测评"), "VVG"),
        ("备注", (None, "2024年已述职", "市人大代表"), "VVV"),
        ("备注", ("列席", "工作人员", "特邀列席"), "G?G"),
        ("爱好", (None, "棋", "列席"), "VVG"),
        ("表决器号", ("01", "02", "03"), "VVV"),
        ("", (None, None, "列席"), "VVG"),
    ],
)
def test_a_column_of_any_name_says_who_votes(header: str, marks: Row, expected: str) -> None:
    assert voting(TITLE, ("序号", "姓名", "工作单位及职务", header), *persons(*marks)) == expected


def sections(*headings: str, column: int = 0) -> list[Row]:
    """One person under each heading; the heading stands in the given column."""
    rows: list[Row] = [TITLE, ("序号", "姓名", "职务")]
    for number, (heading, name) in enumerate(zip(headings, ("郝桂", "覃永", "李子木", "王河"), strict=False), start=1):
        rows += [(*[None] * column, heading), (number, name, "某局局长")] if heading else [(number, name, "某局局长")]
    return rows


@pytest.mark.parametrize("column", [0, 1, 2])
@pytest.mark.parametrize(
    ("headings", "expected"),
    [
        (("一、出席人员（1人）", "二、特邀列席人员（1人）"), "VG"),
        (("", "列席人员："), "VG"),
        (("一、常委会组成人员", "（一）主任、副主任", "（二）委员", "二、列席人员"), "VVVG"),
        (("一、出席人员", "二、列席人员", "三、述职代表"), "VG?"),
        (("一、主任、副主任", "二、委员", "三、列席"), "VVG"),
        (("", "不参加测评人员"), "VG"),
        (("一、列席人员", "（一）特邀嘉宾", "二、工作人员"), "GG?"),
    ],
)
def test_a_heading_speaks_for_the_people_below_it(headings: tuple[str, ...], expected: str, column: int) -> None:
    assert voting(*sections(*headings, column=column)) == expected


def test_a_heading_above_the_header_and_headers_repeated_on_each_page() -> None:
    header = ("序号", "姓名", "职务")
    assert (
        voting(TITLE, ("一、出席人员",), header, (1, "郝桂", "主任"), ("二、列席人员",), header, (1, "覃永", "主任"))
        == "VG"
    )


@pytest.mark.parametrize(
    ("note", "expected"),
    [
        ("注：列席人员不参加测评", "VVG"),
        ("列席人员不参加民主测评。", "VVG"),
        ("注：郝桂、覃永不参加测评", "GGG"),
        ("注：郝桂，覃永列席会议", "GGG"),
        ("说明：1-2号为列席人员", "GGG"),
        ("注：列席人员可参加测评", "VV?"),
        ("注：郝桂同志参加测评", "V?G"),
        ("注：灰色标注的人员不参加测评", "??G"),
        ("注：请参加测评人员提前十分钟签到", "VVG"),
        ("本次会议应到3人，其中列席1人", "VVG"),
        ("注：某局局长不参加测评", "GGG"),
    ],
)
@pytest.mark.parametrize("where", ["above", "below", "beside"])
def test_a_note_is_read_wherever_it_stands(note: str, expected: str, where: str) -> None:
    header: Row = ("序号", "姓名", "工作单位及职务", "备注")
    rows = persons(None, None, "列席")
    table = {
        "above": [TITLE, (note,), header, *rows],
        "below": [TITLE, header, *rows, (), (note,)],
        "beside": [TITLE, header, *rows, (None, note)],
    }
    assert voting(*table[where]) == expected


def test_a_mark_behind_the_name_is_no_part_of_it() -> None:
    data = workbook(TITLE, ("序号", "姓名", "职务"), (1, "郝桂（列席）", "主任"), (2, "覃永（石桥）", "主任"))
    assert [(row.name, row.entitlement.votes) for row in read_table(data).attendance()] == [
        ("郝桂", False),
        ("覃永（石桥）", True),
    ]


def test_a_subtotal_is_nobody() -> None:
    assert (
        voting(TITLE, ("序号", "姓名", "职务", "备注"), *persons(None, None, "列席"), ("小计", 3), (None, "共计", 3))
        == "VVG"
    )


def test_a_guest_among_voter_representatives_does_not_vote() -> None:
    header = ("序号", "姓名", "所属小组", "身份", "电话", "备注")
    one = (1, "毛强", "第一代表小组", "社区工作人员", "13900000001", None)
    guest = (2, "石兰", "第一代表小组", "教师", "13900000002", "列席")
    parsed = read_table(workbook(("参加述职大会选民代表名单",), header, one, guest))
    assert [row.votes for row in parsed.voters()] == [True, False]


COUNTY: tuple[Row, ...] = (
    TITLE,
    ("序号", "姓名", "职务", "参会身份"),
    ("一、常委会组成人员（3人）",),
    (1, "郝桂", "县人大常委会主任", "出席"),
    (2, "覃永", "县人大常委会委员", "出席"),
    (3, "李子木", "县人大常委会委员", None),
    ("二、特邀列席人员（2人）",),
    (4, "王河", "县委办公室主任", "列席"),
    (5, "赵岭", "县融媒体中心记者", "出席"),
    ("注：列席人员不参加测评",),
)


def upload(client: Client, *rows: Row) -> str:
    answer = client.post("/tables/", {"table": SimpleUploadedFile("应到名单.xlsx", workbook(*rows)), "kind": ""})
    return str(answer.headers["Location"])


def confirm(client: Client, where: str) -> HttpResponse:
    return client.post(where, {"confirm": client.get(where).context["preview"].digest})  # type: ignore[return-value]


@pytest.mark.slow
def test_the_preview_asks_about_the_doubtful_and_one_click_answers(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    where = upload(client, *COUNTY)
    page = client.get(where).content.decode()
    assert "参加测评3人，列席1人" in page
    assert "二、特邀列席人员(2人)；参会身份：出席" in page or "参会身份：出席；二、特邀列席人员(2人)" in page
    assert 'name="confirm"' not in page
    assert client.post(where, {"confirm": client.get(where).context["preview"].digest}).url == where
    assert not StandingMember.objects.exists()
    client.post(where, {"answer": "votes:9=no"})
    assert "参加测评3人，列席2人" in client.get(where).content.decode()
    client.post(where, {"answer": "votes:8=yes"})
    assert "参加测评4人，列席1人" in client.get(where).content.decode()
    assert confirm(client, where).status_code == 302
    guests = StandingMember.objects.filter(votes=False)
    assert [member.name for member in guests] == ["赵岭"]


@pytest.mark.slow
def test_a_long_list_is_named_whole_on_a_light_page(people: People, signed_in: SignedIn) -> None:
    header = ("序号", "姓名", "职务", "参会身份")
    rows = [(n, f"代{chr(0x4E00 + n)}", "县人大常委会委员", "出席" if n % 2 else "列席") for n in range(600)]
    client = signed_in(people.insider)
    page = client.get(upload(client, TITLE, header, *rows))
    assert "参加测评300人，列席300人" in page.content.decode()
    assert all(str(row[1]) in page.content.decode() for row in rows)
    assert len(page.content) < 100_000


@pytest.mark.slow
def test_the_same_table_again_asks_nothing_and_keeps_what_people_set(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    where = upload(client, *COUNTY)
    client.post(where, {"answer": "votes:9=no"})
    client.post(where, {"answer": "votes:5=no"})  # 覃永, against the table
    confirm(client, where)
    member = StandingMember.objects.get(name="郝桂")
    client.post(f"/lists/committee/{member.pk}/set/", {"votes": "no"})
    preview = client.get(upload(client, *COUNTY)).context["preview"]
    assert (len(preview.created), len(preview.changed), preview.totals.doubtful) == (0, 0, 0)
    assert [step.row.name for step in preview.steps if step.row.votes] == ["李子木"]
    corrected = [(*row[:3], "列席") if row[1:2] == ("李子木",) else row for row in COUNTY]
    preview = client.get(upload(client, *corrected)).context["preview"]
    assert preview.totals.doubtful == 1  # a committee member called a guest: the table contradicts itself


@pytest.mark.slow
def test_the_list_counts_and_is_changed_with_one_click(people: People, signed_in: SignedIn) -> None:
    client = signed_in(people.insider)
    for order, name in enumerate(("郝桂", "覃永"), start=1):
        StandingMember.objects.create(congress=people.town, name=name, order=order)
    first = StandingMember.objects.get(name="郝桂")
    assert "参加测评2人，列席0人" in client.get("/committee/").content.decode()
    address = f"/lists/committee/{first.pk}/"
    client.post(f"{address}set/", {"votes": "no"})
    assert "参加测评1人，列席1人" in client.get("/committee/").content.decode()
    client.post(f"{address}edit/", {"name": "郝桂花", "title": "主任", "order": "1", "votes": "on"})
    client.post(f"{address}set/", {"is_active": "no"})
    page = client.get("/committee/").content.decode()
    assert "参加测评1人，列席0人" in page
    assert "郝桂花" in page  # can be put back
    client.post(f"{address}set/", {"is_active": "yes"})
    assert "参加测评2人，列席0人" in client.get("/committee/").content.decode()


class TestCommand:
    def run(self, path: Path, capsys: pytest.CaptureFixture[str], *options: str) -> dict[str, Any]:
        call_command("import_roster", str(path), "--congress", "qinghe", "--json", *options)
        told: dict[str, Any] = json.loads(capsys.readouterr().out)
        return told

    def test_json_says_who_votes_and_why(
        self, people: People, tmp_path: Path, capsys: pytest.CaptureFixture[str]
    ) -> None:
        path = tmp_path / "list.xlsx"
        path.write_bytes(workbook(*COUNTY))
        told = self.run(path, capsys, "--dry-run")
        assert [person["votes"] for person in told["people"]] == [True, True, True, False, False]
        (doubt,) = [finding for finding in told["findings"] if finding["row"] == 9]
        assert doubt["severity"] == "warning"
        assert "--answer votes:9=yes" in doubt["text"]
        assert not StandingMember.objects.exists()
        with pytest.raises(CommandError):
            self.run(path, capsys)
        assert not StandingMember.objects.exists()
        capsys.readouterr()
        self.run(path, capsys, "--answer", "votes:9=no")
        assert StandingMember.objects.filter(votes=True).count() == 3
