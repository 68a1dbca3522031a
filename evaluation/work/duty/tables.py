"""Tables of activities, attendance and duty records."""

from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from documents.speaking import term_in_words
from evaluation.base.core.tables import Column, NumberColumn, StateColumn, Table, by_name
from evaluation.base.core.wording import join_words, labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.work.duty.checklist import ChecklistForm
from evaluation.work.duty.models import Activity, Attendance, DutyYear
from evaluation.work.duty.queries import people_of
from evaluation.work.duty.states import ActivityState
from evaluation.work.duty.wording import MARKS, state_of


class ActivitiesTable(Table):
    list_key = "duty.activities"
    title = _("Activities")
    search = ("title__contains", "place__contains")
    looks = "cards brief"
    name = Column(_("Title"), accessor="title", linkify=("activity", [A("code")]))
    kind = Column(_("Kind"), order_by="kind")
    begins_at = Column(_("Starts"), order_by="begins_at")
    place = Column(_("Place"))
    invited = NumberColumn(_("Invited"))
    came = NumberColumn(_("Attended"))
    state = StateColumn(_("Status"), marks={ActivityState.HELD: "done"})

    def render_came(self, record: Activity) -> str:
        return str(record.came) if record.state == ActivityState.HELD else ""


class WorkPlanTable(Table):
    """A whole year on one page, for printing."""

    list_key = "duty.work_plan"
    title = _("Deputy work plan")
    looks = "cards brief"
    per_page = 1000
    name = Column(_("Title"), accessor="title")
    begins_at = Column(_("Starts"))
    place = Column(_("Place"))
    groups = Column(_("Who it is for"))
    state = StateColumn(_("Status"), marks={ActivityState.HELD: "done"})
    reason = Column(_("Reason for cancelling"), visible=False)

    def render_groups(self, record: Activity) -> str:
        return join_words(group.name for group in record.groups.all()) or gettext("All deputies")


class PeopleTable(Table):
    """Everybody on the list of an activity."""

    list_key = "duty.people"
    title = _("Who attended")
    search = by_name("mandate__deputy__")
    looks = "cards brief"
    per_page = 60
    name = Column(_("Name"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    group = Column(_("Group"), accessor="mandate__group__name", order_by="mandate__group__order")
    came = Column(_("Status"), accessor="presence", order_by=("presence", "answer"))
    spoke = Column(_("Spoke"))

    def render_came(self, record: Attendance) -> SafeString:
        return format_html('<span class="state {}">{}</span>', *state_of(record))

    def value_came(self, record: Attendance) -> str:
        return str(state_of(record)[1])

    def render_spoke(self, value: bool) -> str:  # noqa: FBT001 - the library calls it
        return gettext("yes") if value else ""


class RecordingPeopleTable(PeopleTable):
    """The same list for the office, with links to record for each deputy but oneself."""

    list_key = "duty.recording_people"
    record_for = Column(_("Record for somebody"), accessor="pk", exclude_from_export=True)

    def __init__(self, activity: Activity, by: Membership) -> None:
        super().__init__(people_of(activity))
        self.activity, self.own = activity, set(deputies_behind(by.user))

    def render_record_for(self, record: Attendance) -> str:
        links = [("record_invitation_reply", gettext("Reply or leave"))]
        if self.activity.state == ActivityState.HELD:
            links.append(("record_attendance_objection", gettext("Objection")))
        parts = (
            (reverse(name, args=[self.activity.code, record.pk]), _named(record, words)["aria-label"], words)
            for name, words in links
            if record.mandate.deputy_id not in self.own
        )
        return format_html_join(" · ", '<a href="{}" aria-label="{}">{}</a>', parts)


class TickTable(Table):
    """The attendance checklist, with the fields of `form`."""

    list_key = "duty.tick"
    title = _("Who attended")
    search = by_name("mandate__deputy__")
    per_page = 100
    name = Column(_("Name"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    group = Column(_("Group"), accessor="mandate__group__name", order_by="mandate__group__order")
    presence = Column(_("Present"), accessor="presence")
    spoke = Column(_("Spoke"))

    def __init__(
        self, rows: QuerySet[Attendance] | Sequence[Attendance], *, form: ChecklistForm | None = None, **options: Any
    ) -> None:
        super().__init__(rows, **options)
        self.form = form or ChecklistForm(None, rows)

    def render_presence(self, record: Attendance) -> SafeString:
        return SafeString(self.form[f"p{record.mandate_id}"])

    def render_spoke(self, record: Attendance) -> SafeString:
        return SafeString(self.form[f"s{record.mandate_id}"])


def _named(record: Attendance, what: str) -> dict[str, str]:
    return {"aria-label": labelled(record.mandate.distinct_name, what)}


class RecordsTable(Table):
    """Duty records entered by or for deputies."""

    list_key = "duty.records"
    title = _("Duty entries")
    search = (*by_name("mandate__deputy__"), "title__contains")
    looks = "cards brief"
    name = Column(_("Short description"), accessor="title", linkify=("record", [A("code")]))
    deputy = Column(_("Deputy"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    kind = Column(_("Kind"), order_by="kind")
    day = Column(_("Date"), order_by="day")
    quantity = NumberColumn(_("Quantity"), visible=False)
    state = StateColumn(_("Status"), order_by="state", marks=MARKS)


class ParticipationTable(Table):
    """Rows of `queries.people_in`."""

    list_key = "duty.participation"
    title = _("Participation")
    search = by_name("mandate__deputy__")
    looks = "cards brief"
    name = Column(_("Name"), accessor="mandate__distinct_name", order_by="mandate__deputy__pinyin")
    term = Column(_("Term"), accessor="mandate__term__number", order_by="mandate__term__number")
    group = Column(_("Group"), accessor="mandate__group__name", order_by="mandate__group__order")
    invited = NumberColumn(_("Invited"), order_by="invited")
    came = NumberColumn(_("Attended"), order_by="came")
    excused = NumberColumn(_("On leave"), order_by="excused")
    spoke = NumberColumn(_("Spoke"), order_by="spoke")

    def __init__(self, rows: QuerySet[DutyYear], *, names_terms: bool = False, **options: Any) -> None:
        """`names_terms`: in a year of two terms, a re-elected deputy has a row for each."""
        if not names_terms:
            options["exclude"] = (*options.get("exclude", ()), "term")
        super().__init__(rows.select_related("mandate__term") if names_terms else rows, **options)

    def render_term(self, value: int) -> str:
        return gettext("Term %(number)s") % {"number": term_in_words(value)}
