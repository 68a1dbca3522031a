"""Does what an entry of the menu says."""

import os
import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from config.desktop import site, taking_over
from config.desktop.commands import command_line, environment_for, reason_in
from config.desktop.entries import ENTRIES, TITLE
from config.desktop.telling import Trouble, tell
from config.options.environment import preparing
from config.places import ROOT, default_data_folder


def _stop(folder: Path) -> None:
    tell("已停止运行，数据均已保留。" if site.stop(folder) else "程序没有在运行。")


def _reset_password(folder: Path) -> None:
    command = command_line("reset_password")
    if subprocess.run(command, cwd=ROOT, env=environment_for(folder), check=False).returncode:  # noqa: S603
        raise Trouble("密码没有重设。")


def _take_over(folder: Path) -> None:
    source = taking_over.data_in(input("请把原来的程序文件夹拖到这个窗口里，或输入它的位置，再按回车键：\n"))
    if offices := taking_over.offices_in(folder):
        answer = input(f"这里已有{'、'.join(offices)}的数据。两份数据不能合并，现有的将另行保存。继续导入吗？(y/N) ")
        if answer.strip().lower() not in {"y", "yes", "是"}:
            raise Trouble("没有导入，未作任何改动。")
    print("正在导入，可能需要几分钟，请不要关闭窗口。", flush=True)  # noqa: T201
    kept = taking_over.take_over(source, folder)
    print(f"已导入。请打开“{TITLE}”，用原来的用户名和密码登录。原来的文件夹未作改动，今后请不要再用。")  # noqa: T201
    if kept:
        print(f"导入之前这里的内容保存在 {kept}")  # noqa: T201


def main(arguments: Sequence[str] | None = None) -> int:
    """Return the exit status."""
    entries = {entry.action: entry for entry in ENTRIES}
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("action", nargs="?", default="start", choices=entries)
    parser.add_argument("--quiet", action="store_true", help="stop without a message, for the installer")
    asked = parser.parse_args(arguments)
    actions = {
        "start": site.start,
        "stop": site.stop if asked.quiet else _stop,
        "reset-password": _reset_password,
        "take-over": _take_over,
    }
    folder = Path(os.environ.get("DATA_DIR") or default_data_folder()).resolve()
    trouble = ""
    try:
        with preparing(folder):
            actions[asked.action](folder)
    except Trouble as error:
        trouble = str(error)
    except SystemExit as refusal:  # of `preparing`, in two languages
        trouble = reason_in(str(refusal).splitlines())
    except EOFError, KeyboardInterrupt:
        return 1
    if entries[asked.action].asks:
        with suppress(EOFError, KeyboardInterrupt):
            input(f"{trouble}\n按回车键关闭窗口。")
    elif trouble and not asked.quiet:
        tell(trouble, "error")
    return 1 if trouble else 0


if __name__ == "__main__":
    sys.exit(main())
