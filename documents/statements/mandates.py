"""What a 公告 and the credentials committee's report say of mandates that ended or began during a term."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby

from documents.statements.count import day_words

LAW = "《中华人民共和国全国人民代表大会和地方各级人民代表大会代表法》"
_ELECTION_LAW = "《中华人民共和国全国人民代表大会和地方各级人民代表大会选举法》"


@dataclass(frozen=True, slots=True)
class Departure:
    """`ground` is empty where it is not known, or not for this paper to tell. `post`: see `post_ended`."""

    name: str
    constituency: str = ""
    ground: str = ""
    has_died: bool = False
    post: str = ""
    was_recalled: bool = False


@dataclass(frozen=True, slots=True)
class Arrival:
    name: str
    elected_on: date
    constituency: str = ""


def ended(departures: Sequence[Departure], seat: str) -> str:
    """A paragraph for each ground. `seat`: 青禾镇第十五届人民代表大会代表."""
    paragraphs: list[str] = []
    by_ground = sorted(departures, key=lambda departure: (not departure.ground, departure.has_died, departure.ground))
    for (ground, has_died), group in groupby(by_ground, lambda departure: (departure.ground, departure.has_died)):
        people = list(group)
        title = seat if len(people) == 1 else ""
        who = "、".join(f"{each.constituency}选出的" * bool(each.constituency) + title + each.name for each in people)
        names, law = "、".join(each.name for each in people), f"依照{'代表法' if paragraphs else LAW}的有关规定，"
        if has_died:
            paragraphs.append(f"{who}去世。{law}{names}的代表资格自然终止。")
        else:
            paragraphs.append(
                f"{who}，{ground}。{law}{names}的代表资格终止。" if ground else f"{law}{who}的代表资格终止。"
            )
        paragraphs[-1] += "".join(post_ended(each.name, each.post, recalled=each.was_recalled) for each in people)
    return "\n".join(paragraphs)


def post_ended(name: str, post: str, *, recalled: bool = False) -> str:
    """选举法 arts. 54, 56: a post in the congress goes with a mandate that is recalled or resigned."""
    return f"{name}的{post}职务相应{'撤销' if recalled else '终止'}。" if post else ""


def posts_ended(chairs: Sequence[Departure], seat: str) -> str:
    """For a town's presidium, which announces the end of a chair's post apart from that of the mandate."""
    return "\n".join(
        f"{seat}{each.name}的代表资格已经终止。依照{_ELECTION_LAW}的有关规定，"
        + post_ended(each.name, each.post, recalled=each.was_recalled)
        for each in chairs
    )


def by_elected(arrivals: Sequence[Arrival], seat: str) -> str:
    elections = "；".join(
        f"{day_words(each.elected_on)}，{each.constituency}补选{each.name}为{seat}" for each in arrivals
    )
    return f"{elections}。" if arrivals else ""


def strength(seat: str, remaining: int | None, counted_on: date | None = None) -> str:
    """`counted_on`: where the count may not be that of the paper's own day."""
    if remaining is None:
        return ""
    congress = seat.removesuffix("代表")
    return (f"截至{day_words(counted_on)}，{congress}" if counted_on else f"{congress}现") + f"实有代表{remaining}名。"
