"""What comes next at a single meeting, for its own page and for the home page."""

from dataclasses import dataclass
from datetime import date
from math import ceil
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from documents.conversion.libreoffice import can_make_pdf
from documents.grades import glossed
from evaluation.base.core.transitions import allowed
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.office import signature_of
from evaluation.cycle.meeting.catalogue import FOR_GUESTS_AND_LEADERS
from evaluation.cycle.meeting.count.joint import added_to, signed_count
from evaluation.cycle.meeting.count.standing_words import with_glosses
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.announcement import A_TABLE
from evaluation.cycle.meeting.proceedings.paper_facts import guests_words
from evaluation.cycle.meeting.queries import (
    agenda_of,
    attendance_of,
    details_as_in_minutes,
    left_out_of,
    poll_of,
    rules_of,
    slips_printed,
)
from evaluation.cycle.meeting.recorded import gives_way, hour_is_known, tally_of
from evaluation.cycle.meeting.states import BEFORE, NOT_OVER, MeetingState, VotingBy
from evaluation.cycle.meeting.transitions import CHANGE, SET_AGENDA
from evaluation.cycle.plan.actions.single_meetings import joinable_years
from evaluation.cycle.plan.ballots.known_rules import CARDS, OWN, card_of
from evaluation.cycle.plan.ballots.words import KIND_NAMES
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.parties import session_presidium
from evaluation.cycle.plan.selection.matching import bare_names, free_mandates, still_to_report, why_untied
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.transitions import CREATE
from evaluation.cycle.plan.wording import how_decided
from evaluation.cycle.result.models import TO_BE_READ, Result
from evaluation.cycle.result.presenters.result import totals_of
from evaluation.cycle.result.presenters.tally import TallyNote, note_for
from evaluation.cycle.result.queries import IN_PUBLIC, remarks_visible_to, seen_at
from evaluation.cycle.result.tables import ResultSheetTable, sheet_table
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY
from evaluation.cycle.single.actions import is_still_to_come
from evaluation.cycle.single.coming import ComingMeeting, coming_meetings
from evaluation.cycle.single.pack import PackPaper, collected_reports, pack_of, papers_of

PACK, TALLY, HALL, SLIPS, RUN, RESULTS = "pack", "tally", "hall", "slips", "run", "results"
LATEST = 20  # meetings that the home page looks at
AFTERWARDS = ("result_sheet", "meeting_record", "meeting_summary", "tally_sheet", "decision_notice", "news_brief")


def single_meetings(by: Membership) -> QuerySet[Meeting]:
    """Those of which this person is in charge, the latest first; with those of a plan that the one page made."""
    meetings = CHANGE.rows().filter(*(condition.holds for condition in CHANGE.people(by)), practice_of=None)
    if not CREATE.role_may(by):
        return meetings.none()
    made_there = (Q(adds_to=None) | Q(adds_to__voting_by__gt="")) & ~Q(voting_by="")
    return meetings.filter(Q(plan__in=Plan.objects.single_meetings()) | made_there).order_by("-starts_at", "-pk")


@dataclass(frozen=True, slots=True)
class MeetingPageStep:
    key: str
    label: str
    url: str = ""


