"""Who may do what to a result, when, and where it leads: the stage on one page.

Making and announcing, or keeping for private feedback, are done to all results of a meeting at once.
"""

from functools import partial

from django.db.models import Exists, OuterRef, Q

from evaluation.base.core.models import Recording
from evaluation.base.core.transitions import Condition, Transition
from evaluation.base.core.undoing.way_back import REDO, REPEAT, Correction, Undo
from evaluation.cycle.meeting.states import NOT_OVER, MeetingState
from evaluation.cycle.meeting.transitions import NOT_CANCELLED, OPEN_YEAR, leading, leading_for_real
from evaluation.cycle.opinion.queries import raw_reader
from evaluation.cycle.plan.errors import NotTakingPart, NotUnderWay
from evaluation.cycle.plan.recording import for_deputy, for_reviewer, recorder
from evaluation.cycle.plan.relations import deputy, of
from evaluation.cycle.plan.states import IN_FORCE, Participation, Stage
from evaluation.cycle.plan.steps import at_step, in_turn
from evaluation.cycle.plan.transitions import YEAR, by_reviewer, by_writer
from evaluation.cycle.result.errors import NoCorrectionOwed, NotHandedOver, OnTheSpot, WrongState
from evaluation.cycle.result.models import Handover, Objection, Result
from evaluation.cycle.result.queries import CORRECTION_OWED, results, with_readable_words
from evaluation.cycle.result.states import ResultState

GRADED, ANNOUNCED, FED_BACK, ACKNOWLEDGED, DISPUTED, ANSWERED = ResultState
NOTIFIED = {ANNOUNCED, FED_BACK, ACKNOWLEDGED, DISPUTED, ANSWERED}

given_in_private = Condition(Q(assessment__plan__parameters__announce__value="private"), OnTheSpot)
FEEDBACK = [*YEAR, *at_step(Stage.FEEDBACK)]
# sealing takes nobody's word away: a result can still be told, objected to and answered
STANDS = [
    Condition(Q(assessment__plan__state__in=IN_FORCE), NotUnderWay),
    Condition(Q(assessment__participation=Participation.ACTIVE), NotTakingPart),
]
HEARD = [*STANDS, *at_step(Stage.FEEDBACK)]
in_its_turn = in_turn(Stage.FEEDBACK, "assessment__plan", "assessment__group")  # telling needs no step of its own

reviewing = partial(by_reviewer, rows=results, not_now=WrongState)
hearing = partial(by_writer, rows=results, not_now=WrongState, who=of(deputy), recorded=for_deputy(with_readable_words))
for_informer = for_reviewer(with_readable_words)

of_count = partial(leading, needs=[NOT_CANCELLED], back=Correction("result.withdraw_void_count"))
MAKE_RESULTS = of_count("result.make_results")
ANNOUNCE = of_count("result.announce_results")  # of a recorded tally: `result.withdraw_announcement`
KEEP_PRIVATE = of_count("result.keep_results_private", needs=[OPEN_YEAR])

FEED_BACK = reviewing(
    "result.feed_back",
    within={GRADED},
    to=FED_BACK,
    needs=[*STANDS, given_in_private, in_its_turn],
    recorded=for_informer,
    back=Correction("result.withdraw_feedback"),
)
WRITE_LETTER = reviewing("result.write_letter", within={GRADED, *NOTIFIED}, needs=FEEDBACK, back=REPEAT)
HAND_OVER = reviewing(
    "result.hand_over_letter", within=NOTIFIED, needs=FEEDBACK, back=Correction("result.take_back_handover")
)
_handed_over = Q(Exists(Handover.objects.filter(result=OuterRef("pk"))))
TAKE_BACK_HANDOVER = reviewing(
    "result.take_back_handover",
    needs=[*FEEDBACK, Condition(_handed_over, NotHandedOver)],
    back=Correction("result.hand_over_letter"),
)
of_correction = partial(
    reviewing,
    needs=[*STANDS, Condition(CORRECTION_OWED, NoCorrectionOwed)],
    back=Undo("result.reopen_corrected_result"),
)
GIVE_CORRECTED = of_correction("result.give_corrected_result")
WAIVE_CORRECTED = of_correction("result.waive_corrected_result", who=of(recorder))
REOPEN_CORRECTED = reviewing(
    "result.reopen_corrected_result",
    needs=[*STANDS, Condition(~Q(correction_given_on=None, correction_waiver=""), WrongState)],
    back=REDO,
)
SORT_REMARKS = reviewing("result.sort_remarks", who=of(raw_reader), back=REPEAT)
ANSWER = reviewing(
    "result.answer_objection",
    within={DISPUTED},
    to=ANSWERED,
    needs=STANDS,
    recorded=for_informer,
    back=Correction("result.withdraw_answer"),
)

