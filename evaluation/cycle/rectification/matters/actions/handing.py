"""Wording a public matter, handing it to a unit and recording the reply. `entries.py` changes what is in it.

Texts are stored as they are printed, with the ways to reach somebody masked.
"""

from datetime import date

from django.utils.formats import date_format
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.rectification.errors import WordsNeeded
from evaluation.cycle.rectification.matters.errors import BeforeHandingOver, EntriesChanged
from evaluation.cycle.rectification.matters.queries import entries_in, links_to, matter_now, villages_of, wording_of
from evaluation.cycle.rectification.matters.transitions import HAND_OVER, REPLY, WITHDRAW, WORD
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.rectification.states import MatterState

LONGEST_LINE, LONGEST_UNIT, LONGEST_TEXT = 200, 60, 2000


def as_printed(text: str, longest: int) -> str:
    """Return the text as it is stored. Raises TextTooLong."""
    return without_numbers(clean_text(text, longest))


def title_for(topic: str) -> str:
    """Return the title of the case, which lists and the log show. It never holds a voter's words."""
    return Truncator(topic or "交办事项").chars(60)


@action(WORD)
def word_matter(
    *, matter: PublicMatter, topic: str, by: Membership, wording: str | None = None, villages: str | None = None
) -> Logged[PublicMatter]:
    """Store the office's words. Those that are left out, or say what the entries say, go on following the entries.

    Entries that no longer count leave the matter for good. Raises EntriesChanged, TextTooLong.
    """
    now = matter_now(matter)
    if not now.entries:
        raise EntriesChanged
    matter.links.exclude(pk__in=links_to(now.entries).values("pk")).delete()
    matter.topic = as_printed(topic, LONGEST_LINE)
    matter.title = title_for(matter.topic)
    follows = wording is None or wording == wording_of(now.speaking)
    matter.own_wording = "" if follows else as_printed(wording or "", LONGEST_TEXT)
    follows = villages is None or villages == villages_of(now.speaking)
    matter.own_villages = None if follows else as_printed(villages or "", LONGEST_LINE)
    matter.save()
    return Logged(matter)


@action(HAND_OVER)
def hand_over_matter(
    *, matter: PublicMatter, unit: str, day: date, due_on: date, by: Membership
) -> Logged[PublicMatter]:
    """Hand it to a unit on this day, move it to another, or correct its days. A former unit's reply goes.

    Raises WordsNeeded, EntriesChanged, BeforeHandingOver, DayInFuture, DayTooEarly, TextTooLong.
    """
    if not (unit := as_printed(unit, LONGEST_UNIT)):
        raise WordsNeeded(field=_("Handling unit"))
    if not entries_in(matter):
        raise EntriesChanged
    check_event_day(day)
    if unit != matter.unit:
        matter.reply, matter.replied_on = "", None
        matter.links.update(came_later=False)
    _check_order(day, due_on, matter.replied_on)
    matter.unit, matter.handed_on, matter.due_on, matter.state = unit, day, due_on, MatterState.HANDED_OVER
    matter.save()
    return Logged(matter, {"words": unit, "day": day.isoformat(), "due_on": due_on.isoformat()})


@action(WITHDRAW)
def withdraw_matter(*, matter: PublicMatter, by: Membership) -> Logged[PublicMatter]:
    """Take it away from its unit, with the days and the reply."""
    matter.unit, matter.reply, matter.state = "", "", MatterState.WORDED
    matter.handed_on = matter.due_on = matter.replied_on = None
    matter.save()
    return Logged(matter)


@action(REPLY)
def record_matter_reply(
    *, matter: PublicMatter, reply: str, day: date, by: Membership, is_done: bool = False
) -> Logged[PublicMatter]:
    """Record or correct what the unit replied on this day, and whether the matter is done. The voters read it.

    Raises WordsNeeded, BeforeHandingOver, DayInFuture, DayTooEarly, TextTooLong.
    """
    matter.reply = as_printed(reply, LONGEST_TEXT)
    if is_done and not matter.reply:
        raise WordsNeeded(field=_("Unit's reply"))
    check_event_day(day)
    _check_order(matter.handed_on or day, day)
    matter.replied_on, matter.done_on = day if matter.reply else None, day if is_done else None
    matter.state = MatterState.DONE if is_done else MatterState.HANDED_OVER
    matter.save()
    return Logged(matter, {"words": matter.reply, "day": day.isoformat(), "is_done": is_done})


def _check_order(handed_on: date, *later: date | None) -> None:
    if any(day < handed_on for day in later if day):
        raise BeforeHandingOver(day=date_format(handed_on))
