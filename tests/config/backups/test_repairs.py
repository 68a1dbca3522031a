"""What is lost or spoilt in the data folder comes back from the copies, and the status says so."""

import shutil
import sqlite3
from contextlib import closing
from types import SimpleNamespace

import environ
import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import call_command
from django.db import connection
from django.urls import reverse

from config.backups import copies, erasures, keys, notes, rebuilding, routine, signs
from config.backups import file as backup
from config.backups.integrity import check_integrity
from config.options import secret_key
from evaluation.administration.log.models import LogSeal
from evaluation.base.core.free_text.search import TextSearch, pairs_of
from evaluation.base.core.installation import hall_certificate
from evaluation.base.core.installation.self_signing import make_hall_certificate
from evaluation.base.roster.actions import setting_up
from evaluation.base.roster.actions.accounts import erase_user, set_user_active
from evaluation.base.roster.models import Deputy, User
from evaluation.base.roster.states import Role
from evaluation.work.library.models import Text, TextWords
from tests.people import join
from tests.voting.hall import Hall, make_poll
from voting.key_errors import KeyMissing
from voting.keys import folder as vote_keys

pytestmark = [pytest.mark.once, pytest.mark.skipif(connection.vendor != "sqlite", reason="only a laptop keeps copies")]
FILE, CONTENT = "log/january.gz", b"the events of January"
NOISE = bytes(range(190, 252))
SECRET = "the secret key of a made-up office"


def with_copies(test):
    return pytest.mark.slow(pytest.mark.django_db(transaction=True)(test))


@pytest.fixture(autouse=True)
def data(tmp_path, settings, monkeypatch):
    settings.DATA_DIR, settings.MEDIA_ROOT, settings.KEEPS_COPIES = tmp_path, tmp_path / "files", True
    settings.STORAGES = settings.STORAGES | {"default": {"BACKEND": "config.options.storage.DurableFiles"}}
    monkeypatch.setattr(backup, "PUBLIC_KEY", tmp_path / "backup.key")
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=100 * 2**30))
    (tmp_path / "copies").mkdir()
    return tmp_path


@pytest.fixture
def work(people):
    """Change something, and have it copied."""

    def and_copy():
        Deputy.objects.create(congress=people.town, name="示例代表")
        routine.copy_and_deliver()

    return and_copy


@pytest.fixture
def stored(people, data):
    default_storage.save(FILE, ContentFile(CONTENT))
    LogSeal.objects.create(congress=people.town, last_event=1, events=1, file=FILE)
    return data / "files" / FILE


def spoil(file, content):
    file.unlink() if content is None else file.write_bytes(content)


def status():
    return {sign.name: sign for sign in signs.copy_signs()}


@with_copies
@pytest.mark.parametrize("spoilt", [None, b"", CONTENT[:9], CONTENT.upper()])
def test_a_stored_file_comes_back_when_it_is_read(stored, work, data, spoilt):
    work()
    spoil(stored, spoilt)
    with default_storage.open(FILE) as file:
        assert file.read() == CONTENT
    assert FILE in status()["repairs"].words
    assert [file.read_bytes() for file in data.glob("damaged/*/*")] == ([] if spoilt is None else [spoilt])


@with_copies
@pytest.mark.parametrize(("spoilt", "is_of_earlier_release"), [(b"half", False), (None, False), (b"", True)])
def test_a_changed_file_never_replaces_its_good_copy(stored, work, data, spoilt, is_of_earlier_release):
    work()
    if is_of_earlier_release:
        shutil.rmtree(data / "copies/checksums")
    spoil(stored, spoilt)
    work()
    assert [file.read_bytes() for file in (stored, *data.glob("copies/files/*"))] == [CONTENT, CONTENT]


@with_copies
def test_a_spoilt_file_that_no_copy_has_is_not_served_and_is_named_until_it_is_given_up(stored, work):
    spoil(stored, b"half")
    with pytest.raises(FileNotFoundError):
        default_storage.open(FILE)
    work()
    assert (status()["files"].well, FILE in status()["files"].words) == (False, True)
    backup.accept_missing()
    assert "files" not in status()


