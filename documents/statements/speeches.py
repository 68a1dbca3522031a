"""What was said to the whole hall: the investigation report, the responses of those evaluated, a leader's remarks."""

from collections.abc import Iterable
from typing import Literal, NamedTuple, assert_never

Address = Literal["investigation", "pledge", "leadership"]
ADDRESSES: dict[Address, str] = {"investigation": "听取调查报告", "pledge": "表态发言", "leadership": "领导讲话"}


class SpeechRow(NamedTuple):
    """An empty speaker or text was not recorded."""

    kind: Address
    speaker: str = ""
    text: str = ""
    is_foreseen: bool = False  # only the agenda tells of it
    is_comment: bool = False  # a leader's, where the plan has 领导点评
    is_demand: bool = False  # the text was typed as the demands of the leader who comments


def leaders_turn(*, is_comment: bool) -> str:
    """Return what a leader does, in the word of the agenda."""
    return "点评" if is_comment else "讲话"


def paragraphs_of(speeches: Iterable[SpeechRow], kind: Address) -> list[str]:
    """Who spoke, then the main points as they were typed."""
    texts = (f"{_who_spoke(speech)}{speech.text}" for speech in speeches if speech.kind == kind)
    return [line.strip() for text in texts for line in text.splitlines() if line.strip()]


def on_the_agenda(step: str) -> str:
    """Return what can be said of a step of which nothing was recorded."""
    return f"会议议程安排了{step}。"


def _who_spoke(speech: SpeechRow) -> str:
    if speech.is_foreseen:
        return on_the_agenda(ADDRESSES[speech.kind])
    match speech.kind:
        case "investigation":
            return f"{speech.speaker}作了调查报告。" if speech.speaker else "会议听取了调查报告。"
        case "pledge":
            return f"{speech.speaker}作了表态发言。" if speech.speaker else "会议听取了表态发言。"
        case "leadership" if speech.is_demand:
            return f"{speech.speaker}作{leaders_turn(is_comment=speech.is_comment)}，要求："
        case "leadership":
            return f"{speech.speaker}作了{leaders_turn(is_comment=speech.is_comment)}。" if speech.speaker else ""
        case _:
            assert_never(speech.kind)


def comment_on(subject: str, speaker: str, text: str) -> str:
    """What a leader said of one of those evaluated."""
    return f"{speaker}对{subject}作了点评：{text}" if speaker else text


def leader_commented(leader: str, *, decides: bool) -> str:
    """Where only the name is known."""
    return f"{leader}作了{leaders_turn(is_comment=not decides)}。"


def last_item(*, pledge: bool, leadership: str) -> str:
    """Return the heading of what is said after the vote. `leadership`: the `leaders_turn`, if there is one."""
    return "和".join([ADDRESSES["pledge"]] * pledge + [f"领导{leadership}"] * bool(leadership))
