"""Builds the installer and the zip for Windows, and a .deb each for amd64 and arm64, into dist/."""

import hashlib
import re
import shutil
import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Collection
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Final

from markdown import markdown

from config.desktop.entries import TITLE
from config.installers import contents, debian, windows
from config.installers.pythons import WINDOWS, CannotBuild
from config.places import NAME, ROOT
from config.version import VERSION

TOOLS: Final = {
    "makensis": "apt install nsis",
    "dpkg-deb": "apt install dpkg",
}
_SYSTEMS: Final = {"windows": WINDOWS} | {name: platform for platform, name in debian.ARCHITECTURES.items()}
_GUIDE: Final = ROOT / "docs" / "operate" / "start-by-double-click.zh-CN.md"
_PAGE: Final = """<!doctype html>
<html lang="zh-Hans"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<style>body {{ max-width: 46em; margin: auto; padding: 1em; font: 16px/1.6 sans-serif }}
table {{ border-collapse: collapse }} td, th {{ border: 1px solid #999; padding: .2em .6em; text-align: left }}</style>
<p>{title}</p>
{text}
</html>
"""


def install_page() -> str:
    """Return the Chinese guide as a page that stands alone: without its links, and its last part, on building."""
    for_offices = _GUIDE.read_text(encoding="utf-8").rpartition("\n## ")[0]
    text = markdown(re.sub(r"\[([^\]]+)\]\([^)]+\)", r"\1", for_offices), extensions=["tables"])
    return _PAGE.format(title=f"{TITLE} {VERSION}", text=text)


def build(out: Path, work: Path, wheels: Path | None = None, systems: Collection[str] = ()) -> list[Path]:
    """Return the files, which reach `out` only when all are made. Raises CannotBuild, CalledProcessError."""
    platforms = [platform for name, platform in _SYSTEMS.items() if name in (systems or _SYSTEMS)]
    tools = [tool for tool in TOOLS if tool != "makensis" or WINDOWS in platforms]
    if missing := [f"{tool} is missing: {TOOLS[tool]}" for tool in tools if not shutil.which(tool)]:
        raise CannotBuild("\n".join(missing))
    stage = work / "stage"
    shutil.rmtree(stage, ignore_errors=True)
    made = stage / "made"
    made.mkdir(parents=True)
    folders = {
        platform: stage / NAME if platform == WINDOWS else stage / platform / debian.HOME for platform in platforms
    }
    with ThreadPoolExecutor() as pool:  # packing takes minutes, and NSIS uses one core
        packing: list[Future[object]] = []
        for platform, folder in folders.items():
            print(f"Building for {platform}", flush=True)  # noqa: T201
            contents.fill(platform, folder, work, wheels)
            if platform == WINDOWS:
                packing.append(pool.submit(windows.pack, folder, made))
            else:
                packing.append(pool.submit(debian.pack, stage / platform, debian.ARCHITECTURES[platform], made))
    for packed in packing:
        packed.result()
    (made / "安装说明.html").write_text(install_page(), encoding="utf-8")
    (made / "LICENSES.txt").write_text(contents.licences(folders), encoding="utf-8")
    shutil.copy(ROOT / "LICENSE", made)
    sums = [f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n" for file in sorted(made.iterdir())]
    (made / "SHA256SUMS").write_text("".join(sums), encoding="utf-8")
    out.mkdir(exist_ok=True)
    return [Path(shutil.move(file, out / file.name)) for file in sorted(made.iterdir())]


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--wheels", type=Path, help="take the libraries from this folder")
    parser.add_argument("--only", nargs="+", choices=_SYSTEMS, default=(), help="build only for these")
    asked = parser.parse_args()
    try:
        files = build(ROOT / "dist", ROOT / "build", asked.wheels, asked.only)
    except CannotBuild as error:
        parser.exit(1, f"{error}\n")
    except subprocess.CalledProcessError as error:
        parser.exit(1, f"{error.cmd[0]} failed; the lines above say why. dist/ is as it was.\n")
    sys.stdout.writelines(f"{file.stat().st_size / 1e6:6.1f} MB  dist/{file.name}\n" for file in files)


if __name__ == "__main__":
    main()
