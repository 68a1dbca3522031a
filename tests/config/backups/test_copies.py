"""A laptop backs itself up, on its own disk and in a second place, and gets its data back after damage."""

import errno
import io
import json
import os
import re
import shutil
import sqlite3
import tarfile
from contextlib import closing
from datetime import timedelta
from types import SimpleNamespace

import pyrage
import pytest
import time_machine
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from config.backups import copies, disks, keys, retention, routine, second_place, shelf, working
from config.backups import file as backup
from config.backups.checksums import ASIDE
from config.backups.restoring import waiting_folder
from evaluation.administration.log.models import LogSeal
from evaluation.base.core.audit import log_event
from evaluation.base.core.installation import damage, demonstration
from evaluation.base.core.installation.clock import believe_date
from evaluation.base.core.models import Job, Notice
from evaluation.base.roster.accounts.demo_accounts import account_entry, office_entry
from evaluation.base.roster.actions.accounts import erase_user, set_user_active
from evaluation.base.roster.models import Congress, Deputy, User
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.single.actions import hold_meeting
from evaluation.cycle.single.outline import Outline
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.people import join
from tests.voting.hall import Hall, make_poll
from voting.actions.void_poll import void_poll
from voting.models import Poll
from voting.states import State
from workflows import health
from workflows.jobs import sweeper
from workflows.jobs.run import run_due
from workflows.real_data import note_end_of_made_up_rows

pytestmark = [
    pytest.mark.slow,
    pytest.mark.once,
    pytest.mark.django_db(transaction=True),
    pytest.mark.skipif(connection.vendor != "sqlite", reason="only a laptop keeps copies"),
]
KEY = keys.new_key()
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


@pytest.fixture(autouse=True)
def data(tmp_path, settings, monkeypatch):
    folder = tmp_path / "data"
    folder.mkdir()
    settings.DATA_DIR, settings.MEDIA_ROOT, settings.KEEPS_COPIES = folder, folder / "files", True
    monkeypatch.setattr(backup, "PUBLIC_KEY", folder / "backup.key")
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=100 * 2**30))
    monkeypatch.setattr(sweeper, "_functions", [routine.plan_copy, routine.plan_delivery])
    return folder


@pytest.fixture
def computer():
    with time_machine.travel(timezone.localtime().replace(hour=8, minute=1), tick=False) as clock:
        yield clock


def sweep():
    for _ in ("copy", "delivery"):
        sweeper.sweep(lambda _jobs: None)
        run_due()
    assert not Job.objects.filter(kind__startswith="backup.").exclude(state=Job.State.DONE).exists()
    return copies.kept_copies()


@pytest.fixture
def work(people, computer):
    """Let time pass, enter something, and return the copies after the next sweep."""

    def after(pause):
        computer.shift(pause)
        Deputy.objects.create(congress=people.town, name="示例代表")
        return sweep()

    return after


@pytest.fixture
def clerk(people, signed_in):
    """Signs in anew each time, since days pass."""
    join(people.superior.user, people.district, Role.ADMINISTRATOR)
    return lambda: signed_in(people.superior)


def warnings_for(clerk):
    """The home page also names the last backup when all is well."""
    return " ".join(str(sign.words) for sign in clerk().get("/").context["signs"])


@pytest.fixture
def stick(tmp_path, monkeypatch, clerk, computer):
    """The program's folder on a stick that the clerk has chosen."""
    (place := tmp_path / "stick").mkdir()
    monkeypatch.setattr(disks, "is_off_the_disk", lambda folder: folder.is_relative_to(place))
    backup.use_key(keys.public_half(KEY))
    clerk().post(reverse("second_place"), {"folder": f'"{place}"'})
    [folder] = place.iterdir()
    return folder


def deputies_in(database):
    with closing(sqlite3.connect(database)) as saved:
        return saved.execute("SELECT count(*) FROM roster_deputy").fetchone()[0]


def states_in(database):
    with closing(sqlite3.connect(database)) as saved:
        return [state for (state,) in saved.execute("SELECT state FROM voting_poll")]


