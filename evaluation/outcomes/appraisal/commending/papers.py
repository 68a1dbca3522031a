"""通报表扬, and what the report upward says of the choice."""

from collections.abc import Iterator
from functools import partial

from documents.facts.appraisal import Choice, CommendationNotice
from documents.facts.base import Office
from evaluation.base.roster.models import Congress, Mandate
from evaluation.base.roster.office import facts_of_office
from evaluation.cycle.archive.hooks import OUTSTANDING_DEPUTIES
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import level_word_at, round_of
from evaluation.cycle.plan.papers.registry import Entry, plan_papers
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.models import Result
from evaluation.outcomes.appraisal.commending.queries import (
    PAPER_KEY,
    commendation_of,
    commended,
    day_corrected,
    key_without_plan,
    plan_of_year,
)
from evaluation.outcomes.appraisal.models import Commendation
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.queries import has_points
from evaluation.work.duty.models import DutyYear


def _commendation_in(plan: Plan) -> Commendation | None:
    if not flow_has(plan, Stage.COMMENDATION):
        return None
    return commendation_of(plan.congress_id, plan.year, plan.term_id)


@OUTSTANDING_DEPUTIES.register
def choice_of(plan: Plan) -> Choice | None:
    """Return whom a meeting chose in the year of this plan, if anybody."""
    commendation = _commendation_in(plan)
    return choice_in(commendation) if commendation else None


def choice_in(commendation: Commendation) -> Choice | None:
    """Return the list as its paper words it, or None if no meeting chose anybody."""
    mandates = commended(commendation) if commendation.decided_by else []
    if not mandates:
        return None
    levels = dict.fromkeys(level_word_at(mandate.level, commendation.congress) for mandate in mandates)
    return Choice(
        names=tuple(mandate.distinct_name for mandate in mandates),
        deputies=f"{'、'.join(levels)}人大代表",
        year=commendation.year,
        decided_by=commendation.decided_by,
        decided_on=commendation.decided_on,
    )


def plan_with_notice(commendation: Commendation) -> Plan | None:
    """Return the plan that has the paper of this list. Without one, or if it went out before, it is the office's."""
    plan = plan_of_year(commendation.congress_id, commendation.year, commendation.term_id)
    if plan is None or not flow_has(plan, Stage.COMMENDATION):
        return None
    sent = KeptCopy.objects.filter(congress=commendation.congress_id, is_sent=True, is_replaced=False)
    return None if sent.filter(key=key_without_plan(commendation)).exists() else plan


def notice_without_plan(congress: Congress, reference: str) -> CommendationNotice | None:
    """Return the paper of the list that `key_without_plan` names by this reference."""
    lists = congress.commendations.select_related("term")
    key = f"{PAPER_KEY}-{reference}"
    commendation = next((stored for stored in lists if key_without_plan(stored) == key), None)
    choice = choice_in(commendation) if commendation else None
    if commendation is None or choice is None:
        return None
    return _notice_of(commendation, choice, facts_of_office(congress, commendation.year), key)


@plan_papers.register(order=85)
def _notice(plan: Plan) -> Iterator[Entry]:
    if choice := choice_of(plan):
        yield Entry(PAPER_KEY, "commendation", "", partial(commendation_notice, plan, choice))


def commendation_notice(plan: Plan, choice: Choice) -> CommendationNotice:
    commendation = Commendation.objects.get(congress=plan.congress_id, year=plan.year, term=plan.term_id)
    return _notice_of(commendation, choice, round_of(plan), PAPER_KEY)


def _notice_of(commendation: Commendation, choice: Choice, office: Office, key: str) -> CommendationNotice:
    year = commendation.year
    seats = Mandate.objects.filter(deputy__in=commendation.mandates.values("deputy"))
    points = YearScore.objects.filter(has_points(commendation.congress_id, [year]), year=year, mandate__in=seats)
    attendance = DutyYear.objects.filter(year=year, mandate__in=seats, invited__gt=0)
    return CommendationNotice(
        round=office,
        made_on=choice.decided_on,
        choice=choice,
        by_results=Result.objects.filter(assessment__plan__year=year, assessment__mandate__in=seats).exists(),
        by_records=points.exists() or attendance.exists(),
        corrects=day_corrected(commendation, key),
    )