@with_copies
def test_a_file_that_was_deleted_or_saved_anew_on_purpose_is_not_put_back(stored, work):
    work()
    default_storage.delete(FILE)
    with pytest.raises(FileNotFoundError):
        default_storage.open(FILE)
    default_storage.save(FILE, ContentFile(b"written anew"))
    work()
    assert (stored.read_bytes(), "repairs" in status()) == (b"written anew", False)


@with_copies
def test_a_certificate_comes_back_unless_it_was_removed(work):
    make_hall_certificate(["127.0.0.1"])
    certificate, key = hall_certificate.files()
    before = certificate.read_bytes()
    work()
    for file, spoilt in ((certificate, None), (key, NOISE)):
        spoil(file, spoilt)
        work()
        assert (hall_certificate.is_usable(), certificate.read_bytes()) == (True, before)
    hall_certificate.remove()
    work()
    assert not certificate.exists()


@pytest.fixture
def start(data, monkeypatch):
    """Read the secret key as the settings do, beside the data of an office."""
    for name in ("SECRET_KEY", "DATABASE_URL", "RUN_BY_SERVE"):
        monkeypatch.delenv(name, raising=False)
    with closing(sqlite3.connect(data / "db.sqlite3")) as database:
        database.executescript("CREATE TABLE roster_congress AS SELECT 'qinghe' code")
    (data / "secret.key").write_text(SECRET)
    return lambda: secret_key.secret_key(environ.Env(), data)


@pytest.mark.parametrize("spoilt", [None, b"", NOISE, bytes(50), SECRET[:20].encode()])
def test_the_secret_key_comes_back_from_the_latest_copy_that_has_it(start, data, spoilt):
    for serial, content in enumerate((b"an earlier key", SECRET.encode(), NOISE)):
        (copy := data / "copies" / f"{serial:06d}").mkdir()
        (copy / "secret.key").write_bytes(content)
    spoil(data / "secret.key", spoilt)
    assert (start(), (data / "secret.key").read_text(), notes.repairs_since(0)) == (SECRET, SECRET, ["secret.key"])


@pytest.mark.parametrize("spoilt", [None, NOISE])
@pytest.mark.parametrize("is_server", [False, True])
def test_no_new_secret_key_is_made_beside_an_office(start, data, monkeypatch, spoilt, is_server):
    if is_server:
        monkeypatch.setenv("DATABASE_URL", "postgres:///duty")
        backup.make_key()
    spoil(data / "secret.key", spoilt)
    with pytest.raises(SystemExit, match="Put that file back"):
        start()
    assert not secret_key.read_secret_key(data)


@with_copies
def test_a_secret_key_that_is_spoilt_while_the_site_runs_reaches_no_copy(work, data, settings, monkeypatch):
    monkeypatch.delenv("SECRET_KEY")
    (data / "secret.key").write_bytes(NOISE)
    work()
    assert secret_key.read_secret_key(copies.latest_copy().folder) == settings.SECRET_KEY


@with_copies
@pytest.mark.parametrize("is_in_a_copy", [False, True])
def test_a_secret_key_with_one_changed_letter_is_told_from_the_true_one(start, work, data, settings, is_in_a_copy):
    settings.SECRET_KEY = SECRET
    work()
    folder = copies.latest_copy().folder if is_in_a_copy else data
    (folder / "secret.key").write_text(SECRET.replace("made-up", "mode-up"))
    assert start() == SECRET


@with_copies
def test_a_restored_secret_key_is_not_replaced_by_that_of_earlier_copies(start, work, data, settings, monkeypatch):
    settings.SECRET_KEY = SECRET
    work()
    (unpacked := data / "unpacked").mkdir()
    (unpacked / "secret.key").write_text("the key of the backup")
    monkeypatch.setattr(backup, "_load_database", lambda _folder: None)
    backup.restore(unpacked)
    work()
    assert start() == "the key of the backup"


