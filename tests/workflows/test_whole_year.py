"""A year of each scheme, played once: what must be true at any moment of it, and of its papers at the end."""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch
from zipfile import ZipFile

import pytest
import time_machine
from django.core.files.storage import default_storage
from django.core.management import call_command
from django.db import transaction
from django.test import TestCase
from django.utils import timezone
from pytest_django import DjangoDbBlocker
from viewflow.workflow.models import Task

from documents.papers import render
from evaluation.base.core.models import AuditEvent, Todo
from evaluation.base.roster.models import Membership, User
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.filing.register import count_papers, filed_papers
from evaluation.cycle.archive.models import Bundle, Paper, PrunedPapers
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.rectification.matters.queries import public_matters
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.account import accounts_of, counts_of
from evaluation.cycle.report.models import ReportVersion
from evaluation.cycle.report.start import CLOSING
from tests.evaluation.cycle.archive.agreement import contradictions_in
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD, sign_in
from tests.todos import refresh_all
from voting.book import is_frozen
from voting.box.contents import make_zero_report
from voting.models import Credential, Poll, PollEvent
from voting.models.ballot import SignedBook
from voting.queries.figures import printings, turnout
from voting.queries.results import tally
from workflows.jobs.runners.pruning import delete_what_is_over
from workflows.overview.inbox import lines, todos_of
from workflows.overview.stage_progress import progress_of
from workflows.rehearsal import names, problems
from workflows.rehearsal.texts import SPOKEN
from workflows.rehearsal.year import NONE, play_year

# test_every_page.py plays a year on the second database
pytestmark = [pytest.mark.django_db, pytest.mark.first]


@dataclass
class Watching:
    """Looks around after each to-do: is the table of to-dos what the rows say, and can whoever is asked do it?"""

    moments: int = 0
    differences: list[str] = field(default_factory=list)
    closed: list[str] = field(default_factory=list)
    seen: set[str] = field(default_factory=set)

    def __call__(self, step: str, _done: int, _waiting: int) -> None:
        self.moments += 1
        if refresh_all(Assessment) or refresh_all(Plan):
            self.differences.append(step)
        if not (new := lines(Todo.objects.exclude(key__in=self.seen))):
            return
        User.objects.update(must_change_password=False, password_changed_at=timezone.now())
        everybody = Membership.objects.filter(ended_at=None).select_related("user")
        own = {who: set(todos_of(who).values_list("pk", flat=True)) for who in everybody}
        for line in new:
            self.seen.add(line.todo.key)
            asked = [who for who in own if line.todo.pk in own[who]]
            if not asked and not line.todo.deputy_id:  # a deputy may have no account yet
                self.closed.append(f"{line.todo}: nobody is asked")
            self.closed += (f"{line.todo} {who.role}" for who in asked if sign_in(who).get(line.url).status_code >= 400)


@dataclass(frozen=True)
class Played:
    scheme: str
    out: Path
    plan: Plan
    watched: Watching
    before: object = None  # what the same seed gave the first time


