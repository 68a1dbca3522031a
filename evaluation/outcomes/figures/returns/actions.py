"""Storing, releasing and withdrawing a return, who its named rows are, and the day due."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from django.utils import timezone

from evaluation.base.core.errors import DeletedMeanwhile
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.cycle.archive.errors import OwnReturnedResult
from evaluation.outcomes.figures.returns.completing import at_levels_of
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.returns.errors import ReturnReplaced
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnedDeputy, ReturnFile, ReturnsDue, ReturnWay
from evaluation.outcomes.figures.returns.own_deputies import check_not_named, read_as_confirmed, rows_about
from evaluation.outcomes.figures.returns.transitions import (
    CONFIRM_DEPUTIES,
    RELEASE_RETURN,
    SET_RETURNS_DUE,
    STORE_RETURN,
    WITHDRAW_RETURN,
)


@action(STORE_RETURN)
def store_return(
    *,
    sender: Congress,
    contents: Contents,
    by: Membership,
    file: ReturnFile | None = None,
    received_on: date | None = None,
    filled_on: date | None = None,
    reasons: Mapping[str, str] | None = None,
) -> Logged[OfficeReturn]:
    """Store a lower office's return in place of its earlier one for that year. Without a file it was typed.

    `reasons`: why each of `checks.conflicts_in(contents)` is accepted, by its key. The sum shows every conflict.
    """
    way = ReturnWay.FILE if file else ReturnWay.TYPED
    return _store(sender, contents, by, way, received_on, file=file, filled_on=filled_on, reasons=dict(reasons or {}))


@action(RELEASE_RETURN)
def release_return(
    *, sender: Congress, contents: Contents, by: Membership, reasons: Mapping[str, str] | None = None
) -> Logged[OfficeReturn]:
    """Give one's own return to the congress above, on the same site. `reasons` as for `store_return`."""
    return _store(sender, contents, by, ReturnWay.RELEASED, None, reasons=dict(reasons or {}))


def _store(
    sender: Congress, contents: Contents, by: Membership, way: str, received_on: date | None, **more: object
) -> Logged[OfficeReturn]:
    same = {"congress_id": sender.parent_id, "sender": sender, "year": contents.year}
    if replaced := OfficeReturn.objects.filter(**same, replaced_at=None).first():
        check_not_named(by, replaced)
        replaced.replaced_at = timezone.now()
        replaced.save(update_fields=["replaced_at"])
    stored = OfficeReturn.objects.create(
        **same,
        **more,
        contents_json=replace(contents, office=sender.name).as_json(),
        way=way,
        received_on=received_on or timezone.localdate(),
        by=by,
    )
    if replaced:
        _keep_confirmations(replaced, stored)
    return Logged(stored, {"year": contents.year, "way": way, "replaces": bool(replaced)})


def _keep_confirmations(earlier: OfficeReturn, later: OfficeReturn) -> None:
    """Where exactly one row of each return can be that person."""
    as_sent = earlier.contents.named
    read_as_confirmed(earlier)
    before = earlier.contents.named
    now = at_levels_of(later.contents, [row for row in before if row not in as_sent]).named
    kept = []
    for answer in earlier.deputies.all():
        same = [position for position, result in enumerate(now) if result.may_be(before[answer.position])]
        if len(same) == 1 and sum(result.may_be(now[same[0]]) for result in before) == 1:
            kept.append(ReturnedDeputy(office_return=later, position=same[0], mandate_id=answer.mandate_id))
    ReturnedDeputy.objects.bulk_create(kept)


@action(CONFIRM_DEPUTIES)
def confirm_deputies(
    *,
    congress: Congress,
    answers: Mapping[tuple[int, int], int | None],
    by: Membership,
    undecided: Collection[tuple[int, int]] = (),
) -> Logged[None]:
    """Say who named rows are: (return, position) → a mandate, or None for none of ours.

    Raises ReturnReplaced, and OwnReturnedResult if the answers would uncover a row that is kept from `by`.
    """
    rows = {*answers, *undecided}
    returns = OfficeReturn.objects.filter(congress=congress, replaced_at=None).in_bulk({pk for pk, _position in rows})
    seats = set(Mandate.objects.filter(deputy__congress=congress).values_list("pk", flat=True))
    if any(pk not in returns or position >= len(returns[pk].contents.named) for pk, position in rows):
        raise ReturnReplaced
    if not set(answers.values()) <= {None, *seats}:
        raise DeletedMeanwhile
    kept_back = rows_about(by, [*returns.values()])
    earlier = ReturnedDeputy.objects.filter(office_return__in=returns).values_list("pk", "office_return", "position")
    ReturnedDeputy.objects.filter(pk__in=[pk for pk, *row in earlier if tuple(row) in rows]).delete()
    ReturnedDeputy.objects.bulk_create(
        ReturnedDeputy(office_return_id=pk, position=position, mandate_id=seat)
        for (pk, position), seat in answers.items()
    )
    if any(kept_back[pk] - still for pk, still in rows_about(by, [*returns.values()]).items()):
        raise OwnReturnedResult
    return Logged(None, {"count": len(answers)})


@action(WITHDRAW_RETURN)
def withdraw_return(*, office_return: OfficeReturn, by: Membership) -> Logged[None]:
    """Delete a return. The one that it replaced counts again; the last one takes the files kept with it along."""
    check_not_named(by, office_return)
    sender, year, file_id = office_return.sender, office_return.year, office_return.file_id
    office_return.delete()
    ReturnFile.objects.filter(pk=file_id or 0, returns=None, waits_for=None).delete()
    if earlier := OfficeReturn.objects.filter(congress=office_return.congress_id, sender=sender, year=year).last():
        earlier.replaced_at = None
        earlier.save(update_fields=["replaced_at"])
    else:
        ReturnFile.objects.filter(congress=office_return.congress_id, kept_for=sender, year=year).only("pk").delete()
    return Logged(None, {"year": year}, sender)


@action(SET_RETURNS_DUE)
def set_returns_due(*, congress: Congress, year: int, due_on: date | None, by: Membership) -> Logged[None]:
    """Set the day by which the lower offices report that year; None takes it away."""
    if due_on:
        ReturnsDue.objects.update_or_create(congress=congress, year=year, defaults={"due_on": due_on})
    else:
        ReturnsDue.objects.filter(congress=congress, year=year).delete()
    return Logged(None, {"year": year, "due_on": due_on.isoformat() if due_on else None})
