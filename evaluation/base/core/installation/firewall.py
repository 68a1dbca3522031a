"""Adds a rule to Windows Firewall that lets phones reach the site.

If the user cancels the firewall's prompt or is not an administrator, Windows creates rules that block the program.
Those override any rule that allows it, so all of the program's inbound rules are deleted first.
"""

import ctypes
import os
import sys
from typing import Final

from evaluation.base.core.installation.ports import https_port

_STARTED: Final = 32  # ShellExecute returns more than this if it started the program
_HIDDEN: Final = 0  # SW_HIDE


def can_set_rule() -> bool:
    return hasattr(ctypes, "windll")


def set_rule(port: int) -> bool:
    """Allow the site's port and its https port. Return whether an administrator accepted the prompt."""
    system = os.environ.get("SYSTEMROOT", "C:\\Windows") + "\\System32"
    # In a virtual environment, `sys.executable` is only a launcher.
    program = getattr(sys, "_base_executable", sys.executable)
    firewall = f'"{system}\\netsh.exe" advfirewall firewall'
    delete = f'{firewall} delete rule name=all dir=in program="{program}"'
    add = f'{firewall} add rule name=duty-evaluation dir=in action=allow program="{program}"'
    add += f" protocol=tcp localport={port},{https_port(port)} profile=any"  # Windows treats a hall's network as public
    windows = ctypes.windll  # type: ignore[attr-defined]
    browser = ctypes.c_void_p(windows.user32.GetForegroundWindow())  # without a window the prompt may stay behind
    commands = f'/d /s /c "{delete} & {add}"'
    answer = windows.shell32.ShellExecuteW(browser, "runas", f"{system}\\cmd.exe", commands, None, _HIDDEN)
    return bool(answer > _STARTED)
