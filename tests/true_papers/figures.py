"""Holds every number of a text, and every result in words, against the record. What no rule explains is a fault."""

import re
from collections.abc import Iterator
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from functools import partial

from tests.true_papers.record import BANDS, HELD_ON, MAXIMA, POINTS, WEIGHTS, Box, Record
from tests.true_papers.texts import Text

N = r"(\d+(?:\.\d+)?)"
DAY = r"(\d{4}年\d+月\d+日)"
HEADS = {"应到": "due", "实到": "present", "发出": "issued", "收回": "returned", "有效": "valid", "无效": "invalid"}
# no figures of the meeting: numbering, checksums, the calendar, and what the plan's preset provides
ASIDE = re.compile(
    r"[0-9a-f]{64}|SHA-256|(?:^|：)\d+\.(?!\d)|\d{4}年(?:\d+月\d+日)?|\d+月(?:\d+日)?|至\d+日|\d+时\d+分|9:00|\d+分钟"
    r"|\d+个方面|2500字|30人左右|起5日内|3年内|票数为0|附件：?[12](?!\d)"
)
MINUTES = ("meeting_record", "meeting_summary")


def rounded(number: Fraction, places: int = 2) -> str:
    return str((Decimal(number.numerator) / number.denominator).quantize(Decimal(10) ** -places, ROUND_HALF_UP))


