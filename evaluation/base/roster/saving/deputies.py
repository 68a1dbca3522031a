from collections.abc import Iterable

from evaluation.base.roster.comparing import Step
from evaluation.base.roster.comparing.deputies import first_day_in
from evaluation.base.roster.models import Congress, Constituency, Deputy, DeputyGroup, Mandate, PriorReport, Term
from evaluation.base.roster.parsing import DeputyRow
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.saving.parts import OF_MANDATE, constituencies_by_name, groups_by_name, write
from evaluation.base.roster.states import GroupRole
from evaluation.base.table_reader.remarks import last_day
from evaluation.base.table_reader.rows import DETAIL_NAMES

DeputyStep = Step[DeputyRow, Deputy]


def save_deputies(congress: Congress, term: Term, steps: Iterable[DeputyStep]) -> None:
    """Bulk-create new deputies and mandates; apply changes one at a time."""
    steps = [step for step in steps if step.outcome != "left_alone"]
    groups = groups_by_name(congress, (step.row.group for step in steps))
    places = constituencies_by_name(congress, (step.row.constituency for step in steps))
    persons = _new_persons(congress, steps)
    mandates = {
        id(step): _new_mandate(step.row, term, step.person or persons[step.first], groups, places)
        for step in steps
        if step.new_mandate
    }
    Mandate.objects.bulk_create(mandates.values())
    PriorReport.objects.bulk_create(
        PriorReport(mandate=mandates.get(id(step), step.mandate), year=year)
        for step in steps
        for year in step.new_years
    )
    for step in steps:
        if step.person is not None:
            write(step.person, step.changes, DETAIL_NAMES, {})
        if step.mandate is not None:
            write(step.mandate, step.changes, OF_MANDATE, {"group": groups, "constituency": places})


def _new_persons(congress: Congress, steps: Iterable[DeputyStep]) -> dict[int, Deputy]:
    persons: dict[int, Deputy] = {}
    for step in steps:  # a person with two mandates has two rows
        if step.person is None and step.first not in persons:
            persons[step.first] = Deputy(
                congress=congress,
                name=step.row.name,
                pinyin=pinyin_of(step.row.name),
                initials=initials_of(step.row.name),
                **{field: getattr(step.row, field) for field in DETAIL_NAMES},
            )
    Deputy.objects.bulk_create(persons.values())
    return persons


def _new_mandate(
    row: DeputyRow, term: Term, deputy: Deputy, groups: dict[str, DeputyGroup], places: dict[str, Constituency]
) -> Mandate:
    return Mandate(
        deputy=deputy,
        term=term,
        level=row.level,
        group=groups.get(row.group),
        group_role=row.group_role or GroupRole.MEMBER,
        constituency=places.get(row.constituency),
        re_elected=row.re_elected,
        started_on=first_day_in(term, row),
        ended_on=last_day(row.ended_on) or None,
        end_reason=row.end_reason,
        leave_reason=row.leave_reason,
        leave_until=last_day(row.leave_until) or None,
    )
