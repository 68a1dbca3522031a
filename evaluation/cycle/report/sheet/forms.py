"""A row for each report: what arrived and when, and the review. One save records and decides."""

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from django import forms
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, linebreaks
from django.utils.safestring import SafeString
from django.utils.translation import gettext, pgettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from documents.forms.merging import proposed
from documents.wordcount import count
from evaluation.base.core.forms.scans import is_document, read_scan
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.recording import THE_OFFICE, as_recorder, in_person, recording
from evaluation.base.core.transitions import checked_together
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.subject_column import link_to_subject
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, KnownCell, TextCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow, save_each
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import is_demanded
from evaluation.cycle.report import actions
from evaluation.cycle.report.actions import handed_in, keep_original, wrong_length
from evaluation.cycle.report.errors import OverLimit, UnderMinimum
from evaluation.cycle.report.models import DutyReport, ReportFile
from evaluation.cycle.report.sheet.entries import ReportEntry, report_entries
from evaluation.cycle.report.sheet.files import DroppedFiles
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.report.transitions import ACCEPT, SUBMIT

_NONE, _PAPER, _DRAFT = "none", "paper", "draft"
_ACCEPT, _RETURN, _LATER = "accept", "return", "later"
_RECEIVED = {
    _NONE: pgettext_lazy("report received", "Not yet"),
    _PAPER: pgettext_lazy("report received", "On paper"),
    _DRAFT: pgettext_lazy("report received", "The draft here"),
}
_DECISIONS = {
    _ACCEPT: pgettext_lazy("review of a report", "Accept"),
    _RETURN: pgettext_lazy("review of a report", "Return"),
    _LATER: pgettext_lazy("review of a report", "Review later"),
}
_MOST_TEXTS = 40  # on one page; further ones come when these are decided


