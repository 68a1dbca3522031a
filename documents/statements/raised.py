"""All that was raised in a year, by kind and topic, and what became of the public matters among it."""

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING

from documents.statements.count import day_words
from documents.statements.feedback import referred_among
from documents.statements.parts import in_a_row, paragraphs

if TYPE_CHECKING:
    from documents.facts import PresidiumReport

NAMED_TOPICS = 3


@dataclass(frozen=True, kw_only=True, slots=True)
class OfKind:
    """The opinions, remarks and comments of one kind, each counted once."""

    count: int = 0
    topics: tuple[tuple[str, int], ...] = ()  # of those that were passed on, the commonest first
    referred: int = 0
    set_aside: int = 0  # after a letter had passed them on


@dataclass(frozen=True, kw_only=True, slots=True)
class ByKind:
    """Each opinion, remark and comment is in exactly one of these."""

    conduct: OfKind = OfKind()
    public: OfKind = OfKind()
    praise: int = 0
    general: int = 0
    unread: int = 0

    @property
    def total(self) -> int:
        return self.conduct.count + self.public.count + self.praise + self.general + self.unread

    def without_progress(self) -> ByKind:
        """Return it without what the office may change after sending: the topics, and what it took back."""
        return replace(self, conduct=OfKind(count=self.conduct.count), public=OfKind(count=self.public.count))


@dataclass(frozen=True, kw_only=True, slots=True)
class MattersHandled:
    """The matters that the office made of public opinions."""

    matters: int = 0
    loose: int = 0  # opinions that are in no matter yet
    units: tuple[tuple[str, int], ...] = ()  # each unit with the number of matters that it was handed
    handed_on: date | None = None  # if all were handed over on one day
    answered: int = 0
    done: int = 0

    @property
    def is_finished(self) -> bool:
        return self.done == self.matters and not self.loose


NOTHING_RAISED, NO_MATTERS = ByKind(), MattersHandled()


def kind_words(*, is_problem: bool, is_public: bool, is_praise: bool) -> str:
    """Return the kind of an opinion as a table names it."""
    if is_problem:
        return "履职问题"
    if is_public:
        return "公共事项"
    return "表扬" if is_praise else "一般意见"


def part_on_opinions(report: PresidiumReport, problems: str) -> tuple[str, str]:
    """Return the heading and text of the part that tells the two kinds apart.

    `problems` is what the report says of the subjects' own problems and of their rectification.
    """
    who = "选民" if report.round.by_voters else "评议"
    kinds = [text for text in (_conduct(report) + problems, public_opinions(report)) if text]
    if len(kinds) > 1:
        kinds = [f"（{numeral}）{text}" for numeral, text in zip("一二", kinds, strict=True)]
    return f"{who}意见和办理情况", paragraphs(_in_all(report), *kinds)


def _in_all(report: PresidiumReport) -> str:
    kinds = report.kinds_raised
    others = {"肯定性意见": kinds.praise, "一般意见": kinds.general, "尚待审阅的": kinds.unread}
    among = "、".join(f"{kind}{count}条" for kind, count in others.items() if count)
    voiced = f"（含会上提出的{report.voiced}条）" * bool(report.voiced and report.opinions)
    return f"共收到{'选民' * report.round.by_voters}意见{kinds.total}条{voiced}{among and '，其中'}{among}。"


def _conduct(report: PresidiumReport) -> str:
    words, conduct = report.round.words, report.kinds_raised.conduct
    is_in_account = conduct.referred <= report.referred_problems and not report.stated.problems
    ends = referred_among(0 if is_in_account else conduct.referred, conduct.set_aside)
    return f"对{words.noun}{words.duty}的意见{conduct.count}条{ends}{_mainly(conduct, '是')}。" if conduct.count else ""


def public_opinions(report: PresidiumReport) -> str:
    """Return how many opinions raised public matters, on what, and what became of them; nothing if none did."""
    public = report.kinds_raised.public
    if not public.count:
        return ""
    handled = _handled(report.matters, report.round.year, report.matters_annex)
    ends = referred_among(public.referred, public.set_aside)
    return f"反映公共事项的意见{public.count}条{ends}{_mainly(public, '涉及')}。{handled}"


def named_topics(kind: OfKind) -> tuple[str, ...]:
    """Return the commonest topics with their counts. One that was raised once is a main one only if all are named."""
    commonest = kind.topics[:NAMED_TOPICS]
    are_all = sum(count for _topic, count in commonest) == kind.count - kind.referred - kind.set_aside
    return tuple(f"{topic}（{count}条）" for topic, count in commonest if count > 1 or are_all)


def _mainly(kind: OfKind, verb: str) -> str:
    topics = "、".join(named_topics(kind))
    return topics and f"，主要{verb}{topics}"


def _handled(handled: MattersHandled, year: int, annex: str) -> str:
    if not handled.matters:
        return ""
    clauses = [f"已归纳为{handled.matters}件"]
    if handed := sum(count for _unit, count in handled.units):
        some = f"其中{handed}件" * (handed < handled.matters)
        day = f"于{day_words(handled.handed_on).removeprefix(f'{year}年')}" if handled.handed_on else ""
        units = in_a_row(unit + f"（{count}件）" * (len(handled.units) > 1) for unit, count in handled.units)
        clauses.append(f"{some}{day}交{units}办理")
    clauses += [f"已答复{handled.answered}件"] * bool(handled.answered)
    clauses += [f"已办结{handled.done}件"] * bool(handled.done)
    loose = f"另有{handled.loose}条意见尚待交办。" * bool(handled.loose)
    return f"{'，'.join(clauses)}{annex and f'（见{annex}）'}。{loose}"
