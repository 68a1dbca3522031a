"""Runs an entry of the menu. Without a window Python would end in silence if the program's files are damaged."""

import ctypes
import runpy
import tempfile
import traceback
from pathlib import Path

try:
    runpy.run_module("config.desktop", run_name="__main__")
except Exception:
    log = Path(tempfile.gettempdir()) / "duty-evaluation.log"
    log.write_text(traceback.format_exc(), encoding="utf-8")
    text = f"未能启动：程序文件不完整，可能被杀毒软件拦截。请重新安装，数据不受影响。\n\n详细记录：{log}"
    ctypes.windll.user32.MessageBoxW(None, text, "代表述职评议", 0x10)
    raise
