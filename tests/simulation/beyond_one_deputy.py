"""The part of the model for what is no single deputy's to mend. Like `model.py`, it knows nothing of the product."""

from dataclasses import dataclass

PUBLIC, PROBLEM, PRAISE = "公共事项", "履职问题", "表扬"
WATER, BOAR = "饮水", "野猪损毁庄稼"
GOVERNMENT = "镇人民政府"
# no deputy may read these
VILLAGE = "示例坳村"
ACCUSATION = "办酒席收了礼金"


@dataclass(eq=False)
class Statement:
    """One opinion about several turns, one or none. The public ones of a topic become one matter."""

    text: str
    kind: str
    about: tuple = ()
    topic: str = ""
    is_referred: bool = False
    is_handed_over: bool = False
    is_done: bool = False


def statements_about(turns, year):
    """Return what voters say in a year beside their remarks on single deputies. `turns` take part to its end."""
    when = "今年" if year % 2 else "入冬后"
    return [
        Statement(f"{when}自来水发黄", PUBLIC, tuple(turns[:2]), WATER),
        Statement(f"{when}水压太低", PUBLIC, topic=WATER),
        Statement(f"{when}野猪拱了庄稼", PUBLIC, tuple(turns[:1]), BOAR),
        Statement(f"{when}{ACCUSATION}", PROBLEM, tuple(turns[:1]), is_referred=True),
        Statement(f"{when}的述职活动办得好", PRAISE),
    ]


@dataclass(frozen=True)
class Totals:
    """The figures of a year. An opinion counts once in each."""

    year: object
    unread: int  # from the poster

    @property
    def public(self):
        return [statement for statement in self.year.statements if statement.kind == PUBLIC]

    @property
    def loose(self):
        return [statement for statement in self.public if not statement.is_handed_over]

    @property
    def matters(self):
        return len({statement.topic for statement in self.public if statement.is_handed_over})

    @property
    def matters_done(self):
        return len({statement.topic for statement in self.public if statement.is_done})

    @property
    def referred(self):
        return sum(statement.is_referred for statement in self.year.statements)

    @property
    def came_in(self):
        said = [remark for turn in self.year.turns for remark in (*turn.remarks, *turn.brought) if not remark.is_own]
        return len(said) + self.unread + len(self.year.statements)

    @property
    def listed_turns(self):
        """The problems of a deferred deputy count in the year to which they move; those of a leaver stay."""
        return [turn for turn in self.year.turns if turn.takes_part or not turn.deputy.is_seated]

    @property
    def raised_in_return(self):
        own = sum(len(turn.problems) for turn in self.listed_turns)
        return own + self.referred + self.matters + len(self.loose)

    @property
    def solved_in_return(self):
        return sum(problem.is_done for turn in self.listed_turns for problem in turn.problems) + self.matters_done