def days_in(folder):
    return [saved.made_at.date() for saved in shelf.saved_in(folder)]


def numbers_in(folder):
    return sorted(int(re.search(r"-n(\d+)", file.name)[1]) for file in folder.glob("duty-*-n*"))


def test_a_day_has_one_copy_if_data_changed_and_none_otherwise(people, computer, work):
    [first] = sweep()
    computer.shift(DAY)
    Notice.objects.create(congress=people.town, user=people.insider.user, about="reminder", text="x")
    assert sweep() == [first]
    assert len(work(HOUR)) == 2
    _first, today = work(HOUR)
    assert deputies_in(today.database) == Deputy.objects.count(), "brought up to date"


def test_the_last_seven_stay_by_their_order_and_share_their_files(data, work):
    default_storage.save("papers/plan.docx", ContentFile(b"plan"))
    made = [work(days * DAY)[-1] for days in (20, 1, -25)]
    believe_date()
    made += [work(DAY)[-1] for _ in range(6)]
    assert copies.kept_copies() == made[2:]
    assert [file.read_bytes() for file in data.glob("copies/files/*")] == [b"plan"]


@pytest.mark.parametrize("days", [365, -3, -6200])
def test_no_copy_is_deleted_while_the_date_is_in_doubt(work, days):
    for _ in range(retention.DAYS):
        work(DAY)
    assert len(work(days * DAY + HOUR)) == retention.DAYS + 1
    believe_date()
    assert len(work(DAY)) == retention.DAYS


def test_a_lost_file_stays_in_the_copies_and_a_deleted_one_leaves(people, work):
    for name in ("log/lost.gz", "deleted.docx"):
        default_storage.save(name, ContentFile(name.encode()))
    LogSeal.objects.create(congress=people.town, last_event=1, events=1, file="log/lost.gz")
    work(DAY)
    shutil.rmtree(default_storage.location)
    assert set(work(DAY)[-1].files()) == {"log/lost.gz"}


@pytest.mark.parametrize("state", [State.OPEN, State.ENDED, State.CLOSED, State.COUNTED])
def test_a_vote_holds_copies_up_and_becomes_a_to_do(state, work, clerk):
    before = work(DAY)
    poll = Poll.objects.create(title="一月测评", state=state, rules={})
    poll.events.create(action="open_poll")
    assert work(23 * HOUR) == before
    assert "一月测评" not in clerk().get("/").text
    assert work(2 * HOUR) == before
    assert "“一月测评”尚未办结" in clerk().get("/").text
    Poll.objects.update(state=State.VOID)
    assert len(sweep()) == 2


def test_a_certified_and_a_recorded_count_are_each_followed_by_a_copy(people, work, computer, signed_in):
    work(DAY)
    room = Hall(make_poll()).enrol().print().hand_out(12).open()
    for slip in room.slips[:12]:
        room.cast(slip, "012")
    outline = Outline(
        title="述职评议会",
        starts_at=timezone.now(),
        place="村委会",
        reporting=(TypedName("柳承安"),),
        voter_count=5,
        voting_by="both",
        scale=("满意", "不满意"),
    )
    meeting = hold_meeting(congress=people.town, outline=outline, by=people.insider)
    Meeting.objects.update(poll_code=room.poll.code)
    computer.shift(DAY + HOUR)
    assert "此前不能自动备份" in signed_in(people.insider).get("/").text
    Meeting.objects.update(poll_code=meeting.poll_code)
    room.close().count().certify()
    _yesterdays, certified = sweep()
    assert certified.reason == "count"
    computer.shift(1)
    record_tally(meeting=meeting, sheet=signed_sheet(list(meeting.plan.assessments.all())), by=people.insider)
    _yesterdays, recorded = sweep()
    assert (recorded.reason, recorded.serial) == ("count", certified.serial + 1)


