"""What a year's meeting takes over from earlier years, as a proposal. Attendance and votes are never among it."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.db.models import prefetch_related_objects
from django.utils.translation import gettext as _

from documents.forms.merging import proposed
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.roster.seats.holding import not_ended
from evaluation.cycle.meeting.models import DETAIL_NAMES, Meeting
from evaluation.cycle.meeting.recorded import NAMES
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan

_OFFICERS = ("scrutineers", "tellers", "chief")


def propose_again(form: forms.Form, plan: Plan, heard: Sequence[Assessment], *, only_officers: bool = False) -> None:
    """Fill the form's empty fields as they were for these deputies' constituency or group, and say so beside each.

    `only_officers`: the meeting has been set up, so what it leaves empty was meant.
    """
    for name, value in _precedent(plan, heard).items():
        field = form.fields.get(name)
        if field is None or field.widget.is_hidden or (only_officers and name not in _OFFICERS):
            continue
        has_roster = "placeholder" in field.widget.attrs and name == "voters"  # left empty, its voters are invited
        if value and not has_roster and not form.initial.get(name):
            form.initial = {**form.initial, name: proposed(value)}
            field.help_text = " ".join([_("As in an earlier year. Check it."), str(field.help_text)]).strip()


def _precedent(plan: Plan, heard: Sequence[Assessment]) -> dict[str, Any]:
    """Return the details of the latest such meeting; without one, those that all of the last year had in common."""
    if not plan.is_year:
        return {}
    years = Plan.objects.years().filter(congress=plan.congress_id, year__lt=plan.year)
    held = Meeting.objects.filter(plan__in=years, adds_to=None).exclude(state=MeetingState.CANCELLED)
    if not (earlier := list(held.order_by("-starts_at", "-pk"))):
        return {}
    alike = _same_place(earlier, heard) or [meeting for meeting in earlier if meeting.plan_id == earlier[0].plan_id]
    prefetch_related_objects(alike, "tallies")
    first, *others = map(_details, alike)
    details = {name: value for name, value in first.items() if all(other[name] == value for other in others)}
    serving = Mandate.objects.filter(not_ended(), deputy__congress=plan.congress_id)
    former = Deputy.objects.filter(congress=plan.congress_id).exclude(name__in=serving.values("deputy__name"))
    barred = {*former.values_list("name", flat=True), *(about.subject.name for about in heard)}
    for name in details.keys() & {*DETAIL_NAMES, *_OFFICERS}:
        details[name] = NAMES.join(person for person in details[name].split(NAMES) if person not in barred)
    return details


def _same_place(earlier: list[Meeting], heard: Sequence[Assessment]) -> list[Meeting]:
    """Return the latest meeting that heard the same constituencies, else the latest of the same group, or none."""
    areas = {about.mandate.constituency_id for about in heard if about.mandate} - {None}
    groups = {about.group_id for about in heard}
    rows = Assessment.objects.filter(agenda_items__meeting__in=earlier, mandate__constituency__isnull=False)
    areas_at: dict[int, set[int]] = {}
    for meeting_id, area in rows.values_list("agenda_items__meeting", "mandate__constituency") if areas else ():
        areas_at.setdefault(meeting_id, set()).add(area)
    of_areas = [meeting for meeting in earlier if areas_at.get(meeting.pk) == areas]
    of_group = [meeting for meeting in earlier if meeting.group_id and groups == {meeting.group_id}]
    return (of_areas or of_group)[:1]


def _details(meeting: Meeting) -> dict[str, Any]:
    """Return them by the names of the fields in the forms for a meeting and for its tally."""
    standing = [tally for tally in list(meeting.tallies.all())[-1:] if not tally.withdrawn_because]
    expected = meeting.voters_expected or (standing[0].due if standing else 0)
    return {
        **{name: getattr(meeting, name) for name in ("place", "electorate", *DETAIL_NAMES)},
        **{name: getattr(standing[0], name) if standing else "" for name in _OFFICERS},
        **dict.fromkeys(("voters", "due"), expected),
    }
