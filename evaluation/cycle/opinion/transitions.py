"""Who may do what with the opinions about a deputy, and when: the stage on one page.

The anonymous form has no person to ask; `checks.check_open` is asked for it and for each row of a list.
"""

from functools import partial
from typing import Any

from django.db.models import Q
from django.db.models.functions import Coalesce

from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REPEAT, Correction
from evaluation.base.roster.models import Congress
from evaluation.base.roster.relations import staff
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.errors import NotCollected, NotStanding
from evaluation.cycle.opinion.hooks import NEEDED_TO_REOPEN_COLLECTION
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import (
    ARCHIVED,
    SETTLED_AFTER_SEALING,
    TO_CARRY,
    collector,
    handler,
    opinions,
    plan_is,
    put_off_in_archive,
    reviewed_by,
)
from evaluation.cycle.opinion.recording import FOR_ANY_COLLECTOR, FOR_COLLECTOR
from evaluation.cycle.opinion.states import TO_BE_READ, OpinionState
from evaluation.cycle.plan import relations
from evaluation.cycle.plan.errors import NotTakingPart, NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import assessments, plans
from evaluation.cycle.plan.recording import for_reviewer
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import at_step
from evaluation.cycle.plan.transitions import in_open_year

COLLECTED = at_step(Stage.OPINIONS, "", NotCollected)
WAITS_AGAIN = Correction("opinion.put_back_opinion")


class _OfOpinion(Transition[Opinion]):
    def _lock_rows(self, pk: Any) -> None:
        """Lock its plan first. `locks` cannot, since the database locks nothing through a link that may be empty."""
        plan = Opinion.objects.values_list(Coalesce("in_plan", "assessment__plan"), flat=True).get(pk=pk)
        Plan.objects.select_for_update(no_key=True).only("pk").get(pk=plan)
        super()._lock_rows(pk)


_TAKES_PART = Q(assessment=None) | Q(assessment__participation=Participation.ACTIVE)
_IN_OPEN_YEAR = (Condition(plan_is(PlanState.RUNNING), NotUnderWay), Condition(_TAKES_PART, NotTakingPart))
_INTERESTED = relations.of(relations.interested)
moderating = partial(_OfOpinion, rows=opinions, who=handler, never=_INTERESTED, needs=_IN_OPEN_YEAR)
# no sealed paper counts what was not released, so its voter can still be answered
unreleased_in_archive = plan_is(*ARCHIVED) & ~Q(state=OpinionState.KEPT)
_ANSWERABLE = (
    Condition(plan_is(PlanState.RUNNING) | unreleased_in_archive, NotUnderWay),
    Condition(_TAKES_PART | ~Q(state=OpinionState.KEPT) | TO_CARRY, NotTakingPart),
)
_SETTLEABLE = [Condition(need.holds | put_off_in_archive(), need.refusal) for need in _ANSWERABLE]


class _Settling(_OfOpinion):
    def moves(self, row: Opinion) -> bool:
        """A sealed release stays one: sealed papers rest on its state, its group and its wording."""
        return not (row.state == OpinionState.KEPT and row.plan.state in ARCHIVED)


_settling = partial(_Settling, rows=opinions, who=handler, never=_INTERESTED)
about = partial(Transition, rows=assessments, needs=in_open_year(""), locks=["plan"])
reviewing = partial(about, who=relations.reviewer, never=relations.interested)
of_running_plan = partial(Transition, rows=plans, within={PlanState.RUNNING}, not_now=NotUnderWay)

