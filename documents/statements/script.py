"""The chair's script from the first report to the close, in the order of the plan's sequence. Word prints all of it,
and the screens show its parts.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby, pairwise
from typing import TYPE_CHECKING, NamedTuple

from documents.statements.chair import closing_without_result, void_round
from documents.statements.count import BLANK
from documents.statements.result import projects_chosen
from documents.statements.run_offs import call_for_run_off, run_off_name
from documents.statements.speeches import ADDRESSES, last_item

if TYPE_CHECKING:
    from documents.facts import HostScript

NUMBERS = ("三", "四", "五", "六", "七", "八", "九", "十")  # after the opening and the officers
SPEECHES = ("pledge", "leadership")


class Passage(NamedTuple):
    """In the order in which they are printed; each may be empty. `direction` is not read aloud."""

    heading: str = ""
    step: str = ""
    direction: str = ""
    words: str = ""


def passages(script: HostScript) -> Iterator[Passage]:
    numbers = iter(NUMBERS)
    for passage in _parts(script, _order(script)):
        yield passage._replace(heading=f"{next(numbers)}、{passage.heading}") if passage.heading else passage


def announcement(script: HostScript) -> list[str]:
    """Return the paragraphs that the chair reads once this vote is counted."""
    return _paragraphs(_result(script))


def after_announcement(script: HostScript) -> list[str]:
    """Return the paragraphs on the run-offs that were counted, and the call for the next while a tie is open."""
    return _paragraphs(_run_offs(script))


def after_vote(script: HostScript) -> list[str]:
    """Return the paragraphs from the last result to the close. There are none while a tie is open."""
    order = _order(script)
    return [] if script.is_tied else _paragraphs(_parts(script, order[order.index("vote") + 1 :]))


def _paragraphs(part: Iterable[Passage]) -> list[str]:
    return [line for passage in part for line in passage.words.splitlines()]


def _order(script: HostScript) -> tuple[str, ...]:
    before, after = (
        ("investigation",) * ("investigation" in script.speeches),
        ("pledge",) * ("pledge" in script.speeches),
    )
    sequence = script.sequence or (*before, "report", "questions", "vote", *after)
    return tuple(dict.fromkeys((*sequence, *["leadership"] * script.round.leader_remarks)))


def _parts(script: HostScript, order: tuple[str, ...]) -> Iterator[Passage]:
    """An investigation report just before the reports shares their heading, and so do speeches in a row.

    While a tie is open the script ends with the call for the run-off.
    """
    shared = script.round
    leads_in = ("investigation", "report") in pairwise(order)
    for part, run in groupby(order, lambda part: "speeches" if part in SPEECHES else part):
        if part == "investigation" and not leads_in:
            yield Passage(ADDRESSES["investigation"], words=script.at_investigation)
        elif part == "report":
            yield Passage(shared.hearing, words=script.at_investigation * leads_in)
            yield Passage(
                direction=f"（逐一进行{'，还剩2分钟时工作人员举牌提示' * bool(shared.minutes)}）",
                words=script.at_report,
            )
        elif part == "questions":
            yield Passage(f"{shared.discussion}和提问", words=script.at_questions)
        elif part == "vote":
            yield from _vote(script)
            yield from _result(script)
            yield from _run_offs(script)
            if script.is_tied:
                return
        elif part == "speeches":
            calls = {each: script.at_pledge if each == "pledge" else script.at_leadership for each in run}
            heading = last_item(pledge="pledge" in calls, leadership=script.leaders_turn * ("leadership" in calls))
            yield from (Passage(heading, words="\n".join(calls.values())), Passage(direction="（讲话结束）"))
    yield from _close(script)


def _close(script: HostScript) -> Iterator[Passage]:
    if script.continues:
        yield Passage(direction=f"（{script.run_off_name}结束，接读会议的主持词）")
        return
    yield Passage("结束", words=script.at_close)
    if not script.issued:
        yield Passage(direction=f"（如没有形成结果，改读）{closing_without_result(script.round)}")


def _vote(script: HostScript) -> Iterator[Passage]:
    words = script.round.words
    yield Passage(words.secret_vote, "（一）发票", words=script.at_slips)
    yield Passage(step="（二）投票", words=script.at_open_vote)
    yield Passage(direction="（投票完毕后）", words=script.at_close_vote)
    yield Passage(step="（三）计票", words=script.at_count)
    yield Passage(direction=f"（{'可以休会，' * (not script.phone_only)}计票完毕后）", words=script.at_certify)


def _result(script: HostScript) -> Iterator[Passage]:
    words = script.round.words
    yield Passage(direction="（监票人签字并报告后）", words=script.at_ballots)
    if not script.issued:
        yield Passage(direction=f"（如收回票数多于发出票数，或因故作废，改读）{void_round(words)}")
    if script.round.announced:
        handed = "（监票人将签字的结果报告单交主持人，照单逐一宣读）"
        yield Passage(f"宣布{words.vote}结果", direction=handed, words=script.at_result)
    else:
        yield Passage("说明结果反馈办法", words=script.at_result)


def _run_offs(script: HostScript) -> Iterator[Passage]:
    """Each run-off is called, and then its result is read. Before the count, the script provides for a tie."""
    if script.may_tie and script.round.announced and not (script.issued or script.waits_for_others):
        yield from _in_case_of_a_tie(script)
    for held in script.run_offs:
        name = run_off_name(held.run_off_number)
        yield Passage(step=name, words=call_for_run_off(held.run_off_number))
        yield Passage(direction=f"（{name}计票完毕后）", words="\n".join(announcement(held)))
    if script.is_tied:
        name = run_off_name(script.next_run_off)
        yield Passage(step=name, words=call_for_run_off(script.next_run_off))
        yield Passage(direction=f"（接读{name}的主持词。结果确定后，下载填好票数的主持词，宣布结果并进行其余议程）")


def _in_case_of_a_tie(script: HostScript) -> Iterator[Passage]:
    if_tied = "（如因并列不能确定结果，加读以下内容，再重复发票、投票、计票、宣布结果）"
    yield Passage(direction=if_tied + call_for_run_off(script.next_run_off))
    if script.round.decides:
        yield Passage(direction="（结果确定后）", words=projects_chosen([BLANK * 4]))