class Reader:
    """`own`: the box of the paper's meeting. `box`: the one whose result it gives. `name`: whom it speaks of now."""

    def __init__(self, record: Record, text: Text) -> None:
        self.record, self.text, self.name, self.criterion = record, text, text.about, ""
        self.own = text.box or record.boxes[0]
        self.box = self.own if text.kind == "tally_sheet" or self.own is not record.boxes[0] else record.joint
        self.is_run_off = self.own is record.run_off
        self.has_sums = any("各项合计" in line for line in text.lines)  # it says that it adds up the criteria
        self.faults: list[str] = []
        self.told: set[str] = set()  # the subjects whose figures it gives

    def read(self) -> Reader:
        heading: list[str] = []
        for line in self.text.lines:
            self.line = line
            cells = self.line.split(" | ")
            if len(cells) == len(heading) and re.search(r"(?:^| )\d", self.line) and "：" not in self.line:
                self._row(dict(zip(heading, cells, strict=True)))
                continue
            heading = cells if cells[1:] and not re.search(r"\d(?!0分)(?!分)", self.line) else []
            named = [name for name in self.record.rated if re.match(f"{name}(?:[^、，]{{0,2}}：|$)", self.line)]
            self.name = next(iter(named), self.name)
            for sentence in re.split("[。；]", self.line):
                self.criterion = next((each for each in MAXIMA if re.search(f"{each}[： ]", sentence)), "")
                self._sentence(sentence)
        return self

    def _holds(self, said: str, true: object, role: str) -> None:
        if said != str(true):
            self.faults.append(f"{self.text.kind}: {role} is {true}, not {said}: {self.line}")

    def _sentence(self, sentence: str) -> None:
        for pattern, true in self._roles(sentence):
            for said in re.finditer(pattern, sentence):
                self._holds(said[1], true() if callable(true) else true, pattern)
            sentence = re.sub(pattern, lambda said: said[0].replace(said[1], "□"), sentence)
        if re.search(r"\d", ASIDE.sub("", sentence)):
            self.faults.append(f"{self.text.kind}: unexplained number: {sentence}")

    def _roles(self, sentence: str) -> Iterator[tuple[str, object]]:
        """A pattern, and what must stand in its group."""
        yield rf"(?:^|[定会团]于){DAY}(?:上午|，|召开|会上|9时)", day_words(HELD_ON)
        yield rf"(?:时间|会议日期)：{DAY}", day_words(HELD_ON)
        yield rf"已于{DAY}更正", day_words(HELD_ON)
        yield rf"起{N}日内对照", 30  # the days for measures in the presets of reviews
        for name in self.record.tied if self.record.run_off else ():
            yield rf"{name}得{N}票", self.record.run_off.rows[name][""][0]
        yield from self._heads(sentence)
        yield from self._ballot()
        yield from self._result()

    def _heads(self, sentence: str) -> Iterator[tuple[str, object]]:
        record, own = self.record, self.own.heads
        of_own = "本会场" in sentence or "印制" in sentence
        ballots = own if of_own else self.box.heads
        if record.run_off and sentence.startswith("再次投票发出"):
            ballots = record.run_off.heads
            yield rf"弃权票{N}张", min(row[""][-1] for row in record.run_off.rows.values())
        people = own if self.text.kind in MINUTES or not self.text.counted else ballots
        people = next((box.heads for box in record.boxes[1:] if sentence.startswith(f"{box.name}应到")), people)
        printed = own.due * (2 if self.own.way == "mixed" else 1)
        yield rf"(?:应到|参加..人员：)[^\d_]*{N}人", people.due
        yield rf"(?:实到|到会|^出席：[^\d应]*){N}人", people.present
        yield rf"(?:有关人员|列席){N}人", int(record.case.has_guest)
        yield rf"未到{N}人", people.due - people.present
        yield rf"(?:规定的|实到不足){N}人", own.due // 2 + 1
        yield rf"发出(?:..票| )?{N} ?张", ballots.issued
        yield rf"收回(?:票数|..票| )?{N}", ballots.returned
        yield rf"有效[票 ]{N} ?张", ballots.valid
        yield rf"无效票{N}张", ballots.invalid
        yield rf"共(?:印制|准备)\D+{N}张", printed
        yield rf"销毁{N}张", printed - own.issued
        yield rf"纸质票{N}张", ballots.returned - self.own.by_phone
        yield rf"手机票{N}张", self.own.by_phone
        yield rf"提出问题{N}项", len(record.rated) * (record.case.told == "private")  # each was told one
        yield rf"召开\w+{N}场", 1
        yield rf"票上写有意见{N}条", sum(bool(box.by_phone) for box in record.boxes)  # the first phone of each box
        yield from self._sums()
        yield rf"至少须得赞成票{N}张", self.box.heads.returned // 2 + 1
        for box, weight in zip(record.boxes, WEIGHTS, strict=False) if record.boxes[1:] else ():
            yield rf"{box.name}{N}张", box.heads.returned
            yield rf"{box.name}{N}%", weight
            yield rf"{box.name}有效评分{N}份", partial(self._scores_given, box, sentence)

    def _sums(self) -> Iterator[tuple[str, object]]:
        """Over all subjects of a vote by grades."""
        if self.record.case.ballot != "grade" or self.is_run_off:
            return
        columns = zip(*(row[""] for row in self.box.rows.values()), strict=True)
        votes = dict(zip((*self.record.grades, "弃权"), map(sum, columns), strict=True))
        total, better = sum(votes.values()), sum(list(votes.values())[: len(self.record.grades) // 2])
        yield rf"总计{N}票次", total
        yield from ((rf"(?:^|[：、]){name}{N}票次", count) for name, count in votes.items())
        of = self.box.heads.returned * len(self.box.rows)
        yield rf"按收回票数计，共{N}票次", of
        yield rf"无效或未投{N}票次", of - total
        yield rf"票次，(?:合计)?占{N}%", rounded(Fraction(100 * better, of), 1).removesuffix(".0")

    def _with_poor_votes(self) -> int:
        """Count the subjects who got the lowest grade on more than half of their lines of the returned ballots."""
        lowest, returned = len(self.record.grades) - 1, self.box.heads.returned
        rows = (row.values() for row in self.box.rows.values())
        return sum(2 * sum(line[lowest] for line in lines) > returned * len(lines) for lines in rows)

    def _scores_given(self, box: Box, sentence: str) -> object:
        """Of the subjects that the sentence names, or else of all that the text is about."""
        names = [name for name in box.rows if name in sentence] or [self.text.about or self.record.rated[0]]
        lines = (box.rows[name].values() for name in names)
        given = {
            max(len(line) if self.record.case.ballot == "score" else sum(line[:-1]) for line in row) for row in lines
        }
        return given.pop() if len(given) == 1 else "not the same for all"

    def _ballot(self) -> Iterator[tuple[str, object]]:
        record = self.record
        listed = len(record.rated if self.text.counted else record.invited)
        yield rf"(?:选出|最多的|超过|前|最多选){N}[名个项]", 1 if self.is_run_off else record.seats
        yield rf"{N}[名个]\w+的“\w+”票超过收回票数半数", self._with_poor_votes
        yield rf"{N}个等次", len(record.grades)
        yield rf"(?<![第“\d]){N}[名个](?=[^方，、；]*(?:代表|人员|单位|事项|项目))", listed
        yield rf"(?:共|另有\D+|/ ){N}(?:[名个人位](?!方面)|$)", listed
        yield rf"^第?{N}(?:位| /)", 1
        yield r"依次计([\d、]+)分", "、".join(map(str, POINTS))
        for name, most in MAXIMA.items():
            yield rf"{name}(?:（满分| )(\d+)分(?:）| |$)", most
        for grade, least in BANDS.items():
            yield rf"{N}分及以上(?:、不满\d+分)?为“{grade}”", least
        for grade, above in zip(list(BANDS)[1:], BANDS.values(), strict=False):
            yield rf"不满{N}分为“{grade}”", above

    def _result(self) -> Iterator[tuple[str, object]]:
        record, box = self.record, self.box
        for grade in (*record.grades, *BANDS):
            yield rf"“{grade}”的{N}[人个]", sum(record.grade(box, name) == grade for name in record.rated)
        if self.name not in box.rows:
            return
        for column in (*self._marks(), "弃权", "无效"):
            yield rf"(?:^|[“：，、 ]){column}[” ]?{N}(?:票|$)", lambda column=column: self._cell(column)
        for column in (*MAXIMA, *(part.name for part in record.boxes if part.name), "得分"):
            yield rf"{column} ?(\d+\.\d+)", lambda column=column: self._cell(column)
        yield r"^(\d+\.\d+)$", lambda: self._cell("得分")
        yield rf"第{N}名", record.place(box, self.name)
        yield rf"再次投票得{N}票", lambda: self._cell("再次投票得票")
        yield r"结果为“(\w+)”$", record.grade(box, self.name)
        yield r"(?:^|[票分名]，)(未?(?:入选|通过))$", self._verdict()

    def _marks(self) -> tuple[str, ...]:
        return ("赞成", "未选") if self.is_run_off else self.record.grades

    def _verdict(self) -> str:
        word = "通过" if self.record.case.ballot == "for_against" and not self.record.seats else "入选"
        return word if self.record.is_chosen(self.name) else f"未{word}"

    def _row(self, cells: dict[str, str]) -> None:
        named = [name for name in self.record.invited if name in cells.values()]
        self.name = next(iter(named), self.name)
        self.criterion = next((each for each in MAXIMA if each in cells.values()), "")
        if self.text.counted and self.name == self.record.absent != "":
            self.faults.append(f"{self.text.kind}: a row for somebody who was not rated: {self.line}")
            return
        for heading, said in cells.items():
            column = heading.removesuffix("（各项合计）")
            if column[:2] in HEADS and column[2:] in {"人数", "票数"}:
                self._holds(said, self._head(HEADS[column[:2]], cells.get("票种", "")), column)
            elif column == "等次":
                self._holds(said, self.record.grade(self.box, self.name), column)
            elif column.endswith("结果") and self.text.counted:
                self._holds(said, self._outcome(), column)
            elif column in MAXIMA and self.record.case.ballot == "criteria" and not said[:1].isdigit():
                self._criterion(column, said)
            elif column != "序号" and re.search(r"\d", said):
                votes, _sign, share = said.partition("票 ")
                self._holds(votes, self._cell(column), column)
                if share:
                    self._holds(share, f"{rounded(Fraction(100 * int(votes), self.box.heads.returned), 1)}%", column)

    def _criterion(self, criterion: str, said: str) -> None:
        self.criterion = criterion
        if said in self.record.grades:
            self.told.add(self.name)
            self._holds(said, self.record.grade(self.box, self.name, criterion), criterion)
        else:
            self._sentence(said)

    def _head(self, name: str, channel: str) -> int:
        """The ballot that was kept, and those that are spoilt, are on paper."""
        heads = self.box.heads
        by_phone = 0 if name == "invalid" else self.box.by_phone
        if self.box.way != "mixed" or channel in {"", "合计"}:
            return getattr(heads, name)
        return by_phone if channel == "手机票" else getattr(heads, name) - by_phone

    def _cell(self, column: str) -> object:
        record, box, name = self.record, self.box, self.name
        if name not in box.rows:
            return "nothing"
        self.told.add(name)
        lines = [line for key, line in box.rows[name].items() if self.has_sums or key == self.criterion]
        parts: dict[str, Box] = {part.name: part for part in record.boxes}
        known = {
            "名次": record.place(box, name),
            "合计": box.heads.returned,
            "有效评分票数": box.heads.valid,
            "无效": box.heads.invalid * (len(lines) if self.has_sums else 1),
        }
        if column in known:
            return known[column]
        if column == "再次投票得票":
            return record.run_off.rows[name][""][0] if name in record.tied else "nothing"
        if column == "得分" or column in MAXIMA or column in parts:
            return rounded(record.score(parts.get(column, box), name, column if column in MAXIMA else ""))
        if record.case.ballot == "score" and not self.is_run_off:
            return 0 if column == "弃权" else "nothing"
        votes = dict(zip((*self._marks(), "弃权"), map(sum, zip(*lines, strict=True)), strict=False))
        return votes.get(column, "given by criterion")

    def _outcome(self) -> str:
        """The column of results. The wall is read before the run-off."""
        record, name = self.record, self.name
        if self.is_run_off:
            return "入选" if record.is_chosen(name) else "未入选"
        if record.case.ballot in {"for_against", "choose"}:
            seat = self._verdict()
        else:
            seat = f"前{record.seats}名" if record.seats and record.is_chosen(name) else ""
        if name in record.tied and self.text.kind == "wall":
            seat = "并列，待定"
        elif name in record.tied and seat:
            seat = f"经再次投票{seat}"
        is_whole = self.box is record.joint
        return "，".join(filter(None, (record.grade(self.box, name), seat * is_whole))) or "—"


def day_words(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"
