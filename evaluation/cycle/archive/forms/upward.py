"""The form that records the report upward, or corrects that record. It questions what is unlikely."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django import forms
from django.db.models import Exists, Max, OuterRef, Q
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.cases.models import Step
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.recording import event_day_error
from evaluation.base.core.wording import join_words
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.comparing.uploads import checks_of
from evaluation.cycle.archive.filing.downloads import standing_downloads
from evaluation.cycle.archive.filing.finals import current_final
from evaluation.cycle.archive.forms.archive import UpwardForm
from evaluation.cycle.archive.hooks import HAS_OVERTAKEN_CHOICE
from evaluation.cycle.archive.letters.issuing import letter_of, make_draft
from evaluation.cycle.archive.models import KeptCopy, Paper, TypedSection, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.transitions import TYPE_SECTIONS
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.rectification.transitions import SETTLING
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result.models import Objection, Result, Talk


def may_be_another_paper(plan: Plan) -> bool:
    """Whether the report's final version was flagged as probably the wrong file."""
    final = current_final(plan.congress, plan, "upward")
    return final is not None and bool(checks_of(final).other_paper or checks_of(final).other_year)


def _unlike_the_download(plan: Plan, addressee: str) -> Iterator[str]:
    """The report is made anew when it is recorded, unless a final version or an issued letter stands for it."""
    letter = letter_of(plan.congress, plan, "upward")
    if (letter and letter.number) or current_final(plan.congress, plan, "upward"):
        return
    yield from _overtaken_sections(plan)
    printed = standing_downloads(plan).filter(key="upward").last()
    if addressee and addressee != addressee_of(plan):
        if printed or plan.state != PlanState.RUNNING:  # a sealed year keeps no trace of a download
            words = _(
                "The text will be made anew for %s and differ from any earlier download. I will send the new one."
            )
            yield words % addressee
    elif printed and printed.paper and _has_changed_since(plan, printed.paper):
        yield _("The records have changed, so the filed text will differ from the download. I will send the new one.")


def _has_changed_since(plan: Plan, downloaded: Paper) -> bool:
    entry = find(plan, "upward")
    return entry is not None and not make_draft(plan.congress, entry).is_in(downloaded)


def _overtaken_sections(plan: Plan) -> Iterator[str]:
    """What the office typed stays as it is, with the figures of that day."""
    drafts = dict(TypedSection.objects.filter(plan=plan, key="upward").values_list("section", "draft"))
    if drafts and (entry := find(plan, "upward")):
        words = _("The records changed after you typed “%s”. I have checked its figures.")
        sections = entry.facts().sections()
        yield from (words % each.name for each in sections if drafts.get(each.key, each.draft) != each.draft)


def _is_fresh(sent: UpwardReport) -> bool:
    """Recorded today and unchanged since: filing it anew then adds nothing but the correction."""
    if timezone.localdate(sent.at) != timezone.localdate():
        return False
    typed = AuditEvent.objects.filter(
        congress=OuterRef("plan__congress"), action=TYPE_SECTIONS.name, target_id=sent.plan_id, at__gt=OuterRef("at")
    )
    copies = KeptCopy.objects.filter(plan=sent.plan_id, key="upward", is_sent=True, is_replaced=False)
    return not copies.filter(Q(Exists(typed)) | ~Q(outdated_digest="")).exists()


def _events(plan: Plan) -> Iterator[tuple[date | None, str]]:
    """The last day of each kind of event that the report tells of."""
    results = Result.objects.filter(assessment__plan=plan)
    objections = Objection.objects.filter(result__in=results).aggregate(raised=Max("raised_at"), end=Max("answered_at"))
    met = plan.meetings.filter(practice_of=None, state="closed")
    settled = Step.objects.filter(case__item__assessment__plan=plan, action__in=SETTLING)
    yield day_of(met.aggregate(last=Max("starts_at"))["last"]), _("a meeting")
    yield day_of(results.aggregate(last=Max("notified_at"))["last"]), _("feedback to a deputy")
    yield day_of(max(filter(None, objections.values()), default=None)), _("an objection or its answer")
    yield Talk.objects.filter(result__in=results, held=True).aggregate(last=Max("day"))["last"], _("a talk")
    yield day_of(settled.aggregate(last=Max("at"))["last"]), _("the end of a rectification item")


class AddresseeForm(forms.Form):
    to = forms.CharField(
        label=gettext_lazy("Addressee"),
        help_text=gettext_lazy("The signer, names and annex depend on it. If it is empty, the plan decides."),
        max_length=120,
        required=False,
    )


class UpwardEntryForm(UpwardForm):
    """`sent`: the record to correct."""

    def __init__(self, data: Any, *, plan: Plan, initial: dict[str, Any], sent: UpwardReport | None = None) -> None:
        super().__init__(data, initial=initial)
        self.plan, self.sent = plan, sent
        if sent and (sent.paper_id or "refile" in initial or (data and "refile" in data)):
            self.fields["refile"] = forms.BooleanField(
                label=_("File the report anew, as the records stand now"),
                help_text=_("Leave this unticked if the filed report is the one that you sent."),
                initial=_is_fresh(sent),
                required=False,
            )

    def clean(self) -> dict[str, Any]:
        day = self.cleaned_data.get("reported_on")
        if error := event_day_error(day):
            raise forms.ValidationError({"reported_on": error})
        question(self, self._doubts(day))
        return self.cleaned_data

    def _doubts(self, day: date | None) -> Iterator[str]:
        if day and (self.sent is None or day != self.sent.reported_on or self.cleaned_data.get("refile")):
            last, event = max((on or date.min, what) for on, what in _events(self.plan))
            if day < last:
                words = _("The report was sent on %(day)s, although it tells of %(event)s on %(last)s.")
                yield words % {"day": date_format(day), "event": event, "last": date_format(last)}
        if self.sent is None and may_be_another_paper(self.plan):
            yield _("The uploaded final version is the report, although it looks like another document.")
        if self.sent is None:
            yield from _unlike_the_download(self.plan, self.cleaned_data.get("addressee", ""))
        if (self.sent is None or self.cleaned_data.get("refile")) and HAS_OVERTAKEN_CHOICE.answer(self.plan):
            yield _("Somebody whom the report names as outstanding got a poor result after that choice.")
        if self.sent is None and self.plan.is_review:
            waiting = taking_part(self.plan).filter(report__state=ReportState.SUBMITTED)
            if names := join_words(waiting.values_list(subject_name(), flat=True)):
                yield _("The report of %s was handed in but not accepted, and is not counted as accepted.") % names
