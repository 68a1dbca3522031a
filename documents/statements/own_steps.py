"""Builds the sentence of the report upward on each step that the office added to its plan."""

from dataclasses import dataclass, replace
from datetime import date
from typing import TYPE_CHECKING

from documents.statements.count import day_words
from documents.statements.unnamed import FEWEST_UNNAMED

if TYPE_CHECKING:
    from collections.abc import Iterable

    from documents.facts.words import Words

OFFICE, GROUPS, POOR = "office", "groups", "poor"


@dataclass(frozen=True, slots=True)
class StepAccount:
    """What is recorded on one step.

    `done` counts its records, and `day` is that of the last. `outcomes` counts every outcome, the best first.
    """

    name: str
    concerns: str
    day: date
    done: int
    outcomes: tuple[tuple[str, int], ...] = ()
    is_complete: bool = True


def steps_done(accounts: Iterable[StepAccount], words: Words) -> str:
    """Return one sentence for each step."""
    return "".join(_sentence(account, words) for account in accounts)


def _sentence(account: StepAccount, words: Words) -> str:
    given = [(outcome, count) for outcome, count in account.outcomes if count]
    if account.concerns == OFFICE:
        outcome = "".join(f"，结论为“{outcome}”" for outcome, _count in given)
        return f"{day_words(account.day)}，完成“{account.name}”环节{outcome}。"
    measure, noun = ("个", "代表小组") if account.concerns == GROUPS else (words.measure, words.noun)
    counts = "、".join(f"“{outcome}”{count}{measure}" for outcome, count in given)
    return f"{account.done}{measure}{noun}已完成“{account.name}”环节{counts and '，其中'}{counts}。"


def for_outside(accounts: Iterable[StepAccount], private_results: int) -> tuple[StepAccount, ...]:
    """Return the accounts as another body may read them. `private_results` counts the results that are not public.

    How many have a poor result is left out if the private results are too few to hide them, or if all may be poor.
    """
    return tuple(
        account if account.concerns in {OFFICE, GROUPS} or _hides_each(account) else replace(account, outcomes=())
        for account in accounts
        if account.concerns != POOR or not private_results or private_results >= max(FEWEST_UNNAMED, account.done + 1)
    )


def _hides_each(account: StepAccount) -> bool:
    """Return whether the counts of outcomes tell of no single deputy, by the rules for private grades.

    They must be of three at least, and not all the same unless they are the best. They leave only when the step is
    complete, so that two reports never differ by one deputy.
    """
    is_shared = any(count == account.done for _outcome, count in account.outcomes[1:])
    return account.is_complete and account.done >= FEWEST_UNNAMED and not is_shared
