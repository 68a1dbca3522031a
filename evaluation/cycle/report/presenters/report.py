"""What pages show about one report."""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.timezone import localtime
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from documents.wordcount import Count, count
from documents.wordcount.speech import estimate
from evaluation.base.core.rounding import half_up
from evaluation.base.core.transitions import allowed, may_record
from evaluation.base.core.wording import join_words, labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import memberships_of
from evaluation.base.roster.states import SUBJECT_ROLES, Role
from evaluation.cycle.plan.models import ContentItem
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import acting_reviewers
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.todos import last_day
from evaluation.cycle.report.actions import length_refusal, questions_left
from evaluation.cycle.report.errors import OverLimit, QuestionsLeft, UnderMinimum
from evaluation.cycle.report.hooks import OWN_RESULTS
from evaluation.cycle.report.models import DutyReport, PassageRemark, ReportOriginal, ReportReview, ReportVersion
from evaluation.cycle.report.outline import ContentLine, missing_headings, spoken_about
from evaluation.cycle.report.presenters.passages import Paragraph, RemarkToAnswer, paragraphs, remarks_to_answer
from evaluation.cycle.report.queries import visible_to
from evaluation.cycle.report.questions import QUESTION, without_questions
from evaluation.cycle.report.start import without_answered
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.report.transitions import (
    ACCEPT,
    ADD_ORIGINAL,
    CITE,
    EXTEND,
    RETURN,
    SAVE,
    SUBMIT,
    TAKE_BACK,
    WAIVE,
    WITHDRAW,
)


