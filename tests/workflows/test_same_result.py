"""A whole year under awkward rules: whatever shows a result shows what follows from the ballots by the rule."""

import csv
import io
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from random import Random
from typing import Any
from zipfile import ZipFile

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.outcome import outcomes_of
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.archive.agreement import contradictions_in
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD, sign_in
from voting.count.rules import count, result_facts
from workflows.rehearsal import ballots, meeting_day
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import begin, write_out

SCALE = ["优秀", "称职", "基本称职", "不称职", "差"]
STEPS = [{"grade": name, "counts": SCALE[: n + 1], "op": ">", "share": "1/2"} for n, name in enumerate(SCALE[:-1])]
RULES = {
    "scale": SCALE,
    "grading": {"base": "valid", "steps": STEPS, "otherwise": SCALE[-1]},
    "blank_is": "invalid",
    "void_scope": "row",
}
TOTALS = ("due", "present", "issued", "returned", "valid", "invalid")


@dataclass(frozen=True)
class Line:
    """One deputy's result, counted afresh from the published book."""

    name: str
    grades: list[int]
    percent: list[str]
    invalid: int
    grade: str

    def joined(self, between: str) -> str:
        return between.join(f"{n}票{p}%" for n, p in zip(self.grades, self.percent, strict=True))


@dataclass(frozen=True)
class Told:
    """The year's one vote: its lines, the totals that were signed, and where the year left its papers."""

    meeting: Meeting
    lines: list[Line]
    totals: list[int]
    browser: Client
    out: Path
    hall: dict[str, str]  # what stood on a page when a step of the meeting was next

    def page(self, name: str, code: str) -> str:
        return page(self.browser, name, code)

    def table(self, name: str, code: str) -> list[tuple[Any, ...]]:
        book = load_workbook(io.BytesIO(self.browser.get(reverse(name, args=[code]), {"format": "xlsx"}).content))
        return list(book.worksheets[0].iter_rows(values_only=True))

    def paper(self, name: str) -> str:
        (file,) = (self.out / "papers").glob(f"*{name}*.docx")
        return squeezed("\n".join(lines_of(file.read_bytes())))


def page(browser: Client, name: str, code: str) -> str:
    return squeezed(re.sub(r"<[^>]+>", " ", browser.get(reverse(name, args=[code])).content.decode()))


def squeezed(text: str) -> str:
    return re.sub(r"[ \t\r\n\u3000]+", "", text)


