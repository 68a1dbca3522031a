"""Presenters for station and concern pages."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Count, Q
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.cases.history import WITH_RECORDING, public_step
from evaluation.base.cases.models import Step
from evaluation.base.cases.taking_back import name_of_step, words_of_step
from evaluation.base.core.free_text.personal_details import masked
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.recording import recordings_of
from evaluation.base.core.transitions import allowed
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.public_names import public_name_of
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.states import Role
from evaluation.work.duty.states import THERE
from evaluation.work.station.concerns.naming import OF_STAFF, is_named
from evaluation.work.station.concerns.sums import INDIRECT
from evaluation.work.station.feedback import IS_SOLVED, used_reissued_code
from evaluation.work.station.models import Concern, Reception, Station
from evaluation.work.station.privacy import reads_phone, without_voters_numbers
from evaluation.work.station.queries import RuleBook, coming, due_on, staffed
from evaluation.work.station.states import OVER, WAITING, State
from evaluation.work.station.transitions import EDIT, HEAR, NEW_SLIP, PLAN_ROTA, REOPEN
from evaluation.work.station.wording import DOUBTS, FOR_VOTERS, MARKS, STEPS
from evaluation.work.suggestion.deadlines import reply_due
from evaluation.work.suggestion.presenters import public_history
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.states import State as SuggestionState

QUIET_DAYS = 60
SHOWN = 12  # reception days


class Rota:
    """A station's upcoming reception days. `public` limits them to those announced."""

    def __init__(self, station: Station, *, public: bool = False) -> None:
        found = coming(station)
        self.days = list((found.filter(staffed()).exclude(announced_on=None) if public else found)[:SHOWN])

    @property
    def rows(self) -> list[tuple[Reception, date, str]]:
        """Each reception with its day and the names of its deputies."""
        return [(one, timezone.localdate(one.activity.begins_at), join_words(names_of(one))) for one in self.days]

    @property
    def is_planned_only(self) -> bool:
        return any(day.announced_on is None for day in self.days)


def names_of(day: Reception) -> list[str]:
    """As the public reads them: the rota is pinned up."""
    return [vars(row).get("public_name") or public_name_of(row.mandate) for row in day.activity.attendances.all()]


class StationPage:
    def __init__(self, station: Station, reader: Membership) -> None:
        self.station, self.reader = station, reader

    @cached_property
    def rota(self) -> Rota:
        return Rota(self.station)

    @cached_property
    def hears(self) -> bool:
        return allowed(self.reader, HEAR, self.station)

    @cached_property
    def plans(self) -> bool:
        return allowed(self.reader, PLAN_ROTA, self.station)

    @cached_property
    def editable(self) -> bool:
        return EDIT.role_may(self.reader)

    @cached_property
    def begun(self) -> Reception | None:
        """The reception that has started but has not been closed."""
        open_list = Q(activity__state="planned", activity__begins_at__lte=timezone.now())
        return self.station.receptions.filter(open_list).select_related("activity").first()

    @cached_property
    def arrived(self) -> str:
        """Names of the deputies who have checked in to the open reception."""
        if self.begun is None:
            return ""
        there = self.begun.activity.attendances.filter(presence__in=THERE).select_related("mandate__deputy")
        return join_words(one.mandate.distinct_name for one in there)

    @cached_property
    def is_quiet(self) -> bool:
        """Whether there are no upcoming receptions or no recent concerns. An early hint for the station only."""
        lately = timezone.localdate() - timedelta(days=QUIET_DAYS)
        if self.rota.days and self.station.concerns.filter(made_on__gte=lately).exists():
            return False
        earlier = self.station.receptions.filter(activity__begins_at__date__lt=lately)
        return earlier.exists() or self.station.concerns.filter(made_on__lt=lately).exists()  # else it is only new

    @property
    def figures(self) -> list[dict[str, object]]:
        def of(*states: str) -> Count:
            return Count("state", filter=Q(state__in=states))

        sums = self.station.concerns.aggregate(waiting=of(*WAITING), over=of(*OVER), solved=of(State.SOLVED))
        indirect = self.station.concerns.filter(INDIRECT, state=State.SOLVED).count() if sums["solved"] else 0
        return [
            {"label": _("Concerns received"), "value": self.station.heard},
            {"label": _("Awaiting reply"), "value": sums["waiting"]},
            {"label": State.ANSWERED.label, "value": sums["over"]},
            {"label": _("Confirmed resolved by voters"), "value": sums["solved"] - indirect},
            *([{"label": _("Resolved: recorded, or with a reissued code"), "value": indirect}] if indirect else []),
        ]

    @property
    def facts(self) -> Iterator[tuple[str, object]]:
        one = self.station
        yield _("Address"), one.address
        if one.hours:
            yield _("Opening hours"), one.hours
        if one.phone:
            yield _("Phone"), one.phone
        yield _("Liaison officer"), one.keeper.user if one.keeper else _("The office")
        deputies = one.deputies.filter(seated()).select_related("deputy").order_by(name_key("deputy__"), "pk")
        yield _("Deputies"), join_words(each.deputy.distinct_name for each in deputies) or _("No one yet")


def _names_organiser(concern: Concern, member: Membership) -> bool:
    return member.role == Role.ORGANISER and is_named(concern.text, member.user.name, OF_STAFF)


def _name_of(concern: Concern, step: Step, steps: list[Step]) -> object:
    if _names_organiser(concern, step.by):
        return _("%(what)s (by somebody whom the text names)") % {"what": name_of_step(step, STEPS)}
    if step.action in IS_SOLVED and used_reissued_code(step, steps):
        return _("%(what)s (with a reissued code)") % {"what": STEPS[step.action]}
    return name_of_step(step, STEPS)