def test_a_vote_has_a_copy_just_before_it_opens_and_one_once_it_is_voided(work):
    work(DAY)
    room = Hall(make_poll()).enrol().print().hand_out(12).open()
    assert states_in(copies.latest_good_copy().database) == [State.PRINTED]
    void_poll(poll=room.poll, by=room.chief, second=room.second(), reason="停电")
    assert states_in(sweep()[-1].database) == [State.VOID]


def test_a_copy_that_fails_or_cannot_begin_does_not_hold_up_a_vote(work, monkeypatch):
    before = work(DAY)
    monkeypatch.setattr(routine, "LONGEST_WAIT_OF_VOTE", 1)
    with copies.alone():
        assert Hall(make_poll()).enrol().print().hand_out(12).open().poll.state == State.OPEN
    Poll.objects.update(state=State.VOID)
    monkeypatch.setattr(backup, "save_database", lambda _folder: 1 / 0)
    assert Hall(make_poll()).enrol().print().hand_out(12).open().poll.state == State.OPEN
    assert copies.kept_copies() == before


def test_many_counts_in_one_day_push_out_no_earlier_day(stick, work):
    *earlier, _today = [work(DAY)[-1] for _ in range(retention.DAYS)]
    for _count in range(retention.DAYS):
        routine.after_vote()
        work(HOUR / 12)
    assert copies.kept_copies()[:-1] == earlier
    assert days_in(stick) == [timezone.localdate(copy.made_at) for copy in copies.kept_copies()]


def test_the_copy_before_an_upgrade_stays_for_seven_days(work):
    work(DAY)
    upgrade = copies.make_copy(copies.Reason.UPGRADE)
    assert upgrade in work(HOUR)
    assert [upgrade in work(DAY) for _ in range(retention.DAYS)] == [True] * 6 + [False]


def test_a_vote_that_opens_during_the_copy_is_not_kept(data, work, monkeypatch):
    def open_first(folder, save=backup.save_database):
        Poll.objects.create(title="一月测评", state=State.OPEN, rules={})
        return save(folder)

    monkeypatch.setattr(backup, "save_database", open_first)
    assert work(DAY) == []
    assert not list(data.glob("copies/*/db.sqlite3"))


def test_destroying_records_replaces_all_copies_once(work):
    work(DAY)
    routine.on_event("archive.destroy_material")
    assert [copy.reason for copy in sweep()] == ["erasure"]
    assert len(work(DAY)) == 2


def test_an_erased_person_is_in_no_file_of_the_data_folder(people, data, work):
    user = people.presidium.user
    User.objects.filter(pk=user.pk).update(name="独一无二")
    latest = [work(DAY) for _ in range(2)][-1][-1]
    for former in ("before-upgrade", ASIDE):
        shutil.copytree(latest.folder, data / former)
    set_user_active(user=user, active=False, by=people.administrator)
    erase_user(user=user, by=people.administrator)
    assert len(sweep()) == 1
    assert not [path for path in data.rglob("*") if path.is_file() and "独一无二".encode() in path.read_bytes()]


def test_copies_never_fill_the_disk(work, clerk, monkeypatch):
    made = [work(DAY)[-1] for _ in range(3)]
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=health.LEAST_FREE // 2))
    assert work(DAY) == made, "to delete some would not help"
    assert "未能自动备份" in clerk().get("/").text
    almost = health.LEAST_FREE + made[0].database.stat().st_size // 2
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=almost))
    *older, new = work(HOUR)
    assert (older[-1], made[0] in older, new in made) == (made[-1], False, False)
    assert "未能自动备份" not in clerk().get("/").text


def test_a_damaged_database_is_not_copied_over_a_good_one(work, monkeypatch, computer):
    before = work(DAY)
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA ignore_check_constraints = ON")
        Poll.objects.create(title="x", round=0, rules={})
        cursor.execute("PRAGMA ignore_check_constraints = OFF")
    computer.shift(HOUR)
    sweeper.sweep(lambda _jobs: None)
    run_due()
    assert (copies.kept_copies(), damage.is_marked()) == (before, True)