class MeetingPage:
    def __init__(self, meeting: Meeting, by: Membership) -> None:
        self.meeting, self.by, self.rules = meeting, by, rules_of(meeting)
        self.on_paper = meeting.voting_by not in {VotingBy.PHONE, VotingBy.BOTH}

    @property
    def is_off(self) -> bool:
        return self.meeting.state == MeetingState.CANCELLED or self.meeting.plan.state == PlanState.CANCELLED

    @cached_property
    def steps(self) -> list[MeetingPageStep]:
        code = self.meeting.code
        tally = [MeetingPageStep(TALLY, _("After the meeting, enter the totals"), reverse("record_tally", args=[code]))]
        phones = [
            MeetingPageStep(HALL, _("Set up the hall network"), reverse("set_hall_address", args=[code])),
            MeetingPageStep(SLIPS, _("Print the slips")),
            MeetingPageStep(RUN, _("Hold the meeting"), reverse("run_sheet", args=[code])),
        ]
        between = tally if self.on_paper and not self._votes_here else phones
        return [
            MeetingPageStep(PACK, _("Print the meeting pack")),
            *between,
            MeetingPageStep(RESULTS, _("Result sheet and minutes")),
        ]

    @property
    def _votes_here(self) -> bool:
        """A vote was opened on the run sheet, whatever had been intended."""
        return not gives_way(poll_of(self.meeting))

    @cached_property
    def next(self) -> MeetingPageStep:
        """Nobody tells the system that paper was printed, so on paper the clock decides."""
        meeting, steps = self.meeting, {step.key: step for step in self.steps}
        if meeting.state == MeetingState.CLOSED:
            return steps[RESULTS]
        if TALLY in steps:
            return steps[PACK if timezone.now() < meeting.starts_at else TALLY]
        if meeting.state == MeetingState.UNDER_WAY or slips_printed(meeting):
            return steps[RUN]
        return steps[SLIPS if meeting.hall_address else HALL]

    @cached_property
    def following(self) -> ComingMeeting | None:
        """The plan's next meeting that is still to be set up."""
        plan = self.meeting.plan
        is_open = plan.state == PlanState.RUNNING and not plan.is_single_meeting
        return next(iter(coming_meetings(plan)), None) if is_open else None

    @cached_property
    def pack(self) -> list[PackPaper]:
        return pack_of(self.meeting)

    @cached_property
    def beside_pack(self) -> list[PackPaper]:
        """Return the papers for the hall that not every office prints."""
        return [*papers_of(self.meeting, FOR_GUESTS_AND_LEADERS), *collected_reports(self.meeting, self.by)]

    @property
    def has_pack_file(self) -> bool:
        return not all(paper.apart for paper in self.pack)

    @property
    def apart(self) -> str:
        return join_words(paper.entry.title for paper in self.pack if paper.apart)

    @cached_property
    def afterwards(self) -> list[PackPaper]:
        kinds = AFTERWARDS if self.results or self.is_counted else AFTERWARDS[1:3]
        return [*papers_of(self.meeting, (*kinds, "comment_outline")), *collected_reports(self.meeting, self.by)]

    @cached_property
    def is_counted(self) -> bool:
        """Also without results: it adds to another meeting, or waits for the other groups or for a decision."""
        return not (self.rules.is_plain_vote and self.results) and signed_count(self.meeting) is not None

    @property
    def is_told(self) -> bool:
        """Of a recorded tally, with or without results of its own."""
        tally = tally_of(self.meeting)
        return bool(tally and tally.notified_on)

    @cached_property
    def has_pdf(self) -> bool:
        return can_make_pdf()

    @cached_property
    def results(self) -> list[Result]:
        return list(seen_at(self.by, self.meeting)) if self.meeting.state == MeetingState.CLOSED else []

    @cached_property
    def unread(self) -> list[Result]:
        """With ballot comments that this reader has still to read before the letters go out."""
        waiting = remarks_visible_to(self.by).filter(state__in=TO_BE_READ, assessment__plan=self.meeting.plan_id)
        assessments = set(waiting.values_list("assessment", flat=True)) if self.results else ()
        return [result for result in self.results if result.assessment_id in assessments]

    @property
    def table(self) -> ResultSheetTable:
        return sheet_table(self.meeting, self.results)

    @property
    def totals(self) -> object:
        return totals_of(self.results[0])

    @property
    def note(self) -> TallyNote | None:
        return note_for(self.results, whole=True)

    @property
    def waits_for_announcement(self) -> bool:
        return self.rules.announce == IN_PUBLIC and not all(result.notified_at for result in self.results)

    @property
    def waits_for_feedback(self) -> bool:
        return self.rules.announce != IN_PUBLIC and not all(result.notified_at for result in self.results)

    @property
    def has_picture(self) -> bool:
        """The picture for the wall; never of results that are told in private, or not yet announced."""
        return bool(self.results) and self.rules.announce == IN_PUBLIC and not self.waits_for_announcement

    @property
    def wall_tables(self) -> range:
        return range(ceil(len(self.results) / A_TABLE) if tally_of(self.meeting) else 0)

    @property
    def may_change(self) -> bool:
        is_alone = self.rules.is_plain_vote or not (self.meeting.adds_to_id or added_to(self.meeting))
        return is_alone and self.meeting.state in BEFORE and allowed(self.by, SET_AGENDA, self.meeting)

    @property
    def may_record(self) -> bool:
        """Also instead of phones, and after a vote that was void."""
        is_open = self.meeting.plan.state == PlanState.RUNNING
        return is_open and not self.is_off and not self._votes_here and not tally_of(self.meeting)

    @property
    def may_correct(self) -> bool:
        return tally_of(self.meeting) is not None and allowed(self.by, CORRECT_TALLY, self.meeting)

    @property
    def may_call_off(self) -> bool:
        return self.meeting.state in NOT_OVER and not self.is_off

    @cached_property
    def years_to_join(self) -> list[Plan]:
        plan, meeting = self.meeting.plan, self.meeting
        is_alone = plan.is_single_meeting and plan.is_about_deputies and not (plan.part_of_id or meeting.adds_to_id)
        is_alone = is_alone and not plan.is_second_report
        is_possible = is_alone and not self.is_off and (self.results or is_still_to_come(meeting))
        return list(joinable_years(plan)) if is_possible else []

    @property
    def may_tie(self) -> bool:
        plan = self.meeting.plan
        seats = free_mandates(plan), still_to_report(plan).exclude(mandate=None)
        return not self.is_off and bare_names(plan).exists() and any(rows.exists() for rows in seats)

    @cached_property
    def untied(self) -> list[str]:
        return [] if self.is_off else why_untied(self.meeting.plan, self.meeting.pk)

    @property
    def begins(self) -> date:
        return self.meeting.starts_at if hour_is_known(self.meeting) else timezone.localdate(self.meeting.starts_at)

    @property
    def rule(self) -> str:
        return with_glosses(how_decided(self.rules))

    @property
    def agenda(self) -> QuerySet[Any]:
        return agenda_of(self.meeting)

    @property
    def details(self) -> list[tuple[object, object]]:
        meeting, rules, congress = self.meeting, self.rules, self.meeting.plan.congress
        grading, has_grades = meeting.plan.parameters["grading"]["value"], rules.has_grades
        by_votes, tally = has_grades and not rules.ballot.bands, tally_of(meeting)
        told = IN_PUBLIC if tally and tally.announced_at_meeting else rules.announce
        pairs = [
            (_("Documents signed by"), session_presidium(congress, rules, meeting.title) or signature_of(congress)),
            *details_as_in_minutes(meeting),
            (PARAMETERS["evaluators"].label, meeting.voters_called),
            (_("People expected"), attendance_of(meeting).due),
            (_("Guests without a vote"), guests_words(meeting)),
            (_("Not rated here"), join_words(about.subject.name for about in left_out_of(meeting))),
            (_("Way of voting"), meeting.get_voting_by_display()),
            (_("Kind of ballot"), "" if rules.ballot.is_plain else KIND_NAMES[rules.ballot.kind]),
            (_("Criteria"), join_words(criterion.name for criterion in rules.ballot.criteria)),
            (_("Grades on the ballot"), join_words(map(glossed, rules.scale)) if has_grades else ""),
            (_("Grading rule"), _rule_name(meeting.plan, card_of(grading, rules.scale)) if by_votes else ""),
            (_("Results"), "" if meeting.voter_group else PARAMETERS["announce"].choices[told]),
        ]
        return [pair for pair in pairs if pair[1]]


@dataclass(frozen=True, slots=True)
class HomeCard:
    """`to_record`: meetings on paper that have begun. `last`: the latest that is over, to hold another like it."""

    to_record: list[Meeting]
    last: Meeting | None


def home_card(by: Membership) -> HomeCard | None:
    """None for whoever holds no meetings."""
    if not CREATE.role_may(by):
        return None
    meetings = list(single_meetings(by).exclude(plan__state=PlanState.CANCELLED)[:LATEST])
    begun = (meeting for meeting in meetings if meeting.state in BEFORE and meeting.starts_at <= timezone.now())
    over = (meeting for meeting in meetings if meeting.state == MeetingState.CLOSED)
    return HomeCard(
        [meeting for meeting in begun if meeting.voting_by == VotingBy.PAPER],
        next((meeting for meeting in over if not (meeting.adds_to_id or meeting.plan.is_review)), None),
    )


def _rule_name(plan: Plan, card: str) -> str:
    if card == OWN and plan.rates_again:
        return _("The rule of the year") if plan.is_second_report else _("The rule of the review")
    return str(CARDS[card][0])
