"""Who votes, as papers name them. `evaluation.plan.parties` decides it for a plan."""

from dataclasses import dataclass
from enum import StrEnum
from typing import assert_never

BODIES = ("团", "会", "组")  # 评审团 is addressed and counted by its members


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
            return "、".join(f"{name}成员" if name.endswith(BODIES) else name for name in names)
        return short.get(self.kind, self.name)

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

    @property
    def hold_office(self) -> bool:
        """Whether attending is their duty, so that they are notified and ask for leave. Others are invited."""
        return self.kind in {Electorate.COMMITTEE, Electorate.PRESIDIUM, Electorate.DEPUTIES}