def test_every_copy_goes_to_the_second_place_and_opens_with_the_key(stick, work, clerk):
    assert "本机磁盘之外还没有备份" in clerk().get("/").text
    default_storage.save("papers/plan.docx", ContentFile(b"plan"))
    work(HOUR)
    work(HOUR)
    [file] = stick.iterdir()
    with backup.unpacked(file, KEY) as folder:
        assert deputies_in(folder / backup.SQLITE) == Deputy.objects.count()
        assert (folder / "files/papers/plan.docx").read_bytes() == b"plan"
    assert "本机磁盘之外" not in warnings_for(clerk)


def test_the_second_place_keeps_seven_and_six_months_and_what_others_put_there(stick, work, computer):
    computer.move_to(timezone.localtime().replace(day=1) + 40 * DAY)
    computer.move_to(timezone.localtime().replace(day=1))
    (own := stick / "duty-20200101-030000 - 副本.tar.gz.age").touch()
    for _month in range(8):
        believe_date()
        work(DAY)
        computer.move_to((timezone.localtime() + 31 * DAY).replace(day=1))
    believe_date()
    for _day in range(8):
        work(DAY)
    assert numbers_in(stick) == [*range(3, 9), *range(10, 17)]
    assert own.exists()


def test_a_stick_that_was_away_gets_what_it_missed_and_another_one_gets_nothing(stick, work, clerk):
    work(DAY)
    away = stick.rename(stick.parent.parent / "in the safe")
    work(DAY)
    assert "本机磁盘之外" not in warnings_for(clerk)
    assert "目前未连接" in clerk().get(reverse("back_up")).text
    work(8 * DAY)
    assert not list(stick.parent.iterdir())
    assert "请接上第二存放位置" in clerk().get("/").text
    away.rename(stick)
    sweep()
    assert numbers_in(stick) == [1, 2, 3]
    assert "请接上第二存放位置" not in clerk().get("/").text


@pytest.mark.parametrize(
    ("number", "words"), [(errno.ENOSPC, "已满"), (errno.EROFS, "无法写入"), (errno.EFBIG, "存不下")]
)
def test_a_second_place_that_refuses_loses_nothing_and_says_so(stick, work, clerk, monkeypatch, number, words):
    def refuse(_part, _target):
        raise OSError(number, "refused")

    work(DAY)
    before = {file: file.read_bytes() for file in stick.iterdir()}
    with monkeypatch.context() as refusing:
        refusing.setattr(second_place, "put_in_place", refuse)
        work(HOUR)
    assert {file: file.read_bytes() for file in stick.iterdir()} == before
    assert f"第二存放位置{words}" in clerk().get("/").text
    work(HOUR)
    assert "第二存放位置" not in clerk().get("/").text


def test_what_was_half_written_when_the_stick_was_pulled_out_goes_with_the_next_delivery(stick, work):
    work(DAY)
    (part := stick / f"{shelf.next_in(stick).name}.part").touch()
    work(DAY)
    assert (part.exists(), numbers_in(stick)) == (False, [1, 2])


def test_deleting_the_copies_on_the_computer_does_not_stop_delivery(stick, work, data):
    for _ in range(retention.DAYS + 2):
        work(DAY)
    for folder in data.glob("copies/0*"):
        shutil.rmtree(folder)
    work(DAY)
    with backup.unpacked(shelf.saved_in(stick)[-1].path, KEY) as folder:
        assert deputies_in(folder / backup.SQLITE) == Deputy.objects.count()


