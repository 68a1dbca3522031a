"""What the 纪要 tells: what was heard and decided, without who asked what or why somebody stayed away."""

from dataclasses import replace
from typing import TYPE_CHECKING

from documents.statements.parts import PartRow, numbered, paragraphs
from documents.statements.proceedings import discussing, hall_words, unminuted_discussion, who_reported
from documents.statements.speeches import last_item, paragraphs_of

if TYPE_CHECKING:
    from documents.facts import MeetingSummary


def parts(summary: "MeetingSummary") -> tuple[tuple[PartRow, ...], tuple[PartRow, ...]]:
    """Those before the table of results, and those after it."""
    shared, demands = summary.round, summary.text_of("demands")
    before = (
        (hall_words(shared).hearing, _heard(summary)),
        (f"{discussing(shared)}{'和提问' if summary.spoken or summary.discussion else '意见'}", _discussed(summary)),
        (shared.words.secret_vote, summary.vote_held),
    )
    closing = last_item(pledge=bool(summary.pledges), leadership=True)
    is_leaders = summary.what_leaders_said and demands == summary.what_leaders_said
    after = (
        [(closing, paragraphs(summary.pledges, demands))]
        if is_leaders
        else [(last_item(pledge=True, leadership=False), summary.pledges), ("会议要求", demands)]
    )
    rows, cut = numbered((*before, *after)), sum(bool(text) for _heading, text in before)
    return rows[:cut], rows[cut:]


def _heard(summary: "MeetingSummary") -> str:
    bare = replace(
        summary,
        written=tuple(replace(row, reason="") for row in summary.written),
        silent=tuple(replace(row, reason="") for row in summary.silent),
        left_out=tuple(replace(row, reason="") for row in summary.left_out),
    )
    return paragraphs(*paragraphs_of(summary.speeches, "investigation"), who_reported(bare))


def _discussed(summary: "MeetingSummary") -> str:
    answers = sum(bool(row.answer) for row in summary.spoken)
    answered = f"，{summary.round.words.party}{'' if answers == len(summary.spoken) else '对部分问题'}作了回答"
    raised = f"到会人员发表意见{len(summary.spoken)}条{answered * bool(answers)}。" if summary.spoken else ""
    return paragraphs(raised or unminuted_discussion(summary), summary.text_of("views"))
