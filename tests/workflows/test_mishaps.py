"""Years with mishaps, led with one clerk's account: papers and home pages say what happened, and nothing gets stuck.

`MISHAP_SEEDS=20-40` plays other years; each seed draws its scheme and its mishaps.
"""

import json
import os
import re
from dataclasses import dataclass, field
from datetime import date
from random import Random
from zipfile import ZipFile

import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape, strip_tags

from documents.bundle.verify import verify, verify_supplement
from documents.statements.count import day_words
from evaluation.base.core.models import Todo
from evaluation.base.core.recording import recording, recordings_of
from evaluation.base.roster.models import User
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.rectification.matters.todos import FOLLOW, HAND_OVER
from evaluation.cycle.rectification.models import Decision
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD, sign_in
from tests.todos import refresh_all
from voting.verify import verify as verify_book
from workflows.flows.desk_pages import COUNT, PACK
from workflows.overview.desk import Desk, meeting_url
from workflows.overview.inbox import lines, todos_of
from workflows.rehearsal import incidents, names, paper_work, texts, year
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.mishaps import Mishap, Mishaps, TooFewDeputies, TooFewVoters, parse_mishaps
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES, World

FIRST, _, LAST = os.environ.get("MISHAP_SEEDS", "10-11").partition("-")
SEEDS = range(int(FIRST), int(LAST or FIRST) + 1)
YEARS = [pytest.param("county", 0, frozenset(Mishap), id="county-all")]
for seed in SEEDS:
    chance = Random(seed)  # noqa: S311 - which mishaps
    scheme, keys = ("county", "town")[seed % 2], frozenset(chance.sample(list(Mishap), chance.randint(4, 7)))
    YEARS.append(pytest.param(scheme, seed, keys, id=f"{scheme}-{seed}-{'+'.join(sorted(keys))}"))


@pytest.fixture(autouse=True)
def small_office(monkeypatch):
    sizes = {"GROUPS": names.GROUPS[:2], "DEPUTIES_A_GROUP": 4, "VOTERS_A_GROUP": 12}
    for name, size in (sizes | {"COUNTY_DEPUTIES": 6, "MEMBERS": 12, "GUESTS": 1}).items():
        monkeypatch.setattr(names, name, size)


@pytest.fixture
def one_account(monkeypatch):
    """Nobody but the clerk acts: what a deputy or a reviewer does is recorded, or done by the office in their place."""
    monkeypatch.setattr(World, "as_deputy", lambda world, _about: world.organiser)
    monkeypatch.setattr(World, "as_reviewer", lambda world, _about: world.organiser)
    for name, action in list(vars(paper_work).items()):
        transition = getattr(action, "transition", None)
        if transition and transition.recorded:

            def recorded(*, by, action=action, **given):
                return action(by=recording(by, on=timezone.localdate()), **given)

            monkeypatch.setattr(paper_work, name, recorded)


