"""Check and store the rows of a table of opinions."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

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
    RowErrors,
)
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import (
    within_reach,
)
from evaluation.cycle.opinion.rules import LONGEST_CELL
from evaluation.cycle.opinion.states import Channel
from evaluation.cycle.opinion.transitions import (
    IMPORT,
)
from evaluation.cycle.plan.actions.common import lock_assessments
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.subjects import subject_name


@dataclass(frozen=True, slots=True)
class OpinionRow:
    """One row of the list (征求意见表) as read from the sheet; `row` is the number that the sheet shows."""

    row: int
    deputy: str
    channel: str
    heard_on: date | None
    text: str
    place: str = ""
    is_problem: bool = False
    is_no_problem: bool = False  # the list says so in words
    is_praise: bool = False  # it stands in a column for praise


@action(IMPORT)
def import_opinions(*, plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> Logged[list[Opinion]]:
    """Take over a list of opinions as a whole. A row that is already there is left alone; see `identity_of`.

    Raises RowErrors with the row, column and reason of every error; then nothing is saved.
    """
    homes = homes_in(plan, by)
    lock_assessments(*(homes[name] for name in {row.deputy for row in rows} & homes.keys()))
    errors: list[tuple[int, str, str]] = []
    found = [_read(plan, row, homes, by, errors) for row in rows]
    if errors:
        raise RowErrors(errors)
    stored = Opinion.objects.filter(assessment__in={opinion.assessment_id for opinion in found if opinion})
    for row, opinion in zip(rows, found, strict=True):
        if opinion and row.is_no_problem and not row.is_problem:
            opinion.is_praise = row.is_praise
    known = {
        identity_of(opinion)
        for opinion in stored.only("assessment", "heard_on", "text", "original", "channel", "place")
    }
    made = [opinion for opinion in found if opinion is not None and identity_of(opinion) not in known]
    Opinion.objects.bulk_create(made)
    return Logged(made, {"rows": len(rows), "made": len(made)})


def homes_in(plan: Plan, by: Membership) -> dict[str, Assessment]:
    """Whom this person may write about, by the printed name, and by the plain one where the plan has it only once."""
    homes = {about.subject.name: about for about in within_reach(by).filter(plan=plan)}
    if not any("（" in name for name in homes):
        return homes
    people = Counter(map(unmarked, taking_part(plan).values_list(subject_name(), flat=True)))
    return {unmarked(name): about for name, about in homes.items() if people[unmarked(name)] == 1} | homes


def errors_in(plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> list[tuple[int, str, str]]:
    """What `import_opinions` would refuse: (row, column, reason)."""
    homes = homes_in(plan, by)
    errors: list[tuple[int, str, str]] = []
    for row in rows:
        _read(plan, row, homes, by, errors)
    return errors


def _read(
    plan: Plan, row: OpinionRow, homes: dict[str, Assessment], by: Membership, errors: list[tuple[int, str, str]]
) -> Opinion | None:
    """Every cell is checked, so that one round of corrections is enough."""
    assessment = homes.get(row.deputy)
    reasons = {
        "代表": _refusal_of(check_open, assessment) if assessment else _not_reporting(row.deputy, homes, by),
        "方式": _wrong_channel(plan, row.channel),
        "日期": _wrong_day(row.heard_on),
        "意见": _refusal_of(_whole, row.text),
    }
    errors += [(row.row, column, reason) for column, reason in reasons.items() if reason]
    if assessment is None or row.heard_on is None or any(reasons.values()):
        return None
    return Opinion(
        assessment=assessment,
        channel=row.channel,
        heard_on=row.heard_on,
        text=_whole(row.text),
        place=row.place,
        is_problem=row.is_problem,
        collector=by,
        is_imported=True,
        **first_state(row.text),
    )


def _whole(text: str) -> str:
    """One long opinion does not hold up a list."""
    return checks.clean_text(text, LONGEST_CELL)


def _refusal_of(check: Callable[[Any], object], value: object) -> str:
    try:
        check(value)
    except Refusal as refusal:
        return str(refusal)
    return ""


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
    channels = Rules.of(plan.parameters).channels
    if channel in channels:
        return ""
    refusal = ChannelNotInPlan(channel=Channel(channel).label if channel in Channel.values else channel)
    listed = join_words(Channel(each).label for each in channels if each in Channel.values and each != Channel.WEB)
    return _("%(reason)s Choose from: %(choices)s.") % {"reason": refusal, "choices": listed or "—"}


def _wrong_day(day: date | None) -> str:
    if day is None:
        return _("The date is not recognised. Use the format 2026-11-08.")
    return event_day_error(day)


def identity_of(opinion: Opinion) -> tuple[int, date, str, str, str]:
    """Return what a repeat has in common with an opinion: its deputy, day, words, channel and place."""
    return opinion.assessment_id, opinion.heard_on, opinion.own_words, opinion.channel, opinion.place