@pytest.mark.slow
@pytest.mark.parametrize("spoilt", [NOISE, bytes(62), b""])
def test_a_spoilt_backup_key_leads_to_replacing_it(people, signed_in, spoilt):
    join(people.superior.user, people.district, Role.ADMINISTRATOR)
    clerk = signed_in(people.superior)
    backup.PUBLIC_KEY.write_bytes(spoilt)
    for page in ("/", reverse("health"), reverse("back_up"), reverse("second_place")):
        answer = clerk.get(page, follow=True)
        assert (answer.status_code, "备份密钥已损坏" in answer.text, "更换丢失的密钥" in answer.text) == (
            200,
            True,
            True,
        )
    call_command("back_up", new_key=True)
    assert (bool(keys.key_in_use()), "backup_key" in status()) == (True, False)


def test_a_spoilt_set_up_code_is_made_anew(data, monkeypatch):
    monkeypatch.setattr(setting_up, "CODE_FILE", data / "set-up.code")
    setting_up.CODE_FILE.write_bytes(NOISE)
    path = setting_up.set_up_path()
    assert (setting_up.is_set_up_code(path.partition("=")[2]), setting_up.set_up_path()) == (True, path)


@with_copies
def test_a_spoilt_key_of_a_vote_is_refused_in_words():
    room = Hall(make_poll()).enrol().print().hand_out(12).open()
    for slip in room.slips[:12]:
        room.cast(slip, "012")
    vote_keys.path(room.poll.code).write_bytes(NOISE)
    with pytest.raises(KeyMissing):
        room.close()


def overwrite_page(name, content=bytes(4096)):
    """Overwrite the first page of a table or an index of the tests' database. Returns what it held."""
    connection.close()
    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as database:
        [(page,)] = database.execute("SELECT rootpage FROM sqlite_master WHERE name = ?", [name])
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    with open(connection.settings_dict["NAME"], "r+b") as file:  # noqa: PTH123
        file.seek((page - 1) * 4096)
        before = file.read(4096)
        file.seek((page - 1) * 4096)
        file.write(content)
    return before


@with_copies
def test_texts_are_still_found_after_the_index_of_the_search_was_damaged(people):
    text = Text.objects.create(congress=people.town, title="路灯")
    TextWords.objects.update_or_create(pk=text.pk, defaults={"pairs": pairs_of("路灯")})
    overwrite_page("library_textwords_index_data")
    assert rebuilding.rebuild_database()
    assert list(Text.objects.filter(TextSearch(TextWords, "路灯").matches())) == [text]


def rows():
    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as database:
        return sorted(line for line in database.iterdump() if "_index_" not in line)


@with_copies
def test_a_vote_under_way_survives_a_damaged_index(people):
    room = Hall(make_poll()).enrol().print().hand_out(12).open()
    for slip in room.slips[:6]:
        room.cast(slip, "012")
    before = rows()
    with connection.cursor() as cursor:
        index = cursor.execute("SELECT name FROM pragma_index_list('voting_credential')").fetchone()[0]
    overwrite_page(index)
    assert rebuilding.rebuild_database()
    check_integrity()
    assert rows() == before
    for slip in room.slips[6:12]:
        room.cast(slip, "012")
    assert room.close().count().certify().poll.state == "certified"


@with_copies
@pytest.mark.parametrize(
    "page", [bytes(4096), b"\x0d\0\0\0\0\x10\0\0".ljust(4096, b"\0")], ids=["zeroed", "without rows"]
)
def test_a_table_that_has_lost_rows_is_not_rebuilt(stored, page):
    before = overwrite_page("log_logseal", page)
    try:
        assert not rebuilding.rebuild_database()
    finally:
        assert overwrite_page("log_logseal", before) == page


@with_copies
def test_a_restore_erases_again_whoever_was_erased_since_its_backup(people):
    erased, of_another_office = people.presidium.user, people.deputy.user
    as_in_the_backup = list(User.objects.all())
    for user in (erased, of_another_office):
        set_user_active(user=user, active=False, by=people.administrator)
        erase_user(user=user, by=people.administrator)
    for user in as_in_the_backup:
        user.save()
    User.objects.filter(pk=of_another_office.pk).update(date_joined="2020-01-01T00:00Z")
    notes.write(erasures.NOTE, f"{notes.read(erasures.NOTE)}\n{erasures._mark_of(people.administrator.user)}")
    erasures.erase_again()
    assert list(User.objects.filter(username__startswith="erased-").values_list("pk", "is_active")) == [
        (erased.pk, False)
    ]
