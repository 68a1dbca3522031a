"""What goes to a unit: the 交办函 with its list, and the reminder for a chat. Neither names a voter or a deputy."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import partial
from hashlib import sha256

from documents.facts import MatterRow, MattersLetter
from documents.statements.count import day_words
from evaluation.base.roster.office import facts_of_office
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.rectification.matters.queries import Matter, public_matters
from evaluation.cycle.rectification.models import PublicMatter


def letter_key(unit: str, day: date) -> str:
    """Return the key of the letter with which this unit was given matters on this day."""
    return "matters-U" + sha256(f"{unit}:{day}".encode()).hexdigest()[:10].upper()


def letters_about(plan: Plan, rows: Iterable[PublicMatter]) -> Iterator[Entry]:
    """Yield a letter for each unit and each day on which it was given some of these matters."""
    batches = sorted({(row.handed_on, row.unit) for row in rows if row.handed_on})
    letters_to = Counter(unit for _day, unit in batches)
    for day, unit in batches:
        about = f"{unit}，{day_words(day)}" if letters_to[unit] > 1 else unit
        make = partial(_letter, plan, unit, day)
        yield Entry(letter_key(unit, day), "matters_letter", about, make, occasion=day_words(day))


def _letter(plan: Plan, unit: str, day: date) -> MattersLetter:
    rows = (
        MatterRow(topic=matter.row.topic, wording=matter.wording, villages=matter.villages, due_on=matter.row.due_on)
        for matter in public_matters([plan.pk]).matters
        if (matter.row.unit, matter.row.handed_on) == (unit, day)
    )
    return MattersLetter(round=round_of(plan), made_on=day, addressee=unit, rows=tuple(rows))


def reminders_about(plan: Plan, matters: Sequence[Matter], today: date) -> dict[str, str]:
    """Return, by unit, a text about its late matters. Many people read a chat, so it gives only topics and days."""
    lines: dict[str, list[str]] = defaultdict(list)
    for matter in matters:
        row = matter.row
        if matter.is_late_on(today) and row.handed_on and row.due_on:
            what = f"“{row.topic}”" if row.topic else ""
            lines[row.unit].append(f"{_short(row.handed_on)}交办的{what}事项，原定{_short(row.due_on)}前办理完毕。")
    if not lines:
        return {}
    office = facts_of_office(plan.congress, today.year)
    signature = office.work_office + f"（{office.how_to_reach}）" * bool(office.how_to_reach)
    request = "请尽快办理，并书面答复办理情况。谢谢！"
    return {unit: "\n".join((f"{unit}：", *dict.fromkeys(late), request, signature)) for unit, late in lines.items()}


def _short(day: date) -> str:
    return f"{day.month}月{day.day}日"
