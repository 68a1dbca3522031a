"""Damage, a kill and a wrong clock, met by the real `serve` on an office in the middle of its year."""

import os
import shutil
import signal
import sqlite3
import time
from contextlib import closing, contextmanager
from datetime import datetime, timedelta

import pytest
import requests

from tests.config.backups.test_move_data import python
from tests.config.serving.test_serve import WITHIN, Site, alive, wait_until
from tests.once import once, with_tables
from tests.people import PASSWORD
from tests.throwaway import answers, free_port
from tests.windows import clerk

pytestmark = [pytest.mark.slow, pytest.mark.first]
DAY = timedelta(days=1)
LIVED_IN = f"""
import django; django.setup()
from datetime import date, datetime
from pathlib import Path
from random import Random
import time_machine
from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.utils import timezone
from evaluation.base.roster.models import User
from workflows.jobs.run import run_due
from workflows.jobs.sweeper import sweep
from workflows.rehearsal.clock import OPENING, SHANGHAI, Clock
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import begin
with time_machine.travel(datetime.combine(date(2026, 11, 2), OPENING, SHANGHAI), tick=False) as traveller:
    chance = Random(2026)
    world = begin(OFFICES["town"], Clock(traveller, chance), chance, settings.DATA_DIR.parent, "{PASSWORD}")
    play(world, until="rectification.carry_out")
    User.objects.update(must_change_password=False, password_changed_at=timezone.now())
    default_storage.save("papers/plan.docx", ContentFile(b"a paper"))
    sweep(len)
    run_due()
    print(timezone.now().isoformat(), world.organiser.user.username)
"""
# a start writes these whatever the date
HOUSEKEEPING = {"core_job", "core_lastrun", "log_logseal", "sqlite_sequence"}


