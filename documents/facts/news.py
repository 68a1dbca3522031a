"""Facts of the 信息 that an office sends out after a meeting."""

import re
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from documents.facts.meeting import OfMeeting
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import news
from documents.statements.parts import paragraphs
from documents.statements.speeches import SpeechRow
from documents.statements.substance import NO_SUBSTANCE

OF_VOTES = r"[\d一二三四五六七八九十全][票分](?!钟)|第[\d一二三四五六七八九十]+名|末位|入选"


@dataclass(frozen=True, kw_only=True, slots=True)
class NewsBrief(OfMeeting):
    """会议信息. It counts the people who were rated, and neither names nor judges them.

    A list without one name would point at that one, and praise that is sometimes missing would tell of a poor result.
    """

    host: str = ""
    present: Annotated[int, P("实到人数", "voters present")]
    heard: int = 0  # subjects whose report was heard
    written: int = 0  # those who reported in writing instead
    rated: int = 0
    remarks: int = 0  # questions and comments, in the hall and on ballots
    on_ballots: int = 0  # of the remarks
    answered: bool = False
    chosen: tuple[str, ...] = ()  # projects, once that is public
    units: tuple[tuple[str, str], ...] = ()  # rated units or matters, each with its grade if that is public
    speeches: tuple[SpeechRow, ...] = ()
    names: tuple[str, ...] = ()  # of all subjects
    poor: tuple[str, ...] = ()  # people who may not be named
    private: tuple[str, ...] = ()  # may be named, but not with a result
    result_words: tuple[str, ...] = ()  # the grades that such a result may have
    levels: tuple[tuple[str, int], ...] = ()  # of those who reported; empty where one is not known
    has_indirect_seats: bool = False  # one of them was elected by a congress, and has no voters
    opinions: int = 0  # collected
    carried_opinions: int = 0  # of those, in an earlier year
    has_late_opinion: bool = False  # not all of them before the day of the meeting
    referred: int = 0  # those of them that went to another body
    voiced_referred: int = 0  # the same of `remarks`
    channels: str = ""
    topics: tuple[str, ...] = ()  # of the problems among them, the commonest first
    last_on: date | None = None  # only of a brief about several meetings
    groups: int = 0  # those that held them
    items: tuple[str, ...] = ()  # what the plan asks every report to cover
    all_told: bool = False  # everybody who was rated knows the result
    guests: tuple[str, ...] = ()  # who came on invitation
    tells_substance = True

    def without_progress(self) -> NewsBrief:
        """After it went out, the results may be told, and more may be ticked or typed for the report upward."""
        return replace(self, all_told=False, substance=NO_SUBSTANCE)

    def sections(self) -> tuple[Section, ...]:
        return (
            Section("headline", "标题", news.headline(self), is_line=True),
            Section("highlights", "会议亮点和群众关切", news.discussion(self)),
            Section("demands", "领导要求", news.demands(self), repeats="demands"),
            Section("next_steps", "下一步打算", news.next_steps(self), repeats="next_steps"),
        )

    def names_barred_in(self, text: str) -> tuple[str, ...]:
        of_a_result = "|".join((*map(re.escape, self.result_words), OF_VOTES))
        said = "".join(text.split(" ")).replace("\u3000", "")
        telling = "".join(sentence for sentence in re.split("[。\n]", said) if re.search(of_a_result, sentence))
        barred = (*(name for name in self.poor if name in said), *(name for name in self.private if name in telling))
        return tuple(dict.fromkeys(barred))

    def _fit_to_print(self, key: str) -> str:
        """A correction may turn a result poor after the text was typed."""
        return paragraphs(*(line for line in self.text_of(key).split("\n") if not self.names_barred_in(line)))

    @property
    def headline(self) -> Annotated[str, P("信息标题", "headline of the news brief")]:
        return self._fit_to_print("headline") or news.headline(self)

    @property
    def text(self) -> Annotated[str, P("信息正文", "text of the news brief, with what the office typed")]:
        highlights, demands, next_steps = map(self._fit_to_print, ("highlights", "demands", "next_steps"))
        return paragraphs(news.lead(self), highlights, news.outcome(self), news.substance(self), demands, next_steps)
