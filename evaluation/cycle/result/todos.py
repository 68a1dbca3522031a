"""Who is asked about a result: told in private unless announced, acknowledged or disputed, answered, taken note of."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from django.db.models import prefetch_related_objects
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.calendar import last_day_as_told
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import TodoKind
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.opinion.queries import read_by
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import asks_for
from evaluation.cycle.plan.todos import about_deputies, ask_deputy, ask_office, ask_reviewer, last_day
from evaluation.cycle.result.grading.from_count import told_again_on
from evaluation.cycle.result.letters import letters_to_hand_over
from evaluation.cycle.result.models import TO_BE_READ, Result, VoterRemark
from evaluation.cycle.result.queries import CORRECTION_OWED, fed_back_on, objection_due, time_to_object_from
from evaluation.cycle.result.states import ResultState

GIVE_RESULT = TodoKind("outcome.feed_back", _("Give the deputy the result in private"), "result", ("result.feed_back",))
ACKNOWLEDGE = TodoKind(
    "outcome.acknowledge",
    _("Acknowledge or object to the result"),
    "result",
    ("result.acknowledge_result", "result.raise_objection"),
    to_record=_("Record their acknowledgement of the result, or their objection"),
)
TELL_AGAIN = TodoKind(
    "outcome.tell_again",
    _("Give the deputy the corrected result"),
    "telling_sheet",
    ("result.give_corrected_result", "result.waive_corrected_result"),
)
ANSWER = TodoKind("outcome.answer", _("Answer objection"), "result", ("result.answer_objection",))
ACKNOWLEDGE_REPLY = TodoKind(
    "outcome.acknowledge_reply",
    _("Acknowledge the reply to the objection"),
    "result",
    ("result.acknowledge_result",),
    to_record=_("Record their acknowledgement of the reply"),
)
READ_REMARKS = TodoKind(
    "outcome.read_remarks", _("Read the ballot comments and choose which to share"), "result", ("result.sort_remarks",)
)
HAND_OVER_FURTHER = TodoKind(
    "outcome.hand_over_further", _("Hand over a further feedback letter"), "telling_sheet", ("result.hand_over_letter",)
)
# last, because the list of what was done names an action after its last kind
HAND_OVER = TodoKind(
    "outcome.hand_over", _("Hand over the feedback letter"), "telling_sheet", ("result.hand_over_letter",)
)


@about_deputies("result")
def result_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    prefetch_related_objects(assessments, "result__objections", "result__handovers")
    counted = [about for about in assessments if hasattr(about, "result")]
    waiting = VoterRemark.objects.filter(assessment__in=counted, state__in=TO_BE_READ)
    unread = set(waiting.values_list("assessment", flat=True))
    to_tell_by = _feedback_due(counted)
    for about in assessments:
        if about.pk in unread:
            ask = ask_reviewer if has_named_reader(about) else ask_office
            yield ask(READ_REMARKS, about, to_tell_by.get(about.pk) or last_day(about, Stage.FEEDBACK, Stage.MEETING))
        result = getattr(about, "result", None)
        if result is None or is_final(result, about):
            continue
        due_on = last_day(about, Stage.FEEDBACK, Stage.MEETING)
        last = last_word_on(result, about)
        match result.state:
            case ResultState.GRADED if rules_of(about.plan).announce != "on_the_spot":
                yield ask_reviewer(GIVE_RESULT, about, to_tell_by.get(about.pk, due_on))
            case ResultState.ANNOUNCED | ResultState.FED_BACK:
                yield ask_deputy(ACKNOWLEDGE, about, time_to_object_from(result) and (last or due_on), last)
            case ResultState.DISPUTED:
                yield ask_reviewer(ANSWER, about, None)  # no rule of a plan sets a day for it
            case ResultState.ANSWERED:
                yield ask_deputy(ACKNOWLEDGE_REPLY, about, last or due_on, last)


def _feedback_due(assessments: Sequence[Assessment]) -> dict[int, date]:
    """Return the last day by assessment, where the plan allows so many days after the deputy's last meeting."""
    of_plan = {plan: rules_of(plan).feedback_days for plan in {about.plan for about in assessments}}
    days = {about.pk: timedelta(of_plan[about.plan]) for about in assessments if of_plan[about.plan]}
    if not days:
        return {}
    meetings = Meeting.objects.filter(deputies__assessment__in=days, adds_to=None).order_by("starts_at")
    met = {pk: timezone.localdate(at) for pk, at in meetings.values_list("deputies__assessment", "starts_at")}
    return {pk: last_day_as_told(day + days[pk], day) for pk, day in met.items()}


