"""What papers say about a recorded tally. Papers are Chinese, whoever asks for them."""

from datetime import date

from django.utils import timezone

from documents.vocabulary import reword
from evaluation.meeting.recorded import WAYS, signers_of
from evaluation.meeting.tally_models import RecordedTally
from evaluation.plan.parameters import Rules


def _day(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def corrections_of(tally: RecordedTally) -> list[RecordedTally]:
    """The corrections up to this entry, the earliest first."""
    return list(tally.meeting.tallies.filter(pk__lte=tally.pk).exclude(corrects=None))


def recorded_words(tally: RecordedTally | None, corrections: list[RecordedTally] | None = None) -> str:
    """How the figures came about; "" for a poll. `corrections`: those to name, if not all."""
    if tally is None:
        return ""
    words = f"本次测评为{WAYS[tally.times_typed]}。" + ("此前在系统中进行的投票已作废。" if tally.voided_poll else "")
    for correction in corrections_of(tally) if corrections is None else corrections:
        day = _day(timezone.localdate(correction.recorded_at))
        words += f"录入内容已于{day}更正，原因：{correction.reason.rstrip('。.')}。"
    return words


def announcement_words(tally: RecordedTally | None, deputy: str = "代表") -> str:
    """Whether and when the results were made known; "" for a poll. `deputy`: what the paper calls them."""
    if tally is None:
        return ""
    if tally.announced_at_meeting:
        return "测评结果已当场宣布。"
    public = Rules.of(tally.meeting.plan.parameters).announce == "on_the_spot"
    if tally.notified_on is None:
        return "测评结果未在会上宣布。"
    told = reword(f"向{deputy}本人反馈", tally.meeting.plan.subjects, "feedback_letter")
    return f"测评结果未在会上宣布，已于{_day(tally.notified_on)}{'公布' if public else told}。"


def signers_words(tally: RecordedTally) -> str:
    """计票人甲、乙，监票人丙."""
    names: dict[str, list[str]] = {}
    for office, name in signers_of(tally):
        names.setdefault(office, []).append(name)
    return "，".join(office + "、".join(people) for office, people in names.items())
