"""The installer and the zip under Wine."""

import os
import shutil
import signal
import zipfile
from datetime import UTC, datetime, timedelta

import requests

from config.desktop.entries import ENTRIES, TITLE
from tests.packages import journeys
from tests.packages.computer import WORK, Computer, built, outcome, wait_until
from tests.windows import clerk
from tests.windows.wine import Wine

FOLDER = "人大 A&B/1#楼"  # signs that a .bat or a URL would read
SESSION = {"BROWSER": "cmd /c echo %s >>C:/opened", "PHONE_HOST": "127.0.0.2"}
MEMORY_LIMIT = """
import win32api, win32job
from documents.sandbox.limits import apply_limits
in_a_job = lambda: win32job.IsProcessInJob(win32api.GetCurrentProcess(), None)
assert not in_a_job()
apply_limits(100 * 2**20, 5)
assert in_a_job()
try:
    bytearray(300 * 2**20)
    print("but this Wine does not enforce it: 300 MB were given under a limit of 100")
except MemoryError:
    print("and memory beyond it is refused")
"""


class Windows(Computer):
    name = "Wine"

    def __init__(self, wine):
        self.wine = wine
        (self.home,) = (folder for folder in (wine.drive / "users").iterdir() if folder.name != "Public")
        self.folder = self.home / "AppData/Local/Programs/duty-evaluation"
        self.data, self.browser_notes = self.home / "AppData/Local/duty-evaluation", wine.drive / "opened"
        self.menu = self.home / "AppData/Roaming/Microsoft/Windows/Start Menu/Programs" / TITLE

    def click(self, action):
        """What its shortcut holds: Wine would not pass pipes through that."""
        entry = next(entry for entry in ENTRIES if entry.action == action)
        program, arguments = f"python{'' if entry.asks else 'w'}.exe", f"-X utf8 start.py {action}"
        shortcut = (self.menu / f"{entry.in_menu}.lnk").read_bytes()
        assert program.encode() in shortcut
        assert arguments.encode("utf-16-le") in shortcut
        return self.wine.start(self.folder, f"python\\{program}", *arguments.split(), **SESSION)

    def start_python(self, *arguments):
        return self.wine.start(self.folder, "python\\python.exe", *arguments)

    def inside(self, path):
        return "C:\\" + str(path.relative_to(self.wine.drive)).replace("/", "\\")

    def hand_over(self, folder):
        """There is one user."""

    def run_installer(self):
        return outcome(self.wine.start(self.wine.drive, built("*.exe"), "/S"))[0]

    def install(self):
        assert self.run_installer() == 0
        assert (self.home / "Desktop" / f"{TITLE}.lnk").exists()
        assert not (self.folder / "former").exists()

    def remove(self):
        outcome(self.wine.start(self.wine.drive, self.inside(self.folder / "uninstall.exe"), "/S"))
        wait_until(lambda: not self.folder.exists() and not self.menu.exists(), "the program is removed")

    def programs(self):
        """All that the supervisor has started."""
        return self.pythons() - self.pythons("config serve") - self.pythons("start.py")

    def wait_for_new_programs(self, former, office):
        wait_until(lambda: not former & self.pythons(), "the former programs end")
        wait_until(lambda: serves(office.site), "the site answers again")


class Unpacked(Windows):
    name = "Wine, the zip"

    def __init__(self, wine):
        super().__init__(wine)
        with zipfile.ZipFile(built("*.zip")) as packed:
            packed.extractall(wine.drive / FOLDER)
        self.folder = wine.drive / FOLDER / "duty-evaluation"

    def click(self, action):
        name = next(entry.name for entry in ENTRIES if entry.action == action)
        return self.wine.start(self.folder, "cmd", "/c", f"{name}.bat", **SESSION)

    def has_given_up(self):
        return super().has_given_up() and not self.pythons()


def serves(address):
    try:
        clerk.Visitor(address).opens("/help/")
    except requests.ConnectionError:
        return False
    return True


def vote_and_replace_programs(computer, office):
    (worker,) = computer.pythons("multiprocessing")
    meeting = journeys.vote(computer, office)
    assert worker in computer.pythons()
    computer.wait_for_new_programs({worker}, office)
    assert "不是故障" in computer.log(), "the worker speaks UTF-8"
    computer.done("the worker that saw the ballots is replaced once nobody works")

    former, for_phones = computer.programs(), office.site.replace("127.0.0.1", SESSION["PHONE_HOST"])
    tomorrow = str(datetime.now(UTC).date() + timedelta(days=1))
    office.posts("/settings/phones/", purpose="posters", address=SESSION["PHONE_HOST"], last_day=tomorrow)
    wait_until(lambda: serves(for_phones), "phone access opens")
    office.posts("/settings/phones/", opened="no")
    wait_until(lambda: not serves(for_phones) and computer.programs() == former, "phone access closes")
    computer.done("phone access is switched on and off, and its programs end with it")
    return meeting


def back_up(computer, office):
    key, backup = clerk.back_up(office)
    (stick := computer.home / "stick").mkdir()
    computer.python("app\\manage.py", "back_up", computer.inside(stick))
    (saved,) = stick.iterdir()
    assert saved.stat().st_size > len(backup) / 2
    computer.done("backs up from the page and by command")
    return key, backup


def find_other_programs(computer):
    computer.done(f"a process joins a job with a memory limit, {computer.python('-c', MEMORY_LIMIT).strip()}")
    installed = computer.wine.drive / "Program Files" / "LibreOffice" / "program" / "soffice.exe"
    installed.parent.mkdir(parents=True, exist_ok=True)
    installed.touch()
    said = computer.python("-c", "from documents.conversion.libreoffice import find_libreoffice as find; print(find())")
    installed.unlink()
    assert said.strip() == r"C:\Program Files\LibreOffice\program\soffice.exe"
    computer.done("a stand-in for LibreOffice is found in Program Files")


def restore_in_the_zip(computer, meeting, key, backup):
    """Unpacked over a portable folder that has no office yet."""
    shutil.rmtree(computer.data)
    computer.data = computer.folder / "data"
    computer.data.mkdir()
    office = computer.start()
    former = computer.programs()
    clerk.restore(office, key, backup)
    computer.wait_for_new_programs(former, office)
    clerk.sign_in(office)
    office.opens(meeting)
    assert "柳承安" in office.words
    assert (computer.data / "db.sqlite3").exists()
    computer.done(f"starts in C:/{FOLDER}, and restores the backup on the set-up page")
    (supervisor,) = computer.pythons("config serve")
    os.kill(supervisor, signal.SIGKILL)
    wait_until(lambda: not computer.programs() - computer.pythons("MessageBox"), "every program ends")
    computer.done("every program ends when the first is killed")


def try_windows():
    wine = Wine(WORK / "windows")
    shutil.rmtree(wine.work, ignore_errors=True)
    wine.install()
    try:
        computer = Windows(wine)
        wine.pretend("win7")
        assert (computer.run_installer(), computer.folder.exists()) == (2, False)
        wine.pretend("win10")
        computer.install()
        computer.done("installs on Windows 10, and not on 7")
        find_other_programs(computer)
        office = journeys.first_day(computer)
        meeting = vote_and_replace_programs(computer, office)
        saved = back_up(computer, office)
        journeys.daily_use(computer, office)
        journeys.upgrade(computer, meeting)
        journeys.take_over(computer)
        journeys.newer_data(computer)
        journeys.removal(computer)
        restore_in_the_zip(Unpacked(wine), meeting, *saved)
    finally:
        wine.shut_down()