@pytest.mark.parametrize(("lacking", "left"), [(0.5, [2, 3, 4, 5]), (1.5, [3, 4, 5]), (2.5, [1, 2, 3, 4])])
def test_a_full_stick_gives_up_the_oldest_down_to_two_and_only_if_that_helps(stick, work, monkeypatch, lacking, left):
    def free_on(path):
        used = sum(file.stat().st_size for file in stick.iterdir())
        return SimpleNamespace(free=int(capacity - used) if path == stick else 100 * 2**30)

    def put_if_it_fits(part, target):
        if free_on(stick).free < 0:
            raise OSError(errno.ENOSPC, "full")
        working.put_in_place(part, target)

    default_storage.save("photo.jpg", ContentFile(os.urandom(2**20)))
    for _ in range(4):
        work(DAY)
    capacity = (5 - lacking) * shelf.saved_in(stick)[-1].path.stat().st_size
    monkeypatch.setattr(shutil, "disk_usage", free_on)
    monkeypatch.setattr(second_place, "put_in_place", put_if_it_fits)
    monkeypatch.setattr(disks, "is_beside_data", lambda _folder: False)
    work(DAY)
    assert (numbers_in(stick), second_place.last_trouble()) == (left, None if 5 in left else "full")


@pytest.fixture
def move(data, settings, monkeypatch):
    """Go on with a copy of the data folder, as another computer would."""

    def to_another_computer(*, with_copies):
        other = shutil.copytree(data, data.with_name("other"))
        if not with_copies:
            shutil.rmtree(other / "copies")
        settings.DATA_DIR, settings.MEDIA_ROOT = other, other / "files"

    return to_another_computer


def test_a_computer_with_copied_data_deletes_no_backup_of_the_first(stick, work, move):
    (stick / "duty-20200101-030000-key1234-n1.tar.gz.age").touch()
    work(DAY)
    of_the_first = set(stick.iterdir())
    move(with_copies=True)
    for pause in (HOUR, *[DAY] * retention.DAYS):
        work(pause)
    assert (len(of_the_first), len(shelf.own_in(stick))) == (2, retention.DAYS)
    assert of_the_first < set(stick.iterdir())


@pytest.mark.parametrize("replaces", ["yes", "no"])
def test_after_a_restore_the_clerk_says_whether_the_folder_is_taken_over(stick, work, move, clerk, replaces):
    work(DAY)
    work(DAY)
    move(with_copies=False)
    asked = clerk().post(reverse("second_place"), {"folder": stick.parent})
    assert (asked.status_code, 'name="replaces"' in asked.text, second_place.chosen_folder()) == (422, True, None)
    clerk().post(reverse("second_place"), {"folder": stick.parent, "replaces": replaces})
    work(DAY)
    assert (second_place.chosen_folder() == stick) == (replaces == "yes")
    assert (numbers_in(stick), len(shelf.own_in(stick))) == {"yes": ([1, 2, 3], 3), "no": ([1, 2], 0)}[replaces]


def test_a_new_office_on_the_same_computer_leaves_the_folder_of_the_former_alone(stick, work, data):
    work(DAY)
    shutil.rmtree(data / "copies")
    backup.make_key()
    assert second_place.choose(stick.parent) != stick


def test_a_new_key_gets_the_copies_anew(stick, work):
    work(DAY)
    key = backup.make_key()
    sweep()
    [file] = stick.iterdir()
    with tarfile.open(
        fileobj=io.BytesIO(pyrage.decrypt(file.read_bytes(), [pyrage.x25519.Identity.from_str(key)]))
    ) as saved:
        assert saved.extractfile("backup.key").read().decode() == keys.public_half(key)


def test_a_folder_on_the_same_disk_or_a_download_leaves_the_to_do_until_one_is_carried_away(tmp_path, clerk, work):
    backup.use_key(keys.public_half(KEY))
    assert "同一磁盘" in clerk().post(reverse("second_place"), {"folder": tmp_path}, follow=True).text
    work(HOUR)
    health.backed_up()
    assert numbers_in(second_place.chosen_folder()) == [1]
    assert all(words in clerk().get("/").text for words in ("本机磁盘之外还没有备份", "就在本机磁盘上"))
    clerk().post(reverse("carried_away"))
    assert "本机磁盘之外" not in warnings_for(clerk)


def test_an_old_download_that_is_carried_away_counts_with_its_own_day(clerk, work):
    backup.use_key(keys.public_half(KEY))
    assert clerk().post(reverse("carried_away")).status_code == 409
    health.backed_up()
    work(8 * DAY)
    clerk().post(reverse("carried_away"))
    assert "本机磁盘之外最近的备份" in warnings_for(clerk)


