"""`make try-packages`: installs and uses the files in dist/, as root, without a network. Not part of `make test`.

`python -m tests.packages.run debian arm64` tries only those.
"""

import os
import shutil
import subprocess
import sys
from argparse import SUPPRESS, ArgumentParser
from functools import partial

from tests.packages import computer, linux, windows

APT = "apt install --no-install-recommends"
MAMBA = {"micromamba": "install micromamba", "busybox": f"{APT} busybox-static"}
WRITER = {"soffice": f"{APT} libreoffice-writer"}  # to make a .doc
NEEDS = {
    "windows": WRITER | {"wine": f"{APT} wine wine64", "x86_64-w64-mingw32-gcc": f"{APT} gcc-mingw-w64-x86-64-win32"},
    "debian": WRITER | {"debootstrap": f"{APT} debootstrap", "desktop-file-validate": f"{APT} desktop-file-utils"},
    "amd64": MAMBA,
    "arm64": MAMBA | {"qemu-aarch64-static": f"{APT} qemu-user-static"},
}
# no network but its own 127.0.0.1; whatever it mounts or starts ends with it
APART = ("unshare", "--net", "--pid", "--mount-proc", "--kill-child")


def main():
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("systems", nargs="*", help=", ".join(NEEDS))
    parser.add_argument("--apart", action="store_true", help=SUPPRESS)
    asked = parser.parse_args()
    systems = asked.systems or list(NEEDS)
    if os.geteuid() or set(systems) - set(NEEDS):
        parser.error(f"run it as root, with none or some of: {', '.join(NEEDS)}")
    needs = {"ip": f"{APT} iproute2"} | {name: advice for system in systems for name, advice in NEEDS[system].items()}
    if missing := [advice for program, advice in needs.items() if not shutil.which(program)]:
        raise SystemExit("First: " + "; ".join(missing))
    computer.built("SHA256SUMS")
    computer.WORK.mkdir(parents=True, exist_ok=True)
    if asked.apart:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        trials = {"debian": linux.try_debian, "windows": windows.try_windows}
        for system in systems:
            trials.get(system, partial(linux.try_old_glibc, system))()
        return
    subprocess.run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], cwd=computer.DIST, check=True)
    if "debian" in systems:
        linux.fetch_debian()
    for architecture in set(systems) & set(linux.SYSROOTS):
        linux.fetch_glibc(architecture)
    # the shell is the first process there, and so collects those whose parents have ended
    again = ["sh", "-c", '"$@"; exit $?', "sh", sys.executable, "-m", "tests.packages.run", "--apart", *systems]
    raise SystemExit(subprocess.run([*APART, *again], check=False).returncode)


if __name__ == "__main__":
    main()
