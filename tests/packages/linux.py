"""The .deb in a bare Debian 12, and its files on nothing but glibc 2.28. Each system is a folder."""

import shlex
import shutil
import subprocess
from configparser import ConfigParser
from contextlib import contextmanager
from pathlib import Path

from tests.packages import journeys
from tests.packages.computer import PIPES, WORK, Computer, built, outcome

CLERK = 1000
SESSION = {
    "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "HOME": "/home/何清",
    "LANG": "C.UTF-8",
    "BROWSER": "sh -c 'echo %s >>/tmp/opened'",
    "PHONE_HOST": "127.0.0.1",
}
SYSROOTS = {"amd64": "linux-64", "arm64": "linux-aarch64"}
QEMU = Path("/usr/lib/binfmt.d/qemu-aarch64.conf")


def fetch_debian():
    if not (WORK / "debian").exists():
        shutil.rmtree(WORK / "debian.part", ignore_errors=True)
        subprocess.run(["debootstrap", "--variant=minbase", "bookworm", WORK / "debian.part"], check=True)
        (WORK / "debian.part").rename(WORK / "debian")


def fetch_glibc(architecture):
    platform = SYSROOTS[architecture]
    if not any((WORK / platform).glob("*/sysroot")):
        create = ["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]
        create += ["--platform", platform, "--prefix", WORK / platform]
        subprocess.run([*create, f"sysroot_{platform}=2.28"], check=True)


class Linux(Computer):
    def __init__(self, name, system, architecture):
        self.name, self.package = name, built(f"*_{architecture}.deb")
        self.root = WORK / "roots" / name.replace(" ", "-")
        self.home = self.root / SESSION["HOME"][1:]
        self.data, self.browser_notes = self.home / ".local/share/duty-evaluation", self.root / "tmp/opened"
        shutil.rmtree(self.root, ignore_errors=True)
        self.root.parent.mkdir(exist_ok=True)
        subprocess.run(["cp", "-a", system, self.root], check=True)
        for folder in (self.home, self.root / "tmp", self.root / "proc", self.root / "dev" / "shm"):
            folder.mkdir(parents=True, exist_ok=True)
        for shared in ("tmp", "dev/shm"):
            (self.root / shared).chmod(0o1777)
        subprocess.run(["mount", "-t", "proc", "proc", self.root / "proc"], check=True)

    def click(self, action):
        entry = ConfigParser(interpolation=None)
        entry.read(self.root / f"usr/share/applications/duty-evaluation-{action}.desktop", encoding="utf-8")
        return self.run(*shlex.split(entry["Desktop Entry"]["Exec"]))

    def start_python(self, *arguments):
        return self.run("/opt/duty-evaluation/python/bin/python3", *arguments)

    def inside(self, path):
        return f"/{path.relative_to(self.root)}"


class Debian(Linux):
    def __init__(self):
        super().__init__("Debian 12", WORK / "debian", "amd64")
        assert not list(self.root.glob("usr/bin/python*"))
        self.hand_over(self.home)

    def run(self, *command, user=CLERK):
        return subprocess.Popen(["chroot", f"--userspec={user}:{user}", self.root, *command], env=SESSION, **PIPES)

    def hand_over(self, folder):
        subprocess.run(["chown", "-R", f"{CLERK}:{CLERK}", folder], check=True)

    def dpkg(self, package):
        shutil.copy(package, self.root / "tmp" / "package.deb")
        return outcome(self.run("dpkg", "--install", "/tmp/package.deb", user=0))  # noqa: S108 - of that system

    def install(self):
        status, said = self.dpkg(self.package)
        assert status == 0, said

    def remove(self):
        assert outcome(self.run("dpkg", "--purge", "duty-evaluation", user=0))[0] == 0
        assert not [*self.root.glob("opt/*"), *self.root.glob("usr/**/duty-evaluation*")]


class OldGlibc(Linux):
    """With busybox for the scripts. Only in the user namespace of a command is qemu given programs for ARM."""

    def __init__(self, architecture):
        (sysroot,) = (WORK / SYSROOTS[architecture]).glob("*/sysroot")
        super().__init__(f"glibc 2.28 {architecture}", sysroot, architecture)
        (self.root / "bin").mkdir(exist_ok=True)
        shutil.copy(shutil.which("busybox"), self.root / "bin")
        for tool in ("sh", "dirname", "uname", "mktemp"):
            (self.root / "bin" / tool).symlink_to("busybox")
        for device in ("null", "urandom"):
            subprocess.run(["cp", "-a", f"/dev/{device}", self.root / "dev"], check=True)
        (self.root / "etc" / "hosts").write_text("127.0.0.1 localhost\n")
        subprocess.run(["dpkg-deb", "--extract", self.package, self.root], check=True)

    def run(self, *command, qemu=True):
        table = "/proc/sys/fs/binfmt_misc"
        steps = [f"mount -t binfmt_misc none {table}", *([f"cat {QEMU} >{table}/register"] if qemu else [])]
        script = " && ".join([*steps, 'exec chroot "$@"'])
        session = SESSION | {"DATABASE_WAIT_SECONDS": "600"}  # under qemu one transaction can take a minute
        namespace = ["unshare", "--user", "--map-root-user", "--mount"]
        return subprocess.Popen([*namespace, "sh", "-c", script, "sh", self.root, *command], env=session, **PIPES)


@contextmanager
def small_disk(folder, kilobytes):
    folder.mkdir(parents=True, exist_ok=True)
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={kilobytes}k", "tmpfs", folder], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", folder], check=True)


def try_debian():
    computer = Debian()
    assert outcome(computer.run("dpkg", "--add-architecture", "arm64", user=0))[0] == 0  # or dpkg refuses by itself
    assert "请改用文件名中有 amd64 的安装包" in computer.dpkg(built("*_arm64.deb"))[1]
    with small_disk(computer.root / "opt", 50_000):
        assert "磁盘空间不足" in computer.dpkg(computer.package)[1]
        assert not list(computer.root.glob("opt/*"))
    assert not list(computer.root.glob("opt/*"))
    computer.done("the package for ARM, and a full disk, get a sentence and install nothing")

    computer.install()
    subprocess.run(["desktop-file-validate", *computer.root.glob("usr/share/applications/*.desktop")], check=True)
    assert outcome(computer.run("duty-evaluation", "--version"))[1].startswith("duty-evaluation ")
    with small_disk(computer.home, 100):
        status, said = outcome(computer.click("start"))
        assert (status, "磁盘已满" in said) == (1, True), said
    computer.done("installs, and a start on a full disk says so")

    office = journeys.first_day(computer)
    meeting = journeys.vote(computer, office)
    journeys.daily_use(computer, office)
    journeys.upgrade(computer, meeting)
    journeys.take_over(computer)
    journeys.newer_data(computer)
    journeys.removal(computer)


def try_old_glibc(architecture):
    computer = OldGlibc(architecture)
    assert computer.python("-c", "import os; print(os.confstr('CS_GNU_LIBC_VERSION'))").strip() == "glibc 2.28"
    if architecture == "arm64":
        status, said = outcome(computer.run("/opt/duty-evaluation/start.sh", qemu=False))
        assert (status, "处理器（x86_64）不符" in said, computer.data.exists()) == (1, True, False), said
        computer.done("on another processor a start gets a sentence")
    journeys.first_day(computer)
    computer.stop()
    assert "Traceback" not in computer.log()
    computer.done("stops")
