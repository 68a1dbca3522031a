"""A congress and its terms (届)."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import date, timedelta
from types import MappingProxyType
from typing import Any

from django.db import transaction
from django.db.models import Case, F, Max, OuterRef, ProtectedError, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import JSONObject
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from evaluation.base.core.audit import log_event
from evaluation.base.core.codes import public_code
from evaluation.base.core.errors import DayTooEarly
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.accounts.lapsing import (
    end_roles_of,
    last_event_at,
    restore_roles_of_term,
    restoring_leaders,
)
from evaluation.base.roster.errors import (
    CodeTaken,
    ImportInUse,
    MandateEndsEarlier,
    NameInUse,
    TermBackwards,
    TermInUse,
    TermOpen,
)
from evaluation.base.roster.lower_offices import listed_as
from evaluation.base.roster.models import Congress, Deputy, Mandate, Membership, OtherTerm, RosterImport, Term, User
from evaluation.base.roster.models.deputy import TERM_DETAILS
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.saving.undoing import revert
from evaluation.base.roster.seats.changes import changing_seats
from evaluation.base.roster.seats.holding import BACKWARDS, KEPT, TERM_ENDED
from evaluation.base.roster.seats.levels import OWN_LEVEL
from evaluation.base.roster.seats.terms import term_before
from evaluation.base.roster.states import Level
from evaluation.base.roster.transitions import (
    CLOSE_TERM,
    CORRECT_TERM,
    CREATE_CONGRESS,
    OPEN_TERM,
    REOPEN_TERM,
    SET_OFFICE,
    TAKE_BACK_TERM,
)


@action(CREATE_CONGRESS)
def create_congress(
    *,
    parent: Congress,
    code: str,
    name: str,
    level: Level,
    by: Membership,
    office: Mapping[str, str] = MappingProxyType({}),
) -> Logged[Congress]:
    """Add a congress under another. `office`: what is known of its settings. Raises CodeTaken.

    The code of one that was withdrawn can be used again under the same parent. One of this name that was only listed
    becomes the new one.
    """
    if Congress.objects.filter(code=code).exclude(parent=parent, withdrawn_at__isnull=False).exists():
        raise CodeTaken(congress=code)
    congress = Congress(code=code, name=name, level=level, parent=parent, areas=[], **office)
    congress.pk = Congress.objects.filter(code=code).values_list("pk", flat=True).first()
    if listed := listed_as(name, parent):
        Congress.objects.filter(pk=congress.pk).update(code=public_code().lower())
        congress.pk = listed.pk
    congress.save()
    return Logged(congress, {"code": code}, congress)


@action(SET_OFFICE)
def set_office(*, congress: Congress, by: Membership, **office: Any) -> Logged[Congress]:
    """Set the office's contact details and the names used on its documents and pages.

    With another `level` the mandates follow, if all of them are of the former one. Raises NameInUse if another
    office under the same congress has the new name.
    """
    renaming: Facts = {}
    if (new_name := office.get("name", congress.name)) != congress.name:
        beside = Congress.objects.filter(parent__subordinates=congress, withdrawn_at=None).exclude(pk=congress.pk)
        if beside.filter(name__matches=new_name).exists():
            raise NameInUse(name=new_name)
        renaming = {"former": congress.name, "now": new_name}
    mandates = Mandate.objects.filter(term__congress=congress)
    if office.get("level", congress.level) != congress.level and not mandates.exclude(level=congress.level).exists():
        mandates.update(level=office["level"])
    for name, value in office.items():
        setattr(congress, name, value)
    congress.save(update_fields=list(office))
    return Logged(congress, renaming)


@action(OPEN_TERM)
def open_term(
    *, congress: Congress, number: int, started_on: date, by: Membership, closing: bool = False, keeping: bool = False
) -> Logged[Term]:
    """Open a new term, with a new roster. The term before it lasts until the eve.

    `closing`: close a term that still runs. `keeping`: its mandates of other levels go on in the new one.
    Raises TermOpen, TermBackwards, DayTooEarly.
    """
    last = Term.objects.filter(congress=congress).order_by("-number").first()
    is_running = last is not None and last.ended_on is None
    if last is not None:
        if is_running and not closing:
            raise TermOpen(number=last.in_words)
        if number <= last.number or started_on <= (last.ended_on or last.started_on):
            raise TermBackwards
    with changing_seats(congress.pk):
        term = Term.objects.create(congress=congress, number=number, started_on=started_on)
        closed = _end_on_the_eve(last, term) if last else 0
        if last and keeping:
            closed -= _keep_other_levels(last, term)
    if last and is_running:
        log_event(by, CLOSE_TERM.name, last, number=last.number, mandates=closed)
    return Logged(term, {"number": number}, term)


@action(CORRECT_TERM)
def correct_term(*, term: Term, started_on: date, by: Membership) -> Logged[Term]:
    """Move the start of a term, either way: with the mandates that began with it, and the end of the term before.

    Raises TermBackwards, DayTooEarly, MandateEndsEarlier.
    """
    former, previous = term.started_on, term_before(term)
    if term.ended_on and started_on >= term.ended_on:
        raise TermBackwards
    if ended := term.mandates.filter(ended_on__lt=started_on).exclude(BACKWARDS).select_related("deputy").first():
        raise MandateEndsEarlier(name=ended.deputy.distinct_name, day=date_format(ended.ended_on or started_on))
    with changing_seats(term.congress_id, checking=True):
        term.started_on = started_on
        term.save(update_fields=["started_on"])
        term.mandates.filter(started_on=former).update(started_on=started_on)
        if previous:
            _end_on_the_eve(previous, term)
    if previous:
        restore_roles_of_term(previous, by)
    return Logged(term, {"former": former.isoformat(), "now": started_on.isoformat()})


@action(CLOSE_TERM)
def close_term(*, term: Term, ended_on: date, by: Membership) -> Logged[Term]:
    """Close a term (换届) and every mandate that still runs in it. Raises TermBackwards."""
    if ended_on < term.started_on + timedelta(days=1):
        raise TermBackwards
    with changing_seats(term.congress_id):
        closed = _set_end(term, ended_on)
    return Logged(term, {"number": term.number, "mandates": closed})


@action(REOPEN_TERM)
def reopen_term(*, term: Term, by: Membership) -> Logged[Term]:
    """The last term was closed by mistake. It runs again, with the mandates that ended with it."""
    with changing_seats(term.congress_id):
        _set_end(term, None)
    restore_roles_of_term(term, by)
    return Logged(term, {"number": term.number})


@action(TAKE_BACK_TERM)
def take_back_term(*, term: Term, by: Membership) -> Logged[None]:
    """Undo a change of term: the newest term goes with its roster, and the one before runs again. Raises TermInUse."""
    previous, congress = term_before(term), term.congress
    mandates = set(term.mandates.values_list("pk", flat=True))
    if mandates and previous is None:
        why, now = (
            gettext("It is the only term, and it has a roster."),
            gettext("Correct its start date, or undo the import of the roster first."),
        )
        raise TermInUse(why=why, now=now, number=term.in_words)
    facts: Facts = {"number": term.number, "day": term.started_on.isoformat()}
    with restoring_leaders(congress.pk, by, last_event_at(term, OPEN_TERM.name) or timezone.now()):
        with changing_seats(congress.pk, leaving=mandates):
            if previous:
                _set_end(previous, None)
        _delete_with_roster(term, mandates, by)
    if previous:
        restore_roles_of_term(previous, by)
    return Logged(None, facts, congress)


def _delete_with_roster(term: Term, mandates: set[int], by: Membership) -> None:
    """Its imports are undone where they still can be, which also restores the details of the re-elected."""
    congress, people = term.congress, list(term.mandates.values_list("deputy", flat=True))
    for done in RosterImport.objects.filter(congress=congress, undone_at=None).order_by("-pk"):
        if mandates & set(map(int, [*done.created.get("Mandate", ()), *done.changed.get("Mandate", ())])):
            with suppress(ImportInUse), transaction.atomic():
                revert(done)
            RosterImport.objects.filter(pk=done.pk).update(undone_at=timezone.now())
    try:
        term.mandates.all().delete()
        Term.objects.filter(pk=term.pk).delete()
    except ProtectedError:
        raise TermInUse(number=term.in_words) from None
    congress.other_terms.filter(rosters=None).delete()
    newcomers = Deputy.objects.filter(pk__in=people, mandates=None)
    end_roles_of(newcomers, by)
    for deputy in newcomers:
        with suppress(ProtectedError), transaction.atomic():  # who has used an account stays known, without a mandate
            _delete_unused_accounts(deputy)
            deputy.delete()
    mark_namesakes(congress)


def _delete_unused_accounts(deputy: Deputy) -> None:
    """Those that serve only this deputy, and with which nobody has signed in. Raises ProtectedError."""
    roles = Membership.objects.filter(deputy=deputy)
    other_roles = Membership.objects.exclude(pk__in=roles)
    for user in User.objects.filter(pk__in=roles.values("user"), last_login=None).exclude(memberships__in=other_roles):
        user.personal_links.all().delete()
        user.notices.all().delete()
        user.memberships.all().delete()
        user.delete()


def _keep_other_levels(previous: Term, term: Term) -> int:
    """A mandate belongs to one term's roster, so each gets a row on the next. Returns how many they are."""
    lasting = previous.mandates.filter(end_reason__in=TERM_ENDED).exclude(OWN_LEVEL)
    same = (
        "deputy_id",
        "level",
        "group_id",
        "group_role",
        "constituency_id",
        "re_elected",
        "leave_reason",
        "leave_until",
    )
    Mandate.objects.bulk_create(Mandate(term=term, started_on=term.started_on, **row) for row in lasting.values(*same))
    for level in set(lasting.values_list("level", flat=True)):
        term.other_terms.add(*_not_over(previous.other_terms.filter(level=level), term.started_on))
    return lasting.update(end_reason=gettext("Continued on the next term's roster."))


