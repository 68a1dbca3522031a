"""Facts of the papers about opinions: 征求意见表, 征求意见汇总表, 走访记录, 座谈会记录."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from documents.facts.base import OfDeputy, OfRound
from documents.placeholder import P
from documents.statements.raised import kind_words


@dataclass(frozen=True, kw_only=True, slots=True)
class OpinionForm(OfDeputy):
    """征求意见表: a blank form about one deputy, for visits and forums. It asks for no name."""

    items: Annotated[tuple[str, ...], P("述职内容", "topics for opinions")]
    return_by: Annotated[date | None, P("收回日期", "closing date; may be empty")]
    return_to: Annotated[str, P("收回单位", "where to return the form")]


@dataclass(frozen=True, kw_only=True, slots=True)
class TopicRow:
    """Similar opinions, summarised in one sentence."""

    title: Annotated[str, P("意见归纳", "the opinion in a sentence")]
    count: Annotated[int, P("件数", "times raised")]
    channels: Annotated[str, P("来源", "channels (走访2、座谈会1)")] = ""
    problem: Annotated[bool, P("反映问题", "the opinion raises a problem")] = False
    public: bool = False
    praise: bool = False

    @property
    def kind(self) -> Annotated[str, P("意见类别", "its kind (履职问题, 公共事项, 一般意见, 表扬)")]:
        return kind_words(is_problem=self.problem, is_public=self.public, is_praise=self.praise)


@dataclass(frozen=True, kw_only=True, slots=True)
class ChannelRow:
    """How many opinions came by one channel."""

    channel: Annotated[str, P("渠道", "channel")]
    count: Annotated[int, P("件数", "count")]


@dataclass(frozen=True, kw_only=True, slots=True)
class OpinionSummary(OfDeputy):
    """征求意见汇总表: opinions about one deputy, without names."""

    period: Annotated[str, P("征求时间", "when, in words")]
    channels: Annotated[tuple[ChannelRow, ...], P("渠道统计", "channels and counts")]
    topics: Annotated[tuple[TopicRow, ...], P("意见汇总", "grouped opinions")]
    withheld: Annotated[int, P("未转告件数", "opinions that are counted but not passed on")] = 0
    unread: Annotated[int, P("待审核件数", "opinions that are counted but not read yet")] = 0

    @property
    def total(self) -> Annotated[int, P("合计件数", "total opinions")]:
        return sum(row.count for row in self.channels)


@dataclass(frozen=True, kw_only=True, slots=True)
class VisitRecord(OfDeputy):
    """走访记录: one round of visits by one collecting voter representative."""

    on: Annotated[date, P("走访日期", "date")]
    place: Annotated[str, P("走访地点", "place")]
    collector: Annotated[str, P("走访人", "who visited; may be empty")]
    visited: Annotated[str, P("走访对象", "who was visited, without names (村民6户)")]
    opinions: Annotated[tuple[str, ...], P("意见建议", "opinions given, one entry each")]

    @property
    def group_or_office(
        self,
    ) -> Annotated[str, P("小组或职务", "their group if it keeps the papers, else their office")]:
        return self.group if self.round.run_by_groups else self.mandate


@dataclass(frozen=True, kw_only=True, slots=True)
class SpeechRow:
    """One contribution at a forum. The speaker is described, not named."""

    speaker: Annotated[str, P("发言人", "speaker, in general terms (村民代表)")]
    text: Annotated[str, P("发言摘要", "what was said")]


@dataclass(frozen=True, kw_only=True, slots=True)
class ForumRecord(OfRound):
    """座谈会记录: minutes of a forum about one or more deputies."""

    on: Annotated[date, P("座谈日期", "date")]
    place: Annotated[str, P("座谈地点", "place")]
    host: Annotated[str, P("主持人", "chair; may be empty")] = ""
    recorder: Annotated[str, P("记录人", "note taker; may be empty")]
    present: Annotated[int | None, P("参加人数", "number of attendees; may be empty")] = None
    concerning: Annotated[str, P("涉及代表", "deputies discussed, in words")]
    speeches: Annotated[tuple[SpeechRow, ...], P("发言记录", "contributions in order")]
