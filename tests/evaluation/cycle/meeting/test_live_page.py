from importlib import import_module
from types import SimpleNamespace
from typing import Any

import pytest

from evaluation.cycle.meeting.actions.vote_steps import open_vote
from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People, sign_in

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("address", "views", "reader"), [("/wall/{}/", "wall", "_meeting"), ("/meetings/{}/run/", "common", "meeting_of")]
)
def test_a_page_learns_of_a_step_that_was_done_while_it_was_made(
    people: People, monkeypatch: pytest.MonkeyPatch, address: str, views: str, reader: str
) -> None:
    hall = Hall.make(people, "county", 7).prepare().call().arrive()
    browser, path = sign_in(people.insider), address.format(hall.meeting.code)
    module = import_module(f"evaluation.cycle.meeting.views.{views}")
    read = getattr(module, reader)

    def overtaken(*args: Any) -> Any:
        meeting = read(*args)
        monkeypatch.undo()
        hall.do("sign_in")
        return meeting

    monkeypatch.setattr(module, reader, overtaken)
    stale, fresh = (browser.get(path).context["version"] for _ in range(2))
    assert stale != fresh
    assert browser.get(f"{path}now/", {"version": fresh}).status_code == 204


@pytest.mark.parametrize(("part", "views"), [("", "sheet"), ("now/", "running")])
def test_the_run_sheet_learns_of_a_ballot_that_was_cast_while_it_was_made(
    people: People, monkeypatch: pytest.MonkeyPatch, part: str, views: str
) -> None:
    hall = Hall.make(people, "county", 7).prepare().call().arrive().do("sign_in", "quorum")
    hall.enrol().do("scrutineers", "box").speak_on().hand_out().do("slips")
    open_vote(meeting=hall.meeting, first=hall.keys[0], second=hall.keys[1], by=hall.by)
    browser, path = sign_in(people.insider), f"/meetings/{hall.meeting.code}/run/{part}"
    module = import_module(f"evaluation.cycle.meeting.views.{views}")
    sheet = module.sheet_of(hall.meeting)

    def overtaken(_meeting: object) -> Any:
        monkeypatch.undo()
        hall.cast("00")
        return sheet

    monkeypatch.setattr(module, "sheet_of", overtaken)
    shown = {"step": sheet.now.step.key, "waits": sheet.now.waits}
    stale, fresh = (browser.get(path, shown).context["version"] for _ in range(2))
    assert stale != fresh


def test_an_open_run_sheet_learns_that_the_disk_is_full(people: People, monkeypatch: pytest.MonkeyPatch) -> None:
    hall = Hall.make(people, "county", 7).prepare().call().arrive()
    browser, path = sign_in(people.insider), f"/meetings/{hall.meeting.code}/run/"
    monkeypatch.setattr("shutil.disk_usage", lambda _path: SimpleNamespace(free=2**40))
    page = browser.get(path)
    monkeypatch.setattr("shutil.disk_usage", lambda _path: SimpleNamespace(free=0))
    now = page.context["sheet"].now
    news = browser.get(f"{path}now/", {"version": page.context["version"], "step": now.step.key, "waits": now.waits})
    assert ("磁盘已满" in page.text, "磁盘已满" in news.text) == (False, True)
