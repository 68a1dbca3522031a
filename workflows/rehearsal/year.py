"""One whole year, from the founding of a made-up office to the report upward."""

from collections.abc import Collection
from datetime import date, timedelta
from pathlib import Path
from random import Random

from evaluation.cycle.archive.queries import supplements_of
from workflows.rehearsal import commending, departments, meeting_day, paper_work
from workflows.rehearsal.clock import Clock, made_up_time
from workflows.rehearsal.mishaps import Mishap, Mishaps
from workflows.rehearsal.play import OnProgress, play
from workflows.rehearsal.world import OFFICES, Office, World, bring_in, create_world, draw_up

BEGINS = {"county": (8, 1), "town": (11, 2), departments.SCHEME: (4, 20)}
PLAYERS = (meeting_day, paper_work, commending)  # importing them registers who answers what
Tables = tuple[bytes | None, bytes | None]
NONE: Tables = (None, None)


def begin(
    office: Office,
    clock: Clock,
    chance: Random,
    out: Path,
    password: str,
    tables: Tables = NONE,
    *,
    mishaps: Mishaps | None = None,
) -> World:
    """Create the office, take its tables over and put its plan under way. The clock stands at the year's beginning."""
    world = create_world(office, clock, chance, out, password)
    world.mishaps = mishaps or Mishaps()
    bring_in(world, *tables)
    if office.scheme == departments.SCHEME:
        departments.draw_up(world)
    else:
        draw_up(world, (clock.today - office.shift).year)
    return world


def play_year(
    scheme: str,
    *,
    year: int,
    seed: int,
    out: Path,
    tables: Tables,
    password: str,
    on_progress: OnProgress,
    mishaps: Collection[Mishap] = (),
) -> World:
    """Play everything and write what the year leaves to `out`. Raises TooFewDeputies, TooFewVoters."""
    chance = Random(seed)  # noqa: S311 - people, choices and the clock; never a secret
    with made_up_time(date(year, *BEGINS[scheme]), chance) as clock:
        world = begin(OFFICES[scheme], clock, chance, out, password, tables, mishaps=Mishaps.seeded(mishaps, seed))
        play(world, on_progress)
        if Mishap.RECTIFICATION_NEXT_YEAR in mishaps:
            clock.go_to(clock.today + timedelta(days=1))  # a background job files the supplement
        write_out(world)
    return world


def write_out(world: World) -> None:
    """The last sealed making of every paper under its own name, the sealed bundle with its supplements, the mishaps."""
    papers = world.out / "papers"
    papers.mkdir(exist_ok=True)
    last = {(paper.kind, paper.file_name): paper for paper in world.plan.papers.filter(pending=False).order_by("pk")}
    for number, paper in enumerate(last.values(), 1):
        with paper.file.open() as file:
            (papers / f"{number:03} {paper.file_name}").write_bytes(file.read())
    for bundle in world.plan.bundles.all():
        with bundle.file.open() as sealed:
            (world.out / f"archive-{world.plan.year}.zip").write_bytes(sealed.read())
    for supplement in supplements_of(world.plan):
        with supplement.file.open() as sealed:
            (world.out / f"supplement-{world.plan.year}-{supplement.number}.zip").write_bytes(sealed.read())
    if world.mishaps.keys:
        (world.out / "mishaps.json").write_text(world.mishaps.as_json(), encoding="utf-8")
