"""Who the names that were typed for a meeting are in its year."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _

from documents.names import marked, unmarked
from documents.spelling import Spellings
from evaluation.base.roster.models import Mandate
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import deputies_without_meeting
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.matching import bearers_of, still_to_report
from evaluation.cycle.plan.selection.proposal import eligible
from evaluation.cycle.plan.states import MAY_RETURN, Participation
from evaluation.cycle.result.second_report.queries import owing_second_report
from evaluation.cycle.single.corrections import corrected_names


@dataclass(frozen=True, slots=True)
class Speaker:
    """On the year's list already; else a deputy of the roster, or only a name, who is to be added to it."""

    typed: TypedName
    assessment: Assessment | None = None
    mandate: Mandate | None = None
    error: str = ""


def as_known(people: Sequence[TypedName], known: Iterable[str]) -> tuple[TypedName, ...]:
    """Spell the names as they are known.

    张伟（村会计） is read as a name and a post. Where a known namesake is marked by that post, it is this person.
    """
    spellings = Spellings(known)
    people = [person._replace(name=spellings.of(person.name)) for person in people]
    found = (spellings.find(marked(*person)) if person.post else None for person in people)
    typed = {person.name for person in people}
    return tuple(
        TypedName(name) if name and name not in typed else person for person, name in zip(people, found, strict=True)
    )


def _as_on_roster(typed: TypedName, seated: Iterable[str], listed: set[str], others: Sequence[TypedName]) -> TypedName:
    """Add the roster's mark to a name that only one deputy in office bears."""
    bearers = bearers_of(typed.name, {*seated, *listed})
    is_sure = len(bearers) == 1 and bearers[0] in seated and all(other.name != bearers[0] for other in others)
    return typed._replace(name=bearers[0]) if is_sure else typed


def misspelling_doubts(year: Plan, speakers: Sequence[Speaker]) -> Iterator[str]:
    """Ask about each unknown name that differs by one character from that of a deputy who has still to report."""
    words = _("%(name)s is not %(listed)s of the plan's list. (If the name is misspelt, correct it above.)")
    unknown = [speaker.typed.name for speaker in speakers if not (speaker.assessment or speaker.mandate)]
    named = {speaker.assessment for speaker in speakers}
    for about in still_to_report(year) if unknown else ():
        for name in unknown:
            if about not in named and _is_one_apart(unmarked(name), about.subject.plain_name):
                yield words % {"name": name, "listed": about.subject.name}


def _is_one_apart(name: str, other: str) -> bool:
    """Tell whether one character is changed, added or left out."""
    places, cuts = range(len(name) + 1), ((0, 1), (1, 0), (1, 1))
    return any(name[:at] + name[at + a :] == other[:at] + other[at + b :] for at in places for a, b in cuts)


def speakers_in(year: Plan, names: Sequence[TypedName], meeting: Meeting | None = None) -> list[Speaker]:
    """`meeting`: the one that is being changed. Of namesakes, the only one who has still to report is meant."""
    listed = {about.subject.name: about for about in year.assessments.select_related("mandate__deputy", "group")}
    seated = {mandate.deputy.distinct_name: mandate for mandate in eligible(year)} if year.is_about_deputies else {}
    unplaced = deputies_without_meeting(Meeting(pk=meeting.pk if meeting else 0, plan=year), date.min)
    free = set(unplaced.values_list("pk", flat=True))
    known = as_known(names, [*seated, *listed])
    known = tuple(_as_on_roster(typed, seated, {*listed}, known) for typed in known)
    listed |= corrected_names(meeting, known)
    speakers, named = [], {typed.name for typed in known}
    for typed in known:
        about, error = listed.get(typed.name), ""
        alike = bearers_of(typed.name, {*listed, *seated} - {typed.name})
        waiting = [listed[name] for name in alike if name in listed and listed[name].pk in free]
        if not about and not typed.post and len(waiting) == 1 and waiting[0].subject.name not in named:
            speakers.append(Speaker(TypedName(waiting[0].subject.name), waiting[0]))
            continue
        if about and about.participation in MAY_RETURN:
            speakers.append(Speaker(typed, mandate=about.mandate if not about.name else None))
            continue
        if about and about.pk not in free and owing_second_report([about]):
            error = _("%(name)s has already reported this year. Set up the second report from their result.")
        elif about and (about.participation != Participation.ACTIVE or about.pk not in free):
            error = _("%(name)s has already reported this year, or is on the agenda of another meeting.")
        elif alike and not about:
            error = _("Several deputies are called %(name)s. Enter one of: %(names)s.")
        error = error and error % {"name": typed.name, "names": "、".join(sorted(alike))}
        speakers.append(Speaker(typed, about, None if about else seated.get(typed.name), error))
    return speakers
