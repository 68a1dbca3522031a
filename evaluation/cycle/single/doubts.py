"""What the office is asked to confirm before a meeting is saved."""

from collections import defaultdict
from collections.abc import Iterator

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext

from documents.names import unmarked
from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.plan.forms.people import with_post
from evaluation.cycle.plan.parties import is_session, names_committee
from evaluation.cycle.single.outline import Outline

BY_ITS_NAME = "usual"  # of `held_by`
DAYS_AHEAD = 366


def new_doubts(outline: Outline, before: Outline | None, *, printed: bool, is_planned: bool = False) -> list[str]:
    """Those that were not confirmed when the meeting was last saved. `is_planned`: its plan has meetings that day."""
    known = set(_doubts(before)) if before else set()
    known.update(_doubts_about_day(outline) if is_planned else ())
    doubts = [doubt for doubt in _doubts(outline) if doubt not in known]
    if printed and before and not outline.has_vote_of(before):
        doubts.append(gettext("The printed slips stop working. I will destroy them and print new ones."))
    return doubts


def _doubts_about_day(outline: Outline) -> Iterator[str]:
    day = outline.starts_at.date()
    ahead = (day - timezone.localdate()).days
    if ahead < 0:
        yield gettext("The meeting has already been held, on %s.") % date_format(day)
    elif ahead > DAYS_AHEAD:
        yield gettext("The meeting is more than a year away, on %s.") % date_format(day)


def _doubts(outline: Outline) -> Iterator[str]:
    yield from _doubts_about_day(outline)
    voters = {person.name for person in outline.voters}
    for name in (person.name for person in outline.reporting if person.name in voters):
        yield gettext("%s both reports and votes. (For two people, add a village or unit in brackets.)") % name
    apart = gettext("%(name)s and the voter %(voter)s are two people. (For one person, write the name the same way.)")
    for name in (person.name for person in outline.reporting if person.name not in voters):
        for voter in sorted(voter for voter in voters if name == unmarked(voter) or voter == unmarked(name)):
            yield apart % {"name": name, "voter": voter}
    for people in (outline.reporting, outline.voters):
        by_post: dict[str, list[str]] = defaultdict(list)
        for person in people:
            if person.name == with_post(person):
                by_post[unmarked(person.name)].append(person.name)
        for names in (names for names in by_post.values() if len(names) > 1):
            yield gettext("%s are different people. (For one person, keep only one line.)") % join_words(names)


def is_session_by_name(outline: Outline, before: Outline | None) -> bool:
    """Whether nothing but its name would make it one, and did not when it was last saved."""
    if outline.held_by != BY_ITS_NAME or (before and is_session_by_name(before, None)):
        return False
    return is_session(outline.title, held_by=BY_ITS_NAME, evaluators=outline.evaluators, is_weighted=False)


def session_doubts(outline: Outline, before: Outline | None) -> Iterator[str]:
    if _is_no_session_by_name(outline) and not (before and _is_no_session_by_name(before)):
        yield gettext(
            "By its name this is no session of the congress, so the law's quorum and majority do not apply. "
            "(If it is one, say so under “Who holds the meeting”.)"
        )


def holder_doubts(outline: Outline, before: Outline | None, level: str, *, are_stated: bool) -> list[str]:
    """Where the holder is not the body that votes, or nothing says who it is. `are_stated`: the voters are."""
    known = _holder_doubt(before, level, are_stated=False) if before else ""
    doubt = _holder_doubt(outline, level, are_stated=are_stated)
    return [doubt] if doubt and doubt != known else []


def _holder_doubt(outline: Outline, level: str, *, are_stated: bool) -> str:
    if any(group.weight for group in outline.ballot.groups):
        return ""
    if outline.held_by == "session" and outline.evaluators != "deputies":
        return gettext("This is a session, but it is not its deputies who vote. (Otherwise change “Who evaluates”.)")
    if level == Level.TOWN or not is_decision(outline.subjects, outline.ballot.spec):
        return ""
    is_open = outline.held_by == BY_ITS_NAME
    of_committee = outline.held_by == "organiser" or (is_open and names_committee(outline.title))
    if of_committee and outline.evaluators == "deputies":
        return gettext(
            "The standing committee holds the meeting, but the deputies vote, not its members. "
            "(Otherwise change “Who evaluates”.)"
        )
    if is_open and not (of_committee or are_stated) and outline.evaluators == "committee":
        return gettext(
            "The standing committee holds the meeting, and its members vote. "
            "(If it is a session of the congress, say so under “Who holds the meeting”.)"
        )
    return ""


def _is_no_session_by_name(outline: Outline) -> bool:
    """Of a 票决 by all deputies of which nobody has said who holds it."""
    is_open = (outline.held_by, outline.evaluators) == (BY_ITS_NAME, "deputies")
    named = is_session(outline.title, held_by=outline.held_by, evaluators=outline.evaluators, is_weighted=False)
    return is_open and is_decision(outline.subjects, outline.ballot.spec) and not named


def organisers_namesakes(congress_id: int, outline: Outline, before: Outline | None) -> Iterator[str]:
    """What must be confirmed of each new name that differs from an organiser's by a bracket alone.

    A bracket marks a name as a namesake's: an organiser who bears it then does not stand aside.
    """
    known = {person.name for person in before.reporting} if before else set()
    names = {person.name for person in outline.reporting} - known
    organisers = in_force().filter(congress=congress_id, role=Role.ORGANISER).values_list("user__name", flat=True)
    for organiser in dict.fromkeys(organisers):
        for name in sorted(names - {organiser}):
            if unmarked(name) == unmarked(organiser):
                words = gettext(
                    "%(name)s and the organiser %(organiser)s are two people. "
                    "(If they are one, enter “%(organiser)s”: an organiser who is evaluated stands aside.)"
                )
                yield words % {"name": name, "organiser": organiser}
