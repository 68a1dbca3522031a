"""What the 信息 after a meeting says by itself."""

import re
from typing import TYPE_CHECKING

from documents.statements.count import days_words
from documents.statements.feedback import carried_opinions, referred_among, referred_opinions, written_on_ballots
from documents.statements.parts import in_a_row, paragraphs, short_body, whole_sentences
from documents.statements.proceedings import discussing, hearing_of, in_writing, met, voting_on
from documents.statements.result import recipient
from documents.statements.speeches import paragraphs_of
from documents.statements.substance import aspects, examples, main_opinions

if TYPE_CHECKING:
    from documents.facts import NewsBrief


def headline(brief: NewsBrief) -> str:
    """What was done, where deputies reported; otherwise the meeting."""
    shared = brief.round
    if not (shared.about_deputies and brief.heard) or shared.at_session:
        return met(shared, brief.title)
    if shared.by_voters:
        return f"{_place(brief)}{brief.heard + brief.written}名人大代表{_to_whom(brief)}述职"
    return short_body(shared.organiser) + hearing_of(shared, brief.heard)


def _to_whom(brief: NewsBrief) -> str:
    """代表法 art. 58: a deputy whom a congress elected reports to that congress, and not to voters."""
    return "" if brief.has_indirect_seats else "向选民"


def _place(brief: NewsBrief) -> str:
    """A street's working committee bears the name of its district's congress first."""
    street = re.search("(?:常委会|常务委员会)(.+街道)", brief.round.congress)
    return street[1] if street else re.split("人大|人民代表大会", brief.round.congress)[0]


def lead(brief: NewsBrief) -> str:
    shared, days = brief.round, days_words(brief.on, brief.last_on or brief.on)
    held = met(shared, brief.title, brief.place)
    if brief.groups > 1:
        held = f"{_place(brief)}{brief.groups}个代表小组分别召开{shared.meeting_name}"
    came = f"{shared.voters.called}到会{brief.present}{'人次' if brief.last_on else '人'}。" if brief.present else ""
    chair = f"会议由{brief.host}主持。" if brief.host and not _names_a_subject(brief, brief.host) else ""
    chair += f"{'、'.join(brief.guests)}应邀参加。" if brief.guests else ""
    if shared.by_voters and shared.about_deputies and brief.heard:
        levels = brief.levels or ((shared.deputies, brief.heard + brief.written),)
        reported = "、".join(f"{count}名{level}" for level, count in levels) + f"{_to_whom(brief)}报告履职情况"
        rated = f"，{brief.rated}名接受测评" * (0 < brief.rated < brief.heard + brief.written)
        reported += f"（其中{brief.written}名书面述职{rated}）" * bool(brief.written)
        return f"为密切代表与选民的联系，{days}，{held}。{reported}{'，' if came else '。'}{came}{chair}"
    heard = f"，{hearing_of(shared, brief.heard, brief.names)}" if brief.heard else ""
    heard += f"，{in_writing(shared, f'{brief.written}名代表')}" if brief.written and shared.about_deputies else ""
    return f"{days}，{held}{heard}。{came}{chair}"


def discussion(brief: NewsBrief) -> str:
    """What was asked before the meeting and at it."""
    shared, said = brief.round, ""
    if brief.opinions:
        topics = f"，涉及{'、'.join(brief.topics)}等方面" if brief.topics else ""
        said = "" if brief.has_late_opinion else "会前，"
        said += f"通过{brief.channels}收集{'选民' * shared.by_voters}意见{brief.opinions}条{topics}。"
        said += carried_opinions(brief.carried_opinions) + referred_opinions(brief.referred)
    if (spoken := brief.remarks - brief.on_ballots) and not brief.substance.opinions:
        answered = f"，{shared.words.party}现场回答了提问" if brief.answered else ""
        referred = referred_among(brief.voiced_referred)
        said += f"{discussing(shared)}中，到会人员发表意见{spoken}条{referred}{answered}。"
    return said + written_on_ballots(shared, brief.on_ballots, spoken=spoken)


def substance(brief: NewsBrief) -> str:
    """Return the examples and main opinions that name nobody whom the brief must not."""
    shared, chosen = brief.round, brief.substance
    cited = (row for row in chosen.cited if not brief.names_barred_in(examples(shared, [row])))
    opinions = chosen._replace(opinions=tuple(said for said in chosen.opinions if not _names_a_subject(brief, said)))
    return paragraphs(examples(shared, cited), main_opinions(opinions, during=f"{discussing(shared)}中"))


def next_steps(brief: NewsBrief) -> str:
    """Return what the office typed for the year; else what the plan lays down, whatever the results are."""
    shared, words = brief.round, brief.round.words
    if typed := brief.substance.next_steps:
        return whole_sentences(typed if typed.startswith("下一步") else f"下一步，{typed}")
    if not brief.rated or shared.decides or shared.rates_again:
        return ""
    who, measures = "代表" if shared.about_deputies else words.party, "对照意见制定整改措施"
    if shared.announced or brief.all_told:
        return f"下一步，{who}将{measures}。" if shared.rectifies else ""
    then = f"，由{who}{measures}" * shared.rectifies
    return f"下一步，{words.vote}结果将反馈{recipient(shared.subjects, words)}{then}。"


def outcome(brief: NewsBrief) -> str:
    if not brief.rated:
        return ""
    if brief.units:
        return _of_units(brief)
    held = _reported_and_rated(brief) or f"会议{voting_on(brief.round, brief.rated)}"
    if brief.chosen:
        return f"{held}，确定的项目是：{in_a_row(brief.chosen)}。"
    return f"{held}。"


def _reported_and_rated(brief: NewsBrief) -> str:
    """As a clause, where a plan says what deputies report on and that the vote is secret."""
    shared = brief.round
    named = aspects(brief.items)
    if not (named and shared.has_plan and shared.about_deputies and brief.heard == brief.rated):
        return ""
    who, in_turn = ("代表们", "逐一") if brief.heard > 1 else ("代表", "")
    spoke = f"会上，{who}围绕{named}等方面{in_turn}述职"
    return f"{spoke}，{shared.counted_voters.called}以无记名方式进行了测评"


def _of_units(brief: NewsBrief) -> str:
    vote = brief.round.words.secret_vote
    graded = "".join(f"，{name}获评“{grade}”" for name, grade in brief.units if grade)
    if all(grade for _name, grade in brief.units):
        return f"会议进行了{vote}{graded}。"
    return f"会议对{in_a_row(name for name, _grade in brief.units)}进行{vote}{graded}。"


def demands(brief: NewsBrief) -> str:
    """A leader's recorded points, without those about one subject."""
    said = paragraphs_of(brief.speeches, "leadership")
    return paragraphs(*(line for line in said if not _names_a_subject(brief, line)))


def _names_a_subject(brief: NewsBrief, text: str) -> bool:
    return any(name in text for name in brief.names)