class Office:
    """A copy of the lived-in data folder. `ran_at`: when its site last ran."""

    def __init__(self, lived_in, data):
        self.data = shutil.copytree(lived_in / "data", data)
        ran_at, self.username = (lived_in / "known").read_text().split()
        self.ran_at = datetime.fromisoformat(ran_at)

    @contextmanager
    def served(self, after=timedelta(minutes=5)):
        ahead = float(os.environ["TEST_SECONDS_AHEAD"]) + (self.ran_at + after).timestamp() - time.time()
        site = Site(self.data, free_port(), TEST_SECONDS_AHEAD=str(ahead), SWEEP_SECONDS="0.5", SECRET_KEY="")
        try:
            wait_until(lambda: answers(site.port) or site.process.poll() is not None)
            yield site
        finally:
            site.process.terminate()
            site.rest()

    def ask(self, sql):
        with closing(sqlite3.connect(self.data / "db.sqlite3")) as database:
            return database.execute(sql).fetchall()

    def copies(self):
        return sorted(self.data.glob("copies/*/copy.json"))

    def wait_for_the_days_work(self):
        for _sweep in range(4):
            before = self.ask("SELECT at FROM core_lastrun WHERE name = 'sweep'")
            wait_until(lambda before=before: self.ask("SELECT at FROM core_lastrun WHERE name = 'sweep'") != before)
            wait_until(lambda: not self.ask("SELECT 1 FROM core_job WHERE state = 'claimed'"))

    def rows(self):
        """Without ids and times of day, which differ from run to run."""
        tables = {name for (name,) in self.ask("SELECT name FROM sqlite_master WHERE type = 'table'")} - HOUSEKEEPING
        rows = {}
        for table in tables:
            columns = [
                f'date("{name}")' if kind == "datetime" else f'"{name}"'
                for _position, name, kind, *_rest in self.ask(f"PRAGMA table_info({table})")
                if name not in {"id", "notice_id"}
            ]
            rows[table] = sorted(map(repr, self.ask(f"SELECT {', '.join(columns)} FROM {table}")))  # noqa: S608
        return rows

    def damage(self, how):
        file = self.data / "db.sqlite3"
        self.ask("PRAGMA wal_checkpoint(TRUNCATE)")
        pages = dict(self.ask("SELECT type, rootpage FROM sqlite_master WHERE tbl_name = 'rectification_item'"))
        page = pages["index" if how == "index" else "table"]
        if how in {"page", "index"}:
            with file.open("r+b") as content:
                content.seek((page - 1) * 4096)
                content.write(bytes(4096))
        else:
            os.truncate(file, file.stat().st_size // 2 if how == "half" else 0)


@pytest.fixture(scope="module")
def lived_in(tmp_path_factory):
    """With one automatic copy."""

    def live(folder):
        data = with_tables(tmp_path_factory, folder / "data")
        played = python(data, "-c", LIVED_IN)
        assert played.returncode == 0, played.stderr
        (folder / "known").write_text(played.stdout)
        office = Office(folder, folder / "served")
        with office.served(after=timedelta(minutes=1)):
            wait_until(office.copies)
            office.wait_for_the_days_work()
        shutil.rmtree(data)
        office.data.rename(data)

    return once(tmp_path_factory, "lived-in", live)


@pytest.fixture
def office(lived_in, tmp_path):
    return Office(lived_in, tmp_path / "data")


def status_of(site):
    try:
        return clerk.Visitor("").session.get(f"http://127.0.0.1:{site.port}/", timeout=60).status_code
    except requests.ConnectionError:
        return None


def words_of(site):
    try:
        return clerk.Visitor("").session.get(f"http://127.0.0.1:{site.port}/", timeout=60).text
    except requests.ConnectionError:
        return ""


def restore_and_sign_in(office, site, **form):
    """From the page about the damage to the clerk's home page."""
    visitor = clerk.Visitor(f"http://127.0.0.1:{site.port}")
    page = visitor.session.get(visitor.site, timeout=60)
    assert (page.status_code, "数据已损坏" in page.text, "的自动备份" in page.text) == (503, True, True)
    token = {"csrfmiddlewaretoken": visitor.session.cookies["csrftoken"]}
    files = form.pop("files", None)
    answer = visitor.session.post(f"{visitor.site}/damaged/", token | {"from": "copy"} | form, files=files, timeout=60)
    assert "正在恢复备份" in answer.text
    wait_until(lambda: status_of(site) == 200)
    clerk.sign_in(visitor, office.username, PASSWORD)
    assert "整改" in visitor.words


@pytest.mark.parametrize("how", ["half", "empty", "page"])
def test_damage_ends_in_a_restored_office(office, how):
    before = office.rows()
    office.damage(how)
    (office.data / "keys").mkdir(exist_ok=True)
    (office.data / "keys" / "VOTE.json").write_text("the key of a sealed box")
    refused = python(office.data, "manage.py", "back_up", "--new-key", str(office.data.parent))
    assert ("数据库已损坏" in refused.stderr, "Traceback" in refused.stderr) == (True, False)
    with office.served() as site:
        restore_and_sign_in(office, site)
    assert "Traceback" not in site.said
    after = office.rows()
    for table in ("roster_deputy", "rectification_item", "result_result", "core_todo"):
        assert after[table] == before[table] != []
    assert (office.data / "files/papers/plan.docx").read_text() == "a paper"
    assert len(list(office.data.glob("damaged/*/db.sqlite3"))) == 1
    assert not list(office.data.rglob("VOTE*"))


def test_damage_that_is_met_while_running_leads_to_the_same_page_and_a_file_restores(office):
    saved = python(office.data, "manage.py", "back_up", "--new-key", str(office.data.parent))
    [key], [file] = [word for word in saved.stdout.split() if "AGE-" in word], office.data.parent.glob("*.age")
    with office.served() as site:
        office.damage("half")
        wait_until(lambda: status_of(site) == 503)
        wait_until(lambda: "数据已损坏" in words_of(site))
        restore_and_sign_in(office, site, key=key, files={"file": file.read_bytes()}, **{"from": "file"})


def test_a_damaged_index_is_rebuilt_at_the_start_and_while_running_and_the_keys_of_votes_stay(office):
    with closing(sqlite3.connect(office.data / "db.sqlite3")) as database, database:
        database.execute("UPDATE roster_deputy SET phone = 'in no copy'")
    before = office.rows()["roster_deputy"]
    office.damage("index")
    (office.data / "keys").mkdir(exist_ok=True)
    (key := office.data / "keys" / "VOTE.json").write_text("the key of a sealed box")
    with office.served() as site:
        assert status_of(site) == 200
        office.wait_for_the_days_work()
        office.damage("index")
        (office.data / "database-damaged").write_text("as a page or a job marks it")
        wait_until(lambda: status_of(site) == 200)
    assert (office.ask("PRAGMA integrity_check"), office.rows()["roster_deputy"]) == ([("ok",)], before)
    assert (key.exists(), (office.data / "damaged").exists(), "Traceback" in site.said) == (True, False, False)


@pytest.mark.parametrize("source", ["file", "nothing"])
def test_a_secret_key_that_no_copy_has_comes_from_a_backup_or_is_replaced_by_choice(office, source):
    saved = python(office.data, "manage.py", "back_up", "--new-key", str(office.data.parent))
    [key], [file] = [word for word in saved.stdout.split() if "AGE-" in word], office.data.parent.glob("*.age")
    secret = (office.data / "secret.key").read_text()
    shutil.rmtree(office.data / "copies")
    (office.data / "secret.key").unlink()
    with closing(sqlite3.connect(office.data / "db.sqlite3")) as database, database:
        database.execute("UPDATE roster_deputy SET phone = 'in no backup'")
    with office.served() as site:
        visitor = clerk.Visitor(f"http://127.0.0.1:{site.port}")
        assert "系统的密钥文件丢失" in visitor.session.get(visitor.site, timeout=60).text
        assert not (office.data / "secret.key").exists()
        form = {"csrfmiddlewaretoken": visitor.session.cookies["csrftoken"], "from": source, "key": key}
        visitor.session.post(f"{visitor.site}/damaged/", form, files={"file": file.read_bytes()}, timeout=60)
        wait_until(lambda: status_of(site) == 200)
        clerk.sign_in(visitor, office.username, PASSWORD)
    assert ((office.data / "secret.key").read_text() == secret) == (source == "file")
    assert office.ask("SELECT DISTINCT phone FROM roster_deputy") == [("in no backup",)]


def test_an_office_without_any_backup_can_begin_again(office):
    office.damage("empty")
    shutil.rmtree(office.data / "copies")
    with office.served() as site:
        visitor = clerk.Visitor(f"http://127.0.0.1:{site.port}")
        assert "本机没有完好的自动备份" in visitor.session.get(visitor.site, timeout=60).text
        form = {"csrfmiddlewaretoken": visitor.session.cookies["csrftoken"], "from": "nothing"}
        visitor.session.post(f"{visitor.site}/damaged/", form, timeout=60)
        wait_until(lambda: status_of(site) == 200)
        clerk.set_up(visitor)
        assert "本机磁盘之外还没有备份" in visitor.words
    assert len(list(office.data.glob("damaged/*/files/papers/plan.docx"))) == 1


def test_the_command_restores_a_copy_in_the_place_of_damaged_data(office):
    before = office.ask("SELECT name FROM roster_deputy")
    office.damage("half")
    restored = python(office.data, "manage.py", "restore", str(office.copies()[-1].parent))
    assert restored.returncode == 0, restored.stderr
    assert office.ask("SELECT name FROM roster_deputy") == before


def test_a_stop_copies_the_last_work_also_to_the_second_place(office, tmp_path):
    (stick := tmp_path / "stick").mkdir()
    python(office.data, "manage.py", "back_up", "--new-key", "--second-place", str(stick))
    with office.served():
        wait_until(lambda: list(stick.glob("*/*.age")))
        office.wait_for_the_days_work()
        [before] = [file.read_bytes() for file in stick.glob("*/*.age")]
        with closing(sqlite3.connect(office.data / "db.sqlite3")) as database, database:
            database.execute("UPDATE roster_deputy SET phone = '13800000000'")
    assert [file.read_bytes() == before for file in stick.glob("*/*.age")] == [False]
    office.damage("half")
    restored = python(office.data, "manage.py", "restore", str(office.copies()[-1].parent))
    assert restored.returncode == 0, restored.stderr
    assert office.ask("SELECT DISTINCT phone FROM roster_deputy") == [("13800000000",)]


def test_a_kill_during_a_backup_leaves_nothing_behind(office, tmp_path):
    def names(*folders):
        return {path for folder in folders for path in folder.rglob("*")}

    (stick := tmp_path / "stick").mkdir()
    python(office.data, "manage.py", "back_up", "--new-key", "--second-place", str(stick))
    (photos := office.data / "files" / "photos.zip").write_bytes(os.urandom(100 * 2**20))
    with closing(sqlite3.connect(office.data / "db.sqlite3")) as database, database:
        database.execute("UPDATE roster_deputy SET phone = '1'")
    with office.served(after=DAY) as site:
        deadline = time.monotonic() + WITHIN
        while not list(stick.glob("*/*-c2-*.part")):
            assert time.monotonic() < deadline
            time.sleep(0.05)
        family = site.children()
        for pid in (*family, site.process.pid):
            (os.kill if pid == site.process.pid else os.killpg)(pid, signal.SIGKILL)
        wait_until(lambda: not any(map(alive, family)))
    assert list(stick.glob("*/*.part"))
    assert list(office.data.glob("working-*"))
    photos.unlink()
    (office.data / "backup.key").unlink()  # so that no further backup hides the remains
    with office.served(after=DAY):
        office.wait_for_the_days_work()
    assert not [path for path in names(office.data, stick) if path.match("*.part") or path.match("working-*")]


def test_a_start_a_year_ahead_leaves_the_office_as_an_untouched_copy(office, lived_in, tmp_path):
    untouched = Office(lived_in, tmp_path / "untouched")
    with office.served(after=365 * DAY):
        office.wait_for_the_days_work()
    assert office.rows() == untouched.rows()
    notices = len(untouched.rows()["core_notice"])
    for each in (office, untouched):
        with each.served(after=29 * DAY):
            each.wait_for_the_days_work()
            each.wait_for_the_days_work()
    assert office.rows() == untouched.rows()
    assert len(office.rows()["core_notice"]) > notices, "the reminders of the corrected day were sent"