ACKNOWLEDGE = hearing(
    "result.acknowledge_result",
    within={ANNOUNCED, FED_BACK, ANSWERED},
    to=ACKNOWLEDGED,
    needs=HEARD,
    back=Undo("result.withdraw_acknowledgement", or_by="result.take_back_acknowledgement"),
)


def _recorded(step: Transition[Result]) -> Q:
    entries = Recording.objects.filter(action=step.name, target_type="result.result", withdrawn_at=None)
    return Q(Exists(entries.filter(target_id=OuterRef("pk"))))


# What the office recorded as an acknowledgement does not take the objection away from the deputy.
RECORDED = _recorded(ACKNOWLEDGE)
_may_still_object = ~Q(state=ACKNOWLEDGED) | RECORDED & ~Q(Exists(Objection.objects.filter(result=OuterRef("pk"))))
OBJECT = hearing(
    "result.raise_objection",
    within={ANNOUNCED, FED_BACK, ACKNOWLEDGED},
    to=DISPUTED,
    needs=[*HEARD, Condition(_may_still_object, WrongState)],
    back=Correction("result.withdraw_objection"),
)
TAKE_BACK_ACKNOWLEDGEMENT = reviewing(
    "result.take_back_acknowledgement",
    who=of(recorder),
    within={ACKNOWLEDGED},
    needs=[*STANDS, Condition(RECORDED, WrongState)],
    back=Correction("result.acknowledge_result"),
)
TAKE_BACK_OBJECTION = reviewing(
    "result.take_back_objection",
    who=of(recorder),
    within={DISPUTED, ANSWERED},
    needs=[*STANDS, Condition(_recorded(OBJECT), WrongState)],
    back=Correction("result.raise_objection"),
)
TAKE_BACK_FEEDBACK = reviewing(
    "result.take_back_feedback",
    who=of(recorder),
    within={FED_BACK},
    to=GRADED,
    needs=[*STANDS, Condition(_recorded(FEED_BACK), WrongState)],
    back=Correction("result.feed_back"),
)

DECIDE_SHORTFALLS = leading_for_real("result.decide_shortfalls", within={*NOT_OVER, MeetingState.CLOSED}, back=REPEAT)

# what was entered in person is withdrawn by whoever entered it
in_person = partial(hearing, recorded=None)
WITHDRAW_ACKNOWLEDGEMENT = in_person(
    "result.withdraw_acknowledgement",
    within={ACKNOWLEDGED},
    needs=[*STANDS, Condition(~RECORDED, WrongState)],
    back=Correction("result.acknowledge_result"),
)
WITHDRAW_OBJECTION = in_person(
    "result.withdraw_objection", within={DISPUTED}, needs=STANDS, back=Correction("result.raise_objection")
)
WITHDRAW_FEEDBACK = reviewing(
    "result.withdraw_feedback",
    within={FED_BACK},
    to=GRADED,
    needs=[*STANDS, Condition(~_recorded(FEED_BACK), WrongState)],
    back=Correction("result.feed_back"),
)
WITHDRAW_ANSWER = reviewing(
    "result.withdraw_answer", within={ANSWERED}, to=DISPUTED, needs=STANDS, back=Correction("result.answer_objection")
)
