"""Who may do what with the opinions about a deputy, and when: the stage on one page.

The anonymous form has no person to ask; `checks.check_open` is asked for it and for each row of a list.
"""

from functools import partial

from django.db.models import Q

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
    put_off_in_archive,
    reviewed_by,
)
from evaluation.cycle.opinion.recording import FOR_COLLECTOR
from evaluation.cycle.opinion.states import TO_BE_READ, OpinionState
from evaluation.cycle.plan import relations
from evaluation.cycle.plan.errors import NotTakingPart, NotUnderWay
from evaluation.cycle.plan.queries import assessments, plans
from evaluation.cycle.plan.recording import for_reviewer
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import at_step
from evaluation.cycle.plan.transitions import by_reviewer, in_open_year

COLLECTED = at_step(Stage.OPINIONS, "", NotCollected)
WAITS_AGAIN = Correction("opinion.put_back_opinion")


moderating = partial(by_reviewer, rows=opinions, who=handler)
# no sealed paper counts what was not released, so its voter can still be answered
unreleased_in_archive = Q(assessment__plan__state__in=ARCHIVED) & ~Q(state=OpinionState.KEPT)
_ANSWERABLE = (
    Condition(Q(assessment__plan__state=PlanState.RUNNING) | unreleased_in_archive, NotUnderWay),
    Condition(
        Q(assessment__participation=Participation.ACTIVE) | ~Q(state=OpinionState.KEPT) | TO_CARRY, NotTakingPart
    ),
)
_SETTLEABLE = [Condition(need.holds | put_off_in_archive(), need.refusal) for need in _ANSWERABLE]


class _Settling(Transition[Opinion]):
    def moves(self, row: Opinion) -> bool:
        """A sealed release stays one: sealed papers rest on its state, its group and its wording."""
        return not (row.state == OpinionState.KEPT and row.plan.state in ARCHIVED)


_settling = partial(
    _Settling, rows=opinions, who=handler, never=relations.of(relations.interested), locks=["assessment__plan"]
)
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
CORRECT = moderating(
    "opinion.correct_opinion",
    needs=[*in_open_year(), Condition(Q(state__in=(OpinionState.KEPT, *TO_BE_READ)), NotStanding)],
    back=REPEAT,
)
RELEASE = reviewing("opinion.release_opinions", back=WAITS_AGAIN)
ARRANGE = reviewing("opinion.arrange_opinions", back=REPEAT)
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
