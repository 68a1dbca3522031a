"""The result, the rule behind it, and how it is told."""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from typing import TYPE_CHECKING

from documents.statements.count import BLANK, day_words
from documents.vocabulary import DEPUTY

if TYPE_CHECKING:
    from documents.facts import OutcomeRow, Round
    from documents.facts.words import Words

AS_CORRECTED = "现以更正后的结果为准"
TO_BE_ANNOUNCED = "本报告单经签字后，由主持人当场宣布。"


def votes_words(counts: Mapping[str, int], abstained: int = 0, invalid: int = 0) -> str:
    """“满意”28票、“基本满意”2票、弃权1票: the counts add up to the total number of ballots."""
    others = [f"{name}{count}票" for name, count in (("弃权", abstained), ("无效", invalid)) if count]
    return "、".join([*(f"“{grade}”{count}票" for grade, count in counts.items()), *others])


def result(words: Words, counts: str, grade: str) -> str:
    """Of one subject: its votes in words, and its grade if the rule gives one."""
    return f"{counts}，{words.vote}结果为“{grade}”。" if grade else f"{counts}。"


def results(words: Words, outcomes: Iterable[OutcomeRow], *, title: str = "") -> str:
    """A line for each subject."""
    return "\n".join(f"{row.name}{title}：{result(words, row.counts, row.grade)}" for row in outcomes)


def blank_results(shared: Round, names: Iterable[str], *, graded: bool) -> str:
    """For the chair's pen: a line for each subject."""
    words, form = shared.words, shared.ballot_form
    marks = shared.grades[:1] if form.kind == "choose" else shared.grades
    votes = "，".join(f"{name}{BLANK}票" for name in (*(f"“{grade}”" for grade in marks), "弃权", "无效"))
    by_line = "；".join(f"{name}，{votes}" for name, _most in form.criteria) or votes
    parts = (
        "" if form.kind == "score" or form.weighted else by_line,
        f"得分{BLANK}分" * form.scored,
        f"第{BLANK}名" * form.ranked,
        f"{words.vote}结果为{BLANK * 2}" * (form.decided if shared.other_ballot else graded),
    )
    return "\n".join(f"{name}{words.title}：{'，'.join(filter(None, parts))}。" for name in names)


def projects_chosen(names: Iterable[str]) -> str:
    listed = "；".join(names)
    return listed and f"经票决，确定的项目是：{listed}。"


def the_rule(shared: Round, rule: str) -> str:
    name = "票决办法" if shared.decides else "计算办法" if shared.other_ballot else "等次认定办法"
    return f"{name}：{rule}" if rule else ""


def recipient(subjects: str, words: Words, *, in_letter: bool = False) -> str:
    """Who is told a private result."""
    if subjects == DEPUTY:
        return "您本人" if in_letter else "代表本人"
    return words.you if in_letter else words.party


def who_tells(shared: Round) -> str:
    """Return who tells a result, or nothing where the office has a part: no rule says in which body's name it does."""
    return "" if shared.work_office in shared.notified_by else shared.notified_by


def by_whom(shared: Round) -> str:
    """由代表小组组长; nothing where nobody has said who tells the result."""
    return who_tells(shared) and f"由{who_tells(shared)}"


def _told_later(shared: Round) -> str:
    told = f"会后{by_whom(shared)}向{recipient(shared.subjects, shared.words)}反馈"
    return told + "，并予以公布" * shared.published_later


def counted_together(words: Words) -> str:
    """A further hall or group has no result of its own, so its papers do not say whether one was told."""
    return f"{words.vote}结果以合并计票为准。"


def will_be_told(shared: Round) -> str:
    if shared.is_part:
        return counted_together(shared.words)
    vote = shared.words.vote
    if shared.announced:
        return f"计票结束后当场宣布{vote}结果{'，会后另行公布' * shared.published_later}。"
    return f"{vote}结果不在现场公布，{_told_later(shared)}。"


def announced(words: Words, *, corrected: bool) -> str:
    """Nothing shows whether the hall heard the figures before a correction or after it."""
    return f"会上曾宣布{words.vote}结果，{AS_CORRECTED}。" if corrected else f"{words.vote}结果已当场宣布。"


def was_told(shared: Round, *, read_out: bool) -> str:
    """Of a poll. A result that was to be announced, and was not read out, gives no sentence."""
    if shared.is_part:
        return counted_together(shared.words)
    if shared.announced:
        return announced(shared.words, corrected=shared.is_corrected) if read_out else ""
    return f"{shared.words.vote}结果{_told_later(shared)}。"


def was_told_to_you(shared: Round) -> str:
    """Of a poll, in the letter that follows the telling."""
    you = recipient(shared.subjects, shared.words, in_letter=True)
    if shared.announced and shared.is_corrected:
        return announced(shared.words, corrected=True)
    if shared.announced:
        return "该结果已在会上宣布。"
    return who_tells(shared) and f"该结果{by_whom(shared)}向{you}反馈。"


def was_told_on(words: Words, day: date | None, *, at_meeting: bool, to: str, corrected: bool = False) -> str:
    """Of a recorded tally. `to`: who is told in private; empty where results are published."""
    if at_meeting:
        return announced(words, corrected=corrected)
    told = f"于{day_words(day)}{f'向{to}反馈' if to else '公布'}" if day else ""
    return told and f"{words.vote}结果{f'曾{told}，{AS_CORRECTED}' if corrected else f'已{told}'}。"


def as_told_by(day: date, told: str) -> str:
    """What `was_told_on` said, without a telling after that day."""
    later = re.search(r"[^。]*[已曾]于(\d+)年(\d+)月(\d+)日[^。]*。", told)
    return told.replace(later[0], "") if later and date(*map(int, later.groups())) > day else told


def after_signing(shared: Round, *, read_out: bool = False) -> str:
    """What becomes of the result sheet."""
    if shared.is_part or not shared.announced:
        return f"本报告单经签字后封存。{will_be_told(shared)}"
    return was_told(shared, read_out=read_out) or TO_BE_ANNOUNCED


def votes_required(needed: Iterable[tuple[str, int]], *, before_run_off: bool = False) -> str:
    """`needed`: by subject. They are named only where the numbers differ. A run-off asks for no such number."""
    names: dict[int, list[str]] = {}
    for name, votes in needed:
        names.setdefault(votes, []).append(name)
    clauses = (f"{'、'.join(named) * (len(names) > 1)}至少须得赞成票{votes}张" for votes, named in names.items())
    return f"按此办法，{'第一次投票' * before_run_off}{'；'.join(clauses)}。" if names else ""


def vetoed(name: str, criterion: str, grade: str, votes: tuple[str, int] | None) -> str:
    """Why a grade does not follow from the other votes. `votes`: the worst grade, and how many gave it."""
    got = f"得“{votes[0]}”{votes[1]}票，" if votes else ""
    return f"{name}的“{criterion}”一项{got}达到一票否决的标准，不论其他各项得票多少，等次均定为“{grade}”。"