class _ReportRow(SheetRow):
    about = KnownCell(label=_("Deputy"))
    received = ChoiceCell(label=_("Report received"), required=False)
    words = KnownCell(label=_("Words"))
    day = DayCell(required=False)
    decision = ChoiceCell(label=_("Outcome of review"), choices=_DECISIONS.items(), required=False)
    remarks = TextCell(label=_("Comments for the deputy"), required=False)

    sheet: ReportSheet
    item: DutyReport

    @cached_property
    def entry(self) -> ReportEntry:
        return self.sheet.entries[self.item.pk]

    def prepare(self) -> None:
        entry, about = self.entry, self.item.assessment
        file = self.sheet.dropped.proposed.get(self.item.pk)
        seen = format_html('<input type="hidden" name="{}" value="{}">', self.add_prefix("seen"), entry.stamp)
        self.show(about=link_to_subject(about))
        if file:
            self.initial["received"] = proposed(file.pk)
        elif not entry.may_record:
            self.show(received=self._as_received())
        elif self.item.draft.strip() or self.item.state == ReportState.RETURNED:  # “on paper” for all passes it by
            self.initial["received"] = proposed(_NONE)
        if not entry.may_review:
            self.show(decision=self._as_reviewed(), remarks="")
        if "day" in self.fields and not (entry.may_record or entry.may_review):
            self.show(day=timezone.localdate(entry.version.saved_at) if entry.version else "")
        self._show_text(file)
        self.show(words=format_html("{}{}{}", self._length_shown(file), self._link_to_text(), seen))

    def _as_received(self) -> str:
        version = self.entry.version
        if version is None:
            return self.item.status
        if version.original:
            address = reverse("report_original", args=[self.item.assessment.code, version.original.pk])
            return format_html('<a href="{}">{}</a>', address, version.original.name)
        return str(_RECEIVED[_PAPER]) if version.on_paper else version.file_name or gettext("Written here")

    def _as_reviewed(self) -> str:
        if self.entry.reviewer and self.item.state != ReportState.ACCEPTED:
            return gettext("For %(name)s to review") % {"name": self.entry.reviewer.user}
        return self.item.status if self.entry.version else ""

    def _length_shown(self, file: ReportFile | None) -> str:
        version, rules = self.entry.version, self.sheet.rules
        if version and not version.on_paper:
            low, high = version.words_low, version.words_high
        elif file and file.text:
            counted = count(file.text)
            low, high = counted.words_low, counted.words_high
        else:
            return ""
        shown = f"{low} / {rules.word_limit}" if rules.word_limit else str(low)
        fault = wrong_length(rules, low, high)
        marked = format_html(' <span class="state late">{}</span>', _in_brief(fault)) if fault else ""
        return format_html('<span class="nowrap">{}</span>{}', shown, marked)

    def _show_text(self, file: ReportFile | None) -> None:
        """What the reader is to decide on and has not entered is open; a dropped file is there to look into."""
        version = self.entry.version
        if version is None:
            maybe = self.sheet.dropped.perhaps.get(self.item.pk) if self.entry.may_record else None
            self.below = gettext("Perhaps: %(files)s") % {"files": join_words(maybe)} if maybe else ""
        text = (version.text if self.entry.may_review else "") if version else file.text if file else ""
        if not text:
            if file and version is None:
                self.below = gettext("No text was read in this file. It is kept as it is, as a report on paper.")
            return
        self.sheet.texts_shown += 1
        if self.sheet.texts_shown <= _MOST_TEXTS:
            self.text_beside = format_html(
                '<details{}><summary id="{}">{}</summary><article>{}</article>{}</details>',
                " open" if version and not version.recording_id else "",
                self.add_prefix("text"),
                gettext("Text of %(name)s") % {"name": file or self.item.assessment.subject.name},
                SafeString(linebreaks(text, autoescape=True)),
                self._link_to_review() if version else "",
            )
        elif version:
            self.initial["decision"], self.below = proposed(_LATER), self._link_to_review()

    def _link_to_text(self) -> str:
        """Return the link by which `beside.js` chooses the row. Without scripts it leads to the text or the report."""
        code, words = self.item.assessment.code, pgettext("link to a report", "Text")
        address = f"#{self.add_prefix('text')}" if self.text_beside else reverse("report", args=[code])
        if not (self.text_beside or self.entry.version):
            return format_html(' <a href="{}">{}</a>', address, pgettext("link to a report", "Details"))
        stored = reverse("report_beside", args=[code]) if self.entry.version else ""
        return format_html(' <a href="{}" data-reads="{}">{}</a>', address, stored, words)

    def _link_to_review(self) -> str:
        address = reverse("review_report", args=[self.item.assessment.code])
        return format_html('<p><a href="{}">{}</a></p>', address, gettext("Comment on a passage"))

    @cached_property
    def is_filled(self) -> bool:
        """A value for all rows counts in those that were on the page, but decides on no report that came since."""
        seen = self.data.get(self.add_prefix("seen"), "") if self.is_bound else ""
        if not seen or not self.fields:
            return False
        if self.entry.may_record:
            received = self._meant("received") or self.data.get("received", _NONE)
            is_typed = any(self._meant(name) for name in ("decision", "remarks", "day"))
            return received != _NONE or (is_typed and not self._meant("received"))
        for_all = self.data.get("decision") if seen.startswith(ReportState.SUBMITTED) else _LATER
        is_decided = self.entry.may_review and (self._meant("decision") or for_all or _LATER) != _LATER
        return is_decided or bool(self._meant("remarks")) or self._meant("received") not in {"", _NONE}

    def _meant(self, name: str) -> Any:
        """What a cell says; as it was typed, if that is not clear."""
        if name not in self.fields:
            return ""
        try:
            return self.fields[name].to_python(self[name].data) or ""
        except forms.ValidationError:
            return self[name].data

    @property
    def file(self) -> ReportFile | None:
        return self.sheet.dropped.usable.get(self._meant("received"))

    def clean(self) -> dict[str, Any]:
        typed = super().clean()
        if self.data.get(self.add_prefix("seen")) != self.entry.stamp:
            raise forms.ValidationError(_("This report changed after you opened the page. Check it and save again."))
        if self.file and self.sheet.uses_of(self.file) > 1:
            self.add_error("received", _("This file is chosen for another deputy too."))
        elif self.entry.may_record and (typed.get("received") == _NONE or self._passes_a_file_by()):
            self.add_error("received", _("Choose in this row what was received."))
        elif typed.get("decision") == _ACCEPT and not self._meant("decision") and (fault := self._wrong_length()):
            asked = gettext("%(fault)s. Enter the outcome for this report itself.") % {"fault": _in_brief(fault)}
            self.add_error("decision", asked)
        if typed.get("decision") == _RETURN and not typed.get("remarks") and not self._has_passage_remarks():
            self.add_error("remarks", _("Say what needs to change."))
        elif typed.get("decision") == _ACCEPT and typed.get("remarks") and self._counts_as_received:
            self.add_error("decision", _("Comments reach the deputy only if you return the report."))
        elif typed.get("decision") == _LATER and typed.get("remarks"):
            self.add_error("decision", _("Comments are saved with a review. Accept or return the report."))
        return typed

    @property
    def _counts_as_received(self) -> bool:
        return self.entry.may_record and not self.sheet.demands_review

    def _passes_a_file_by(self) -> bool:
        """Whether “on paper” for all would leave out a file that may be this report."""
        maybe = self.sheet.dropped.perhaps.get(self.item.pk, ())
        return not self._meant("received") and any(not self.sheet.uses_of(file) for file in maybe)

    def _wrong_length(self) -> OverLimit | UnderMinimum | None:
        """Of a text that is recorded now: that is taken as it came, whatever its length."""
        text = self.file.text if self.file else self.item.draft if self._meant("received") == _DRAFT else ""
        if not (text and self.entry.may_record):
            return None
        counted = count(text)
        return wrong_length(self.sheet.rules, counted.words_low, counted.words_high)

    def _has_passage_remarks(self) -> bool:
        return bool(self.entry.version and self.entry.version.passage_remarks.exists())

    @property
    def accepts(self) -> bool:
        return self.cleaned_data.get("decision") == _ACCEPT and not self._counts_as_received

    def receive(self, by: Membership) -> None:
        if self.entry.may_record:
            self._record(by)
        elif self.file:
            self._check_is_document(self.file)
            self.sheet.originals.append((self, self.file))

    def review(self, by: Membership) -> None:
        remarks = self.cleaned_data.get("remarks", "")
        if self.accepts:
            actions.accept_report(report=self.item, remarks=remarks, by=self._reviewer(by))
        elif self.cleaned_data.get("decision") == _RETURN:
            actions.return_report(report=self.item, remarks=remarks, by=self._reviewer(by))

    def _record(self, by: Membership) -> None:
        """A PDF or an unread Word file is the original of a report on paper, and a photo its scan."""
        file, report, scans = self.file, self.item, []
        if file and file.text:
            actions.replace_text(
                report=report, text=file.text, lock_version=report.lock_version, by=in_person(by), file_name=file.name
            )
        elif file and not is_document(file.name, data := file.content()):
            scans = [read_scan(ContentFile(data, name=file.name))]
        has_text = bool(file.text) if file else self.cleaned_data["received"] == _DRAFT
        actions.submit_report(report=report, on_paper=not has_text, as_received=True, by=self.recorder(by, scans=scans))
        if file and not scans:
            self.sheet.originals.append((self, file))

    def _check_is_document(self, file: ReportFile) -> None:
        if not (file.text or is_document(file.name, file.content())):
            raise forms.ValidationError(_("Add photos as scans, on the report's own page."))

    def _reviewer(self, by: Membership) -> Membership:
        """The office decides on the row's day; today, if the day for all lies before this report came."""
        if "day" not in self.fields:
            return by
        version, day = self.entry.version, self.cleaned_data["day"]
        if version and not self._meant("day") and day < timezone.localdate(version.saved_at):
            return by
        return recording(by, on=day, owner=THE_OFFICE)