def _not_over(terms: QuerySet[OtherTerm], day: date) -> QuerySet[OtherTerm]:
    """Return those of one level's terms that run on this day or begin later."""
    begun = terms.exclude(started_on__gt=day).last()
    return terms.filter(number__gte=begun.number) if begun else terms


def _end_on_the_eve(previous: Term, term: Term) -> int:
    """Terms leave no gap, unless a whole term is missing between them. Raises TermBackwards, DayTooEarly."""
    eve = term.started_on - timedelta(days=1)
    if previous.ended_on and previous.ended_on < eve and previous.number + 1 < term.number:
        return 0
    if eve <= previous.started_on:
        raise TermBackwards
    last = previous.mandates.exclude(BACKWARDS).aggregate(day=Max("started_on"))["day"]
    if last and eve < last:
        first, event = last + timedelta(days=1), gettext("A mandate of the old term began the day before that.")
        raise DayTooEarly(day=date_format(term.started_on), first=date_format(first), event=event)
    return _set_end(previous, eve)


def _set_end(term: Term, day: date | None) -> int:
    """Give the term, and the mandates that last as long as it does, this end or none. Returns how many they are."""
    with_term = term.mandates.filter(Q(ended_on=None) | Q(ended_on=term.ended_on, end_reason__in=TERM_ENDED))
    reason = Case(When(end_reason__in=KEPT, then=F("end_reason")), default=Value(gettext("The term ended.")))
    count = with_term.update(ended_on=day, end_reason=reason if day else "")
    if day is None or term.ended_on is None:
        deputy = Deputy.objects.filter(pk=OuterRef("deputy"))
        post = Subquery(deputy.values("employer_title"))
        details = Subquery(deputy.values(kept=JSONObject(**{name: name for name in TERM_DETAILS})))
        term.mandates.update(last_post=post if day else None, last_details=details if day else None, last_mark=None)
    term.ended_on = day
    term.save(update_fields=["ended_on"])
    return count
