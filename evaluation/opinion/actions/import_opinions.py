from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _

from documents.errors import Refusal
from evaluation.core.transitions import Logged, action
from evaluation.opinion.checks import check_channel, check_open, clean_text
from evaluation.opinion.errors import ChannelNotInPlan, CollectionClosed, RowErrors
from evaluation.opinion.models import Opinion
from evaluation.opinion.queries import within_reach
from evaluation.opinion.transitions import IMPORT
from evaluation.plan.actions.common import lock_assessments
from evaluation.plan.models import Assessment, Plan
from evaluation.roster.models import Membership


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


@action(IMPORT)
def import_opinions(*, plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> Logged[list[Opinion]]:
    """Take over a list of opinions as a whole. A row that is already there (same deputy, date and words) is left alone.

    Raises RowErrors with the row, column and reason of every error; then nothing is saved.
    """
    homes = {a.subject.name: a for a in within_reach(by).filter(plan=plan)}
    lock_assessments(*(homes[name] for name in {row.deputy for row in rows} & homes.keys()))
    errors: list[tuple[int, str, str]] = []
    found = [_read(row, homes, by, errors) for row in rows]
    if errors:
        raise RowErrors(errors)
    made = [opinion for opinion in found if opinion is not None and not _known(opinion)]
    Opinion.objects.bulk_create(made)
    return Logged(made, {"rows": len(rows), "made": len(made)})


def errors_in(plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> list[tuple[int, str, str]]:
    """What `import_opinions` would refuse: (row, column, reason)."""
    homes = {a.subject.name: a for a in within_reach(by).filter(plan=plan)}
    errors: list[tuple[int, str, str]] = []
    for row in rows:
        _read(row, homes, by, errors)
    return errors


def _read(
    row: OpinionRow, homes: dict[str, Assessment], by: Membership, errors: list[tuple[int, str, str]]
) -> Opinion | None:
    assessment = homes.get(row.deputy)
    if assessment is None:
        words = _(
            "No deputy with this name is reporting in your group this year. If deputies share a name, add the"
            " unit: 张伟（石桥村）."
        )
        errors.append((row.row, "代表", words))
        return None
    if row.heard_on is None:
        errors.append((row.row, "日期", _("The date is not recognised. Use the format 2026-11-08.")))
        return None
    try:
        check_open(assessment)
        check_channel(assessment, row.channel)
        text = clean_text(row.text)
    except CollectionClosed as refusal:
        errors.append((row.row, "代表", str(refusal)))
        return None
    except ChannelNotInPlan as refusal:
        errors.append((row.row, "方式", str(refusal)))
        return None
    except Refusal as refusal:
        errors.append((row.row, "意见", str(refusal)))
        return None
    return Opinion(
        assessment=assessment,
        channel=row.channel,
        heard_on=row.heard_on,
        text=text,
        place=row.place,
        is_problem=row.is_problem,
        collector=by,
    )


def _known(opinion: Opinion) -> bool:
    return Opinion.objects.filter(assessment=opinion.assessment, heard_on=opinion.heard_on, text=opinion.text).exists()
