"""Manual edits to a deputy's details and mandate."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import F
from django.utils.formats import date_format
from django.utils.translation import gettext

from documents.strokes import stroke_key
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import end_lapsed_roles, following_leaders, restore_roles
from evaluation.base.roster.errors import HasThatMandate, MandateEndsEarlier, NameOnRoster, NoSuchDeputy, SeatBackwards
from evaluation.base.roster.models import Congress, Constituency, Deputy, DeputyGroup, Mandate, Membership, Term
from evaluation.base.roster.models.deputy import EDITABLE
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.queries.people import running_term
from evaluation.base.roster.saving.rows import mark_namesakes, record_correction
from evaluation.base.roster.seats.changes import changing_seats
from evaluation.base.roster.seats.holding import TERM_ENDED, end_of, is_backwards, start_of
from evaluation.base.roster.seats.own_terms import OwnTerms
from evaluation.base.roster.seats.terms import term_of_election
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.states import LEFT_EARLY, GroupRole, Level
from evaluation.base.roster.transitions import (
    ADD_DEPUTY,
    CORRECT_DAYS_IN_OFFICE,
    CORRECT_FIRST_DAY,
    EDIT_DEPUTY,
    END_MANDATE,
    GRANT_LEAVE,
    MOVE_MANDATE,
    RESUME_MANDATE,
)


@action(ADD_DEPUTY)
def add_deputy(
    *,
    congress: Congress,
    name: str,
    level: Level,
    by: Membership,
    started_on: date | None = None,
    namesake: bool = False,
    same_person: bool = False,
    constituency: Constituency | None = None,
    group: DeputyGroup | None = None,
) -> Logged[Mandate]:
    """Enter one deputy, with a mandate in the term for which they were elected on that day. Raises NoTerm.

    Raises NameOnRoster for a name that is there, unless somebody said that this is a `namesake`, or the
    `same_person` with a further mandate. Raises NoSuchDeputy, HasThatMandate.
    """
    known = Deputy.objects.filter(congress=congress, name__matches=name).first()
    if known and not namesake and not same_person:
        raise NameOnRoster(name=name)
    term = _term_for(congress, started_on)
    if same_person:
        deputy = _known_without(term, name, level)
    else:
        name = known.name if known else name  # namesakes are spelt alike, so that they get their marks
        deputy = Deputy.objects.create(congress=congress, name=name, pinyin=pinyin_of(name), initials=initials_of(name))
    ending = _ending(term)
    with changing_seats(congress.pk):
        first = started_on or OwnTerms(congress).first_day_of_new_seats(term, level)
        mandate = Mandate.objects.create(
            deputy=deputy, term=term, level=level, started_on=first, constituency=constituency, group=group, **ending
        )
    mark_namesakes(congress)
    return Logged(mandate, {"level": level}, deputy)


def _term_for(congress: Congress, elected_on: date | None) -> Term:
    """Return the term of an election on that day, or else the running one. Raises NoTerm."""
    term = term_of_election(congress.pk, elected_on) if elected_on else None
    if term is None or elected_on is None or (term.ended_on or date.max) < elected_on:
        return running_term(congress)
    return term


def _ending(term: Term, ended_on: date | None = None, reason: str = "") -> dict[str, Any]:
    """Return `ended_on` and `end_reason` of a seat in this term. It ends with the term at the latest."""
    if ended_on and ended_on < (term.ended_on or date.max):
        return {"ended_on": ended_on, "end_reason": reason}
    return {"ended_on": term.ended_on, "end_reason": gettext("The term ended.") if term.ended_on else ""}


def _known_without(term: Term, name: str, level: Level) -> Deputy:
    """The one person of this name, who has no mandate of this level in the term."""
    people = list(Deputy.objects.filter(congress=term.congress_id, name__matches=name))
    if len(people) != 1:
        raise NoSuchDeputy(name=name)
    if term.mandates.filter(deputy=people[0], level=level).exists():
        raise HasThatMandate(name=name)
    return people[0]


@action(EDIT_DEPUTY)
@stays_aside
def edit_deputy(*, deputy: Deputy, lock_version: int, facts: Mapping[str, str], by: Membership) -> Logged[Deputy]:
    """Change facts of a person. `lock_version` is the one that was shown.

    Raises ChangedMeanwhile when somebody else was faster (nothing is overwritten).
    """
    if unknown := sorted(facts.keys() - set(EDITABLE)):
        raise ValueError(f"not among a deputy's declared details: {', '.join(unknown)}")
    changed = {name: value for name, value in facts.items() if getattr(deputy, name) != value}
    if "name" in changed:
        changed |= {"pinyin": pinyin_of(changed["name"]), "initials": initials_of(changed["name"])}
        changed["strokes"] = stroke_key(changed["name"])
    saved = Deputy.objects.filter(pk=deputy.pk, lock_version=lock_version).update(
        lock_version=F("lock_version") + 1, **changed
    )
    if not saved:
        raise ChangedMeanwhile
    if "name" in changed:
        record_correction(deputy, was=deputy.name, now=changed["name"], by=by)
    mark_namesakes(deputy.congress)
    deputy.refresh_from_db()
    return Logged(deputy, {"fields": ",".join(sorted(changed))})


@action(GRANT_LEAVE)
def grant_leave(*, mandate: Mandate, reason: str, by: Membership, until: date | None = None) -> Logged[Mandate]:
    """A deputy is on leave until a day (or until taken back): deferred when the year's list is proposed.

    An empty reason takes the leave back.
    """
    mandate.leave_reason = reason.strip()
    mandate.leave_until = until if mandate.leave_reason else None
    mandate.save(update_fields=["leave_reason", "leave_until"])
    return Logged(mandate, {"on_leave": bool(mandate.leave_reason)})


@action(MOVE_MANDATE)
def move_mandate(
    *,
    mandate: Mandate,
    group: DeputyGroup | None,
    group_role: GroupRole,
    constituency: Constituency | None,
    by: Membership,
    new_group: str = "",
) -> Logged[Mandate]:
    """Change the mandate's group, constituency or group role. `new_group` names a group to create.

    A round under way keeps the group in which it began.
    """
    if name := "".join(new_group.split()):
        groups = mandate.deputy.congress.groups
        group = groups.filter(name__matches=name).first() or groups.create(name=name, order=groups.count() + 1)
    was = mandate.group_id
    mandate.group, mandate.group_role, mandate.constituency = group, group_role, constituency
    with following_leaders(mandate.deputy.congress_id, by):
        mandate.save(update_fields=["group", "group_role", "constituency"])
    mark_namesakes(mandate.deputy.congress)
    return Logged(mandate, {"was": was, "group": mandate.group_id, "group_role": group_role})


@action(CORRECT_FIRST_DAY)
def correct_first_day(*, mandate: Mandate, started_on: date, by: Membership) -> Logged[Mandate]:
    """Correct the first day of a mandate, in any term. Raises DayInFuture, DayTooEarly, MandateEndsEarlier."""
    former, end = start_of(mandate), end_of(mandate)
    if started_on != mandate.term.started_on:
        check_event_day(started_on, mandate.term.started_on, gettext("That is the first day of the term."))
    if end and end < started_on:
        raise MandateEndsEarlier(name=mandate.deputy.distinct_name, day=date_format(end))
    mandate.started_on = started_on
    with changing_seats(mandate.term.congress_id):
        mandate.save(update_fields=["started_on"])
    return Logged(mandate, {"former": former.isoformat(), "now": started_on.isoformat()})


@action(CORRECT_DAYS_IN_OFFICE)
def correct_days_in_office(
    *, mandate: Mandate, started_on: date, ended_on: date | None, by: Membership, reason: str = ""
) -> Logged[Mandate]:
    """Correct both days of a seat `with_correctable_end`. Without `ended_on` it lasts as long as its term.

    A seat that ended before it began moves to the term of its election.
    Raises DayInFuture, NoTerm, HasThatMandate, SeatBackwards.
    """
    deputy, term = mandate.deputy, mandate.term
    check_event_day(started_on)
    if is_backwards(mandate):
        term = _term_for(deputy.congress, started_on)
        reason = reason or ("" if mandate.end_reason in TERM_ENDED else mandate.end_reason)
    if term.mandates.filter(deputy=deputy, level=mandate.level).exclude(pk=mandate.pk).exists():
        raise HasThatMandate(name=deputy.distinct_name)
    first = max(started_on, term.started_on)
    if ended_on and ended_on < first:
        raise SeatBackwards(name=deputy.distinct_name, first=date_format(first), last=date_format(ended_on))
    ending = _ending(term, ended_on, reason or LEFT_EARLY)
    with changing_seats(deputy.congress_id):
        Mandate.objects.filter(pk=mandate.pk).update(term=term, started_on=first, **ending)
    mandate.refresh_from_db()
    mark_namesakes(deputy.congress)
    return Logged(mandate, {"number": term.number, "now": first.isoformat()})


@action(RESUME_MANDATE)
def resume_mandate(*, mandate: Mandate, by: Membership) -> Logged[Mandate]:
    """Resume a mandate that was ended by mistake. The audit log keeps both events."""
    mandate.ended_on = mandate.term.ended_on
    mandate.end_reason = gettext("The term ended.") if mandate.ended_on else ""
    with changing_seats(mandate.term.congress_id):
        mandate.save(update_fields=["ended_on", "end_reason"])
    restore_roles(mandate, by)
    return Logged(mandate)


@action(END_MANDATE)
def end_mandate(*, mandate: Mandate, ended_on: date, reason: str, by: Membership) -> Logged[Mandate]:
    """A mandate ends before the term does (resignation, death, recall …). Raises SeatBackwards."""
    mandate.ended_on = ended_on
    mandate.end_reason = reason
    with changing_seats(mandate.term.congress_id):
        mandate.save(update_fields=["ended_on", "end_reason"])
    end_lapsed_roles(mandate, by)
    return Logged(mandate)
