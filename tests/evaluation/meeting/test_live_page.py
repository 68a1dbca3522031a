from importlib import import_module
from typing import Any

import pytest

from tests.evaluation.meeting.hall import Hall
from tests.people import People, sign_in


@pytest.mark.parametrize(
    ("address", "views", "reader"), [("/wall/{}/", "wall", "_meeting"), ("/meetings/{}/run/", "common", "meeting_of")]
)
def test_a_page_learns_of_a_step_that_was_done_while_it_was_made(
    people: People, monkeypatch: pytest.MonkeyPatch, address: str, views: str, reader: str
) -> None:
    hall = Hall.make(people, "county", 7).prepare().call().arrive()
    browser, path = sign_in(people.insider), address.format(hall.meeting.code)
    module = import_module(f"evaluation.meeting.views.{views}")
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
