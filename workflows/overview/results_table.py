"""Builds the table of a year's results, which offices export to Excel for the annual appraisal."""

from typing import TYPE_CHECKING

from django.db.models import F, Q
from django.utils.translation import gettext as _

from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.papers.joined import joined_plans
from evaluation.cycle.meeting.models import way_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import assessments_seen_by, counted_in, rules_of
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.rectification.problems.account import accounts_of
from evaluation.cycle.rectification.queries import lists_visible_to
from evaluation.cycle.result.models import GradeCount
from evaluation.cycle.result.queries import visible_to

if TYPE_CHECKING:
    from documents.tables import Value

    Table = tuple[list[str], list[list[Value]]]


def results_table(plan: Plan, reader: Membership) -> Table:
    """Return the heading and one row for each deputy whom the reader may see, in the plan's order and not by rank."""
    rules = rules_of(plan)
    joined = joined_plans(plan)
    plans, every = [plan, *joined], [rules, *map(rules_of, joined)]
    marks = list(dict.fromkeys(mark for plan_rules in every for mark in plan_rules.marks))
    seen = assessments_seen_by(reader).filter(counted_in(plan))
    readable = visible_to(reader).filter(assessment__plan__in=plans)
    grades = GradeCount.objects.filter(result__in=readable).values_list("result__assessment", "grade", "count")
    counts = {(pk, grade): count for pk, grade, count in grades}
    figures = ("abstained", "returned", "grade", "tally__times_typed")
    results = {pk: values for pk, *values in readable.values_list("assessment", *figures)}
    deputies = seen.annotate(reads_items=Q(pk__in=lists_visible_to(reader).filter(plan__in=plans).values("pk")))
    listed = deputies.order_by(F("plan__part_of").asc(nulls_first=True), "plan", "order", "pk").values_list(
        "pk",
        subject_name(),
        "group__name",
        "participation",
        "participation_reason",
        "report__accepted__words_low",
        "reads_items",
    )
    accounts = accounts_of(lists_visible_to(reader).filter(plan__in=plans))
    heading = [
        _("Name"),
        _("Group"),
        _("Participation"),
        _("Report word count"),
        *marks,
        _("Abstentions"),
        _("Ballots returned"),
        _("Grade"),
        _("Problems raised"),
        _("Problems closed"),
    ]
    rows: list[list[Value]] = []
    by_hand: list[str | None] = []
    for pk, name, group, part, reason, word_count, reads_items in listed:
        *outcome, times_typed = results.get(pk, [None] * len(figures))
        votes = [counts.get((pk, grade)) for grade in marks]
        account = accounts[pk].counts
        problems = [account.raised, account.solved] if reads_items else [None, None]
        label = Assessment(participation=part, participation_reason=reason).get_participation_display()
        rows.append([name, group, label, word_count, *votes, *outcome, *problems])
        by_hand.append(None if times_typed is None else way_of(times_typed))
    if not all(plan_rules.is_plain_vote for plan_rules in every):
        summaries = {result.assessment_id: result.summary for result in readable}
        heading.append(_("Vote result"))
        rows = [[*row, summaries.get(line[0])] for row, line in zip(rows, listed, strict=True)]
    if joined:
        titles = dict(seen.filter(plan__in=joined).values_list("pk", "plan__title"))
        heading.append(_("Rated under the rules of another meeting"))
        rows = [[*row, titles.get(line[0])] for row, line in zip(rows, listed, strict=True)]
    if not any(by_hand):
        return heading, rows
    return [*heading, _("Way of counting")], [[*row, way] for row, way in zip(rows, by_hand, strict=True)]
