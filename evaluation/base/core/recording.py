"""Lets the office record an action on somebody's behalf (代录), with the day on which it really happened.

The “owner” is whoever did the action, on paper or by telephone. The “recorder” enters it. A transition says who may
record it (`recorded=`), and the recorder runs the ordinary action with a membership that carries an `Entry`:

    raise_objection(result=result, text=text, by=recording(clerk, on=day, scans=scans))

Inside an action, `happened_at(by)` is the time to store, and `recording_of(by)` is the `Recording` to refer to.
"""

from copy import copy
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from functools import partial
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Model, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext, gettext_noop

from evaluation.base.core.errors import DayInFuture, DayTooEarly, NotTheOwner
from evaluation.base.core.models import Recording, Scan
from evaluation.base.core.notices import announce
from evaluation.base.core.per_save import once_per_save

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from documents.errors import Refusal
    from evaluation.base.core.forms.scans import ScannedFile
    from evaluation.base.roster.models import Department, Deputy, Membership

FIRST_DAY = date(2000, 1, 1)  # an earlier date is taken for a typing error
RECORDED = gettext_noop("%(name)s recorded something for you that happened on %(day)s. Check that it is right.")


@dataclass(frozen=True, slots=True)
class Owner:
    """Whoever performed a recorded action: a deputy, an account, a department, or somebody known only by name."""

    name: str
    deputy_id: int | None = None
    member_id: int | None = None
    department_id: int | None = None

    @classmethod
    def of_deputy(cls, deputy: Deputy) -> Owner:
        return cls(deputy.distinct_name, deputy_id=deputy.pk)

    @classmethod
    def of_member(cls, member: Membership) -> Owner:
        return cls(str(member.user), member_id=member.pk)

    @classmethod
    def of_department(cls, department: Department) -> Owner:
        return cls(department.name, department_id=department.pk)


THE_OFFICE = Owner("")  # stands for the recorder's own office in a list of possible owners


@dataclass(frozen=True, slots=True)
class Recordable:
    """The rules for recording a transition on somebody's behalf.

    - `by` selects the rows that a membership may record it for. It must exclude rows about the recorder.
    - `owners` returns who may have done it to a row, the likeliest first. It is empty for the office's own work.
    - `readers` returns the rows whose recordings and scans a membership may read, even if it is neither owner nor
        recorder.
    - `about` returns whom the row concerns, if that is not the owner.
    - `deputies` returns further owners, where any of many deputies may have done it. It must exclude the recorder.
    - `private` limits the note and scans to `readers`, even if that excludes the owner or the recorder.
    """

    by: Callable[[Membership], Q]
    owners: Callable[[Any], Sequence[Owner]]
    readers: Callable[[Membership], QuerySet[Any]] | None = None
    about: Callable[[Any], str] = lambda _row: ""
    deputies: Callable[[Any, Membership], Sequence[Owner]] = lambda _row, _by: ()
    private: bool = False

    def owners_for(self, row: Model, by: Membership) -> list[Owner]:
        """Return every owner for whom `by` may record the action on this row."""
        return [*self.owners(row), *self.deputies(row, by)]


@dataclass(frozen=True, slots=True)
class Entry:
    """The details that the recorder enters about an action: its day, a note, scans and the owner."""

    day: date
    note: str = ""
    scans: Sequence[ScannedFile] = ()
    owner: Owner | None = None
    is_running: bool = False  # true once the action has begun; actions that it calls share its recording
    row: Recording | None = None


RECORDABLE: dict[str, Recordable] = {}  # by the name of the transition


def recording(
    by: Membership, *, on: date, note: str = "", scans: Sequence[ScannedFile] = (), owner: Owner | None = None
) -> Membership:
    """Return a copy of `by` that records an action which happened `on` that day. Pass `owner` if there are several."""
    return _with_entry(by, Entry(on, note.strip(), scans, owner))


def as_recorder(by: Membership) -> Membership:
    """Return a copy of `by` with which to ask what it may record, on whatever day."""
    return recording(by, on=timezone.localdate())


def continuing(by: Membership, saved: Recording) -> Membership:
    """Return a copy of `by` for a further action that shares the `saved` recording and sends no new notice."""
    owner = Owner(saved.owner_name, saved.deputy_id, saved.member_id, saved.department_id)
    return _with_entry(by, Entry(saved.happened_on, owner=owner, is_running=True, row=saved))


