"""A Windows of Debian's Wine in a folder, and the portable folder in it, built with conda-forge's Python."""

import os
import shutil
import subprocess
import zipfile
from contextlib import suppress
from pathlib import Path

from config import portable_folder

NEEDS = {
    "wine": "apt install --no-install-recommends wine wine64",
    "x86_64-w64-mingw32-gcc": "apt install --no-install-recommends gcc-mingw-w64-x86-64-win32",
    "micromamba": "install micromamba",
}
# Windows 10 has this library, which packages written in Rust import; Wine 8 has not
RANDOM_NUMBERS = """
char SystemFunction036(void *, unsigned);
int ProcessPrng(void *buffer, unsigned long long length) { return SystemFunction036(buffer, length); }
"""
PYTHON = os.environ.get("WINDOWS_PYTHON", "3.11")
LAID_FLAT = ("python*.exe", "python3*.dll", "vcruntime140*.dll", "zlib.dll", "DLLs/*.pyd", "Library/bin/*.dll")


class Wine:
    def __init__(self, work):
        self.work, self.prefix = work, work / "wine"
        self.drive = self.prefix / "drive_c"
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": str(work), "LANG": "C.UTF-8", "WINEPREFIX": str(self.prefix),
            "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winebrowser.exe,winemenubuilder.exe=",
        }  # fmt: skip

    def install(self):
        if missing := [advice for program, advice in NEEDS.items() if not shutil.which(program)]:
            raise SystemExit("First: " + "; ".join(missing))
        library = self.drive / "windows" / "system32" / "bcryptprimitives.dll"
        if library.exists():
            return
        self.work.mkdir(parents=True, exist_ok=True)
        for command in (["wineboot", "--init"], ["winecfg", "-v", "win10"]):
            subprocess.run(["wine", *command], env=self.environment, check=True, stderr=subprocess.DEVNULL)
        compiler = ["x86_64-w64-mingw32-gcc", "-shared", "-x", "c", "-", "-ladvapi32", "-o", library]
        subprocess.run(compiler, input=RANDOM_NUMBERS, text=True, check=True)

    def build(self, folder):
        shutil.rmtree(folder, ignore_errors=True)
        portable_folder.build(self.python_archive(), folder)

    def python_archive(self):
        """In the layout of python.org's embeddable package."""
        python, archive = self.work / f"python-{PYTHON}", self.work / f"python-{PYTHON}-embed-amd64.zip"
        if archive.exists():
            return archive
        create = ["micromamba", "create", "--yes", "--quiet", "--platform", "win-64", "--prefix", python]
        subprocess.run([*create, "--channel", "conda-forge", f"python={PYTHON}"], check=True)
        with zipfile.ZipFile(library := self.work / f"python{PYTHON.replace('.', '')}.zip", "w") as packed:
            for file in (python / "Lib").rglob("*.py"):
                if "site-packages" not in file.relative_to(python).parts:
                    packed.write(file, file.relative_to(python / "Lib"))
        files = {file.name: file for pattern in LAID_FLAT for file in python.glob(pattern)}
        with zipfile.ZipFile(unfinished := archive.with_suffix(".part"), "w") as packed:
            for file in (library, *files.values()):
                if not file.name.startswith(("api-ms", "ucrt")):  # Wine has its own
                    packed.write(file, file.name)
        return unfinished.replace(archive)

    def start(self, folder, *command, **settings):
        """With pipes: Python under Wine cannot write to a file as its output."""
        return subprocess.Popen(
            ["wine", *command], cwd=folder, env=self.environment | settings,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )  # fmt: skip

    def python(self, folder, *arguments, given=b""):
        """Exit status and all that it said."""
        process = self.start(folder, "python\\python.exe", "-X", "utf8", *arguments)
        said = process.communicate(given, timeout=300)[0]
        return process.returncode, said.decode(errors="replace")

    def pythons(self):
        """The command line of each Python that runs in this Windows, by its number in Linux."""
        running = {}
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                line = (process / "cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace")
                if (
                    "python.exe" in line
                    and f"WINEPREFIX={self.prefix}\0".encode() in (process / "environ").read_bytes()
                ):
                    running[int(process.name)] = line
        return running

    def shut_down(self):
        subprocess.run(["wineserver", "--kill"], env=self.environment, check=False)