@dataclass
class Clerk:
    """Looks at the home page after every step."""

    world: World
    opened: set[str] = field(default_factory=set)
    last_step: str = ""

    def __call__(self, step, *_progress):
        world, happened = self.world, self.world.mishaps.happened
        waiting = lines(Todo.objects.all())
        assert waiting or Plan.objects.get().state == PlanState.FINISHED, f"no next step after {step}"
        if step != self.last_step:
            assert not refresh_all(Assessment), step
            assert not refresh_all(Plan), step
        self.last_step = step
        User.objects.update(must_change_password=False, password_changed_at=timezone.now())
        world.organiser.user.refresh_from_db()
        browser = sign_in(world.organiser)
        answer = browser.get(reverse("my_todos"))
        assert answer.status_code == 200
        home = answer.content.decode()
        own = lines(todos_of(world.organiser))
        hidden = [line.todo.kind for line in own if not any(f'"{escape(url)}"' in home for url in self.pages_of(line))]
        assert not hidden, f"the home page hides a step after {step}"
        assert own or not waiting or any(line.about in home for line in waiting), f"nothing awaited after {step}"
        for line in waiting:
            if line.todo.kind not in self.opened:
                self.opened.add(line.todo.kind)
                assert browser.get(line.url, follow=True).status_code == 200, line.todo.kind
        if resigned := happened.get(Mishap.RESIGNED):
            assert resigned["person"] not in [line.about for line in waiting], step
        if corrected := happened.get(Mishap.NAME_CORRECTED):
            assert corrected["was"] not in strip_tags(home), step
        if Mishap.LATE_START in happened and Mishap.PAPER_REPORT not in world.mishaps:
            assert not [line.title for line in waiting if line.todo.kind.startswith(("report.", "cycle.opinions"))]
        assert not [line.title for line in waiting if line.late and line.todo.kind.startswith("report.")], step

    def pages_of(self, line):
        """Where a to-do is done: on its stage's sheet, if there is one. A meeting also goes on from its own page."""
        plan = self.world.plan
        page = Desk(plan, self.world.organiser, []).page_of(line.todo.kind)
        meetings = plan.meetings.all() if page in (PACK, COUNT) else ()
        return [page.url(plan) if page else line.url, *map(meeting_url, meetings)]


class Output:
    """The folder as somebody who checks it reads it."""

    def __init__(self, out):
        self.out = out
        self.rows = json.loads((out / "mishaps.json").read_text(encoding="utf-8"))
        self.person = {row["mishap"]: row["person"] for row in self.rows}
        self.papers = {path.name[4:]: "\n".join(lines_of(path.read_bytes())) for path in out.glob("papers/*.docx")}
        with ZipFile(out / "archive-2026.zip") as bundle:
            self.bundle = {name: bundle.read(name) for name in bundle.namelist()}

    def text(self, *titles):
        return "\n".join(text for name, text in self.papers.items() if name.startswith(titles))

    def filed(self, *words):
        return [data for name, data in self.bundle.items() if all(word in name for word in words)]


def late_start(output, _world):
    assert "另见书面材料" not in output.text("述职评议工作报告")
    assert not output.text("动员通知", "印发通知")
    if Mishap.PAPER_REPORT not in output.person:
        assert not output.text("述职报告", "征求意见", "走访记录")
        assert "审核了" not in output.text("述职评议工作报告")


def paper_report(output, _world):
    name = output.person[Mishap.PAPER_REPORT]
    assert not output.text(f"述职报告（{name}）"), "no text is invented"
    assert output.filed("述职报告扫描件", name) == [incidents.scan("").data]


def resigned(output, _world):
    name = output.person[Mishap.RESIGNED]
    at_meeting = ("民主测评票", "会议", "主持词", "签到册", "零票证明", "计票统计表", "测评结果")
    assert name not in output.text(*at_meeting)
    assert not [book for book in output.out.glob("ballot-book-*") if name in str(json.loads(book.read_bytes()))]
    assert f"{name}（{incidents.RESIGNATION}）" in output.text("述职评议工作报告")
    assert "缓期" not in output.text("")


def written(output, _world):
    name = output.person[Mishap.WRITTEN]
    in_product = not Assessment.objects.get(mandate__deputy__name=name).result.tally_id
    assert name in output.text("民主测评票" if in_product else "测评结果报告单")
    assert f"请{name}代表述职" not in output.text("主持词")
    said = [
        part for part in re.split("[。\n]", output.text("会议记录", "会议纪要", "述职评议工作报告")) if name in part
    ]
    assert [part for part in said if "书面" in part]
    assert not [part for part in said if re.search("依次述职|口头|听取了|答：", part)]
    letter = output.text(f"反馈意见书（{name}）")
    assert "书面" in letter
    assert not re.search("听取了您|您在.*会上", letter)
    assert not in_product or f"{name}（述职代表，{incidents.WHY_WRITTEN}）" in output.text("会议记录"), (
        "is not among 请假N人"
    )


