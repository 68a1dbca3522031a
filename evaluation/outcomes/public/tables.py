"""Tables for the public site."""

import re
from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import standing_badge
from evaluation.base.core.tables import Column, StateColumn, Table, by_name
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.public_names import public_name, public_name_of
from evaluation.cycle.plan.subjects import subject_search
from evaluation.cycle.result.grading.from_count import corrections_for
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.cycle.result.second_report.wording import as_second_report
from evaluation.outcomes.public.models import Site
from evaluation.outcomes.public.states import Part
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.wording import MARKS


def _link(name: str, congress: str, key: object, words: object) -> SafeString:
    return format_html('<a href="{}">{}</a>', reverse(name, args=[congress, key]), words)


class DeputiesTable(Table):
    list_key = "public.deputies"
    title = _("Deputies")
    looks = "cards brief"
    search = (*by_name("deputy__"), "constituency__name__mentions", "group__name__mentions")
    name = Column(_("Name"), accessor="public_name", order_by="deputy__pinyin")
    level = Column(_("Level"))
    group = Column(_("Group"), accessor="group__name", order_by="group__order")
    constituency = Column(_("Constituency"), accessor="constituency__name", order_by="constituency__name")

    def __init__(self, rows: QuerySet[Mandate], site: Site) -> None:
        super().__init__(rows)
        self.site = site

    def render_name(self, record: Mandate) -> SafeString:
        return _link("public_deputy", self.site.congress.code, record.pk, public_name_of(record))


class SuggestionsTable(Table):
    list_key = "public.suggestions"
    title = _("Suggestions")
    search = ("approval__title__contains", "first_signer__mentions", "lead__mentions")
    name = Column(_("Title"), accessor="approval__title", order_by="approval__title")
    number = Column(_("Suggestion number"), order_by=("term", "series", "number"))
    first_signer = Column(_("Deputy"), accessor="public_name")
    lead = Column(_("Handling unit"), order_by="lead")
    state = StateColumn(_("Status"), marks=MARKS)

    def __init__(self, rows: QuerySet[Suggestion], **options: Any) -> None:
        first = Signer.objects.filter(suggestion=OuterRef("pk"), leads=True).values(name=public_name("mandate__"))
        super().__init__(rows.annotate(public_name=Subquery(first[:1])), **options)

    def render_name(self, record: Suggestion) -> SafeString:
        return _link("public_suggestion", record.congress.code, record.code, record.approval.title)


class PromisesTable(Table):
    list_key = "public.promises"
    title = _("Promises made")
    search = ("case__suggestion__approval__title__contains",)
    text = Column(_("Promised action"))
    of = Column(_("Suggestion"), accessor="case__suggestion__approval__title")
    due_on = Column(_("Complete by"), order_by="due_on")
    outcome = Column(_("Status"), order_by="standing")

    def __init__(self, rows: QuerySet[Promise], site: Site) -> None:
        super().__init__(rows)
        self.site = site

    def search_filter(self, typed: str) -> Q:
        """A promise's own words are searched only where a match cannot give away what is masked."""
        in_titles = super().search_filter(typed)
        if re.search(r"[\dA-Za-z@]", typed):
            return in_titles
        return in_titles | Q(text__contains=typed, case__suggestion__approval__hidden="")

    def render_text(self, record: Promise) -> str:
        return record.case.suggestion.approval.shown(record.text)

    def render_of(self, record: Promise) -> SafeString:
        title = record.case.suggestion.approval.title
        return _link("public_suggestion", self.site.congress.code, record.case.code, title)

    def render_due_on(self, record: Promise) -> str:
        first = date_format(record.first_due_on)
        return f"{first} → {date_format(record.due_on)}" if record.postponed_from else first

    def render_outcome(self, record: Promise) -> SafeString:
        return standing_badge(record)


class ResultsTable(Table):
    """Grades as announced at the meeting or published afterwards, in agenda order."""

    list_key = "public.results"
    title = _("Duty report results")
    search = subject_search("assessment__")
    name = Column(_("Name"), accessor="assessment__subject__plain_name")
    year = Column(_("Year"), accessor="assessment__plan__year", order_by="assessment__plan__year")
    grade = Column(_("Grade"))
    notified_at = Column(_("Announced"), empty_values=())

    def render_name(self, record: Result) -> str:
        subject = record.assessment.subject
        return str(vars(record)["public_name"]) if subject.roster_entry else subject.public_name

    def render_grade(self, record: Result) -> str:
        words = record.summary or votes_sentence([record])  # some plans have no grading rule
        words = as_second_report(words) if record.assessment.repeats_id else words
        if record.tally is None:
            return words
        notes = [record.tally.way, *([_("Tally corrected")] if corrections_for(record) else [])]
        return " · ".join(map(str, [words, *notes]))

    def render_notified_at(self, record: Result) -> object:
        if publication := record.publication:
            return _("Published on %(day)s: %(way)s.") % {"day": date_format(publication.day), "way": publication.way}
        return timezone.localdate(record.notified_at)


SHOWN_AS = {  # the navigation menu: section → (URL name, label)
    Part.NEWS: ("public_news", _("News and notices")),
    Part.DEPUTIES: ("public_deputies", _("Deputies")),
    Part.PLAN: ("public_plan", _("Annual work plan")),
    Part.SUGGESTIONS: ("public_suggestions", _("Suggestions")),
    Part.PROMISES: ("public_promises", _("Promises made")),
    Part.RESULTS: ("public_results", _("Duty report results")),
}
