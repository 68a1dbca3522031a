"""What is stored about a person, for that person: one sheet for each kind of row."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _

from documents.tables import Sheet, Value
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.references import texts_of
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.models import Deputy, User
from evaluation.cycle.report.models import ReportOriginal

LATELY = 5000  # events


def sheets_of(user: User) -> Iterator[Sheet]:
    account: list[Value] = [user.username, user.name, user.phone, user.email, user.date_joined, user.last_login]
    heading = [_("Username"), _("Name"), _("Phone"), _("Email"), _("Account created"), _("Last sign-in")]
    yield Sheet(_("Account"), heading, [account])
    lines: list[list[Value]]
    roles = user.memberships.select_related("congress").order_by("pk")
    lines = [[role.congress.name, role.get_role_display(), role.since, role.ended_at] for role in roles]
    yield Sheet(_("Roles"), [_("Congress"), _("Role"), _("Since"), _("Until")], lines)
    for deputy in Deputy.objects.filter(memberships__user=user).distinct():
        fields = [field for field in deputy._meta.concrete_fields if not field.is_relation]  # noqa: SLF001
        facts = [[str(field.verbose_name), str(field.value_from_object(deputy) or "")] for field in fields]
        for mandate in deputy.mandates.exclude(last_post=None).select_related("term"):
            kept = {"employer_title": mandate.last_post, **(mandate.last_details or {})}
            term = _("Term %(number)s") % {"number": mandate.term.in_words}
            facts += [[f"{term} {field.verbose_name}", kept[field.name]] for field in fields if field.name in kept]
        yield Sheet(_("Roster"), [_("Data item"), _("Value")], facts)
    originals = ReportOriginal.objects.filter(report__assessment__mandate__deputy__memberships__user=user).distinct()
    columns = "report__assessment__plan__year", "name", "report__assessment__code", "pk"
    lines = [[year, name, reverse("report_original", args=key)] for year, name, *key in originals.values_list(*columns)]
    if lines:
        yield Sheet(_("Duty reports"), [_("Year"), _("File"), _("Address on this site")], lines)
    received = list(user.notices.all())
    texts = texts_of(received, in_force().filter(user=user))
    notices: list[list[Value]] = [
        [notice.made_at, text, notice.read_at] for notice, text in zip(received, texts, strict=True)
    ]
    yield Sheet(_("Notifications"), [_("Notified on"), _("Text"), _("Read")], notices)
    events = AuditEvent.objects.filter(user=user).order_by("-pk")[:LATELY]
    did: list[list[Value]] = [[event.at, event.action, f"{event.target_type} {event.target_id}"] for event in events]
    yield Sheet(_("Your activity"), [_("Time"), _("Action"), _("Relates to")], did)