@pytest.fixture(scope="module", params=["town", pytest.param("county", marks=pytest.mark.slow)])
def year(
    request: pytest.FixtureRequest,
    django_db_setup: None,
    django_db_blocker: DjangoDbBlocker,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[Played]:
    """The tests only read it. One group of the town has no voters."""
    scheme, watched, before = request.param, Watching(), None
    chance = Random(1)  # noqa: S311 - made-up people
    voters = names.town_voters(chance, 2026).decode("utf-8-sig").splitlines()
    of_two = "\r\n".join(line for line in voters if names.GROUPS[2] not in line).encode()
    facts: dict[str, Any] = {"year": 2026, "seed": 5, "password": PASSWORD}
    facts["tables"] = NONE if scheme == "county" else (None, of_two)
    with django_db_blocker.unblock():
        if scheme == "county":
            first = tmp_path_factory.mktemp("first")
            play_year(scheme, out=first, on_progress=lambda _step, _done, _waiting: None, **facts)
            before = left_in(first)
            call_command("flush", interactive=False, verbosity=0)
        out = tmp_path_factory.mktemp(scheme)
        play_year(scheme, out=out, on_progress=watched, **facts)
        yield Played(scheme, out, Plan.objects.get(), watched, before)
        call_command("flush", interactive=False, verbosity=0)


def left_in(out: Path) -> tuple[list[Any], dict[str, str]]:
    """The grades of every question, and the words of every paper but for digests and trackers, drawn afresh."""
    sheets = sorted((json.loads(sheet.read_bytes()) for sheet in out.glob("totals-*.json")), key=lambda it: it["title"])
    words = {}
    for paper in (out / "papers").glob("*.docx"):
        with ZipFile(paper) as kept:
            text = re.sub(r"<[^>]+>", " ", kept.read("word/document.xml").decode())
        words[paper.name] = re.sub(r"[0-9a-f]{64}", "", text)
    return [[(q["title"], q["grades"]) for q in sheet["questions"]] for sheet in sheets], words


def test_the_year_comes_to_its_end(year: Played) -> None:
    totals, papers = left_in(year.out)
    assert year.plan.state == PlanState.FINISHED
    public = public_matters([year.plan.pk])
    outlasting = ["matters.follow" for matter in public.matters if not matter.is_done]
    outlasting += ["matters.hand_over"] * bool(public.loose)
    assert sorted(Todo.objects.values_list("kind", flat=True)) == outlasting
    assert Bundle.objects.get(plan=year.plan).size > 0
    assert any("实施方案" in name for name in papers)
    assert any("述职报告汇编" in name for name in papers)
    assert not any("点评提纲" in name for name in papers)  # a working paper, which the archive does not take
    assert sum("述职报告（" in name for name in papers) == taking_part(year.plan).count()
    assert len(list(year.out.glob("ballot-book-*.json"))) == len(totals)
    if year.scheme == "county":
        assert (totals, papers) == year.before, "the same seed gives the same year"
        assert [len(questions) for questions in totals] == [12]
        sheet = json.loads(next(year.out.glob("totals-*.json")).read_bytes())
        assert [channel["returned"] for channel in sheet["channels"] if channel["name"] == "paper"] == [5]
    else:  # a meeting for each group that has voters; the third is left off with that reason
        assert len(totals) == 2
        assert year.plan.left_off
        assert names.GROUPS[2] in year.plan.left_off_reason


def test_written_anew_at_any_moment_the_to_dos_say_the_same(year: Played) -> None:
    assert year.watched.moments > 40
    assert year.watched.differences == []


def test_whoever_is_asked_finds_the_page_open(year: Played) -> None:
    assert year.watched.closed == []


def test_papers_agree_in_every_figure(year: Played) -> None:
    """People, ballots, votes, percentages, problems, dates. A third scheme: test_same_result.py."""
    assert contradictions_in(year.plan) == {}


def test_five_problems_go_to_their_end_and_the_report_upward_accounts_for_them(year: Played) -> None:
    upward, counts = texts_of(year.plan)["upward"], counts_of(accounts_of(year.plan.assessments.all()).values())
    if year.scheme == "county":  # it has no rectification
        assert counts.undecided == counts.raised
        (ticked,) = (spoken for spoken in SPOKEN if spoken.text.rstrip("。") in upward)
        assert f"主要意见是：{ticked.text}" in upward
        return
    followed = Item.objects.filter(problem__in=problems.FIVE.values())
    about = followed[0].assessment
    assert Counter(about.opinions.values_list("state", flat=True)) == {"kept": 38, "referred": 1, "set_aside": 1}
    assert any(CLOSING in version.text for version in ReportVersion.objects.all())
    assert [item.state for item in followed] == ["closed"] * 4
    assert [item.problem for item in followed if item.is_disputed] == [problems.DISPUTED]
    by_office = AuditEvent.objects.filter(action="rectification.add_item", role="organiser").values("target_id")
    assert [item.problem for item in followed.filter(pk__in=by_office)] == [problems.LEFT_OUT]
    assert (counts.undecided, counts.still_open, counts.raised) == (0, 0, counts.solved + 2)
    assert f"共梳理问题{counts.raised}项，已办结{counts.solved}项，销号后群众有异议1项" in upward
    assert "未列入" in upward
    assert [problems.NOT_TAKEN_UP in upward, problems.WHY_NOT in upward] == [False, False]


@pytest.mark.slow
def test_papers_say_the_same_whenever_they_are_printed(year: Played) -> None:
    first = texts_of(year.plan)
    with time_machine.travel("2031-05-04T10:00:00+08:00"):
        later = texts_of(year.plan)
    assert [key for key in first if first[key] != later[key]] == []
    assert "2031年" not in "".join(later.values())
    told = [text for key, text in first.items() if key.startswith("feedback_letter")]
    named = any(words in text for text in told for words in ("提出的问题和建议", "对您履职的意见"))
    assert named == any(words in first["upward"] for words in ("主要问题", "主要意见", "对代表履职的意见")), (
        "the report upward knows what the letters say"
    )


@pytest.fixture
def months_later(year: Played) -> Iterator[Plan]:
    with transaction.atomic(), time_machine.travel(year.plan.upward_report.at + timedelta(days=220), tick=False):
        yield year.plan
        transaction.set_rollback(True)


@pytest.mark.slow
def test_pruning_changes_no_figure_no_paper_and_no_byte_of_the_archive(months_later: Plan) -> None:
    plan, models = months_later, (Paper, Credential, PollEvent)

    readers: list[Callable[[Poll], object]] = [turnout, tally, printings, is_frozen, make_zero_report]

    def everything() -> tuple[object, ...]:
        votes = [read(poll) for poll in Poll.objects.order_by("pk") for read in readers]
        shown = count_papers([plan]), texts_of(plan), progress_of(Plan.objects.get(pk=plan.pk), plan.published_by)
        return votes, shown, [(entry.name, b"".join(entry.content())) for entry in bundle_entries(plan)]

    before, rows = everything(), {model: model.objects.count() for model in models}
    tasks = Task.objects.count()
    for _night in range(2):  # the second one finds the papers that were needed again
        delete_what_is_over()
        assert [model for model in models if model.objects.count() == rows[model]] == []
        assert {row.text_in_row for model in (ReportVersion, SignedBook) for row in model.objects.all()} == {""}
        assert everything() == before

    call_command("loaddata", *(poll.pruned_rows.path for poll in Poll.objects.all()), verbosity=0)
    assert [model for model in models if model.objects.count() != rows[model]] == []
    assert Task.objects.count() < tasks or plan.meetings.count() == 1  # one round leaves nothing to thin out


def test_pruned_papers_come_back_although_their_numbers_are_taken(months_later: Plan) -> None:
    """After a move to another database, numbering goes on from the highest row that is left."""
    papers = filed_papers(months_later)
    delete_what_is_over()
    other = next(paper for paper in papers if paper.kind == "duty_report")
    other.plan = other.assessment = None
    other.save(force_insert=True)
    assert sorted(paper.sha256 for paper in filed_papers(months_later)) == sorted(paper.sha256 for paper in papers)
    obsolete = PrunedPapers.objects.get().file.path
    with TestCase.captureOnCommitCallbacks(execute=True):
        delete_what_is_over()
    assert [Path(path).exists() for path in (obsolete, PrunedPapers.objects.get().file.path)] == [False, True]


def test_a_year_stays_in_the_database_for_six_months_and_while_the_disk_is_full(months_later: Plan) -> None:
    before = Paper.objects.count(), Credential.objects.count()
    with time_machine.travel(months_later.upward_report.at + timedelta(days=180)):
        delete_what_is_over()
    with patch.object(default_storage, "save", side_effect=OSError("full")), pytest.raises(OSError, match="full"):
        delete_what_is_over()
    assert (Paper.objects.count(), Credential.objects.count()) == before
    assert all(version.text_in_row for version in ReportVersion.objects.all())


def texts_of(plan: Plan) -> dict[str, str]:
    return {entry.key: "\n".join(lines_of(render(entry.facts()))) for entry in entries(plan)}
