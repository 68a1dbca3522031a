"""Facts of the outline from which a leader comments at the end of a meeting (点评提纲)."""

from dataclasses import dataclass
from typing import Annotated

from documents.facts.meeting import OfMeeting
from documents.placeholder import P
from documents.statements.parts import enumerated
from documents.statements.proceedings import hearing_of, in_writing
from documents.statements.substance import NO_DUTY, Cited, DutyTotals, duty_done, with_quotations

RULED_LINES = ("＿" * 25,) * 3  # for the leader's pen


@dataclass(frozen=True, kw_only=True, slots=True)
class Speaker:
    """`best_votes`: for the best grade; None until the leader may read them."""

    name: str
    post: str = ""
    duty: DutyTotals = NO_DUTY
    best_votes: int | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class OutlineRow:
    name: Annotated[str, P("姓名", "deputy")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")]
    counts: Annotated[tuple[str, ...], P("履职数", "suggestions led and activities joined, if records are kept")]
    example: Annotated[str, P("履职事例", "the example that the office took from the report; may be empty")]
    shortcoming: Annotated[str, P("本人查找的不足", "the shortcoming that it took from the report; may be empty")]
    votes: Annotated[tuple[str, ...], P("得票", "votes for the best grade, or room for them, if they are announced")]


@dataclass(frozen=True, kw_only=True, slots=True)
class CommentOutline(OfMeeting):
    """点评提纲. What is not known yet leaves room for notes."""

    speakers: tuple[Speaker, ...]
    written: int = 0  # how many of them report in writing
    silent: int = 0  # how many did not report at all
    duty: DutyTotals = NO_DUTY
    demands: tuple[str, ...] = ()  # by paragraph
    tells_substance = True

    @property
    def overview(self) -> Annotated[str, P("总体情况", "who reports, and the totals of their duty records")]:
        count, words = len(self.speakers), self.round.words
        heard = count - self.written - self.silent
        clauses = [f"会议{hearing_of(self.round, heard)}"] * bool(heard)
        clauses += [in_writing(self.round, f"{self.written}{words.measure}{words.noun}")] * bool(self.written)
        today = f"今天，{'，'.join(clauses)}。" if clauses else ""
        return today + duty_done("他们" if count > 1 else "该代表", self.duty)

    @property
    def count_columns(self) -> Annotated[tuple[str, ...], P("履职栏", "headings of the duty records' columns, if any")]:
        return ("建议",) * bool(self.duty.suggestions) + ("活动",) * bool(self.duty.activities)

    @property
    def vote_column(self) -> Annotated[tuple[str, ...], P("得票栏", "heading of the votes' column, if any")]:
        shared = self.round
        has_votes = shared.announced and not (shared.other_ballot or shared.published_later)
        return (f"{shared.grades[0]}票",) if has_votes else ()

    @property
    def rows(self) -> Annotated[tuple[OutlineRow, ...], P("代表情况", "deputies in speaking order")]:
        cited = {row.name: row for row in self.substance.cited}
        return tuple(self._row(speaker, cited.get(speaker.name, Cited(speaker.name))) for speaker in self.speakers)

    def _row(self, speaker: Speaker, cited: Cited) -> OutlineRow:
        counts = {"建议": speaker.duty.suggestions, "活动": speaker.duty.activities}
        votes = "" if speaker.best_votes is None else str(speaker.best_votes)
        return OutlineRow(
            name=speaker.name,
            post=speaker.post,
            counts=tuple(str(counts[column]) for column in self.count_columns),
            example=with_quotations(cited.example, cited.example_passages),
            shortcoming=with_quotations(cited.shortcoming, cited.shortcoming_passages),
            votes=(votes,) * len(self.vote_column),
        )

    @property
    def opinions(self) -> Annotated[tuple[str, ...], P("主要意见", "the main opinions, or ruled lines")]:
        listed = enumerated(opinion.rstrip("。；") for opinion in self.substance.opinions)
        return tuple(listed.splitlines()) or RULED_LINES

    @property
    def requests(self) -> Annotated[tuple[str, ...], P("几点要求", "the leader's demands, or ruled lines")]:
        return self.demands or RULED_LINES