class ReportPage:
    """Data for one user's view of a report: limits, counts, content checklist and allowed actions."""

    not_counted = QUESTION.pattern

    def __init__(self, report: DutyReport, reader: Membership) -> None:
        self.report = report
        self.assessment = report.assessment
        self.subject = report.assessment.subject
        self.plan = report.assessment.plan
        self.reader = reader

    @cached_property
    def rules(self) -> Rules:
        return Rules.of(self.plan.parameters)

    @cached_property
    def counted(self) -> Count:
        return count(without_questions(self.report.text))

    @cached_property
    def speech(self) -> Mapping[str, Any]:
        """How long reading aloud takes, in minutes, and whether that goes beyond the plan's time."""
        spoken = estimate(self.counted)
        limit = self.rules.minutes_limit
        return {
            "low": spoken.low,
            "high": spoken.high,
            "limit": limit,
            "long": bool(limit) and spoken.high > limit,
        }

    @cached_property
    def writable(self) -> bool:
        return allowed(self.reader, SAVE, self.report)

    @cached_property
    def recordable(self) -> bool:
        """Whether this reader may record the submission for the deputy."""
        return may_record(self.reader, SUBMIT, self.report)

    @cached_property
    def may_take_back(self) -> bool:
        return bool(self.handed_in and self.handed_in.recording) and allowed(self.reader, TAKE_BACK, self.report)

    @property
    def is_awaited(self) -> bool:
        """Whether its deadline still applies."""
        return self.report.state in SUBMIT.within and self.report.is_awaited

    @property
    def is_on_paper(self) -> bool:
        return self.report.state not in SUBMIT.within and self.handed_in is not None and self.handed_in.on_paper

    @property
    def expected(self) -> bool:
        """Whether a report is still expected: no sealing has ended it, and the deputy is taking part."""
        is_open = self.plan.state == PlanState.RUNNING or self.report.outlasts_sealing
        return is_open and self.assessment.participation == Participation.ACTIVE

    @property
    def own(self) -> bool:
        return self.subject.is_reader(self.reader)

    @property
    def has_own_result(self) -> bool:
        return bool(self.own and OWN_RESULTS.answer(self.reader).filter(assessment=self.assessment).exists())

    @property
    def next_step(self) -> str:
        """One sentence for this reader: what is expected now, and of whom."""
        if not self.expected:
            return self._why_not_expected()
        if self.report.state == ReportState.ACCEPTED:
            return _("The report has been accepted and is final.")
        if self.report.state == ReportState.SUBMITTED:
            if self.reviewable:
                return _("Read the report, then accept it or return it with comments.")
            shown = _("The report is with the reviewer. You will be notified once it is reviewed.")
            return shown if self.own else _("The report is with the reviewer.")
        return self._while_outstanding()

    def _while_outstanding(self) -> str:
        if self.report.waiver_reason:
            return labelled(self.report.status, self.report.waiver_reason)
        if self.report.state == ReportState.RETURNED:
            shown = _("Revise your report using the comments and submit it again.")
            return shown if self.own else _("The report was returned for revision and has not been submitted again.")
        if self.own and self.is_awaited:
            return _("Write your report and submit it on time.")
        if self.counted.words:
            return _("There is a draft. It has not been submitted yet.")
        if self.recordable:
            return _("No report has been entered yet. You can record one that arrived on paper or as a file.")
        return _("No report has been entered yet.")

    def _why_not_expected(self) -> str:
        if self.plan.state != PlanState.RUNNING:
            return (
                _("You do not need to do anything. This year's round is closed (%s).") % self.plan.get_state_display()
            )
        return _("No report is expected this year: %s.") % self.assessment.get_participation_display()

    @cached_property
    def reviewable(self) -> bool:
        return allowed(self.reader, ACCEPT, self.report)

    @cached_property
    def returnable(self) -> bool:
        """Whether the report is accepted and this user may still return it."""
        return self.report.state == ReportState.ACCEPTED and allowed(self.reader, RETURN, self.report)

    @cached_property
    def withdrawable(self) -> bool:
        return allowed(self.reader, WITHDRAW, self.report)

    @cached_property
    def extendable(self) -> bool:
        return allowed(self.reader, EXTEND, self.report)

    @cached_property
    def waivable(self) -> bool:
        return self.last_review is not None and allowed(self.reader, WAIVE, self.report)

    @cached_property
    def as_deputy(self) -> Membership | None:
        """The deputy membership that the user must switch to in order to edit or withdraw their own report."""
        if not self.own or self.report.state == ReportState.ACCEPTED or self.reader.role in SUBJECT_ROLES:
            return None
        mine = memberships_of(self.reader.user).filter(congress_id=self.plan.congress_id, role=Role.DEPUTY)
        return mine.filter(pk__in=self.subject.accounts).first()

    @cached_property
    def versions(self) -> list[ReportVersion]:
        versions = self.report.versions.select_related("saved_by__user", "original")
        return list(versions.prefetch_related("recording", "reviews__by__user", "reviews__recording"))

    @property
    def neighbours(self) -> list[tuple[int, int]]:
        """Numbers of each version and the one after it: the comparisons that the page offers."""
        return list(pairwise(version.number for version in self.versions if not version.on_paper))

    @cached_property
    def handed_in(self) -> ReportVersion | None:
        return next((version for version in reversed(self.versions) if version.submitted), None)

    @property
    def original(self) -> ReportOriginal | None:
        """The file of the text that the page shows."""
        if self.report.state not in SUBMIT.within:
            return self.handed_in.original if self.handed_in else None
        last = self.versions[-1] if self.versions else None
        return last.original if last and last.original and last.text == self.report.text else None

    @property
    def earlier_originals(self) -> list[ReportOriginal]:
        shown = self.original
        return list(dict.fromkeys(each.original for each in self.versions if each.original and each.original != shown))

    @property
    def lacks_original(self) -> bool:
        """Whether this reader is offered to add it: not to a text that the deputy typed here."""
        version = self.handed_in
        if version is None or version.original or not ADD_ORIGINAL.role_may(self.reader):
            return False
        is_typed = self.subject.is_reader(version.saved_by) and not version.file_name
        return not is_typed and allowed(self.reader, ADD_ORIGINAL, self.report)

    @cached_property
    def last_review(self) -> ReportReview | None:
        return next((r for v in reversed(self.versions) for r in reversed(v.reviews.all())), None)

    @property
    def answered(self) -> ReportReview | None:
        """The earlier review that the submitted version responds to, if any."""
        review, here = self.last_review, self.handed_in
        return review if review and here and review.version.number < here.number else None

    @cached_property
    def content_items(self) -> dict[ContentItem, bool]:
        """Each content item of the plan, and whether the text speaks about it."""
        items = self.plan.content_items.all()
        return dict(zip(items, spoken_about(self.report.text, [item.text for item in items]), strict=True))

    @cached_property
    def checklist(self) -> list[ContentLine]:
        covered = set(self.handed_in.ticked_by_deputy) if self.handed_in else set()
        missing = set(self.last_review.missing) if self.last_review else set()
        return [
            ContentLine(item.order, item.text, here, covered=item.order in covered, missing=item.order in missing)
            for item, here in self.content_items.items()
        ]

    @property
    def found_items(self) -> int:
        return sum(line.found for line in self.checklist)

    @property
    def headings(self) -> list[str]:
        return [item.text for item in self.content_items]

    @property
    def lacks_headings(self) -> bool:
        return bool(missing_headings(self.report.text, self.headings))

    @property
    def questions_left(self) -> QuestionsLeft | None:
        """The refusal that submitting would raise, so the page can say so in advance."""
        return questions_left(self.report.text)

    @property
    def has_answered_questions(self) -> bool:
        return without_answered(self.report.text, self.headings) != self.report.text

    @property
    def length_words(self) -> str:
        """The words of the text and its time aloud; empty for an empty text."""
        words = _("%(count)s words") % {"count": self.counted.words_low}
        return join_words([words, self.speech_words]) if self.counted.words else ""

    @property
    def draft_key(self) -> str:
        """The browser storage key for this user's unsaved text."""
        return f"report:{self.reader.user_id}:{self.assessment.code}"

    @property
    def speech_words(self) -> str:
        """How long the text takes aloud, in a few words; empty for an empty text."""
        if not self.counted.words:
            return ""
        low, high = (max(1, int(half_up(self.speech[name], 0))) for name in ("low", "high"))
        if low == high:
            return ngettext("about %(high)s minute aloud", "about %(high)s minutes aloud", high) % {"high": high}
        return _("about %(low)s to %(high)s minutes aloud") % {"low": low, "high": high}

    @property
    def limits_words(self) -> str:
        """For the foot of the editor, beside the word limit: the time against its limit, and the minimum."""
        parts = [self.speech_words]
        if minutes := self.rules.minutes_limit:
            parts.append(_("limit: %(minutes)s minutes") % {"minutes": minutes})
        if minimum := self.rules.word_minimum:
            parts.append(_("at least %(minimum)s words") % {"minimum": minimum})
        if isinstance(self.over_limit, UnderMinimum):
            parts.append(_("%(missing)s to go") % self.over_limit.facts)
        return join_words(filter(None, parts))

    @cached_property
    def to_answer(self) -> list[RemarkToAnswer]:
        """The reviewer's remarks beside passages, for the deputy who revises."""
        return remarks_to_answer(self.report)

    @cached_property
    def paragraphs(self) -> list[Paragraph]:
        """The submitted version with its comments. Whoever may cite it also sees the examples and shortcomings."""
        version = self.handed_in
        if version is None:
            return []
        marks = PassageRemark.objects.filter(version__report=self.report).select_related("by__user")
        shown = [mark for mark in marks if (mark.version_id == version.pk if mark.is_comment else self.citable)]
        return paragraphs(version.text, shown)

    @cached_property
    def citable(self) -> bool:
        """Whether this reader may mark examples and shortcomings."""
        may_cite = self.plan.is_about_deputies and self.report.state in CITE.within and CITE.role_may(self.reader)
        return may_cite and allowed(self.reader, CITE, self.report)

    @property
    def receipt_facts(self) -> list[tuple[str, object]]:
        """The receipt: what was submitted and when, the reviewer and the review deadline."""
        version = self.handed_in
        if version is None:
            return []
        [reviewer], until = acting_reviewers([self.assessment]), last_day(self.assessment, Stage.REVIEW)
        who = reviewer.user if reviewer else self.plan.congress.staff_office or self.plan.congress.name
        length = join_words(filter(None, [_("%(count)s words") % {"count": version.words_low}, self.speech_words]))
        return [
            (_("Deputy"), self.subject.name),
            (_("Report"), _("Duty report %(year)s") % {"year": self.plan.year}),
            (_("Submitted for review"), date_format(localtime(version.saved_at), "DATETIME_FORMAT")),
            (_("File"), version.original.name) if version.on_paper and version.original else (_("Length"), length),
            (
                _("Reviewed by"),
                _("%(name)s, by %(date)s") % {"name": who, "date": date_format(until)} if until else who,
            ),
        ]

    @property
    def reviewed(self) -> bool:
        return self.report.state in {ReportState.ACCEPTED, ReportState.RETURNED}

    @cached_property
    def waiting(self) -> list[DutyReport]:
        """Other reports that wait for this reader's review, the earliest first."""
        return list(
            ACCEPT.open_to(self.reader).exclude(pk=self.report.pk).order_by("due_on", "assessment__order", "pk")
        )

    @property
    def has_sheet(self) -> bool:
        return self.reader.role in {Role.ORGANISER, Role.GROUP_LEADER} and not self.own

    @property
    def following(self) -> DutyReport | None:
        """The next report on this reader's sheet."""
        if not self.has_sheet:
            return None
        later = visible_to(self.reader).filter(assessment__plan=self.plan, assessment__order__gt=self.assessment.order)
        return later.filter(assessment__participation=Participation.ACTIVE).order_by("assessment__order", "pk").first()

    @cached_property
    def over_limit(self) -> OverLimit | UnderMinimum | None:
        """The refusal that submitting would raise, so the page can warn in advance."""
        return length_refusal(self.report) if self.counted.words else None

    @property
    def facts(self) -> list[tuple[str, object]]:
        """The fact list at the top of the page."""
        limit = self.rules.word_limit
        minutes = self.rules.minutes_limit
        minimum = self.rules.word_minimum
        limits = [
            (_("Length"), self.length_words),
            (_("Minimum length"), minimum and _("%(limit)s words") % {"limit": minimum}),
            (_("Word limit"), limit and _("%(limit)s words") % {"limit": limit}),
            (_("Time limit"), minutes and _("%(minutes)s minutes") % {"minutes": minutes}),
        ]
        return [
            (_("Deputy"), f"{self.subject.name} {self.subject.post_beside_name}".strip()),
            (_("Status"), self.report.status),
            *((what, words) for what, words in limits if words),
        ]

    @property
    def history(self) -> list[dict[str, object]]:
        """What happened to the report, oldest first."""
        shown: list[dict[str, object]] = []
        for version in self.versions:
            what = _("Submitted, version %(number)s") if version.submitted else _("Saved, version %(number)s")
            shown.append(
                {
                    "at": version.saved_at,
                    "what": _("Submitted on paper") if version.on_paper else what % {"number": version.number},
                    "recording": version.recording,
                    "who": str(version.saved_by.user),
                    "note": version.file_name,
                }
            )
            shown += [
                {
                    "at": review.at,
                    "what": _("Accepted") if review.accepted else _("Returned for revision"),
                    "who": str(review.by.user),
                    "note": review.remarks,
                    "recording": review.recording,
                }
                for review in version.reviews.all()
            ]
        return shown