def moved(output, world):
    meeting = world.plan.meetings.get(place=incidents.OTHER_PLACE)
    day = day_words(timezone.localdate(meeting.starts_at))
    assert timezone.localdate(meeting.starts_at) > date(2026, 11, 22)
    for title in ("会议通知", "会议议程", "会议记录", "会议纪要"):
        text = output.text(f"{title}（{meeting.title}）")
        assert (day in text, incidents.OTHER_PLACE in text, "会议中心" in text) == (True, True, False), title


def lost_slip(output, _world):
    figures = re.findall(r"发出测评票(\d+)张，收回(\d+)张", output.text("会议记录"))
    assert 1 in [int(issued) - int(returned) for issued, returned in figures]


def tally_by_hand(output, world):
    on_paper = Mishap.LOST_SLIP not in output.person
    assert len(list(output.out.glob("ballot-book-*"))) == world.plan.meetings.count() - on_paper
    assert ("人工计票" in output.text("测评结果报告单")) == on_paper
    assert on_paper or "纸质票5张" in output.text("测评结果报告单")


def paper_objection(output, _world):
    name = output.person[Mishap.PAPER_OBJECTION]
    result = Assessment.objects.get(mandate__deputy__name=name).result
    recorded = recordings_of(result).get(action="result.raise_objection")
    assert recorded.happened_on < timezone.localdate(recorded.entered_at)
    assert f"您于{day_words(recorded.happened_on)}对" in output.text(f"异议核查答复书（{name}）")
    assert output.filed(name, ".jpg")


def final_version(output, _world):
    ((name, signed),) = [(name, text) for name, text in output.papers.items() if "定稿" in name]
    assert incidents.ADDED_SENTENCE in signed
    assert ["\n".join(lines_of(data)) for data in output.filed(name)] == [signed]
    assert not output.filed(name.replace("（定稿）", "")), "the draft is not archived in its place"


def name_corrected(output, _world):
    name = output.person[Mishap.NAME_CORRECTED]
    (was,) = [row["was"] for row in output.rows if "was" in row]
    note = f"姓名更正：{name}，原误作“{was}”"
    assert note in output.text("会议记录")
    assert name in output.text("会议记录").replace(note, "")
    as_printed = ("零票", "会议通知", "会议议程", "主持词")  # before the mistake was noticed
    misspelt = [title for title, text in output.papers.items() if was in text.replace(note, "")]
    assert [title for title in misspelt if not title.startswith(as_printed)] == []
    assert all(note in text for title, text in output.papers.items() if "民主测评票" in title and name in text)


