"""The counts of `account.py` for whole years and groups, summed by the database."""

from collections import Counter, defaultdict
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet

from documents.statements.problems import ProblemCounts
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Process
from evaluation.cycle.rectification.models import Decision, Item
from evaluation.cycle.rectification.problems.account import ItemStatus, accounts_of, counts_from
from evaluation.cycle.rectification.queries import with_disputes
from evaluation.cycle.result.models import VoterRemark


def counts_by(lists: QuerySet[Assessment], path: str) -> dict[Any, ProblemCounts]:
    """Return the counts of these assessments' problems, by the value at `path`; empty counts for any other value."""
    lists, key = lists.order_by(), f"assessment__{path}"
    items = with_disputes(Item.objects.filter(assessment__in=lists)).order_by()
    statuses: dict[Any, Counter[ItemStatus]] = defaultdict(Counter)
    for value, *status, count in items.values_list(key, *ItemStatus._fields).annotate(Count("pk")):
        statuses[value][ItemStatus(*status)] = count
    decisions = Decision.objects.filter(assessment__in=lists).order_by()
    outcomes: dict[Any, Counter[str]] = defaultdict(Counter)
    for value, outcome, count in decisions.values_list(key, "outcome").annotate(Count("pk")):
        outcomes[value][outcome] = count
    undecided = undecided_by(lists, path)
    counts: dict[Any, ProblemCounts] = defaultdict(ProblemCounts)
    for value in {*statuses, *outcomes, *undecided}:
        counts[value] = counts_from(statuses[value], outcomes[value], undecided[value])
    return counts


def undecided_by(lists: QuerySet[Assessment], path: str) -> Counter[Any]:
    """Return how many problems await a decision, by the value at `path`, for the values that have any.

    Only an account can tell which entries say the same, so accounts are read wherever they could find a problem.
    """
    plans = set(lists.order_by().values_list("plan", flat=True).distinct())
    doubtful = _may_have_undecided(plans)
    values = dict(lists.order_by().filter(pk__in=doubtful).values_list("pk", path))
    accounts = accounts_of(Assessment.objects.filter(pk__in=values)) if values else {}
    undecided: Counter[Any] = Counter()
    for number, account in accounts.items():
        undecided[values[number]] += len(account.undecided)
    return +undecided


def _may_have_undecided(plans: set[int]) -> set[int]:
    """Return the subjects of reviews, and those with a problem that no item or decision names, itself or by topic."""
    names_opinion = Q(opinion=OuterRef("pk")) | Q(opinion__topic=OuterRef("topic"))
    entries: tuple[tuple[QuerySet[Any], str, Q], ...] = (
        (Opinion.objects.filter(state=OpinionState.KEPT), "assessment", names_opinion),
        (Remark.objects.all(), "agenda_item__assessment", Q(remark=OuterRef("pk"))),
        (VoterRemark.objects.all(), "assessment", Q(written=OuterRef("pk"))),
    )
    unnamed = []
    for rows, subject, names_it in entries:
        answers = (model.objects.filter(names_it, assessment=OuterRef(subject)) for model in (Item, Decision))
        problems = rows.filter(**{f"{subject}__plan__in": plans}, is_problem=True).order_by()
        unnamed.append(problems.filter(*(~Exists(answer) for answer in answers)).values_list(subject, flat=True))
    reviewed = Assessment.objects.filter(plan__in=plans, plan__process=Process.REVIEW).order_by()
    return set(reviewed.values_list("pk", flat=True).union(*unnamed).order_by())