def in_person(by: Membership) -> Membership:
    """Return a copy of `by` without its entry, for an action that the recorder performs now and in person."""
    return _with_entry(by, None)


def _with_entry(by: Membership, entry: Entry | None) -> Membership:
    recorder = copy(by)
    vars(recorder)["entry"] = entry
    return recorder


def entry_of(by: Membership) -> Entry | None:
    return getattr(by, "entry", None)


def recording_of(by: Membership) -> Recording | None:
    """Return the `Recording` of the running action, or None. Rows that the action writes can refer to it."""
    entry = entry_of(by)
    return entry.row if entry and entry.row and entry.row.pk else None


def owner_of(by: Membership) -> Owner | None:
    """Return the owner for whom the running action is recorded, or None."""
    entry = entry_of(by)
    return entry.owner if entry else None


def acting_deputy_id(by: Membership) -> int | None:
    """Return the ID of the deputy who did the action, recorded or not. Actions use this instead of `by.deputy_id`."""
    return (owner_of(by) or THE_OFFICE).deputy_id if entry_of(by) else by.deputy_id


def acting_department_id(by: Membership) -> int | None:
    """Return the ID of the department that did the action. Actions use this instead of `by.department_id`."""
    return (owner_of(by) or THE_OFFICE).department_id if entry_of(by) else by.department_id


def backdate(row: Model, by: Membership, field: str = "made_at") -> None:
    """If the action is being recorded, set a new row's `auto_now_add` field to the time when the action happened."""
    if entry_of(by):
        setattr(row, field, happened_at(by))
        row.save(update_fields=[field])


def discard_recording(by: Membership) -> None:
    """Delete the running action's recording. Call this if the work was already done, as after a double click."""
    if saved := recording_of(by):
        saved.delete()


def happened_on(by: Membership) -> date:
    entry = entry_of(by)
    return entry.day if entry else timezone.localdate()


def happened_at(by: Membership) -> datetime:
    """Return when the action happened: now, or noon if it is recorded for an earlier day.

    Noon is only a placeholder, so pages should show a recorded action's date without the time.
    """
    day = happened_on(by)
    return timezone.now() if day == timezone.localdate() else timezone.make_aware(datetime.combine(day, time(12)))


def check_event_day(
    day: date, first: date | datetime | None = None, what: object = "", *, ahead: type[Refusal] = DayInFuture
) -> None:
    """Check that the day of a past event is neither after today nor before `first`.

    Raise `ahead` for a future day and DayTooEarly for an early one. `what` is a sentence for the error message that
    says what happened at `first`.
    """
    if day > timezone.localdate():
        raise ahead(day=date_format(day))
    earliest = timezone.localdate(first) if isinstance(first, datetime) else first
    if earliest and day < earliest:
        raise DayTooEarly(day=date_format(day), first=date_format(earliest), event=what)
    if day < FIRST_DAY:
        raise DayTooEarly(day=date_format(day), first=date_format(FIRST_DAY), event="")


def event_day_error(day: date | None) -> str:
    """Return the error of `check_event_day` as a message for a form field or a spreadsheet row, or "" if none."""
    try:
        if day:
            check_event_day(day)
    except DayInFuture:
        return gettext("This day has not come yet. Enter the day on which it happened.")
    except DayTooEarly:
        return gettext("This day is too long ago. Check the year.")
    return ""


def check_not_before(by: Membership, earliest: date | datetime | None, what: object) -> None:
    """Raise DayTooEarly if the recorded day is before `earliest`. The sentence `what` says what happened then."""
    if entry_of(by):
        check_event_day(happened_on(by), earliest, what)


def recordings_of(*targets: Model | QuerySet[Any]) -> QuerySet[Recording]:
    """Return the recordings of these rows or querysets in the order of entry, without withdrawn ones."""
    wanted = Q(pk__in=[])
    for target in targets:
        if isinstance(target, Model):
            wanted |= Q(target_type=_type_of(type(target)), target_id=target.pk)
        else:
            wanted |= about_rows(target)
    return Recording.objects.filter(wanted, withdrawn_at=None).select_related("entered_by__user", "deputy")