@pytest.fixture
def hall(monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    """Look at the run sheet when the count is to be certified, and at the wall after the announcement."""
    seen: dict[str, str] = {}
    looked_at = {"certify": "run_sheet", "leadership": "wall"}

    def open_step_seen(meeting: Meeting) -> RunSheetStep | None:
        step = open_step(meeting)
        if step is not None and step.kind in looked_at:
            User.objects.update(must_change_password=False, password_changed_at=timezone.now())
            organiser = Membership.objects.get(congress=meeting.plan.congress, role=Role.ORGANISER)
            name = looked_at[step.kind]
            seen.setdefault(name, page(sign_in(organiser), name, meeting.code))
        return step

    monkeypatch.setattr(meeting_day, "open_step", open_step_seen)
    return seen


@pytest.fixture
def told(
    transactional_db: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, hall: dict[str, str]
) -> Iterator[Told]:
    """Many leave a line blank, so that the valid lines of each deputy are others than the valid ballots."""
    monkeypatch.setattr(ballots, "LIKELY", (0.38, 0.2, 0.1))
    chance = Random(7)  # noqa: S311 - made-up people and ballots
    with made_up_time(date(2026, 8, 1), chance) as clock:
        world = begin(replace(OFFICES["county"], rules=RULES), clock, chance, tmp_path, PASSWORD)
        play(world)
        write_out(world)
        now = clock.now
    meeting = Meeting.objects.get()
    book, sheet = (json.loads(next(tmp_path.glob(f"{kind}-*.json")).read_bytes()) for kind in ("ballot-book", "totals"))
    with time_machine.travel(now, tick=True):
        yield Told(
            meeting=meeting,
            lines=[line_of(book, question) for question in book["questions"]],
            totals=[sheet["due"], sheet["present"], *(sheet["total"][name] for name in TOTALS[2:])],
            browser=sign_in(world.organiser),
            out=tmp_path,
            hall=hall,
        )


def line_of(book: dict[str, Any], question: dict[str, Any]) -> Line:
    found = result_facts(book, 0, count((grade for _tracker, grade in question["ballots"]), len(SCALE)))
    return Line(question["title"], found["grades"], found["percent"], found["invalid"], found["grade"])


@pytest.mark.slow
def test_every_page_paper_and_file_shows_the_same_result(told: Told) -> None:
    assert len({sum(line.grades) for line in told.lines}) > 1, "each deputy has a base of their own"
    assert any(line.invalid > told.totals[-1] for line in told.lines)
    pages(told)
    wall(told)
    tables(told)
    papers(told)
    assert contradictions_in(told.meeting.plan) == {}


def pages(told: Told) -> None:
    sheet, figures = told.page("results", told.meeting.code), told.page("reconciliation", told.meeting.poll_code)
    _due, _present, *ballots_counted = told.totals
    assert "合计" + "".join(map(str, ballots_counted)) in figures
    for line, shown in zip(told.lines, outcomes_of(told.meeting), strict=True):
        cells = "".join(f"{n}{p}%" for n, p in zip(line.grades, line.percent, strict=True))
        assert f"{line.name}{cells}0{line.invalid}{line.grade}" in sheet
        on_the_wall = (shown.name, list(shown.counts.values()), shown.abstained, shown.invalid, shown.grade)
        assert on_the_wall == (line.name, line.grades, 0, line.invalid, line.grade)
        assert f"{line.name}{''.join(map(str, line.grades))}0{line.invalid}" in told.hall["run_sheet"]
        result = Result.objects.get(assessment__mandate__deputy__name=line.name)
        own = told.page("result", result.assessment.code)
        assert "".join(f"{g}{n}{p}%" for g, n, p in zip(SCALE, line.grades, line.percent, strict=True)) in own


def wall(told: Told) -> None:
    """The first screen, as the hall reads it."""
    shown = [line for line in told.lines if line.name in told.hall["wall"]]
    assert len(shown) > 1
    for line in shown:
        counts = "".join(map(str, line.grades))
        assert f"{line.name}{counts}0{line.invalid}{line.grade}" in told.hall["wall"]


def tables(told: Told) -> None:
    """The Excel exports, and the table and the files in the archive."""
    with ZipFile(next(told.out.glob("archive-*.zip"))) as archive:
        names = {Path(name).name: name for name in archive.namelist()}
        rows = list(csv.reader(io.StringIO(archive.read(names["测评结果.csv"]).decode("utf-8-sig"))))[1:]
        for file in told.out.glob("*.json"):
            assert archive.read(names[file.name]) == file.read_bytes()
    sheet = told.table("results", told.meeting.code)
    for line, kept, row in zip(told.lines, rows, sheet[-len(told.lines) :], strict=True):
        assert kept[:-1] == [line.name, *map(str, [*line.grades, 0, line.invalid, *told.totals]), line.grade]
        shares = [cell for pair in zip(line.grades, map(float, line.percent), strict=True) for cell in pair]
        assert list(row[1:-1]) == [line.name, *shares, 0, line.invalid, *told.totals, line.grade]


def papers(told: Told) -> None:
    signed, tally, script = map(told.paper, ("测评结果报告单", "计票统计表", "主持词"))
    upward = told.paper("述职评议工作报告")
    _due, present, issued, returned, valid, invalid = told.totals
    assert "|".join(map(str, told.totals)) in signed
    assert f"合计|{issued}|{returned}|{valid}|{invalid}" in tally
    assert f"到会{present}人。" in upward
    assert f"发出测评票{issued}张，收回{returned}张，其中有效票{valid}张" in upward
    assert f"共发出测评票{issued}张，收回{returned}张" in script
    for line in told.lines:
        assert f"{line.name}|{line.joined('|')}|0|{line.invalid}|{line.grade}" in signed
        assert f"{line.name}|{line.joined('|')}|0|{line.invalid}|{returned}" in tally
        assert f"{'|'.join(map(str, line.grades))}|0|{line.invalid}|{line.grade}" in upward
        counts = "、".join(f"“{g}”{n}票" for g, n in zip(SCALE, line.grades, strict=True))
        words = f"{counts}、无效{line.invalid}票，测评结果为“{line.grade}”"
        assert f"{line.name}代表：{words}" in script
        given = re.sub("“[^”]+”0票、", "", words)  # a letter names only the grades that somebody gave
        assert given in told.paper(f"反馈意见书（{line.name}")
