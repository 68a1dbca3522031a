"""Whatever habits an office has, the people of its roster are read as they are, and printed so for machines."""

from dataclasses import asdict

import pytest

from evaluation.base.roster.comparing.preview import preview_of
from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.roster.presenters.preview_data import preview_data
from tests.evaluation.base.roster.awful import Truth, awful
from tests.evaluation.base.roster.awful_meeting import awful_meeting
from tests.people import People

pytestmark = pytest.mark.slow
SHAPES = 240


@pytest.mark.parametrize("part", range(4))
def test_people_are_read_whatever_the_shape_of_the_table(people: People, part: int) -> None:
    wrong = []
    for seed in range(part, SHAPES, 4):
        data, truth = awful(seed)
        printed = preview_data(preview_of(people.town, read_table(data, ReadOptions(level="town"))))
        errors = [finding for finding in printed["findings"] if finding["severity"] == "error"]
        expected = [_printed(person) for person in truth]
        if errors or printed["people"] != expected:
            pairs = zip(printed["people"], expected, strict=False)
            differing = [(read, true) for read, true in pairs if read != true]
            wrong.append((seed, errors[:1], len(printed["people"]), len(truth), differing[:1]))
    assert not wrong, f"{len(wrong)}\n" + "\n".join(map(str, wrong[:5]))


def test_who_votes_is_read_whatever_the_shape_of_the_list() -> None:
    wrong = []
    for seed in range(SHAPES):
        data, truth = awful_meeting(seed)
        read = read_table(data)
        if read.errors or [(row.name, row.votes) for row in read.attendance()] != truth:
            wrong.append(seed)
    assert not wrong


def _printed(person: Truth) -> dict[str, object]:
    return asdict(person) | {
        "votes": None,
        "reported": list(person.reported) or None,
        "ended_on": person.ended_on or None,
    }
