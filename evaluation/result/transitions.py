"""Who may do what to a result, when, and where it leads: the stage on one page.

Making and announcing, or keeping for private feedback, are done to all results of a meeting at once.
"""

from functools import partial

from django.db.models import Q

from evaluation.core.transitions import Condition
from evaluation.meeting.transitions import leading
from evaluation.plan.relations import deputy, of
from evaluation.plan.transitions import YEAR, by_reviewer, by_writer
from evaluation.result.errors import OnTheSpot, WrongState
from evaluation.result.queries import results
from evaluation.result.states import ResultState

GRADED, ANNOUNCED, FED_BACK, ACKNOWLEDGED, DISPUTED, ANSWERED = ResultState
NOTIFIED = {ANNOUNCED, FED_BACK, ACKNOWLEDGED, DISPUTED, ANSWERED}

given_in_private = Condition(Q(assessment__plan__parameters__announce__value="private"), OnTheSpot)

reviewing = partial(by_reviewer, rows=results, not_now=WrongState)
hearing = partial(by_writer, rows=results, not_now=WrongState, who=of(deputy))

MAKE_RESULTS = leading("result.make_results")
ANNOUNCE = leading("result.announce_results")
KEEP_PRIVATE = leading("result.keep_results_private")

FEED_BACK = reviewing("result.feed_back", within={GRADED}, to=FED_BACK, needs=[*YEAR, given_in_private])
WRITE_LETTER = reviewing("result.write_letter", within=NOTIFIED)
SORT_REMARKS = reviewing("result.sort_remarks")
ANSWER = reviewing("result.answer_objection", within={DISPUTED}, to=ANSWERED)

ACKNOWLEDGE = hearing("result.acknowledge_result", within={ANNOUNCED, FED_BACK, ANSWERED}, to=ACKNOWLEDGED)
OBJECT = hearing("result.raise_objection", within={ANNOUNCED, FED_BACK}, to=DISPUTED)