def has_named_reader(about: Assessment) -> bool:
    """Return whether the reviewer reads voters' own words too."""
    named = about.reviewer
    return bool(named and rules_of(about.plan).reviewer_reads and read_by(named).filter(pk=about.pk).exists())


@about_deputies("result", lasting=True)
def todos_of_letters(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    """The feedback step waits for the first letter. No step waits for a further one."""
    is_open = (PlanState.RUNNING, Participation.ACTIVE)
    counted = [about for about in assessments if (about.plan.state, about.participation) == is_open]
    results = [about.result for about in counted if hasattr(about, "result") and about.result.notified_at]
    prefetch_related_objects(results, "handovers")
    awaited = letters_to_hand_over(results)
    to_tell_by = _feedback_due([about for about in counted if about.pk in awaited])
    for about in counted:
        if awaited.get(about.pk) == 1:
            has_sheet = about.reviewer and about.reviewer.role in {Role.ORGANISER, Role.GROUP_LEADER}
            due_on = to_tell_by.get(about.pk) or last_day(about, Stage.FEEDBACK)
            yield (ask_reviewer if has_sheet else ask_office)(HAND_OVER, about, due_on)
        elif about.pk in awaited:
            yield ask_office(HAND_OVER_FURTHER, about, None)


@about_deputies("result", lasting=True)
def todos_after_sealing(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    """Sealing ends neither an objection nor a running time to object or to reply."""
    sealed = [about for about in assessments if hasattr(about, "result") and about.plan.state != PlanState.RUNNING]
    prefetch_related_objects(sealed, "result__objections", "result__handovers")
    for about in sealed:
        result = about.result
        if result.state == ResultState.DISPUTED:
            yield ask_reviewer(ANSWER, about, None)
        elif _may_reply(about) and (last := last_word_on(result, about)) and not is_final(result, about):
            kind = ACKNOWLEDGE_REPLY if result.state == ResultState.ANSWERED else ACKNOWLEDGE
            yield ask_deputy(kind, about, last, last)


def _may_reply(about: Assessment) -> bool:
    takes_part = about.participation == Participation.ACTIVE and not about.subject.has_left()
    return takes_part and about.result.notified_at is not None and asks_for(about.plan, ACKNOWLEDGE.name)


@about_deputies("result__tally", lasting=True)
def todos_after_correction(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    """A corrected result is owed until it is given or waived, also in a sealed year. No step waits for it."""
    active = (about for about in assessments if about.participation == Participation.ACTIVE)
    corrected = {about.pk: about for about in active if hasattr(about, "result") and about.result.corrected_at}
    owed = Result.objects.filter(CORRECTION_OWED, assessment__in=list(corrected))
    for assessment_id in owed.values_list("assessment", flat=True):
        yield ask_office(TELL_AGAIN, corrected[assessment_id], None)


def last_word_on(result: Result, about: Assessment) -> date | None:
    """The last day on which the deputy may acknowledge or object; after an answer the days are counted anew."""
    return _last_word_from(time_to_object_from(result), result, about)


def _last_word_from(known: date | None, result: Result, about: Assessment) -> date | None:
    answered = [timezone.localtime(one.answered_at).date() for one in result.objections.all() if one.answered_at]
    since = max(filter(None, [*answered, known]), default=None)
    return objection_due(about.plan, since) if since else None


def _was_over_when_entered(result: Result, about: Assessment) -> bool:
    """The entry tells nothing new to a deputy without an account. They may still object, but nobody waits for it."""
    entered = time_to_object_from(result)
    last = _last_word_from(told_again_on(result) or fed_back_on(result), result, about)
    return bool(last and entered and last < entered) and not about.subject.accounts.filter(ended_at=None).exists()


def is_final(result: Result, about: Assessment) -> bool:
    """The deputy has had the last word, or has let the last day for it pass: silence does not hold the year up."""
    if result.state in {ResultState.GRADED, ResultState.DISPUTED}:
        return False
    if not rules_of(about.plan).objections:
        return True
    last = last_word_on(result, about)
    is_over = last is not None and last < timezone.localdate()
    return result.state == ResultState.ACKNOWLEDGED or is_over or _was_over_when_entered(result, about)
