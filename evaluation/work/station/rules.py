"""How an office runs its stations: days and limits, each with its source. Pure. Days are working days."""

from collections.abc import Mapping
from dataclasses import dataclass, field

HOUSE = "没有统一规定；为本系统的建议值，请按本地办法修改"


@dataclass(frozen=True, slots=True)
class Rules:
    announce_days: int = 3  # notice period for a reception's date, place and deputies
    receptions: int = 2  # per deputy per year
    sort_days: int = 3  # to decide who replies
    answer_days: int = 15  # to reply, from forwarding
    longest_days: int = 30  # replaces `answer_days` after an extension is explained to the voter
    basis: Mapping[str, str] = field(
        default_factory=lambda: {
            "announce_days": "多地代表联络站工作制度：接待日3日前公布时间、地点和代表姓名",
            "receptions": "多地代表联络站工作制度：每名代表每年进站接待不少于2次",
        }
    )

    def source_of(self, name: str) -> str:
        return self.basis.get(name, HOUSE)


LIMITS = ("announce_days", "receptions", "sort_days", "answer_days", "longest_days")
