"""What a package puts into the menu, and a portable folder beside its program."""

from dataclasses import dataclass
from typing import Final

TITLE: Final = "代表述职评议"


@dataclass(frozen=True)
class Entry:
    """`asks`: it needs a terminal's window."""

    action: str
    name: str
    asks: bool = False

    @property
    def in_menu(self) -> str:
        return TITLE if self.action == "start" else f"{self.name}（{TITLE}）"


ENTRIES: Final = (
    Entry("start", "开始使用"),
    Entry("stop", "停止运行"),
    Entry("reset-password", "重设密码", asks=True),
    Entry("take-over", "导入原有数据", asks=True),
)