ADD = about(
    "opinion.add_opinion",
    who=collector,
    needs=[*(Condition(c.holds, NotCollected) for c in in_open_year("")), *COLLECTED],
    recorded=FOR_COLLECTOR,
    back=Correction("opinion.set_aside_opinion"),
)
SET_ASIDE = _settling("opinion.set_aside_opinion", needs=_SETTLEABLE, to=OpinionState.SET_ASIDE, back=WAITS_AGAIN)
REFER = _settling("opinion.refer_opinion", needs=_SETTLEABLE, to=OpinionState.REFERRED, back=WAITS_AGAIN)
PUT_BACK = _settling(
    "opinion.put_back_opinion",
    needs=[Condition(need.holds | put_off_in_archive() & SETTLED_AFTER_SEALING, need.refusal) for need in _ANSWERABLE],
    to=OpinionState.UNREAD,
    back=Correction("opinion.release_opinions"),
)
RESTORE = moderating("opinion.restore_opinion", to=OpinionState.UNREAD, back=Correction("opinion.reword_opinion"))
REWORD = moderating("opinion.reword_opinion", back=Correction("opinion.restore_opinion"))
_STANDS = Condition(Q(state__in=(OpinionState.KEPT, *TO_BE_READ)), NotStanding)
_correcting = partial(moderating, needs=[*_IN_OPEN_YEAR, _STANDS])
CORRECT = _correcting("opinion.correct_opinion", back=REPEAT)
ADD_SUBJECT = _correcting("opinion.add_subject", back=Correction("opinion.remove_subject"))
REMOVE_SUBJECT = _correcting("opinion.remove_subject", back=Correction("opinion.add_subject"))
RELEASE = reviewing("opinion.release_opinions", back=WAITS_AGAIN)
ARRANGE = reviewing("opinion.arrange_opinions", back=REPEAT)
# the same for the opinions of a plan that are about nobody
ADD_ABOUT_NOBODY = of_running_plan(
    "opinion.add_opinion_about_nobody",
    who=staff(Role.ORGANISER, Role.GROUP_LEADER, Role.COLLECTOR),
    recorded=FOR_ANY_COLLECTOR,
    back=ADD.back,
)
reviewing_plan = partial(of_running_plan, who=staff(Role.ORGANISER, Role.GROUP_LEADER))
RELEASE_ABOUT_NOBODY = reviewing_plan("opinion.release_about_nobody", back=WAITS_AGAIN)
ARRANGE_ABOUT_NOBODY = reviewing_plan("opinion.arrange_about_nobody", back=REPEAT)
POST_UP = reviewing("opinion.make_poster", back=Correction("opinion.close_collection"))
IMPORT = of_running_plan(
    "opinion.import_opinions",
    who=staff(Role.ORGANISER, Role.GROUP_LEADER, Role.COLLECTOR),
    back=Correction("opinion.set_aside_opinion"),
)
MAKE_POSTER = of_running_plan(
    "opinion.make_poster", who=staff(Role.ORGANISER, Role.GROUP_LEADER), back=Correction("opinion.close_collection")
)
SHOW_REPORTS = Transition(
    "opinion.show_reports",
    rows=OpinionPoster.objects.select_related("plan").all,
    who=staff(Role.ORGANISER, congress="plan__congress"),
    needs=[Condition(Q(plan__state=PlanState.RUNNING), NotUnderWay)],
    locks=["plan"],
    back=REPEAT,
)
CLOSE = reviewing(
    "opinion.close_collection",
    needs=[*in_open_year(""), *COLLECTED],
    recorded=for_reviewer(reviewed_by, of_assessment=True),
    back=Correction("opinion.reopen_collection"),
)
REOPEN = reviewing(
    "opinion.reopen_collection",
    needs=[*in_open_year(""), *COLLECTED],
    hooked=NEEDED_TO_REOPEN_COLLECTION,
    back=Correction("opinion.close_collection"),
)
of_congress = partial(Transition, rows=Congress.objects.all, who=staff(Role.ORGANISER, congress="pk"))
ADD_WORDS = of_congress("opinion.add_topic_words", back=Correction("opinion.remove_topic_words"))
REMOVE_WORDS = of_congress("opinion.remove_topic_words", back=Correction("opinion.add_topic_words"))
