"""What the printed plan says of a rule. A rule that is not set has no sentence."""

import re
from fractions import Fraction

from documents.facts.parties import is_working_committee
from documents.facts.words import Words, words_of
from documents.speaking import in_chinese
from documents.vocabulary import DEPUTY
from evaluation.cycle.plan.ballots.poor_results import good_grades, poor_grades
from evaluation.cycle.plan.ballots.words import share_words, threshold_words
from evaluation.cycle.plan.kinds import PassMark
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.wording import reporting_level_word, votes_for

USUAL = words_of(DEPUTY)
PARTS = {
    "investigation": "听取调查报告",
    "report": "听取{words.hearing}",
    "questions": "进行{words.debate}和提问",
    "vote": "组织{words.secret_vote}",
    "pledge": "听取表态发言",
}
AFTER_POOR = {"talk": "予以约谈", "second_report": "{months}个月内重新述职", "report_again": "次年再次述职"}


def selection(rules: Rules, *, has_groups: bool) -> str:
    """How deputies are chosen."""
    coverage, share = rules.coverage, _share(rules.coverage.share_a_year or Fraction(0))
    with in_chinese():
        who = f"{reporting_level_word(coverage.share_level)}人大代表" if coverage.share_level else "代表"
        due = f"{reporting_level_word(coverage.due_level)}人大代表" if coverage.due_level else "代表"
    a_year = f"每年安排不少于{share}的{who}述职。" if coverage.at_least else f"每年安排{share}左右的{who}述职。"
    if not coverage.every_years:
        once = f"每位{due}届内述职一次。" if coverage.once_a_term else ""
        return once + (a_year if coverage.share_a_year else "")
    if coverage.every_years == 1 and not coverage.once_a_term:
        return f"每位{due}每年述职一次。"
    once = f"每位{due}届内述职一次" if coverage.once_a_term else f"{due}轮流述职"
    words = f"按照{once}、{coverage.every_years}年内全部完成的要求"
    if not coverage.share_a_year:
        return f"{words}，安排代表述职。"
    return f"{words}，{'每个代表小组' if has_groups else ''}{a_year}"


def procedure(rules: Rules, words: Words = USUAL) -> str:
    """The parts of the meeting before the leaders' remarks."""
    return "，".join(PARTS[part] for part in rules.sequence if part in PARTS).format(words=words)


def attendance(rules: Rules, words: Words = USUAL, *, with_quorum: bool = True) -> str:
    """How many must come, as rules of procedure say it; the usual majority has words of its own."""
    quorum = rules.quorum
    least = [f"不少于{rules.voters_minimum}人"] if rules.voters_minimum else []
    if rules.voters_share:
        least.append(f"不少于选区选民总数的{_share(rules.voters_share)}")
    said = f"到会参加{words.vote}的人数{'，且'.join(least)}。" if least else ""
    if not (with_quorum and quorum.share):
        return said
    if (quorum.op, quorum.share) == (">", Fraction(1, 2)):
        return f"{said}{'全体组成人员' if quorum.base == 'members' else '应到人员'}过半数到会，方可举行会议。"
    with in_chinese():
        return f"{said}到会人数{threshold_words(quorum)}，方可举行会议。"


def delivery(rules: Rules, written: list[str], words: Words = USUAL) -> str:
    """Who speaks and who reports in writing. `written`: the names of the latter."""
    if not written and (rules.oral_share == 1 or (rules.oral_share is None and rules.written_on_ballot)):
        return ""
    oral, noun = words.oral, words.noun
    said = f"{oral}分口头{oral}和书面{oral}。"
    if rules.oral_share:
        said += f"口头{oral}的{noun}占{words.subject}的{_share(rules.oral_share)}。"
    if written:
        said += f"书面{oral}的{noun}为{'、'.join(written)}。"
    return f"{said}书面{oral}的{noun}{'一并接受' if rules.written_on_ballot else '不列入'}{words.vote}。"


def after_poor(rules: Rules, words: Words = USUAL) -> str:
    """What follows a poor result. Only deputies report again next year."""
    if not rules.after_poor:
        return ""
    steps = AFTER_POOR | ({} if words.subject == USUAL.subject else {"report_again": f"整改后再次接受{words.vote}"})
    provided = "，".join(step for key, step in steps.items() if key in rules.after_poor)
    follows = f"的{words.noun}，{provided.format(months=rules.second_report_months)}。"
    last = f"排在后{rules.ballot.last}名{follows}" if rules.ballot.last else ""
    if rules.ballot.kind in ("score", "choose") and not rules.ballot.bands:
        return last
    if rules.grading or rules.ballot.bands:
        return f"{last}{words.vote}等次为{'或'.join(f'“{grade}”' for grade in poor_grades(rules))}{follows}"
    with in_chinese():
        if isinstance(rules.poor_votes, PassMark):
            return f"{last}{votes_for(good_grades(rules))}未{threshold_words(rules.poor_votes)}{follows}"
        return f"{last}{votes_for(poor_grades(rules))}{threshold_words(rules.poor_votes)}{follows}"


def reported_to(body: str, words: Words = USUAL) -> str:
    return f"{words.vote}结果和{words.debate}情况向{body}书面报告。"


def for_towns(levels: list[str], due: str = "", office: str = "") -> str:
    """`levels`: 县, 乡镇. `due`: the last day for the returns. `office`: who takes them in."""
    sends = f"将述职评议情况统计表报送{office}" if office else "报送述职评议情况统计表"
    return f"各乡镇人大参照本方案组织{'、'.join(levels)}人大代表述职，并{f'于{due}前' * bool(due)}{sends}。"


def taking_effect(rules: Rules, organiser: str, approved_by: str = "") -> str:
    """Who approves the plan, or the body that has. A street's working committee has only its own meeting."""
    if rules.approved_by == "nobody":
        return f"本方案由{organiser}直接印发施行。"
    meeting = {"chairs": "主任会议", "committee": "常委会会议", "presidium": "主席团会议"}[rules.approved_by]
    if body := re.search("(主任|常委会|主席团)(?:会议)?$", approved_by.replace("常务委员会", "常委会")):
        meeting = f"{body[1]}会议"
    return f"本方案经{'工委会议' if is_working_committee(organiser) else meeting}通过后施行。"


def _share(share: Fraction) -> str:
    with in_chinese():
        return share_words(share)