def rectification_next_year(output, _world):
    name = output.person[Mishap.RECTIFICATION_NEXT_YEAR]
    assert re.search(rf"尚未办结\d+项：{name}\d+项（完成时限2027年3月15日）", output.text("述职评议工作报告"))
    assert not output.filed(f"整改情况报告（{name}）")
    assert "2027年3月" in output.text(f"整改情况报告（{name}）")
    (supplement,) = output.out.glob("supplement-*.zip")
    assert verify_supplement(supplement, output.out / "archive-2026.zip") == []
    with ZipFile(supplement) as added:
        assert f"08-整改/整改情况报告（{name}）.docx" in added.namelist()


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("one_account")
@pytest.mark.parametrize(("scheme", "seed", "keys"), YEARS)
def test_a_year_says_what_happened_and_always_has_a_next_step(scheme, seed, keys, tmp_path, monkeypatch):
    def watched(world, _on_progress):
        clerk = Clerk(world)
        clerk("publishing")
        play(world, clerk)

    monkeypatch.setattr(year, "play", watched)
    world = year.play_year(
        scheme, year=2026, seed=seed, out=tmp_path, tables=year.NONE, password=PASSWORD, on_progress=None, mishaps=keys
    )

    output = Output(tmp_path)
    assert (Plan.objects.get().state, asked_of_the_year()) == (PlanState.FINISHED, [])
    assert sorted(row["mishap"] for row in output.rows) == sorted(keys)
    people = list(filter(None, output.person.values()))
    assert len(set(people)) == len(people)
    assert verify(tmp_path / "archive-2026.zip") == []
    for book in tmp_path.glob("ballot-book-*.json"):
        totals = book.with_name(book.name.replace("ballot-book", "totals"))
        assert verify_book(book.read_bytes(), totals.read_bytes()) == []
    for key in sorted(keys):
        globals()[key](output, world)
    assert not re.search("评议中反映的问题|选区内", output.text("")), "findings of one's own, and places nobody entered"
    traces = {
        Mishap.RESIGNED: "资格终止",
        Mishap.WRITTEN: "以书面形式述职",
        Mishap.MOVED: incidents.OTHER_PLACE,
        Mishap.TALLY_BY_HAND: "人工计票",
        Mishap.NAME_CORRECTED: "姓名更正",
        Mishap.FINAL_VERSION: incidents.ADDED_SENTENCE,
        Mishap.RECTIFICATION_NEXT_YEAR: "尚未办结",
    }
    assert [key for key, words in traces.items() if key not in keys and words in output.text("")] == []


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_the_year_ends_though_problems_were_raised_about_the_deputy_who_resigns(tmp_path, monkeypatch):
    problems = [(text, topic, is_problem) for text, topic, is_problem in texts.OPINIONS if is_problem]
    monkeypatch.setattr(texts, "OPINIONS", problems * 2)  # up to four are drawn for a deputy
    chance = Random(1)  # noqa: S311 - made-up people
    with made_up_time(date(2026, 11, 2), chance) as clock:
        mishaps = Mishaps.seeded({Mishap.RESIGNED}, 1)
        play(year.begin(OFFICES["town"], clock, chance, tmp_path, PASSWORD, mishaps=mishaps))

    gone = Assessment.objects.get(participation=Participation.WITHDRAWN)
    assert set(Decision.objects.filter(assessment=gone).values_list("outcome", flat=True)) == {"not_taken_up"}
    assert not gone.items.exists()
    assert (Plan.objects.get().state, asked_of_the_year()) == (PlanState.FINISHED, [])


def asked_of_the_year():
    """Public matters stay open after it."""
    return list(Todo.objects.exclude(kind__in=(FOLLOW.name, HAND_OVER.name)).values_list("kind", flat=True))


def begun(tmp_path, keys, seed=1, *, play_on=False):
    chance = Random(1)  # noqa: S311 - made-up people
    with made_up_time(date(2026, 8, 1), chance) as clock:
        world = year.begin(OFFICES["county"], clock, chance, tmp_path, PASSWORD, mishaps=Mishaps.seeded(keys, seed))
        if play_on:
            play(world)
    return world


@pytest.mark.slow
@pytest.mark.django_db
def test_the_seed_decides_whom_a_mishap_meets_and_too_few_deputies_are_refused(tmp_path):
    deputies = list(begun(tmp_path, ()).plan.assessments.select_related("mandate__deputy"))
    roster = [about.mandate.deputy.name for about in deputies]

    def drawn(seed, among=deputies):
        mishaps = Mishaps.seeded(parse_mishaps("all"), seed)
        mishaps.draw(among, {None: 12}, roster)
        return mishaps.deputies

    assert drawn(1) == drawn(1) != drawn(2)
    with pytest.raises(TooFewDeputies, match=r"6.*5"):
        drawn(1, deputies[:5])


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_hall_too_small_to_lose_a_slip_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(names, "MEMBERS", 10)
    with pytest.raises(TooFewVoters, match=r"11.*10"):
        begun(tmp_path, parse_mishaps("late_start, lost_slip,tally_by_hand"), play_on=True)


@pytest.mark.parametrize("keys", ["moved,flood", "", ","])
def test_an_unknown_key_is_refused_before_the_folder_is_touched(keys, tmp_path):
    with pytest.raises(CommandError, match="late_start, paper_report"):
        call_command("rehearse", scheme="town", mishaps=keys, out=tmp_path / "out")
    assert not (tmp_path / "out").exists()
