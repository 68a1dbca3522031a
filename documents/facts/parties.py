"""Who votes, as papers name them. `evaluation.cycle.plan.parties` decides it for a plan."""

import re
from dataclasses import dataclass
from enum import StrEnum
from typing import assert_never

BODIES = ("团", "会", "组")  # 评审团 is addressed and counted by its members
_HALL = re.compile(r".*(?:会场|票箱|投票[站点])[\dA-Za-z一二三四五六七八九十]{0,2}(?:（.*）)?")


def is_hall(name: str) -> bool:
    """Whether a group's name is that of a place (主会场), and so says nothing of who votes there."""
    return _HALL.fullmatch(name) is not None


def is_working_committee(name: str) -> bool:
    """A 街道人大工委 is an organ of the standing committee above it, with no presidium or committee of its own."""
    return name.endswith(("工作委员会", "工委", "街道人大"))


def _people_of(name: str) -> str:
    return f"{name}成员" if name.endswith(BODIES) else f"{name}参评人员" if is_hall(name) else name


class Electorate(StrEnum):
    COMMITTEE = "committee"  # the members of a standing committee
    PRESIDIUM = "presidium"  # of a town's presidium
    VOTERS = "voters"  # representatives of the constituency
    DEPUTIES = "deputies"
    COLLEAGUES = "colleagues"
    PUBLIC = "public"
    OTHERS = "others"  # known only by the name that the office gave them, as one weighted group is
    GROUPS = "groups"  # several weighted groups together


@dataclass(frozen=True, slots=True)
class Voters:
    """`name`: in full (县人大常委会组成人员). `own_word`: the office chose it, so it is never shortened."""

    kind: Electorate
    name: str
    own_word: bool = False

    @property
    def called(self) -> str:
        """In running text, once the body has been named: 应到组成人员27人."""
        short = {Electorate.COMMITTEE: "组成人员", Electorate.PRESIDIUM: "主席团成员", Electorate.DEPUTIES: "人大代表"}
        if self.own_word:
            names = self.name.split("、") if self.kind == Electorate.GROUPS else [self.name]
            return "、".join(map(_people_of, names))
        return short.get(self.kind, self.name)

    @property
    def addressed(self) -> str:
        """To their faces, 部分代表 are 各位代表."""
        return f"各位{self.called.replace('部分', '')}"

    @property
    def greeting(self) -> str:
        """How a speaker addresses them."""
        match self.kind:
            case Electorate.COMMITTEE:
                return "主任、各位副主任、各位委员"
            case Electorate.PRESIDIUM:
                return "各位主席团成员"
            case Electorate.VOTERS:
                return f"各位{self.name}"
            case Electorate.DEPUTIES:
                return "各位代表"
            case Electorate.COLLEAGUES | Electorate.PUBLIC | Electorate.OTHERS | Electorate.GROUPS:
                return "各位同志"
            case _:
                assert_never(self.kind)

    def receiver_of_plans(self, notified_by: str, office: str, *, is_office: bool) -> str:
        """Where voters rate, rectification plans go to whoever tells the result, unless the plan says `is_office`."""
        return notified_by if self.kind == Electorate.VOTERS and notified_by and not is_office else office

    @property
    def hold_office(self) -> bool:
        """Whether attending is their duty, so that they are notified and ask for leave. Others are invited."""
        return self.kind in {Electorate.COMMITTEE, Electorate.PRESIDIUM, Electorate.DEPUTIES}
