"""What the 纪要 tells: what was heard and decided, without who asked what or why somebody stayed away."""

from dataclasses import replace
from typing import TYPE_CHECKING

from documents.statements.parts import PartRow, numbered, paragraphs
from documents.statements.proceedings import discussing, hall_words, unminuted_discussion, who_reported
from documents.statements.speeches import last_item, paragraphs_of
from documents.statements.substance import main_opinions

if TYPE_CHECKING:
    from documents.facts import MeetingSummary


def parts(summary: MeetingSummary) -> tuple[tuple[PartRow, ...], tuple[PartRow, ...]]:
    """Those before the table of results, and those after it."""
    shared, demands = summary.round, summary.text_of("demands")
    has_questions = summary.spoken or summary.had_discussion
    before = (
        (hall_words(shared).hearing, _heard(summary)),
        (f"{discussing(shared)}{'和提问' if has_questions else '意见'}", _discussed(summary)),
        (shared.words.secret_vote, summary.vote_held),
    )
    closing = last_item(pledge=bool(summary.pledges), leadership=summary.leaders_turn)
    is_leaders = summary.what_leaders_said and demands == summary.what_leaders_said
    after = (
        [(closing, paragraphs(summary.pledges, demands))]
        if is_leaders
        else [(last_item(pledge=True, leadership=""), summary.pledges), ("会议要求", demands)]
    )
    rows, cut = numbered((*before, *after)), len(numbered(before))
    return rows[:cut], rows[cut:]


def _heard(summary: MeetingSummary) -> str:
    bare = replace(
        summary,
        written=tuple(replace(row, reason="") for row in summary.written),
        silent=tuple(replace(row, reason="") for row in summary.silent),
        left_out=tuple(replace(row, reason="") for row in summary.left_out),
    )
    return paragraphs(*paragraphs_of(summary.speeches, "investigation"), who_reported(bare))


def _discussed(summary: MeetingSummary) -> str:
    answers = sum(bool(row.answer) for row in summary.spoken)
    is_one_open = any(row.question and not row.answer for row in summary.spoken)
    answered = f"，{summary.round.words.party}{'对部分问题' * is_one_open}作了回答"
    steps = {row.question: "提问" if row.question else discussing(summary.round) for row in summary.spoken}
    done = "和".join(step for _is_question, step in sorted(steps.items()))
    raised = f"到会人员进行了{done}{answered * bool(answers)}。" if done else ""
    opinions = main_opinions(summary.substance, during="" if raised else f"{discussing(summary.round)}中")
    return paragraphs(raised + opinions or unminuted_discussion(summary), summary.text_of("views"))
