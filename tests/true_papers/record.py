"""What happens in a case, and what follows from it by arithmetic. Nothing here comes from the product.

No two head counts are equal, in one box, the other or their sum; only on phones is every ballot valid. In a box no two
votes of a row are equal, nor of a column, but for the tie that leads to a run-off.
"""

from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from functools import cached_property
from random import Random

from tests.true_papers.cases import SEED, Case

PRINTED_ON, HELD_ON, TOLD_ON = date(2026, 11, 10), date(2026, 11, 24), date(2026, 11, 26)
PLACE, HOST, CHIEF, SCRUTINEER, TELLERS = "望湖礼堂", "何青山", "简守正", "王若兰", ("纪一帆", "季知数")
COMMENT, APPRAISAL, REASON = "希望多到村里走一走", "工作扎实，联系群众还可加强。", "抄写有误"
OFFICES = {  # the name, its level, and the name of the congress above
    "town": ("青禾镇", "town", "云岭县"),
    "county": ("云岭县", "county", "临川市"),
    "county_city": ("松溪市", "county", "临川市"),
    "city": ("临川市", "city", "江宁省"),
}
SUBJECTS = {
    "deputy": ("柳承安", "石晚晴", "孟知远", "夏望舒"),
    "department": ("水利局", "民政局", "教育局", "林业局"),
    "official": ("柳承安", "石晚晴", "孟知远", "夏望舒"),
    "matter": ("河道治理", "老街改造", "托育服务", "路灯更新"),
}
VOTER_NAMES = [family + given for family in "赵钱孙周吴郑" for given in ("春生", "夏至", "秋实", "冬阳")]
BOX_NAMES = {"one": ("",), "halls": ("东会场", "西会场"), "weighted": ("评审团", "服务对象")}
WEIGHTS, POINTS, MAXIMA = (70, 30), (100, 80, 50), {"尽责": 60, "实绩": 40}
BANDS = {"优秀": 90, "称职": 65, "不称职": 0}
PLACES = (2, 1, 3)  # of the subjects who are rated, in the order of the agenda
PAPER_IN_A_MIXED_VOTE = 7
PRINTER = "何清"  # as `Hall` prints


@dataclass(frozen=True, slots=True)
class Heads:
    due: int
    present: int
    issued: int
    returned: int
    invalid: int

    @property
    def valid(self) -> int:
        return self.returned - self.invalid

    def __add__(self, other: Heads) -> Heads:
        return Heads(*(getattr(self, name) + getattr(other, name) for name in self.__slots__))


FIRST, SECOND, RUN_OFF = Heads(26, 24, 23, 22, 1), Heads(47, 45, 43, 41, 3), Heads(26, 25, 20, 19, 2)


@dataclass(frozen=True, slots=True)
class Box:
    """`rows`: by subject and criterion, the votes for each grade and the abstentions; or the score on each ballot."""

    name: str
    heads: Heads
    way: str
    rows: dict[str, dict[str, tuple[int, ...]]]

    @property
    def by_phone(self) -> int:
        return {"phone": self.heads.returned, "mixed": self.heads.returned - PAPER_IN_A_MIXED_VOTE}.get(self.way, 0)


