"""Correct a name, before or after the meeting. What was signed, such as the ballot book, keeps the old spelling."""

from django.db.models import Q
from django.utils import timezone

from documents.names import distinct_names
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.actions import edit_deputy, edit_listed_person
from evaluation.base.roster.models import Deputy, Membership, NameCorrection
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.roster.queries import system_membership
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.table_reader.cells import LONGEST_NAME
from evaluation.cycle.meeting.actions.vote import renew_vote
from evaluation.cycle.meeting.attendees.invitees import LISTS
from evaluation.cycle.meeting.errors import NameInUse, UnknownName
from evaluation.cycle.meeting.models import DETAIL_NAMES, AgendaItem, Attendee, Meeting, MeetingChange
from evaluation.cycle.meeting.proceedings.spelling import names_at
from evaluation.cycle.meeting.queries import agenda_of, slips_printed
from evaluation.cycle.meeting.states import BEFORE, Changed, MeetingState
from evaluation.cycle.meeting.transitions import CORRECT_NAME
from evaluation.cycle.plan.actions.bare_names import rename
from evaluation.cycle.plan.actions.choose_subjects import rename_thing
from evaluation.cycle.plan.actions.tie_names import merge_with_listed, tie_corrected_name
from evaluation.cycle.plan.subjects import named_by_roster


@action(CORRECT_NAME)
@stays_aside
def correct_name(*, meeting: Meeting, was: str, now: str, by: Membership) -> Logged[None]:
    """Correct one of `names_at(meeting)`; for somebody on the roster it is corrected there, which needs the office.

    Raises UnknownName, NameInUse, NotAllowed, WrongDeputies, WrongSubjects, NotMerged.
    """
    names, now = names_at(meeting), now.strip()
    if was not in names:
        raise UnknownName(name=was)
    if not now or now in names:
        raise NameInUse
    person = meeting.attendees.filter(name=was).first()
    agenda = [item.assessment for item in agenda_of(meeting)]
    same = (about for about in agenda if (person.is_subject_of(about) if person else about.subject.name == was))
    reporting = next(same, None)
    on_roster = reporting.subject.roster_entry if reporting else None
    listed = (person.deputy or person.member or person.voter) if person else on_roster
    if reporting and on_roster is None:
        merge_with_listed(reporting, now, by)
        (rename if reporting.subject.is_person else rename_thing)(reporting, now)
    if isinstance(listed, Deputy):
        edit_deputy(deputy=listed, lock_version=listed.lock_version, facts={"name": now}, by=by)
    elif listed is not None:
        edit_listed_person(person=listed, facts={"name": now}, by=by)
    if listed is None or listed.name == now:  # the roster has it right already, or does not have the person
        _rename(meeting, person, was=was, now=now, reports=reporting is not None, by=by)
    if reporting:
        tie_corrected_name(reporting, by)
    return Logged(None)


def follow_correction(correction: NameCorrection) -> None:
    """A name was corrected on the roster: every meeting that names the person follows."""
    same = Q(pk__in=[])
    for name in LISTS:
        same |= Q(**{name: listed}) if (listed := getattr(correction, name)) else Q()
    people = {person.meeting_id: person for person in Attendee.objects.filter(same)}
    items = AgendaItem.objects.filter(assessment__mandate__deputy=correction.deputy_id or 0)
    items = items.filter(named_by_roster("assessment__"))
    reporting = set(items.values_list("meeting", flat=True))
    for meeting in Meeting.objects.filter(pk__in={*people, *reporting}).exclude(state=MeetingState.CANCELLED):
        person, reports = people.get(meeting.pk), meeting.pk in reporting
        if reports or (person and person.plain_name != correction.now):
            _rename(meeting, person, was=correction.was, now=correction.now, reports=reports, by=correction.by)


def _rename(meeting: Meeting, person: Attendee | None, *, was: str, now: str, reports: bool, by: Membership) -> None:
    before = meeting.state in BEFORE
    MeetingChange.objects.create(
        meeting=meeting,
        what=Changed.DEPUTY_NAME if reports else Changed.NAME,
        before=was,
        after=now,
        noted=not before or (reports and slips_printed(meeting)),
        settled_at=None if before else timezone.now(),
        by=by,
    )
    for post in DETAIL_NAMES:
        if getattr(meeting, post) == was:
            setattr(meeting, post, now)
            meeting.save(update_fields=[post])
    if person is not None:
        Attendee.objects.filter(pk=person.pk).update(name=now, pinyin=pinyin_of(now), initials=initials_of(now))
        people = list(meeting.attendees.select_related(*LISTS))
        for other, name in zip(people, distinct_names([other.marks for other in people]), strict=True):
            other.name = name[:LONGEST_NAME]
        Attendee.objects.bulk_update(people, ["name"])
    renew_vote(meeting, by=system_membership(meeting.plan.congress), voters_change=False)
