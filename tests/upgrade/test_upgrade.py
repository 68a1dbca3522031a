"""What a release has stored opens whole in today's version, and the office goes on working in it."""

import json

import pytest

from tests.once import ROOT
from tests.upgrade.digests import digest, digests_of_migrations, texts_of_migrations
from tests.upgrade.rows import losses
from tests.upgrade.running import DATABASES, installation, run, unpack
from tests.upgrade.stored import FIRST, FOLDERS, RELEASES

pytestmark = [pytest.mark.sweep, pytest.mark.first]
NAMES = sorted(FOLDERS.keys() - {FIRST})
LATEST = [*FOLDERS][-1]
STORED = [
    pytest.param(name, folder, marks=[pytest.mark.gate] * ((name, folder) == (LATEST, FOLDERS[LATEST][0])))
    for name in NAMES
    for folder in FOLDERS[name]
]


@pytest.mark.parametrize("database", DATABASES)
@pytest.mark.parametrize(("release", "folder"), STORED)
def test_the_office_goes_on_after_an_upgrade(release, folder, server, tmp_path):
    unpack(release, folder, tmp_path)
    run(installation(tmp_path, server), "tests.upgrade.office", folder)


@pytest.mark.parametrize("database", DATABASES)
@pytest.mark.parametrize("folder", FOLDERS[FIRST])
def test_data_of_the_first_release_is_taken_over_or_left_alone(folder, server, tmp_path):
    unpack(FIRST, folder, tmp_path)
    run(installation(tmp_path, server), "tests.upgrade.first_office", folder)


@pytest.mark.parametrize("database", DATABASES)
@pytest.mark.parametrize("release", NAMES)
def test_a_backup_that_a_release_wrote_is_restored(release, database, server, tmp_path):
    run(installation(tmp_path, server), "tests.upgrade.restoring", RELEASES / release, database)


@pytest.mark.gate
@pytest.mark.parametrize("recorded", sorted(RELEASES.glob("*/migrations.json")), ids=lambda file: file.parent.name)
def test_released_migrations_stay_as_they_are(recorded):
    released, today = json.loads(recorded.read_text()), digests_of_migrations(ROOT)
    assert released
    touched = [name for name in released if today.get(name) != released[name]]
    assert not touched, "Offices have applied these. Put them back, and add a new migration."


@pytest.mark.parametrize(
    ("released", "changed"), [("import title_of", "import first_words"), ("title=masked", "text=masked")]
)
def test_a_change_of_more_than_a_module_path_is_noticed(released, changed):
    name = "station.0005_titles_without_numbers"
    text = texts_of_migrations(ROOT)[name]
    assert digest(name, text.replace(released, changed)) != digest(name, text)


def test_a_lost_value_is_noticed_and_an_added_one_is_not():
    before = {"t": [{"id": 1, "name": "甲"}, {"id": 2, "name": "乙"}]}

    def lost(rows, **changed):
        return " ".join(losses(before, {"t": rows}, changed))

    assert not lost([{"id": n, "name": name, "new": None} for n, name in enumerate("丙甲乙")])
    assert "all 2 rows are gone" in lost([])
    assert "1 rows are changed or gone" in lost(before["t"][:1])
    assert "2 rows are changed or gone" in lost([{"id": 1, "name": "乙"}, {"id": 2, "name": "甲"}])
    assert "columns are gone: name" in lost([{"id": 1}, {"id": 2}])
    assert not lost([{"id": 1}, {"id": 2}], **{"t.name": "a reason"})
