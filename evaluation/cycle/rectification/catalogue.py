"""The papers that name rectification items and can be made now."""

from collections.abc import Iterator
from functools import partial

from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.registry import Entry, Offer, deputy_papers, plan_papers
from evaluation.cycle.plan.papers.scheme import implementation_plan, issuing_notice
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.matters.papers import letters_about
from evaluation.cycle.rectification.matters.queries import standing_rows
from evaluation.cycle.rectification.papers.items import (
    DEEDS,
    open_items_before,
    rectify_ledger,
    rectify_notice,
    rectify_plan,
    rectify_report,
)
from evaluation.cycle.rectification.papers.paper_days import paper_days
from evaluation.cycle.rectification.queries import items


@plan_papers.register(order=10, stage=Stage.DEPLOYMENT)
def plan_with_open_items(plan: Plan) -> Iterator[Entry]:
    """The plan and its notice list the items left from earlier years, which `evaluation.cycle.plan` cannot import."""
    yield Entry("plan", "implementation_plan", "", lambda: implementation_plan(plan, open_items_before(plan)))
    if plan.published_at and Stage.DEPLOYMENT not in plan.on_paper:
        yield Entry("issuing", "issuing_notice", "", lambda: issuing_notice(plan, open_items_before(plan)))


@plan_papers.register(order=50, stage=Stage.RECTIFICATION)
def ledger(plan: Plan) -> Iterator[Entry]:
    if items().filter(assessment__plan=plan).exists():
        yield Entry("ledger", "rectify_ledger", "", partial(rectify_ledger, plan))


@plan_papers.register(order=51)
def letters_to_units(plan: Plan) -> Iterator[Entry]:
    """Public matters are handed over whether or not the plan has rectification."""
    return letters_about(plan, standing_rows(plan))


@deputy_papers.register(order=40, stage=Stage.RECTIFICATION, kinds={"rectify_notice", "rectify_plan", "rectify_report"})
def rectification(assessment: Assessment) -> Iterator[Offer]:
    """The deputy's two papers exist only once the deputy has set a measure, or reported on one."""
    days = paper_days(assessment)
    # carried items had their notice in the year that they came from; one that an office gave them anew stays
    is_notified = days.has_own or (days.notices and assessment.papers.filter(kind="rectify_notice").exists())
    for kind, make, papers in (
        ("rectify_notice", rectify_notice, days.notices if is_notified else []),
        ("rectify_plan", rectify_plan, days.plans),
    ):
        for number in range(1, len(papers) + 1):
            yield Offer(kind, partial(make, assessment, number), f"-{number}" if number > 1 else "")
    if days.actions & DEEDS:
        yield Offer("rectify_report", partial(rectify_report, assessment))