@pytest.mark.parametrize("answer", ["yes", "no"])
def test_the_clerk_is_asked_about_a_place_whose_disk_is_unknown(tmp_path, clerk, work, monkeypatch, answer):
    monkeypatch.setattr(disks, "is_off_the_disk", lambda _folder: None)
    backup.use_key(keys.public_half(KEY))
    assert 'name="off_the_disk"' in clerk().post(reverse("second_place"), {"folder": tmp_path}).text
    assert second_place.chosen_folder() is None
    clerk().post(reverse("second_place"), {"folder": tmp_path, "off_the_disk": answer})
    work(HOUR)
    assert ("本机磁盘之外" in warnings_for(clerk)) == (answer == "no")


@pytest.mark.parametrize("spoil", [lambda whole: whole[:1000], lambda whole: whole[:1000] + bytes(9) + whole[1009:]])
def test_a_backup_that_was_spoilt_on_the_stick_is_written_again(stick, work, computer, spoil):
    work(HOUR)
    [file] = stick.iterdir()
    file.write_bytes(spoil(file.read_bytes()))
    computer.shift(HOUR)
    sweep()
    [file] = stick.iterdir()
    with backup.unpacked(file, KEY) as folder:
        assert deputies_in(folder / backup.SQLITE) == Deputy.objects.count()


def test_a_former_place_on_the_same_disk_is_not_taken_for_the_stick(stick, work, clerk, tmp_path, monkeypatch):
    (former := tmp_path / "partition" / stick.name).mkdir(parents=True)
    monkeypatch.setattr(second_place, "other_drives", lambda: [former.parent])
    monkeypatch.setattr(disks, "is_off_the_disk", lambda folder: False if "partition" in folder.parts else None)
    away = stick.rename(tmp_path / "in the safe")
    work(DAY)
    away.rename(stick)
    work(9 * DAY)
    assert (list(former.iterdir()), "本机磁盘之外" in warnings_for(clerk)) == ([], False)


def test_a_new_second_place_gets_the_data_as_it_is_now(people, work, request):
    work(HOUR)
    Deputy.objects.create(congress=people.town, name="示例代表")
    stick = request.getfixturevalue("stick")
    run_due()
    [file] = stick.iterdir()
    with backup.unpacked(file, KEY) as folder:
        assert deputies_in(folder / backup.SQLITE) == Deputy.objects.count()


def test_a_second_partition_that_the_last_release_trusted_is_warned_of(stick, work, clerk, data, monkeypatch):
    (data / "copies/left-the-disk.json").write_text(json.dumps([timezone.now().isoformat(), 1, keys.key_in_use()]))
    assert "本机磁盘之外" not in warnings_for(clerk)
    monkeypatch.setattr(disks, "is_off_the_disk", lambda _folder: False)
    work(HOUR)
    assert "本机磁盘之外还没有备份" in clerk().get("/").text


def test_a_place_that_cannot_be_used_is_refused(tmp_path, data, clerk, people, signed_in):
    assert clerk().get(reverse("second_place"))["Location"] == reverse("backup_key")
    backup.use_key(keys.public_half(KEY))
    refusals = {
        "": "请选择磁盘",
        "stick": "找不到",
        tmp_path / "none": "找不到",
        data: "随数据一起丢失",
        "/" + "长" * 150: "找不到",
        "/proc": "无法写入",
    }
    for folder, words in refusals.items():
        answer = clerk().post(reverse("second_place"), {"folder": folder, "off_the_disk": "no"})
        assert (answer.status_code, words in answer.text) == (422, True), folder
    assert signed_in(people.insider).post(reverse("second_place"), {"folder": tmp_path}).status_code == 404
    assert second_place.chosen_folder() is None


