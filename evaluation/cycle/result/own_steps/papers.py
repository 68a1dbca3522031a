"""Collects the facts of an own step's table, and what the report upward says of each step."""

from collections import Counter
from datetime import datetime

from documents.facts import StepTable, StepTableRow
from documents.statements.own_steps import StepAccount
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import own_steps_of
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.states import Concerns
from evaluation.cycle.result.own_steps.parts import Part, parts_of


def step_table(step: OwnStep) -> StepTable:
    """Return the facts of the step's table. A part without a record is left for the pen."""
    parts, shared = parts_of(step), round_of(step.plan)
    days = [part.record.day for part in parts if part.record]
    headings: dict[str, str] = {Concerns.OFFICE: "承办单位", Concerns.GROUPS: "代表小组"}
    return StepTable(
        round=shared,
        made_on=max(days) if days and len(days) == len(parts) else None,
        step=step.name,
        heading=headings.get(step.concerns, shared.words.name),
        outcomes="、".join(step.outcomes),
        is_private=step.is_per_deputy,
        rows=tuple(map(_row, parts)),
    )


def _row(part: Part) -> StepTableRow:
    record = part.record
    if record is None:
        return StepTableRow(name=part.name)
    return StepTableRow(name=part.name, day=record.day, outcome=record.outcome, note=record.note)


def step_accounts(plan: Plan, sent_at: datetime | None = None) -> tuple[StepAccount, ...]:
    """Return what is recorded on each own step. What was entered after the report was sent does not change it."""
    return tuple(account for step in own_steps_of(plan) if (account := _account(step, sent_at)))


def _account(step: OwnStep, sent_at: datetime | None) -> StepAccount | None:
    parts = parts_of(step)
    records = [part.record for part in parts if part.record and not (sent_at and part.record.entered_at > sent_at)]
    if not records:
        return None
    given = Counter(record.outcome for record in records)
    return StepAccount(
        name=step.name,
        concerns=step.concerns,
        day=max(record.day for record in records),
        done=len(records),
        outcomes=tuple((outcome, given[outcome]) for outcome in step.outcomes),
        is_complete=len(records) == len(parts),
    )
