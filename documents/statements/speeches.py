"""What was said to the whole hall: the investigation report, the responses of those evaluated, a leader's remarks."""

from collections.abc import Iterable
from typing import Literal, NamedTuple, assert_never

from documents.statements.parts import whole_sentences

Address = Literal["investigation", "pledge", "leadership"]
ADDRESSES: dict[Address, str] = {"investigation": "听取调查报告", "pledge": "表态发言", "leadership": "领导讲话"}


class SpeechRow(NamedTuple):
    """An empty speaker or text was not recorded."""

    kind: Address
    speaker: str = ""
    text: str = ""
    is_comment: bool = False  # a leader's, where the plan has 领导点评
    is_demand: bool = False  # the text was typed as the demands of the leader who comments
    meetings: str = ""  # where it was said, in a paper about several meetings; empty if it was said at all of them


def leaders_turn(*, is_comment: bool) -> str:
    """Return what a leader does, in the word of the agenda."""
    return "点评" if is_comment else "讲话"


def paragraphs_of(speeches: Iterable[SpeechRow], kind: Address) -> list[str]:
    """Who spoke, then the main points as they were typed."""
    texts = (f"{_who_spoke(speech)}{whole_sentences(speech.text)}" for speech in speeches if speech.kind == kind)
    return [line.strip() for text in texts for line in text.splitlines() if line.strip()]


def _who_spoke(speech: SpeechRow) -> str:
    turn, there = leaders_turn(is_comment=speech.is_comment), f"在{speech.meetings}上" * bool(speech.meetings)
    match speech.kind:
        case "investigation":
            return f"{speech.speaker}作了调查报告。" if speech.speaker else "会议听取了调查报告。"
        case "pledge":
            return f"{speech.speaker}作了表态发言。" if speech.speaker else "会议听取了表态发言。"
        case "leadership" if speech.is_demand:
            return f"{speech.speaker}{there}作{turn}，要求："
        case "leadership":
            return f"{speech.speaker}{there}作了{turn}。" if speech.speaker else there and f"{there}，"
        case _:
            assert_never(speech.kind)


def comment_on(subject: str, speaker: str, text: str) -> str:
    """What a leader said of one of those evaluated."""
    return f"{speaker}对{subject}作了点评：" * bool(speaker) + whole_sentences(text)


def leader_commented(leader: str, *, decides: bool) -> str:
    """Where only the name is known."""
    return f"{leader}作了{leaders_turn(is_comment=not decides)}。"


def last_item(*, pledge: bool, leadership: str) -> str:
    """Return the heading of what is said after the vote. `leadership`: the `leaders_turn`, if there is one."""
    return "和".join([ADDRESSES["pledge"]] * pledge + [f"领导{leadership}"] * bool(leadership))
