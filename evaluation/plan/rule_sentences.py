"""What the printed plan says of a rule. A rule that is not set has no sentence."""

from fractions import Fraction

from documents.speaking import in_chinese
from evaluation.plan.parameters import Rules
from evaluation.plan.poor_results import poor_grades
from evaluation.plan.share_words import share_words, threshold_words
from evaluation.plan.wording import votes_for

PARTS = {"report": "听取代表述职", "questions": "进行评议和提问", "vote": "组织民主测评"}
AFTER_POOR = {"talk": "予以约谈", "report_again": "次年再次述职"}


def selection(rules: Rules, *, has_groups: bool) -> str:
    """How deputies are chosen."""
    coverage = rules.coverage
    if not coverage.every_years:
        once = "每位代表届内述职一次。" if coverage.once_a_term else ""
        return once + (f"每年安排{_share(coverage.share_a_year)}左右的代表述职。" if coverage.share_a_year else "")
    if coverage.every_years == 1 and not coverage.once_a_term:
        return "每位代表每年述职一次。"
    once = "每位代表届内述职一次" if coverage.once_a_term else "代表轮流述职"
    words = f"按照{once}、{coverage.every_years}年内全部完成的要求"
    if not coverage.share_a_year:
        return f"{words}，安排代表述职。"
    return f"{words}，{'每个代表小组' if has_groups else ''}每年安排{_share(coverage.share_a_year)}左右的代表述职。"


def procedure(rules: Rules) -> str:
    """The parts of the meeting before the leaders' remarks."""
    return "，".join(PARTS[part] for part in rules.sequence if part in PARTS)


def attendance(rules: Rules) -> str:
    """How many must come, as rules of procedure say it; the usual majority has words of its own."""
    quorum = rules.quorum
    least = [f"不少于{rules.voters_minimum}人"] if rules.voters_minimum else []
    if rules.voters_share:
        least.append(f"不少于选区选民总数的{_share(rules.voters_share)}")
    words = f"到会参加测评的人数{'，且'.join(least)}。" if least else ""
    if (quorum.op, quorum.share) == (">", Fraction(1, 2)):
        return f"{words}{'全体组成人员' if quorum.base == 'members' else '应到人员'}过半数到会，方可举行会议。"
    with in_chinese():
        return f"{words}到会人数{threshold_words(quorum)}，方可举行会议。"


def delivery(rules: Rules, written: list[str]) -> str:
    """Who speaks and who reports in writing. `written`: the names of the latter."""
    if not written and rules.oral_share in (None, 1):
        return ""
    words = "述职分口头述职和书面述职。"
    if rules.oral_share:
        words += f"口头述职的代表占述职代表的{_share(rules.oral_share)}。"
    if written:
        words += f"书面述职的代表为{'、'.join(written)}。"
    return words + ("书面述职的代表一并接受测评。" if rules.written_on_ballot else "书面述职的代表不列入测评。")


def after_poor(rules: Rules) -> str:
    """What follows a poor result."""
    if not rules.after_poor:
        return ""
    follows = "，".join(words for key, words in AFTER_POOR.items() if key in rules.after_poor)
    last = f"排在后{rules.ballot.last}名的代表，{follows}。" if rules.ballot.last else ""
    if rules.ballot.kind in ("score", "choose") and not rules.ballot.bands:
        return last
    return last + _after_grade(rules, follows)


def _after_grade(rules: Rules, follows: str) -> str:
    if rules.grading or rules.ballot.bands:
        return f"测评等次为{'或'.join(f'“{grade}”' for grade in poor_grades(rules))}的代表，{follows}。"
    with in_chinese():
        return f"{votes_for(poor_grades(rules))}{threshold_words(rules.poor_votes)}的代表，{follows}。"


def _share(share: Fraction) -> str:
    with in_chinese():
        return share_words(share)
