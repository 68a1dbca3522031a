"""What papers say about a recorded tally and the way of counting. Papers are Chinese, whoever asks for them."""

from datetime import date

from django.utils import timezone

from documents.vocabulary import DEPUTY, reword
from evaluation.meeting.recorded import WAYS, signers_of
from evaluation.meeting.tally_models import RecordedTally
from evaluation.plan.papers import vocabulary_of
from evaluation.plan.parameters import Rules
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import SIGNED, Channel


def _day(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def system_way(*, by_phone: int, by_paper: int) -> str:
    """How a vote that was held in the system went, by its ballots."""
    if by_phone and by_paper:
        return "手机扫码和纸质投票，纸质票录入后由系统汇总计票"
    return "纸质投票，录入后由系统计票" if by_paper else "手机扫码投票，系统计票"


def way_words(poll: Poll | None, vocabulary: str = DEPUTY) -> str:
    """As a sentence; "" until the count is signed."""
    if poll is None or poll.state not in SIGNED:
        return ""
    returned = {channel.name: channel.returned for channel in certified_tally(poll).channels}
    way = system_way(by_phone=returned.get(Channel.SLIP, 0), by_paper=returned.get(Channel.PAPER, 0))
    return reword(f"本次测评为{way}。", vocabulary)


def last_day_told(tally: RecordedTally) -> date:
    """The date of a paper that tells of this entry: the meeting's, or that of a later feedback or correction."""
    corrected_on = timezone.localdate(tally.recorded_at) if tally.corrects_id else None
    return max(filter(None, (timezone.localdate(tally.meeting.starts_at), tally.notified_on, corrected_on)))


def corrections_of(tally: RecordedTally) -> list[RecordedTally]:
    """The corrections up to this entry, the earliest first."""
    return list(tally.meeting.tallies.filter(pk__lte=tally.pk).exclude(corrects=None))


def recorded_words(tally: RecordedTally | None, corrections: list[RecordedTally] | None = None) -> str:
    """How the figures came about; "" for a poll. `corrections`: those to name, if not all."""
    if tally is None:
        return ""
    words = reword(f"本次测评为{WAYS[tally.times_typed]}。", vocabulary_of(tally.meeting.plan))
    words += "此前在系统中进行的投票已作废。" if tally.voided_poll else ""
    for correction in corrections_of(tally) if corrections is None else corrections:
        day = _day(timezone.localdate(correction.recorded_at))
        words += f"录入内容已于{day}更正，原因：{correction.reason.rstrip('。.')}。"
    return words


def announcement_words(tally: RecordedTally | None, deputy: str = "代表") -> str:
    """Whether and when the results were made known; "" for a poll. `deputy`: what the paper calls them."""
    if tally is None:
        return ""
    results = reword("测评结果", vocabulary_of(tally.meeting.plan))
    if tally.announced_at_meeting:
        return f"{results}已当场宣布。"
    public = Rules.of(tally.meeting.plan.parameters).announce == "on_the_spot"
    if tally.notified_on is None:
        return f"{results}未在会上宣布。"
    told = reword(f"向{deputy}本人反馈", tally.meeting.plan.subjects, "feedback_letter")
    return f"{results}未在会上宣布，已于{_day(tally.notified_on)}{'公布' if public else told}。"


def signers_words(tally: RecordedTally) -> str:
    """计票人甲、乙，监票人丙."""
    names: dict[str, list[str]] = {}
    for office, name in signers_of(tally):
        names.setdefault(office, []).append(name)
    return "，".join(office + "、".join(people) for office, people in names.items())