def test_the_key_is_shown_on_the_way_to_a_second_place_and_not_after_the_set_up(tmp_path):
    browser, password = Client(HTTP_HOST="127.0.0.1"), "Qinghe-River-2026"
    office = {"name": "青禾镇人民代表大会", "user_name": "何清", "username": "heqing", "password": password}
    assert browser.post(reverse("set_up"), office | {"level": "town", "meeting": ""})["Location"] == "/hold/"
    assert f'href="{reverse("second_place")}"' in browser.get("/").text
    sheet = browser.post(browser.get(reverse("second_place"))["Location"], {"password_again": password}).text
    key = re.search(r"AGE-SECRET-KEY-1\w{58}", sheet)[0]
    asking = browser.post(reverse("keep_backup_key"), {"key": key, "kept": "on"})["Location"]
    assert f'href="{reverse("second_place")}"' in browser.get("/").text
    browser.post(asking, {"folder": tmp_path})
    assert (keys.key_in_use(), second_place.chosen_folder().parent) == (keys.public_half(key), tmp_path)


def test_the_demonstration_asks_for_a_second_place_once_somebody_enters_people(people, clerk, monkeypatch):
    monkeypatch.setattr(health, "STARTED", 0)
    demonstration.mark_as_demonstration()
    for entry in (*map(office_entry, Congress.objects.all()), *map(account_entry, User.objects.all())):
        demonstration.note_made_up(*entry)
    note_end_of_made_up_rows()
    log_event(people.insider, "account.export", people.insider.user)
    assert "第二存放位置" not in clerk().get("/").text
    assert "second_place" not in [sign.name for sign in health.problems_to_report()]
    Deputy.objects.create(congress=people.town, name="示例代表")
    note_end_of_made_up_rows()  # the next start
    assert "second_place" in [sign.name for sign in health.problems_to_report()]
    assert "第二存放位置" in clerk().get("/").text


def test_damage_offers_the_latest_good_copy_and_only_at_the_computer(work, settings):
    settings.MIGRATION_MODULES = {}
    good, bad = work(DAY)[-1], work(DAY)[-1]
    bad.database.write_bytes(bad.database.read_bytes()[:-1] + b"x")
    damage.mark("a page is zeroed")
    here = Client(HTTP_HOST="127.0.0.1", HTTP_ACCEPT_LANGUAGE="en")
    assert "正在检查数据" in here.get("/deputies/").text
    call_command("finish_restore")  # which finds nothing to rebuild
    page = here.get("/deputies/")
    assert (page.status_code, f"月{timezone.localdate(good.made_at).day}日 08:01的自动备份" in page.text) == (503, True)
    for other in (
        Client(HTTP_HOST="192.168.1.5", REMOTE_ADDR="192.168.1.5"),
        Client(HTTP_HOST="127.0.0.1", REMOTE_ADDR="192.168.1.9"),
    ):
        assert "<form" not in other.post("/damaged/", {"from": "copy"}).text
    assert (
        Client(enforce_csrf_checks=True, HTTP_HOST="127.0.0.1").post("/damaged/", {"from": "copy"}).status_code == 403
    )
    here.post("/damaged/", {"from": "nothing"})
    assert (
        "不是本系统的备份"
        in here.post("/damaged/", {"from": "file", "key": KEY, "file": SimpleUploadedFile("b.age", b"x")}).text
    )
    assert not waiting_folder().exists()


def test_the_remains_of_a_killed_backup_go_and_a_running_one_is_left_alone(data, tmp_path):
    (stick := tmp_path / "stick").mkdir()
    with working.working_folder() as folder, working.part_of(stick / "backup.age") as part:
        (folder / "db.sqlite3").touch()
        part.touch()
        working.remove_remains()
        assert (folder.exists(), part.exists()) == (True, True)
        shutil.copytree(data, tmp_path / "killed")
    shutil.copytree(tmp_path / "killed", data, dirs_exist_ok=True)
    shutil.copytree(folder, data / "tmpab12cd34")
    stick.rmdir()
    working.remove_remains()
    stick.mkdir()
    part.touch()
    working.remove_remains()
    assert [*data.iterdir(), *stick.iterdir()] == []