def withdraw_recordings(mistaken: QuerySet[Recording]) -> None:
    """Mark the recordings as withdrawn and delete their scans. The owner and the office can still see them."""
    for scan in Scan.objects.filter(recording__in=mistaken):
        delete_scan(scan)
    Recording.objects.filter(pk__in=mistaken.values("pk")).update(withdrawn_at=timezone.now())


def save_scans(saved: Recording, scans: Sequence[ScannedFile]) -> None:
    for scan in scans:
        ending = scan.name.rpartition(".")[2]
        Scan(recording=saved, name=scan.name).file.save(f"{saved.code}.{ending}", ContentFile(scan.data))


def delete_scan(scan: Scan) -> None:
    transaction.on_commit(partial(scan.file.storage.delete, scan.file.name or ""))
    scan.delete()


def about_rows(rows: QuerySet[Any]) -> Q:
    """Return a Q that selects the recordings of these rows."""
    return Q(target_type=_type_of(rows.model), target_id__in=rows.order_by().values("pk"))


def _type_of(model: type[Model]) -> str:
    return model._meta.label_lower  # noqa: SLF001 - Django documents it


def begin(name: str, recordable: Recordable, row: Model, by: Membership, entry: Entry) -> Membership:
    """Check the entry, save its `Recording`, and return the membership to run the action with. `@action` calls this."""
    today = timezone.localdate()
    check_event_day(entry.day)
    owners = recordable.owners_for(row, by)
    if entry.owner and entry.owner not in (owners or [THE_OFFICE]):
        raise NotTheOwner(name=entry.owner.name)
    owner = entry.owner or next(iter(owners), None)
    if owner == THE_OFFICE or (owner and owner.member_id and by.user_id in _users_of(owner)):
        owner = None  # the recorder's own work, perhaps in another role
    if owner is None and entry.day == today and not entry.scans and not entry.note:
        return _with_entry(by, replace(entry, is_running=True))  # the audit log is enough; no `Recording` is needed
    whose = owner or THE_OFFICE
    saved = Recording.objects.create(
        congress_id=by.congress_id,
        action=name,
        target_type=_type_of(type(row)),
        target_id=row.pk,
        about=recordable.about(row)[:120],
        happened_on=entry.day,
        entered_by=in_person(by),
        note=entry.note,
        owner_name=whose.name[:120],
        deputy_id=whose.deputy_id,
        member_id=whose.member_id,
        department_id=whose.department_id,
    )
    return _with_entry(by, replace(entry, owner=owner, is_running=True, row=saved))


def finish(by: Membership, made: Model | None) -> None:
    """Store the scans and notify the owner. `@action` calls this after the action has succeeded.

    If the action created a row, `made` is that row, and the recording is attached to it.
    """
    entry, saved = entry_of(by), recording_of(by)
    if entry is None or saved is None:
        return
    if made is not None:
        saved.target_type, saved.target_id = _type_of(type(made)), made.pk
        saved.save(update_fields=["target_type", "target_id"])
    save_scans(saved, entry.scans)
    if entry.owner:
        announce(  # Notify on the site only: telephoning the owner about each entry would take longer than entering it.
            congress_id=saved.congress_id,
            to=_users_of(entry.owner),
            key=f"recorded:{saved.code}",
            text=RECORDED,
            facts={"name": str(by.user), "day": saved.happened_on},
            link=reverse("recording", args=[saved.code]),
            outward=False,
        )


def logged_with(by: Membership) -> dict[str, str]:
    """Return the facts about the recording to add to the audit log; empty if the action is not being recorded."""
    saved = recording_of(by)
    if saved is None:
        return {}
    day = {"recording": saved.code, "happened_on": saved.happened_on.isoformat()}
    return day | ({"recorded_for": saved.owner_name} if saved.owner_name else {})


@once_per_save
def _users_of(owner: Owner) -> set[int]:
    whose = Q(pk=owner.member_id or 0) | Q(deputy=owner.deputy_id or 0) | Q(department=owner.department_id or 0)
    accounts = apps.get_model("roster.Membership").objects.filter(whose, ended_at=None)
    return set(accounts.values_list("user", flat=True))
