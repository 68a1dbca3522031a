"""Chooses the language of terminal output at the first start."""

import locale
import os


def terminal_language() -> str:
    """Return "zh-hans" if the system's locale is Chinese, and otherwise "en"."""
    chosen = next(filter(None, map(os.environ.get, ("LC_ALL", "LC_MESSAGES", "LANG"))), None)
    name = chosen or locale.setlocale(locale.LC_CTYPE)  # Windows: "Chinese (Simplified)_China.936"
    return "zh-hans" if name.startswith(("zh", "Chinese")) else "en"
