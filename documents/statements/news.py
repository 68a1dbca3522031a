"""What the 信息 after a meeting says by itself."""

from typing import TYPE_CHECKING

from documents.statements.count import day_words
from documents.statements.parts import paragraphs
from documents.statements.proceedings import discussing, hearing_of, met, voting_on
from documents.statements.speeches import paragraphs_of

if TYPE_CHECKING:
    from documents.facts import NewsBrief


def headline(brief: "NewsBrief") -> str:
    return met(brief.round, brief.title)


def lead(brief: "NewsBrief") -> str:
    shared = brief.round
    heard = f"，{hearing_of(shared, brief.heard, brief.names)}" if brief.heard else ""
    came = f"{shared.voters.called}到会{brief.present}人。" if brief.present else ""
    chair = f"会议由{brief.host}主持。" if brief.host and not _names_a_subject(brief, brief.host) else ""
    return f"{day_words(brief.on)}，{met(shared, brief.title, brief.place)}{heard}。{came}{chair}"


def discussion(brief: "NewsBrief") -> str:
    if not brief.remarks:
        return ""
    answered = f"，{brief.round.words.party}现场回答了提问" if brief.answered else ""
    return f"{discussing(brief.round)}中，到会人员提出问题和意见{brief.remarks}条{answered}。"


def outcome(brief: "NewsBrief") -> str:
    if not brief.rated:
        return ""
    if brief.units:
        return _of_units(brief)
    held = f"会议{voting_on(brief.round, brief.rated)}"
    if brief.chosen:
        return f"{held}，确定的项目是：{'、'.join(brief.chosen)}。"
    if len(brief.grades) == 1:
        return f"{held}，{'均' * (brief.rated > 1)}获评“{brief.grades[0][0]}”。"
    grades = "，".join(f"“{grade}”的{count}{brief.round.words.counted}" for grade, count in brief.grades)
    return f"{held}，获评{grades}。" if grades else f"{held}。"


def _of_units(brief: "NewsBrief") -> str:
    vote = brief.round.words.secret_vote
    graded = "".join(f"，{name}获评“{grade}”" for name, grade in brief.units if grade)
    if all(grade for _name, grade in brief.units):
        return f"会议进行了{vote}{graded}。"
    return f"会议对{'、'.join(name for name, _grade in brief.units)}进行{vote}{graded}。"


def demands(brief: "NewsBrief") -> str:
    """A leader's recorded points, without those about one subject."""
    said = paragraphs_of(brief.speeches, "leadership")
    return paragraphs(*(line for line in said if not _names_a_subject(brief, line)))


def _names_a_subject(brief: "NewsBrief", text: str) -> bool:
    return any(name in text for name in brief.names)
