"""The account of a subject's problems. Every paper, page and statistic takes its counts from here."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from django.db.models import QuerySet

from documents.statements.problems import ProblemCounts, total_of
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.raised import Candidate, Gathered, raised_about, unanswered, with_topic
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.rectification.states import DONE, ItemState, Outcome

SETTLED: dict[str, str] = {ItemState.CLOSED: "solved", ItemState.CARRIED_OVER: "carried", ItemState.ENDED: "ended"}


class ItemStatus(NamedTuple):
    """The fields of an item that decide under which figure it counts."""

    state: str
    is_disputed: bool
    awaits_ruling: bool


def counts_from(items: Counter[ItemStatus], outcomes: Counter[str], undecided: int) -> ProblemCounts:
    """Return the counts for so many items of each status, decisions of each outcome and undecided problems."""
    figures: Counter[str] = Counter()
    for status, count in items.items():
        figures["disputed" if status.is_disputed else SETTLED.get(status.state, "still_open")] += count
        if status.is_disputed and not status.awaits_ruling:
            figures["upheld"] += count
    return ProblemCounts(
        **figures, merged=outcomes[Outcome.MERGED], not_taken_up=outcomes[Outcome.NOT_TAKEN_UP], undecided=undecided
    )


@dataclass(slots=True)
class Account:
    """`unanswered`: what was raised and has neither an item nor a decision, whether or not it needs one."""

    items: list[Item] = field(default_factory=list)
    decisions: list[Decision] = field(default_factory=list)
    unanswered: list[Candidate] = field(default_factory=list)
    raised: list[Candidate] = field(default_factory=list)

    @property
    def undecided(self) -> list[Candidate]:
        return [candidate for candidate in self.unanswered if candidate.is_problem]

    @property
    def approved(self) -> list[Item]:
        return [item for item in self.items if not item.is_proposal]

    @property
    def unplanned(self) -> list[Item]:
        """Approved items that still await their measure."""
        return [item for item in self.approved if item.is_open and not item.measure]

    @property
    def proposals(self) -> list[Item]:
        """Open items whose place on the list, or whose deadline, awaits approval."""
        return [item for item in self.items if item.awaits_approval]

    @property
    def to_word(self) -> list[Item]:
        """Items whose source was withdrawn or masked."""
        return [item for item in self.items if item.is_stale and item.state != ItemState.CARRIED_OVER]

    @property
    def awaiting_ruling(self) -> list[Item]:
        return [item for item in self.items if item.awaits_ruling]

    @property
    def not_taken_up(self) -> list[Decision]:
        return [decision for decision in self.decisions if decision.outcome == Outcome.NOT_TAKEN_UP]

    @property
    def undecided_count(self) -> int:
        """How many problems the office has to decide before the list can be closed."""
        proposed = [item for item in self.items if item.is_proposal and item.state not in DONE]
        return len(self.undecided) + len({*proposed, *self.to_word})

    @property
    def counts(self) -> ProblemCounts:
        statuses = Counter(ItemStatus(item.state, item.is_disputed, item.awaits_ruling) for item in self.items)
        return counts_from(statuses, Counter(decision.outcome for decision in self.decisions), len(self.undecided))


def accounts_of(
    assessments: Iterable[Assessment], reader: Membership | None = None, gathered: Gathered | None = None
) -> dict[int, Account]:
    """By the assessment's key; an empty account for any other key. Six queries, however many there are."""
    about = assessments.order_by() if isinstance(assessments, QuerySet) else [row.pk for row in assessments]
    accounts: dict[int, Account] = defaultdict(Account)
    for item in with_disputes(with_topic(Item.objects.filter(assessment__in=about)), reader):
        accounts[item.assessment_id].items.append(item)
    for decision in with_topic(Decision.objects.filter(assessment__in=about)):
        accounts[decision.assessment_id].decisions.append(decision)
    for pk, raised in raised_about(about, gathered).items():
        account = accounts[pk]
        account.raised = raised
        account.unanswered = unanswered(raised, [*account.items, *account.decisions])
    return accounts


def account_of(assessment: Assessment, reader: Membership | None = None) -> Account:
    return accounts_of([assessment], reader)[assessment.pk]


def counts_of(accounts: Iterable[Account], referred: int = 0) -> ProblemCounts:
    """Return the total. No subject's account has the `referred` problems: see `sums.number_referred`."""
    return replace(total_of(account.counts for account in accounts), referred=referred)
