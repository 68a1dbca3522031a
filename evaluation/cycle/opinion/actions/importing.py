"""Check and store the rows of a table of opinions."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import cast
from uuid import uuid4

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.names import unmarked
from evaluation.base.core.recording import (
    event_day_error,
)
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.names import meant_by
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.actions.collecting import first_state
from evaluation.cycle.opinion.checks import check_open
from evaluation.cycle.opinion.errors import (
    ChannelNotInPlan,
    NotCollected,
    RowErrors,
)
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import (
    about_or_in,
    is_collecting,
    within_reach,
)
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import Channel, fields_of
from evaluation.cycle.opinion.transitions import (
    IMPORT,
)
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.subjects import subject_name


@dataclass(frozen=True, slots=True)
class OpinionRow:
    """One row of the list (征求意见表) as read from the sheet; `row` is the number that the sheet shows.

    deputy      empty if the opinion is about nobody
    is_problem  the list calls it a problem, and need not say whose it is
    nature      the `Nature` that the list states, which prevails
    cell        rows that have the same are one opinion about several deputies
    """

    row: int
    deputy: str
    channel: str
    heard_on: date | None
    text: str
    place: str = ""
    is_problem: bool = False
    nature: str = ""
    topic: str = ""
    cell: Hashable = None


@action(IMPORT)
def import_opinions(
    *, plan: Plan, rows: Sequence[OpinionRow], by: Membership, are_new: bool = False
) -> Logged[list[Opinion]]:
    """Take over a list of opinions as a whole, and return the new rows.

    A row that is already there is left alone (see `identity_of`), unless the caller knows that all `are_new`.
    Raises RowErrors with the row, column and reason of every error; then nothing is saved.
    """
    homes = homes_in(plan, by)
    subjects = {homes[name] for name in {row.deputy for row in rows} & homes.keys()}
    lock_assessments(*subjects)
    if errors := errors_in(plan, rows, by):
        raise RowErrors(errors)
    made = [opinion for _row, opinion in opinions_in(plan, rows, homes)]
    if not are_new:
        made = _without_repeats(made, Opinion.objects.filter(about_or_in(subjects, [plan])))
    for opinion in made:
        opinion.collector = by
    Opinion.objects.bulk_create(made)
    return Logged(made, {"rows": len(rows), "made": count_of(made)})


def opinions_in(plan: Plan, rows: Sequence[OpinionRow], homes: Mapping[str, Assessment]) -> list[tuple[int, Opinion]]:
    """Return the unsaved opinions with the numbers of their rows, except those that lack a known name, a day or words.

    A deputy who is named twice in a cell has one row, and “nobody” beside a name has none.
    """
    cells: dict[Hashable, dict[Assessment | None, OpinionRow]] = defaultdict(dict)
    for place, row in enumerate(rows):
        if (not row.deputy or row.deputy in homes) and row.heard_on and row.text.strip():
            cell = row.cell or place, row.text, row.heard_on, row.channel, row.place
            cells[cell].setdefault(homes.get(row.deputy), row)
    opinions = []
    for same in cells.values():
        named: Mapping[Assessment | None, OpinionRow] = {about: row for about, row in same.items() if about} or same
        joint_code = uuid4().hex if len(named) > 1 else ""
        opinions += [(row.row, _opinion(plan, about, row, joint_code)) for about, row in named.items()]
    return opinions


def _opinion(plan: Plan, about: Assessment | None, row: OpinionRow, joint_code: str) -> Opinion:
    return Opinion(
        assessment=about,
        in_plan=None if about else plan,
        joint_code=joint_code,
        channel=row.channel,
        heard_on=cast("date", row.heard_on),
        text=row.text.replace("\r\n", "\n").strip(),
        place=row.place,
        label=row.topic,
        is_imported=True,
        **(fields_of(row.nature) or {"is_problem": row.is_problem}),
        **first_state(row.text),
    )


def _without_repeats(listed: Sequence[Opinion], stored: QuerySet[Opinion]) -> list[Opinion]:
    """Return those that are not stored. A further deputy of a stored opinion joins that opinion."""
    unmatched: dict[Hashable, list[Opinion]] = defaultdict(list)
    for opinion in stored.only("assessment", "heard_on", "text", "original", "channel", "place", "joint_code"):
        unmatched[identity_of(opinion)].append(opinion)
    new, twins = [], {}
    for opinion in listed:
        if same := unmatched[identity_of(opinion)]:
            twins[opinion.joint_code] = same.pop(0)
        else:
            new.append(opinion)
    for opinion in new:
        if opinion.joint_code and (twin := twins.get(opinion.joint_code)):
            opinion.joint_code = twin.joint_code = twin.joint_code or opinion.joint_code
            twin.save(update_fields=["joint_code"])
    return new


def count_of(opinions: Iterable[Opinion]) -> int:
    """Return how many opinions these rows are, saved or not. One about several deputies counts once."""
    return len({opinion.joint_code or place for place, opinion in enumerate(opinions)})


def homes_in(plan: Plan, by: Membership) -> dict[str, Assessment]:
    """Return whom this person may write about, by the printed name.

    A namesake is also found by the name in a questionnaire, and by the plain one where the plan has it only once.
    """
    homes = {about.subject.name: about for about in within_reach(by).filter(plan=plan)}
    if not any("（" in name for name in homes):
        return homes
    people = Counter(map(unmarked, taking_part(plan).values_list(subject_name(), flat=True)))
    plain = {unmarked(name): about for name, about in homes.items() if people[unmarked(name)] == 1}
    public = {name: about for about in homes.values() if "（" in (name := about.subject.public_name)}
    return plain | public | homes


def why_closed(plan: Plan, about: Assessment | None) -> Refusal | None:
    """Return why no opinion about this deputy, or about nobody, can come in now. None means that one can."""
    if about is None:
        return None if is_collecting(plan) else NotCollected()
    try:
        check_open(about)
    except Refusal as refusal:
        return refusal
    return None


def errors_in(plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> list[tuple[int, str, str]]:
    """Return what `import_opinions` would refuse: (row, column, reason).

    Every cell is checked, so that one round of corrections is enough.
    """
    homes = homes_in(plan, by)
    names = {name: _wrong_name(plan, name, homes, by) for name in {row.deputy for row in rows}}
    channels = {channel: _wrong_channel(plan, channel) for channel in {row.channel for row in rows}}
    errors = []
    for row in rows:
        reasons = {
            "代表": names[row.deputy],
            "方式": channels[row.channel],
            "日期": _wrong_day(row.heard_on),
            "意见": _wrong_text(row.text),
        }
        errors += [(row.row, column, reason) for column, reason in reasons.items() if reason]
    return errors


def _wrong_text(text: str) -> str:
    """One long opinion does not hold up a list."""
    try:
        checks.clean_text(text, LONGEST_CELL)
    except Refusal as refusal:
        return str(refusal)
    return ""


def _wrong_name(plan: Plan, name: str, homes: Mapping[str, Assessment], by: Membership) -> str:
    if name and name not in homes:
        return _not_reporting(name, homes, by)
    return str(why_closed(plan, homes.get(name)) or "")


def _not_reporting(name: str, homes: Mapping[str, Assessment], by: Membership) -> str:
    if by.group_id and by.role != Role.ORGANISER:
        reason = _("No deputy with this name is reporting in your group this year.")
    else:
        reason = _("No deputy with this name is reporting under this plan.")
    _namesakes, similar = meant_by(name, {about.subject.name for about in homes.values()})
    if similar:
        return _("%(reason)s Similar names: %(names)s.") % {"reason": reason, "names": join_words(similar)}
    return reason


def _wrong_channel(plan: Plan, channel: str) -> str:
    channels = checks.open_channels(plan)
    if channel in channels:
        return ""
    refusal = ChannelNotInPlan(channel=Channel(channel).label if channel in Channel.values else channel)
    listed = join_words(Channel(each).label for each in channels if each in Channel.values and each != Channel.WEB)
    return _("%(reason)s Choose from: %(choices)s.") % {"reason": refusal, "choices": listed or "—"}


def _wrong_day(day: date | None) -> str:
    if day is None:
        return _("The date is not recognised. Use the format 2026-11-08.")
    return event_day_error(day)


def identity_of(opinion: Opinion) -> tuple[int | None, date, str, str, str]:
    """Return what a repeat has in common with an opinion: its deputy, day, words, channel and place."""
    return opinion.assessment_id, opinion.heard_on, opinion.own_words, opinion.channel, opinion.place