def _for_voter(step: Step) -> str:
    """Forwarding is stored as “unit：note”. The note is not for the voter."""
    return step.words.partition("：")[0] if step.action == "station.pass_on" else words_of_step(step)


class ConcernPage:
    """The concern page for staff."""

    def __init__(self, concern: Concern, reader: Membership) -> None:
        self.concern, self.reader = concern, reader

    @cached_property
    def due_on(self) -> date | None:
        return due_on(self.concern, RuleBook(self.concern.congress_id).on(self.concern.clock_from))

    @property
    def mark(self) -> str:
        late = self.due_on is not None and self.due_on < timezone.localdate()
        return "late" if late else MARKS[self.concern.state]

    @property
    def doubt(self) -> object:
        return DOUBTS.get(self.concern.doubt, "")

    @cached_property
    def reads_phone(self) -> bool:
        return reads_phone(self.reader, self.concern)

    @property
    def text(self) -> str:
        return self._as_read(self.concern.text)

    def _as_read(self, words: str) -> str:
        """The voter's words, with numbers only for those who may read the telephone number."""
        shown = masked(words)
        return words if shown == words or self.reads_phone else shown

    def _note(self, step: Step, steps: list[Step]) -> str:
        if not words_of_step(step):
            return ""
        if step.action in IS_SOLVED:
            return self._as_read(step.words)
        later_words = (other.words for other in steps if other.action in IS_SOLVED)
        shown = without_voters_numbers(self.concern, step.words, *later_words)
        return step.words if shown == step.words or self.reads_phone else shown

    @property
    def own_case(self) -> str:
        """What an organiser whom the text names needs to know."""
        if not _names_organiser(self.concern, self.reader):
            return ""
        if self.reads_phone:
            return _("No other organiser can take it over. Your steps are marked, also for the voter.")
        return _("Leave it to another organiser or to the station.")

    @cached_property
    def gives_slips(self) -> bool:
        return allowed(self.reader, NEW_SLIP, self.concern)

    @property
    def facts(self) -> Iterator[tuple[str, object]]:
        one = self.concern
        yield _("Station"), one.station
        yield _("Receipt number"), one.number
        yield _("How it was raised"), one.get_channel_display()
        if one.addressed_to:
            yield _("For a particular deputy"), one.addressed_to.distinct_name
        if one.who_replies:
            yield _("Who will reply"), one.who_replies
        if self.due_on:
            yield _("Due"), self.due_on
        if one.phone and self.reads_phone:
            yield _("Call back requested"), one.phone

    @cached_property
    def steps(self) -> list[dict[str, object]]:
        """The history, newest first."""
        steps = list(self.concern.steps.select_related("by__user", *WITH_RECORDING).order_by("-pk"))
        events: list[dict[str, object]] = [
            {
                "at": step.at,
                "what": _name_of(self.concern, step, steps),
                "who": step.by.user,
                "note": self._note(step, steps),
                "recording": step.recording,
            }
            for step in steps
        ]
        heard = recordings_of(self.concern).filter(action=HEAR.name)
        return [*events, *({"what": _("Received by station"), "recording": recording} for recording in heard)]


class SlipPage:
    """The concern page for the voter, without staff names."""

    def __init__(self, concern: Concern) -> None:
        self.concern = concern

    @cached_property
    def due_on(self) -> date | None:
        return due_on(self.concern, RuleBook(self.concern.congress_id).on(self.concern.clock_from))

    @property
    def mark(self) -> str:
        return MARKS[self.concern.state]

    @property
    def state(self) -> object:
        return FOR_VOTERS.get(self.concern.state) or self.concern.get_state_display()

    @property
    def can_give_feedback(self) -> bool:
        """Whether the voter is asked if it is solved."""
        return self.concern.state in {State.ANSWERED, State.TAKEN_UP}

    @property
    def can_contradict(self) -> bool:
        """Whether it counts as resolved only by a record of the office or with a reissued code."""
        return self.concern.state == State.SOLVED and REOPEN.meets(self.concern, REOPEN.needs)

    @property
    def facts(self) -> Iterator[tuple[str, object]]:
        one = self.concern
        yield _("Receipt number"), one.number
        if one.who_replies:
            yield _("Who will reply"), one.who_replies
        if self.due_on:
            yield _("Reply by"), self.due_on
        if one.taken_up_as:
            followed = one.taken_up_as.merged_into or one.taken_up_as
            yield _("Suggestion"), followed.get_state_display()
            assigned = followed.state in {SuggestionState.HANDED_OVER, SuggestionState.HANDLING}
            if assigned and not self.due_on and (last := reply_due(followed, rules_of(followed))):
                yield _("Reply by"), last

    @property
    def steps(self) -> list[dict[str, object]]:
        steps = list(self.concern.steps.select_related("by__user").order_by("-pk"))
        events: list[dict[str, object]] = [
            public_step(step, _name_of(self.concern, step, steps), _for_voter(step)) for step in steps
        ]
        events += public_history(self.concern.taken_up_as)
        events.sort(key=lambda step: step["at"], reverse=True)  # type: ignore[arg-type, return-value]  # datetimes
        heard = {"at": self.concern.made_at, "what": _("Received by station"), "who": "", "note": ""}
        return [*events, heard | {"by_office": recordings_of(self.concern).filter(action=HEAR.name).exists()}]
