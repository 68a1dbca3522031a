"""Lets phones through the firewall of Windows.

Whoever cancels Windows' own question, or is no administrator, gets rules that block the program, and these win over
any rule that allows it. So the program's rules are replaced.
"""

import ctypes
import os
import sys
from typing import Final

_STARTED: Final = 32  # ShellExecute returns more than this if it started the program
_HIDDEN: Final = 0  # SW_HIDE


def can_set_rule() -> bool:
    return hasattr(ctypes, "windll")


def set_rule(port: int) -> bool:
    """Ask for an administrator's consent at this computer's screen, and return whether it was given."""
    system = os.environ.get("SYSTEMROOT", "C:\\Windows") + "\\System32"
    program = getattr(sys, "_base_executable", sys.executable)  # in a virtual environment the other only starts it
    firewall = f'"{system}\\netsh.exe" advfirewall firewall'
    delete = f'{firewall} delete rule name=all dir=in program="{program}"'
    add = f'{firewall} add rule name=duty-evaluation dir=in action=allow program="{program}"'
    add += f" protocol=tcp localport={port} profile=any"  # Windows takes a hall's network for a public one
    shell = ctypes.windll.shell32  # type: ignore[attr-defined]
    answer = shell.ShellExecuteW(None, "runas", f"{system}\\cmd.exe", f'/d /s /c "{delete} & {add}"', None, _HIDDEN)
    return bool(answer > _STARTED)
