"""The page of one result: what its reader sees of it, and may do next."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from django.db.models import Exists, F, OuterRef, Q
from django.db.models.lookups import LessThanOrEqual
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.models import Recording
from evaluation.base.core.recording import recordings_of
from evaluation.base.core.transitions import Transition, allowed, allowed_among, may_record
from evaluation.base.core.wording import labelled
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.meeting.count.standing_words import StandingsTable, counts_table
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.relations import oneself
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.follow_up.presenters import FollowUp, follow_up_of
from evaluation.cycle.result.grading.poor_results import is_poor_result, missed_pass_mark
from evaluation.cycle.result.letters import key_of_letter, letters_of
from evaluation.cycle.result.models import TO_BE_READ, Handover, Objection, RemarkState, Result, VoterRemark
from evaluation.cycle.result.presenters.result import Row, base_of, chart_of, named_standings, rule_of, totals_of
from evaluation.cycle.result.presenters.tally import TallyNote, note_for
from evaluation.cycle.result.queries import (
    has_letter,
    last_day_to_object,
    own_told,
    remarks_visible_to,
    results,
    with_readable_words,
)
from evaluation.cycle.result.raised.gathering import problems_raised
from evaluation.cycle.result.raised.transitions import REWORD_RAISED
from evaluation.cycle.result.transitions import (
    ACKNOWLEDGE,
    ANSWER,
    FEED_BACK,
    GIVE_CORRECTED,
    OBJECT,
    SORT_REMARKS,
    TAKE_BACK_ACKNOWLEDGEMENT,
    TAKE_BACK_FEEDBACK,
    TAKE_BACK_OBJECTION,
    WRITE_LETTER,
)

_TAKING_BACK = (TAKE_BACK_ACKNOWLEDGEMENT, TAKE_BACK_OBJECTION, TAKE_BACK_FEEDBACK)
_BUTTONS = (SORT_REMARKS, FEED_BACK, WRITE_LETTER, ACKNOWLEDGE, OBJECT, ANSWER, *_TAKING_BACK)


@dataclass(frozen=True)
class ResultPage:
    """One result, read by one membership."""

    result: Result
    member: Membership
    meeting: Meeting | None

    @cached_property
    def row(self) -> Row:
        return Row(self.result)

    @cached_property
    def _allowed(self) -> list[Transition[Result]]:
        return allowed_among(self.member, _BUTTONS, self.result)

    @cached_property
    def rules(self) -> Rules:
        return Rules.of(self.result.assessment.plan.parameters)

    @property
    def rule(self) -> str:
        return rule_of(self.result)

    @property
    def base(self) -> str:
        return base_of([self.result])

    @property
    def totals(self) -> list[tuple[str, int]]:
        return totals_of(self.result)

    @cached_property
    def chart(self) -> dict[str, Any] | None:
        return chart_of([self.result])

    @property
    def counted(self) -> StandingsTable | None:
        return counts_table(named) if (named := named_standings([self.result])) else None

    @cached_property
    def tally_note(self) -> TallyNote | None:
        return note_for([self.result])

    @cached_property
    def _relations(self) -> dict[str, bool]:
        """Return how the reader stands to this result, in one query."""
        own = Exists(Assessment.objects.filter(oneself(self.member), pk=OuterRef("assessment")))
        reads_words = Exists(with_readable_words(self.member).filter(pk=OuterRef("pk")))
        is_own, reads = Result.objects.filter(pk=self.result.pk).values_list(own, reads_words).get()
        return {"own": is_own, "reads_words": reads}

    @property
    def own(self) -> bool:
        """Whether the reader is the deputy, in whichever role."""
        return self._relations["own"]

    @cached_property
    def has_reader(self) -> bool:
        """Whether whoever the result is about can sign in and read it."""
        return self.result.assessment.subject.accounts.filter(ended_at=None).exists()

    @property
    def is_poor(self) -> bool:
        return is_poor_result(self.result, self.rules)

    @cached_property
    def warnings(self) -> str:
        return missed_pass_mark(self.result, self.rules) + self.result.warnings

    @cached_property
    def follow_up(self) -> FollowUp:
        """Nobody is called to a talk about a project that was voted on. One that is on record stays in reach."""
        follows = follow_up_of(self.result, self.rules, self.member)
        if follows.talks and is_decision(self.result.assessment.plan.subjects, self.rules.ballot):
            return replace(follows, talks=self.result.talks.exists())
        return follows

    @cached_property
    def objections(self) -> list[Objection]:
        return list(self.result.objections.select_related("raised_by__user", "answered_by__user"))

    @property
    def reads_words(self) -> bool:
        return self._relations["reads_words"]

    @cached_property
    def remarks(self) -> list[VoterRemark]:
        """What voters wrote on the ballot: all of it for whoever sorts it, else what the deputy is told."""
        written = remarks_visible_to(self.member).filter(assessment=self.result.assessment_id)
        return list(written if self.sorts_remarks else written.filter(state=RemarkState.PASSED_ON))

    @cached_property
    def sorts_remarks(self) -> bool:
        return SORT_REMARKS in self._allowed and self.result.assessment.voter_remarks.exists()

    @cached_property
    def takes_comments(self) -> bool:
        """Whether this reader may type what was written on paper ballots."""
        has_paper = self.rules.ballot_remarks and bool(self.result.by_paper or self.result.tally_id)
        return has_paper and self.member.role not in SUBJECT_ROLES and SORT_REMARKS in self._allowed

    @property
    def passed_on(self) -> list[tuple[str, bool]]:
        """Return each wording that was passed on, and whether it is a public matter."""
        passed_on = (remark for remark in self.remarks if remark.state == RemarkState.PASSED_ON)
        return sorted((remark.text, remark.is_public) for remark in passed_on)

    @property
    def unread(self) -> int:
        return sum(remark.state in TO_BE_READ for remark in self.remarks)

    @cached_property
    def decides_problems(self) -> bool:
        """Where no rectification stage leads to them."""
        about = self.result.assessment
        if has_step(about.plan, Stage.RECTIFICATION) or not allowed(self.member, REWORD_RAISED, about):
            return False
        return about.plan.is_review or bool(problems_raised([about])[about.pk])

    @cached_property
    def may_record_reply(self) -> bool:
        return any(may_record(self.member, step, self.result) for step in (ACKNOWLEDGE, OBJECT))

    @cached_property
    def take_back(self) -> dict[str, str] | None:
        """The recorded step that this reader may take back: the name of its address, and its button."""
        buttons = (
            (TAKE_BACK_ACKNOWLEDGEMENT, _("Take back the recorded acknowledgement")),
            (TAKE_BACK_OBJECTION, _("Take back the recorded objection, with its answer and scans")),
            (TAKE_BACK_FEEDBACK, _("Take back the recorded feedback")),
        )
        offered = ((step, words) for step, words in buttons if step in self._allowed)
        return next(({"url": step.name.partition(".")[2], "words": words} for step, words in offered), None)

    @property
    def letters(self) -> list[tuple[str, str]]:
        """For those who make papers: the link text and key of each letter to this deputy."""
        makes_papers = self.member.role in MAKE_PAPERS
        if not (makes_papers and has_letter(self.result) and self.reads_words) or self.own:
            return []
        if not has_step(self.result.assessment.plan, Stage.FEEDBACK):  # the letters come with that step
            return []
        code = self.result.assessment.code
        answered = range(1, sum(bool(objection.answered_at) for objection in self.objections) + 1)
        answers = [f"objection_answer-{code}" + (f"-{number}" if number > 1 else "") for number in answered]
        feedback = _("Download feedback letter"), key_of_letter(code, 1)
        later = letters_of(self.result)[1:] if self.handovers else []
        further = [key_of_letter(code, letter.number) for letter in later]
        return [
            feedback,
            *((_("Download further letter"), key) for key in further),
            *((_("Download answer to the objection"), key) for key in answers),
        ]

    @property
    def own_letters(self) -> list[tuple[str, int]]:
        """For the deputy: the link text and number of each letter that was handed over."""
        is_given = self.own and self.handovers and own_told(self.member).filter(pk=self.result.pk).exists()
        if not (is_given and has_step(self.result.assessment.plan, Stage.FEEDBACK)):
            return []
        numbers = range(1, len(self.handovers) + 1)
        first, further = _("Download feedback letter"), _("Download further letter")
        return [(first if number == 1 else further, number) for number in numbers]

    @cached_property
    def handovers(self) -> list[Handover]:
        return list(self.result.handovers.all()) if self.reads_words else []

    @cached_property
    def _recordings(self) -> dict[tuple[str, date], Recording]:
        rows = recordings_of(self.result) if self.reads_words else ()
        return {(row.action, row.happened_on): row for row in rows}

    def _step(self, what: str, at: datetime, action: str, **more: str) -> dict[str, Any]:
        return {"at": at, "what": what, "recording": self._recordings.get((action, timezone.localdate(at))), **more}

    @property
    def objection_recording(self) -> Recording | None:
        """Of the objection that waits for an answer: it holds the scans."""
        return (
            self._recordings.get((OBJECT.name, timezone.localdate(self.to_answer.raised_at)))
            if self.to_answer
            else None
        )

    @cached_property
    def may_feed_back(self) -> bool:
        return FEED_BACK in self._allowed

    @property
    def may_give_corrected(self) -> bool:
        return self.result.corrected_at is not None and allowed(self.member, GIVE_CORRECTED, self.result)

    @property
    def next_to_tell(self) -> Assessment | None:
        """Another deputy of the plan whom this reader has yet to tell, or whose ballot comments to read."""
        if not FEED_BACK.role_may(self.member) or self.member.role in SUBJECT_ROLES:
            return None
        if self.rules.announce == "on_the_spot" and not self.sorts_remarks:
            return None
        about = self.result.assessment
        unread = VoterRemark.objects.filter(assessment=OuterRef("assessment"), state__in=TO_BE_READ)
        waits = Q(FEED_BACK.flag(self.member)) | Q(SORT_REMARKS.flag(self.member), Exists(unread))
        others = results().filter(waits, assessment__plan=about.plan_id).exclude(pk=self.result.pk)
        following = others.alias(is_earlier=LessThanOrEqual(F("assessment__order"), about.order))
        first = following.order_by("is_earlier", "assessment__order", "pk").first()
        return first.assessment if first else None

    @cached_property
    def may_write_letter(self) -> bool:
        """Until the result is told, the text goes with the feedback."""
        return self.result.notified_at is not None and WRITE_LETTER in self._allowed

    @cached_property
    def may_acknowledge(self) -> bool:
        return ACKNOWLEDGE in self._allowed

    @cached_property
    def may_object(self) -> bool:
        return self.rules.objections and not self.late and OBJECT in self._allowed

    @cached_property
    def last_day(self) -> date | None:
        """Until when the deputy may object; None where the plan sets no day."""
        return last_day_to_object(self.result)

    @property
    def late(self) -> bool:
        """The day has passed: the result stands."""
        return self.last_day is not None and timezone.localdate() > self.last_day

    @cached_property
    def to_answer(self) -> Objection | None:
        """The objection that waits for this reader's answer."""
        waiting = ANSWER in self._allowed
        return next((objection for objection in self.objections if not objection.answer), None) if waiting else None

    @property
    def answered_objection(self) -> Objection | None:
        """Return the last objection if it has its answer, which stands first on the page."""
        last = max(self.objections if self.reads_words else (), key=lambda objection: objection.pk, default=None)
        return last if last and last.answered_at else None

    @property
    def history(self) -> list[dict[str, Any]]:
        """What happened, for the timeline."""
        steps: list[dict[str, Any]] = [{"at": self.result.made_at, "what": _("Counted and graded")}]
        if self.tally_note:
            steps = self.tally_note.history(self.result)
        elif self.result.notified_at:
            notified = _("Announced at the meeting") if self.rules.announce == "on_the_spot" else _("Shared privately")
            who = str(self.result.notified_by.user) if self.result.notified_by else ""
            steps.append(self._step(notified, self.result.notified_at, FEED_BACK.name, who=who))
        for number, handover in enumerate(self.handovers):
            if number or self.rules.announce == "on_the_spot":
                steps.append({"at": handover.day, "what": _("Feedback letter handed over")})
        if self.result.correction_given_on and self.reads_words:
            steps.append({"at": self.result.correction_given_on, "what": _("Corrected result given")})
        for objection in self.objections if self.reads_words else ():
            steps.append(self._step(_("Objection raised"), objection.raised_at, OBJECT.name, note=objection.text))
            steps += [
                {
                    "at": datetime.fromisoformat(former["at"]),
                    "what": labelled(_("Answer withdrawn"), former["reason"]),
                    "note": former["answer"],
                }
                for former in objection.withdrawn_answers
            ]
            if objection.answered_at:
                steps.append(
                    self._step(_("Objection answered"), objection.answered_at, ANSWER.name, note=objection.answer)
                )
        if self.result.acknowledged_at:
            steps.append(self._step(_("Acknowledged by the deputy"), self.result.acknowledged_at, ACKNOWLEDGE.name))
        return steps
