"""A result as its pages show it: figures, shares, a calm bar, and what its reader may do next."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.core.models import Recording
from evaluation.core.patterns import ABSTAINED, INVALID, patterns_of
from evaluation.core.recording import recordings_of
from evaluation.core.transitions import allowed, may_record
from evaluation.meeting.models import Meeting
from evaluation.meeting.presenters.outcome import share
from evaluation.meeting.standing_words import StandingsTable, by_rank, counts_table, headline
from evaluation.plan.parameters import Rules
from evaluation.plan.relations import oneself, stands_to
from evaluation.plan.share_words import base_words
from evaluation.plan.states import Stage
from evaluation.plan.steps import has_step
from evaluation.plan.wording import how_decided
from evaluation.result.follow_up.presenters import FollowUp, follow_up_of
from evaluation.result.models import Objection, RemarkState, Result, VoterRemark
from evaluation.result.poor import is_poor_result
from evaluation.result.presenters.remarks import RemarkRow, remark_rows
from evaluation.result.presenters.standings import named_standings, scores_chart
from evaluation.result.presenters.tally import TallyNote, note_for
from evaluation.result.queries import (
    last_day_to_object,
    problems_raised,
    remarks_visible_to,
    way_of_counting,
    with_readable_words,
)
from evaluation.result.transitions import (
    ACKNOWLEDGE,
    ANSWER,
    FEED_BACK,
    OBJECT,
    SORT_REMARKS,
    TAKE_BACK_ACKNOWLEDGEMENT,
    TAKE_BACK_FEEDBACK,
    TAKE_BACK_OBJECTION,
    WRITE_LETTER,
)
from evaluation.roster.audiences import MAKE_PAPERS
from evaluation.roster.models import Membership
from voting.rules import percent

COMMON_BASES = frozenset(
    {"returned", "present", "due"}
)  # bases that are one figure for everybody, but for the own line


def totals_of(result: Result) -> list[tuple[str, int]]:
    """应到、实到、发出、收回、有效、无效, as the sheet prints them."""
    return [
        (_("People expected"), result.due),
        (_("People present"), result.present),
        (pgettext("result sheet", "Ballots issued"), result.issued),
        (_("Ballots returned"), result.returned),
        (_("Valid ballots"), result.valid),
        (_("Invalid ballots"), result.invalid),
    ]


def votes_sentence(results: list[Result]) -> str:
    """What the votes say, and no more: a plan without a grading rule has no threshold either."""
    if named := named_standings(results):
        return headline(named[0][1]) if len(named) == 1 else _("Evaluation vote results")
    given = [grades[0] for result in results if (grades := list(result.grades.all()))]
    best, of = sum(count.count for count in given), sum(result.returned for result in results)
    if len(results) == 1:
        words = _("%(count)s of %(of)s ballots marked “%(grade)s”")
        return words % {"count": best, "of": of, "grade": given[0].grade}
    return _("%(share)s%% of votes are for “%(grade)s”") % {"share": percent(best, of or 1), "grade": given[0].grade}


def chart_of(results: list[Result]) -> dict[str, Any] | None:
    """One bar a deputy in the order of the agenda; a ranking only where the ballot has ranks."""
    if not results:
        return None
    if (named := named_standings(results)) and named[0][1].score:
        return scores_chart(named)
    results = sorted(results, key=lambda result: by_rank(result.standing) if result.standing else ())
    series = [count.grade for count in results[0].grades.all()]
    rows = [(_name(result), [count.count for count in result.grades.all()]) for result in results]
    patterns, all_by_hand = patterns_of(len(series)), all(result.tally_id for result in results)
    for name, figures, pattern in (
        (_("abstentions"), [result.abstained for result in results], ABSTAINED),
        (_("invalid rows"), [result.invalid_rows for result in results], INVALID),
    ):
        if any(figures):  # so that every bar is as long as the ballots returned
            series.append(name)
            patterns.append(pattern)
            rows = [(who, [*counts, figure]) for (who, counts), figure in zip(rows, figures, strict=True)]
    return {
        "title": votes_sentence(results),
        "head": _("Deputy"),
        "series": series,
        "patterns": patterns,
        "rows": rows,
        "column": _("Votes for “%(grade)s”") % {"grade": series[0]},
        "note": way_of_counting(results[0]) if all_by_hand else "",
    }


def base_of(results: list[Result]) -> str:
    """What the shares are shares of, and why it differs from deputy to deputy."""
    if results[0].standing_json:
        return ""  # its tables have no shares
    grading = Rules.of(results[0].assessment.plan.parameters).grading
    kind = grading.base if grading else "returned"
    alike = len({result.base for result in results}) == 1
    words = (
        _("%(base)s: %(count)s") % {"base": base_words(kind), "count": results[0].base} if alike else base_words(kind)
    )
    if kind in COMMON_BASES and any(result.base != getattr(result, kind) for result in results):
        return _("%(base)s, excluding the row left blank by reporting deputies who also vote") % {"base": words}
    return words if alike else _("%(base)s, counted for each deputy") % {"base": words}


def rule_of(result: Result) -> str:
    """The grading rule in the reader's language; publishing froze it, and the result keeps it as the paper says it."""
    return how_decided(Rules.of(result.assessment.plan.parameters))


def _name(result: Result) -> str:
    return result.assessment.subject.name