def _in_brief(fault: OverLimit | UnderMinimum) -> str:
    if isinstance(fault, OverLimit):
        return gettext("%(excess)s words too many") % fault.facts
    return gettext("%(missing)s words too few") % fault.facts


class ReportSheet(Sheet):
    """For the office, which records and reviews, and for a named reviewer, who only reviews."""

    row_class = _ReportRow
    folded = ("day",)
    repeated_actions = (SUBMIT.name, ACCEPT.name)
    received = forms.ChoiceField(
        label=_("Reports without a file"), choices=[(key, _RECEIVED[key]) for key in (_NONE, _PAPER)]
    )
    decision = forms.ChoiceField(
        label=_("Outcome of review"), choices=[(key, _DECISIONS[key]) for key in (_ACCEPT, _LATER)]
    )

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        entries = report_entries(plan, request.membership)
        self.entries, self.rules = {entry.report.pk: entry for entry in entries}, rules_of(plan)
        self.dropped = DroppedFiles(plan, request.membership, entries)
        self.texts_shown, self.demands_review = 0, is_demanded(plan, Stage.REVIEW)
        self.originals: list[tuple[_ReportRow, ReportFile]] = []
        super().__init__(request, plan, [entry.report for entry in entries])

    def prepare(self) -> None:
        entries = self.entries.values()
        self.fields["received"].initial, self.fields["decision"].initial = proposed(_NONE), proposed(_ACCEPT)
        self.columns["received"].choices = [*self.dropped.choices(), *_RECEIVED.items()]  # type: ignore[attr-defined]
        records, reviews = any(entry.may_record for entry in entries), any(entry.may_review for entry in entries)
        if not self.demands_review:  # what is recorded counts, unless its own row returns it
            self.fields["decision"].widget = forms.HiddenInput()
            self.columns["decision"].choices = [(key, _DECISIONS[key]) for key in (_ACCEPT, _RETURN)]  # type: ignore[attr-defined]
        if not records:
            del self.fields["received"]
        if not reviews:
            del self.fields["decision"], self.columns["remarks"]
        if self.request.membership.role != Role.ORGANISER:
            del self.fields["day"], self.columns["day"]
        elif not (records or reviews):
            del self.fields["day"]

    @property
    def has_reading(self) -> bool:
        """Return whether there is any report to read beside the rows."""
        return bool(self.texts) or any(entry.version for entry in self.entries.values())

    @property
    def is_open(self) -> bool:
        """Whether any row can be changed."""
        return any(row.fields for row in self.rows)

    @cached_property
    def _chosen(self) -> list[ReportFile]:
        return [row.file for row in self.filled_rows if isinstance(row, _ReportRow) and row.file]

    def uses_of(self, file: ReportFile) -> int:
        return self._chosen.count(file)

    @property
    def unused_files(self) -> list[ReportFile]:
        return [file for file in self.dropped.files if file not in self._chosen]

    @sharing_reads()
    def save_rows(self, rows: Sequence[_ReportRow], by: Membership) -> None:
        with checked_together(SUBMIT, as_recorder(by), (row.item for row in rows if row.entry.may_record)):
            save_each(rows, lambda row: row.receive(by))
        reviewer = as_recorder(by) if "day" in self.fields else by
        with checked_together(ACCEPT, reviewer, (row.item for row in rows if row.accepts)):
            save_each(rows, lambda row: row.review(by))

    def finish(self, by: Membership) -> None:
        """Files are written last, so that a sheet that is refused leaves none behind."""
        for row, file in self.originals:
            if row.entry.may_record:
                keep_original(handed_in(row.item), name=file.name, data=file.content())
            else:
                actions.add_original(report=row.item, data=file.content(), file_name=file.name, by=by)
        if self.dropped.batch and self.dropped.is_read:
            self.dropped.batch.delete()
