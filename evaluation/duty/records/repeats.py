"""A ledger's row can repeat what is on record already. Here is what its words and its day say of that.

Which records it repeats depends on the points table too, so `evaluation.points` tells.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from datetime import date, timedelta

from evaluation.duty.kinds import Kind
from evaluation.duty.models import Record
from evaluation.duty.queries import Fact
from evaluation.duty.states import Origin, RecordState
from evaluation.roster.models import Congress

UNTIL_ACCEPTED = timedelta(days=31)  # a suggestion that is dated later than this after a row is another. Our choice
_SAME_SITTING = timedelta(days=7)  # a row later than this after a suggestion may be another. Our choice
FURTHER = "（另计）"  # ends a row's title: the office says that it repeats nothing that `is_in_doubt`
_AND_OTHERS = re.compile(r"(?:建议|议案)\W?等")
_COUNTING = re.compile(
    r"[\W\d一两二三四五六七八九十共件条年月]|提[出交]?|领衔|附议|联名|代表|人代会|[闭大]会|会议|期间|建议|议案"
    r"|全年|[上下]半年|季?度|[合累]?计"
)
once_each: Callable[[Congress, Iterable[Fact]], Iterator[Fact]]  # set when the site starts


def subject_in(title: str) -> str:
    found = re.search(r"关于(.+?)的?(?:建议|议案)", title)
    return found[1] if found and not _AND_OTHERS.search(title) else ""


def only_counts(title: str) -> bool:
    """全年共3件, 闭会期间建议, 关于修路的建议等3件."""
    return bool(_AND_OTHERS.search(title)) or not _COUNTING.sub("", title.removesuffix(FURTHER))


def is_years_total(title: str) -> bool:
    """全年合计, 全年参加视察2次; but not 全年工作会议 or 本月累计."""
    return "全年" in title and (
        only_counts(title) or bool(re.match(r"全年[^第]*[\d两三四五六七八九十][次件条]", title))
    )


def names_it(row: str, listed: str) -> bool:
    """Also in another order: 石桥维修 is 维修石桥."""
    subject = subject_in(row)
    return bool(subject) and (subject in listed or sorted(subject) == sorted(subject_in(listed)))


def is_worded_alike(row: str, listed: str) -> bool:
    """More than half of the shorter subject's characters are in the other."""
    one, other = set(subject_in(row)), set(subject_in(listed) or listed)
    return 2 * len(one & other) > min(len(one), len(other))


def is_in_doubt(row: str, listed: str, after: timedelta) -> bool:
    """Whether only the office can tell that a row, dated so long `after` a listed suggestion, repeats it."""
    if subject_in(row):
        return bool(after) and not names_it(row, listed)
    return after > (_SAME_SITTING if only_counts(row) and "闭会" not in row else timedelta())


def count_later_rows(congress_id: int, raised: Iterable[tuple[int, date]]) -> int:
    """The ledger's rows without a title that may pass for suggestions raised before: (mandate, day) of each."""
    first = {(mandate, day.year): day for mandate, day in sorted(raised, reverse=True)}
    rows = Record.objects.filter(
        congress=congress_id, origin=Origin.LEDGER, kind=Kind.SUGGESTION, state=RecordState.VERIFIED,
        day__year__in={year for _mandate, year in first},
    ).exclude(title__endswith=FURTHER)  # fmt: skip
    return sum(
        not subject_in(title) and is_in_doubt(title, "", day - first.get((mandate, day.year), day))
        for mandate, day, title in rows.values_list("mandate", "day", "title")
    )