class Record:
    def __init__(self, case: Case) -> None:
        self.case, self.chance = case, Random(f"{SEED}{case}")  # noqa: S311 - a seed, no secret
        self.office, self.level, self.above = OFFICES[case.level]
        body = f"{self.office[-1]}人大常委会" if case.voters == "committee" and case.level != "town" else ""
        self.title = f"{body}秋季{'票决' if case.decides else '评议'}会"
        *self.rated, spare = SUBJECTS[case.subject]
        self.absent = spare if case.mishap == "absent" else ""
        self.added = self.rated[-1] if case.mishap == "added" else ""
        self.invited = [*self.rated, spare] if self.absent else self.rated  # as the last print has them
        self.tied = [self.rated[0], self.rated[2]] if case.mishap == "run_off" else []
        self.seats = 2 if self.tied or case.ballot == "choose" else 0
        self.criteria = tuple(MAXIMA) if case.ballot in {"criteria", "score"} else ("",)
        is_graded = case.ballot in {"grade", "criteria"}
        self.has_points = is_graded and (case.boxes == "weighted" or (case.ballot == "criteria" and bool(self.seats)))
        self.has_score = self.has_points or case.ballot == "score"
        self.has_bands = case.ballot == "score" and self.chance.random() < 1 / 2
        self.has_rule = is_graded and not self.has_points and self.chance.random() < 3 / 4
        self.grades = self._grades()
        heads = replace(FIRST, invalid=0) if case.way == "phone" else FIRST
        parts = zip(BOX_NAMES[case.boxes], (heads, SECOND), (case.way, "recorded"), strict=False)
        self.boxes = [Box(name, heads, way, self._rows(heads.valid)) for name, heads, way in parts]
        votes = zip(self.tied, ((11, 6, 0), (5, 12, 0)), strict=False)
        self.run_off = Box("再次投票", RUN_OFF, "recorded", {name: {"": row} for name, row in votes})
        self.whole = sum((box.heads for box in self.boxes[1:]), heads)

    def _grades(self) -> tuple[str, ...]:
        if self.case.ballot in {"for_against", "choose"}:
            return ("赞成", "反对" if self.case.ballot == "for_against" else "未选")
        if self.case.ballot == "score":
            return ()
        return tuple(BANDS) if self.case.subject == "official" else ("满意", "基本满意", "不满意")

    def _rows(self, valid: int) -> dict[str, dict[str, tuple[int, ...]]]:
        """Whoever has the better place is better in every respect, so that no way of ranking gives another order."""
        draw = self._scores if self.case.ballot == "score" else self._votes
        while True:
            rows = {
                name: {criterion: draw(valid, place, criterion) for criterion in self.criteria}
                for name, place in zip(self.rated, PLACES, strict=True)
            }
            lines = [line for row in rows.values() for line in row.values()]
            figures = [(sum(line),) for line in lines] if self.case.ballot == "score" else [line[:-1] for line in lines]
            if all(len(set(each)) == len(each) for each in (*figures, *zip(*figures, strict=True))):
                return rows | dict.fromkeys(self.tied, rows[self.rated[0]])

    def _scores(self, valid: int, place: int, criterion: str) -> tuple[int, ...]:
        best = MAXIMA[criterion] * (6 - place) // 5
        return tuple(best - self.chance.randrange(5) for _ballot in range(valid))

    def _votes(self, valid: int, place: int, _criterion: str) -> tuple[int, ...]:
        blank = self.chance.randrange(3) if self.case.ballot != "choose" else 0
        if self.case.ballot in {"for_against", "choose"}:
            best = round(valid * (0.78, 0.6, 0.25)[place - 1])
            return best, valid - best - blank, blank
        best = round(valid * (0.66, 0.42, 0.14)[place - 1]) + self.chance.randrange(-1, 2)
        worst = round(valid * (0.1, 0.22, 0.56)[place - 1]) + self.chance.randrange(-1, 2)
        return best, valid - best - worst - blank, worst, blank

    @cached_property
    def joint(self) -> Box:
        """All boxes as one."""

        def line(name: str, criterion: str) -> tuple[int, ...]:
            lines = [box.rows[name][criterion] for box in self.boxes]
            return sum(lines, ()) if self.case.ballot == "score" else tuple(map(sum, zip(*lines, strict=True)))

        rows = {name: {criterion: line(name, criterion) for criterion in self.criteria} for name in self.rated}
        return Box("", self.whole, "", rows) if self.boxes[1:] else self.boxes[0]

    def score(self, box: Box, name: str, criterion: str = "") -> Fraction:
        """In one criterion, or else in all."""
        if box is self.joint and self.case.boxes == "weighted":
            scores = (self.score(part, name, criterion) for part in self.boxes)
            return sum(score * weight for score, weight in zip(scores, WEIGHTS, strict=True)) / sum(WEIGHTS)
        lines = [line for key, line in box.rows[name].items() if criterion in {"", key}]
        if self.case.ballot == "score":
            return Fraction(sum(map(sum, lines)), box.heads.valid)
        points = sum(votes * worth for line in lines for votes, worth in zip(line, POINTS, strict=False))
        return Fraction(points, sum(sum(line[:-1]) for line in lines))

    def grade(self, box: Box, name: str, criterion: str = "") -> str:
        """By the bands, or by more than half of the ballots returned; empty where there is no rule."""
        if box is self.run_off:
            return ""
        if self.has_bands:
            return next(grade for grade, least in BANDS.items() if self.score(box, name) >= least)
        if not self.has_rule or criterion not in self.criteria:
            return ""
        line = box.rows[name][criterion]
        reached = (grade for at, grade in enumerate(self.grades) if 2 * sum(line[: at + 1]) > box.heads.returned)
        return next(reached, self.grades[-1])

    def place(self, box: Box, name: str) -> int:
        if box is self.run_off:
            return self.tied.index(name) + 1
        return 2 if name in self.tied else PLACES[self.rated.index(name)]

    def is_chosen(self, name: str) -> bool:
        return PLACES[self.rated.index(name)] <= 2

    def ballots(self, box: Box) -> list[str]:
        """The marks of each ballot, the spoilt ones last. Lines are staggered, so that none has too many in favour."""
        columns, start = [], 0
        for line in (line for row in box.rows.values() for line in row.values()):
            if self.case.ballot == "score":
                columns.append([f"{score:03}" for score in line])
                continue
            signs = "0--" if self.case.ballot == "choose" else "012"[: len(line) - 1] + "-"
            marks = [sign for sign, votes in zip(signs, line, strict=True) for _vote in range(votes)]
            columns.append(marks[-start:] + marks[:-start])
            start = (start + line[0]) % len(marks)
        valid = ["".join(marks) for marks in zip(*columns, strict=True)]
        return valid + ["x" * len(valid[0])] * box.heads.invalid
