"""The counts of `account.py` for whole years and groups, summed by the database."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field, replace
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet

from documents.statements.problems import ProblemCounts
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Process
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.account import ItemStatus, counts_from
from evaluation.cycle.rectification.problems.raised import answers_about, raised_and_referred, unanswered
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.result.models import VoterRemark


@dataclass(slots=True)
class Sums:
    """`matching`: how many of the items meet each of the conditions that `sums_by` was given."""

    statuses: Counter[ItemStatus] = field(default_factory=Counter)
    outcomes: Counter[str] = field(default_factory=Counter)
    undecided: int = 0
    referred: int = 0
    matching: Counter[str] = field(default_factory=Counter)

    @property
    def counts(self) -> ProblemCounts:
        return replace(counts_from(self.statuses, self.outcomes, self.undecided), referred=self.referred)


def sums_by(lists: QuerySet[Assessment], path: str, *, with_referred: bool = True, **conditions: Q) -> dict[Any, Sums]:
    """Return the sums of these assessments' problems, by the value at `path`; empty sums for any other value.

    `with_referred` is false for a reader who may not learn that a problem was referred.
    """
    lists, key = lists.order_by(), f"assessment__{path}"
    sums: dict[Any, Sums] = defaultdict(Sums)
    items = with_disputes(Item.objects.filter(assessment__in=lists)).order_by()
    counted = {name: Count("pk", filter=condition) for name, condition in conditions.items()}
    for row in items.values(key, *ItemStatus._fields).annotate(size=Count("pk"), **counted):
        status = ItemStatus(*(row[name] for name in ItemStatus._fields))
        sums[row[key]].statuses[status] = row["size"]
        sums[row[key]].matching.update({name: row[name] for name in conditions})
    decisions = Decision.objects.filter(assessment__in=lists).order_by()
    for value, outcome, count in decisions.values_list(key, "outcome").annotate(Count("pk")):
        sums[value].outcomes[outcome] = count
    undecided, referred = _unlisted_by(lists, path, _may_have_undecided() | _has_referred())
    for value, count in undecided.items():
        sums[value].undecided = count
    for value, count in referred.items() if with_referred else ():
        sums[value].referred = count
    return sums


def undecided_by(lists: QuerySet[Assessment], path: str) -> Counter[Any]:
    """Return how many problems await a decision, by the value at `path`, for the values that have any."""
    return _unlisted_by(lists, path, _may_have_undecided())[0]


def number_referred(lists: QuerySet[Assessment]) -> int:
    """Return how many problems of these assessments were referred, and are counted nowhere else. Add it to totals."""
    return _unlisted_by(lists, "pk", _has_referred())[1].total()


def _unlisted_by(lists: QuerySet[Assessment], path: str, doubtful: Q) -> tuple[Counter[Any], Counter[Any]]:
    """Count the undecided and the referred problems of the `doubtful` subjects, by the value at `path`.

    The database cannot tell which entries say the same, so the entries are read wherever they could hold a problem.
    A referred entry is no further problem while an item, a decision or a passed-on entry stands for it.
    """
    subjects = list(lists.order_by().filter(doubtful).values_list("pk", path, "plan__counts_referred"))
    numbers = [about for about, _value, _counts_referred in subjects]
    answers = answers_about(numbers)
    raised, referrals = raised_and_referred(numbers)
    undecided: Counter[Any] = Counter()
    referred: Counter[Any] = Counter()
    for about, value, counts_referred in subjects:
        undecided[value] += sum(candidate.is_problem for candidate in unanswered(raised[about], answers[about]))
        if counts_referred:
            standing = {key for candidate in raised[about] if candidate.is_problem for key in candidate.keys}
            unlisted = unanswered(referrals[about], answers[about])
            referred[value] += sum(standing.isdisjoint(candidate.keys) for candidate in unlisted)
    return +undecided, +referred


def _has_referred() -> Q:
    """Select the subjects with a referred problem. The three tables name that state alike."""
    referred = Q(state=OpinionState.REFERRED, is_problem=True)
    return (
        Q(Exists(Opinion.objects.filter(referred, assessment=OuterRef("pk"))))
        | Q(Exists(Remark.objects.filter(referred, agenda_item__assessment=OuterRef("pk"))))
        | Q(Exists(VoterRemark.objects.filter(referred, assessment=OuterRef("pk"))))
    )


def _may_have_undecided() -> Q:
    """Select the subjects of reviews, and those with a problem that no item or decision names, itself or by topic."""
    names_opinion = Q(opinion=OuterRef("pk")) | Q(opinion__topic=OuterRef("topic"))
    entries: tuple[tuple[QuerySet[Any], str, Q], ...] = (
        (Opinion.objects.filter(state=OpinionState.KEPT), "assessment", names_opinion),
        (Remark.objects.all(), "agenda_item__assessment", Q(remark=OuterRef("pk"))),
        (VoterRemark.objects.all(), "assessment", Q(written=OuterRef("pk"))),
    )
    doubtful = Q(plan__process=Process.REVIEW)
    for rows, subject, names_it in entries:
        answers = (model.objects.filter(names_it, assessment=OuterRef(subject)) for model in (Item, Decision))
        problems = rows.filter(**{subject: OuterRef("pk")}, is_problem=True)
        doubtful |= Q(Exists(problems.filter(*(~Exists(answer) for answer in answers))))
    return doubtful