@dataclass(frozen=True)
class Row:
    """One deputy's line in the table of a meeting."""

    result: Result

    @property
    def name(self) -> str:
        return _name(self.result)

    @property
    def cells(self) -> list[tuple[str, int, str]]:
        """(grade, ballots, share of the rule's base)."""
        rules = Rules.of(self.result.assessment.plan.parameters)
        return [(c.grade, c.count, share(c.count, self.result.base, rules)) for c in self.result.grades.all()]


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
    def own(self) -> bool:
        """Whether the reader is the deputy, in whichever role."""
        return stands_to(self.result.assessment, oneself(self.member))

    @cached_property
    def has_reader(self) -> bool:
        """Whether whoever the result is about can sign in and read it."""
        return self.result.assessment.subject.accounts.filter(ended_at=None).exists()

    @property
    def is_poor(self) -> bool:
        return is_poor_result(self.result, self.rules)

    @cached_property
    def follow_up(self) -> FollowUp:
        return follow_up_of(self.result, self.rules, self.member)

    @cached_property
    def objections(self) -> list[Objection]:
        return list(self.result.objections.select_related("raised_by__user", "answered_by__user"))

    @cached_property
    def reads_words(self) -> bool:
        return with_readable_words(self.member).filter(pk=self.result.pk).exists()

    @cached_property
    def remarks(self) -> list[VoterRemark]:
        """What voters wrote on the ballot: all of it for whoever sorts it, else what the deputy is told."""
        written = remarks_visible_to(self.member).filter(assessment=self.result.assessment_id)
        return list(written if self.sorts_remarks else written.filter(state=RemarkState.PASSED_ON))

    @cached_property
    def sorts_remarks(self) -> bool:
        return self.result.assessment.voter_remarks.exists() and allowed(self.member, SORT_REMARKS, self.result)

    @property
    def ticks(self) -> tuple[set[int], set[int]]:
        """The remarks that are passed on, and those that name a problem."""
        passed_on = {remark.pk for remark in self.remarks if remark.state == RemarkState.PASSED_ON}
        return passed_on, {remark.pk for remark in self.remarks if remark.is_problem}

    @cached_property
    def decides_problems(self) -> bool:
        """Where no rectification stage leads to them."""
        about = self.result.assessment
        if has_step(about.plan, Stage.RECTIFICATION) or not allowed(self.member, SORT_REMARKS, self.result):
            return False
        return about.plan.is_review or bool(problems_raised([about])[about.pk])

    @cached_property
    def remark_rows(self) -> list[RemarkRow]:
        return remark_rows(self.result.assessment, self.remarks) if self.sorts_remarks else []

    def is_reworded(self, wordings: dict[int, str]) -> bool:
        return any(wordings.get(row.remark.pk, row.wording).split() != row.wording.split() for row in self.remark_rows)

    def show_wordings(self, wordings: dict[int, str]) -> None:
        """Show what was typed in a form that came back."""
        for row in self.remark_rows:
            row.wording = wordings.get(row.remark.pk, row.wording)

    def show_ticks(self, passed_on: set[int], problems: set[int]) -> None:
        """Show the remarks as they were ticked in a form that came back. Nothing is saved."""
        for remark in self.remarks if self.sorts_remarks else ():
            unticked = RemarkState.WITHHELD if remark.state == RemarkState.PASSED_ON else remark.state
            remark.state = RemarkState.PASSED_ON if remark.pk in passed_on else unticked
            remark.is_problem = remark.pk in problems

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
        offered = ((step, words) for step, words in buttons if allowed(self.member, step, self.result))
        return next(({"url": step.name.partition(".")[2], "words": words} for step, words in offered), None)

    @property
    def letters(self) -> list[tuple[str, str]]:
        """For those who make papers: the link text and key of each letter to this deputy."""
        makes_papers = self.member.role in MAKE_PAPERS
        if not (makes_papers and self.result.notified_at and self.reads_words) or self.own:
            return []
        if not has_step(self.result.assessment.plan, Stage.FEEDBACK):  # the letters come with that step
            return []
        code = self.result.assessment.code
        answered = range(1, sum(bool(objection.answered_at) for objection in self.objections) + 1)
        answers = [f"objection_answer-{code}" + (f"-{number}" if number > 1 else "") for number in answered]
        feedback = _("Download feedback letter"), f"feedback_letter-{code}"
        return [feedback, *((_("Download answer to the objection"), key) for key in answers)]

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
        return allowed(self.member, FEED_BACK, self.result)

    @cached_property
    def may_write_letter(self) -> bool:
        return allowed(self.member, WRITE_LETTER, self.result)

    @cached_property
    def may_acknowledge(self) -> bool:
        return allowed(self.member, ACKNOWLEDGE, self.result)

    @cached_property
    def may_object(self) -> bool:
        return not self.late and allowed(self.member, OBJECT, self.result)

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
        waiting = allowed(self.member, ANSWER, self.result)
        return next((objection for objection in self.objections if not objection.answer), None) if waiting else None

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
        for objection in self.objections if self.reads_words else ():
            steps.append(self._step(_("Objection raised"), objection.raised_at, OBJECT.name, note=objection.text))
            if objection.answered_at:
                steps.append(
                    self._step(_("Objection answered"), objection.answered_at, ANSWER.name, note=objection.answer)
                )
        if self.result.acknowledged_at:
            steps.append(self._step(_("Acknowledged by the deputy"), self.result.acknowledged_at, ACKNOWLEDGE.name))
        return steps
