"""Where a vote falls short of what is asked of it, and what its officers have decided about that."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from documents.statements.shortfalls import Shortfall
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.wording import join_words, labelled
from evaluation.cycle.meeting.models import Decision, Meeting
from evaluation.cycle.meeting.queries import attendance_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.requirements.quorum import fewest_by_law, fewest_by_rule, has_halls, statutory_quorum
from evaluation.cycle.plan.kinds import VoterGroup
from evaluation.cycle.plan.parameters import Rules
from voting.count.outcomes import valid_marks
from voting.count.rules import with_most_votes
from voting.specs import CertifiedTally


@dataclass(frozen=True, slots=True)
class GroupCount:
    """`meeting`: None until it is added. `count`: None until it is signed. `is_whole`: it has every subject.

    `is_left_out`: the officers decided to go on without it. It then has no count, even if one came in later.
    """

    group: VoterGroup
    meeting: Meeting | None
    count: CertifiedTally | None
    is_whole: bool
    is_left_out: bool = False


def decided_at(meeting: Meeting) -> Meeting:
    """The meeting that holds the decisions about this one's vote. A run-off is a vote of its own."""
    return meeting.adds_to if meeting.adds_to and meeting.voter_group else meeting


@once_per_page
def decisions_of(first: Meeting) -> dict[str, Decision]:
    """The latest about each shortfall, by its key."""
    return {decision.key: decision for decision in first.decisions.all()}


def accepted(first: Meeting) -> set[str]:
    """The keys of the shortfalls with which the count goes on."""
    return {key for key, decision in decisions_of(first).items() if not decision.repeats}


def let_decisions_lapse(meeting: Meeting) -> None:
    """When this meeting's count is withdrawn. A decision to go on with it says nothing about the next one."""
    first = decided_at(meeting)
    going_on = first.decisions.filter(repeats=False)
    (going_on if first == meeting else going_on.filter(shortfall__group__in=[meeting.voter_group, ""])).delete()


def group_key(name: str) -> str:
    return Shortfall(kind="group", needed=0, group=name).key


def low_turnout(meeting: Meeting, due: int, present: int, group: str = "") -> Shortfall | None:
    """`meeting`: of this weighted group, or else the first."""
    plan, rules = meeting.plan, rules_at(meeting)
    by_law = fewest_by_law(plan, rules, (meeting.adds_to or meeting).title, due)
    needed = by_law if present < by_law else fewest_by_rule(plan, rules, due, meeting.electorate)
    if present >= needed:
        return None
    return Shortfall(kind="turnout", needed=needed, count=present, due=due, group=group, by_law=present < by_law)


def low_turnout_in_hall(meeting: Meeting) -> Shortfall | None:
    """By those who have checked in. One hall of several has none."""
    rules, people = rules_at(meeting), attendance_of(meeting)
    group = meeting.voter_group or next((each.name for each in rules.voter_groups), "")
    return None if has_halls(rules) else low_turnout(meeting, people.due, people.present, group)


def shortfalls_in(first: Meeting, groups: Sequence[GroupCount], codes: Sequence[str]) -> list[Shortfall]:
    """Decided or not. `codes`: of the subjects."""
    rules = rules_at(first)
    lacking = [*_of_turnout(first, groups, rules), *_of_groups(first, groups, rules), *_of_marks(groups, codes, rules)]
    return [*lacking, *_ties(groups[0].count, codes, rules)]


def can_tie(rules: Rules) -> bool:
    return rules.grading is not None and rules.grading.by_most_votes


def _ties(count: CertifiedTally | None, codes: Sequence[str], rules: Rules) -> Iterator[Shortfall]:
    for subject in count.subjects if count and can_tie(rules) else ():
        votes = dict(zip(rules.scale, subject.outcome.count.lines[0].grades, strict=True))
        if len(tied := with_most_votes(votes)) > 1 and subject.ref in codes:
            yield Shortfall(
                kind="tie", needed=0, count=votes[tied[0]], subject=subject.title, code=subject.ref, tied=tied
            )


def _of_turnout(first: Meeting, groups: Sequence[GroupCount], rules: Rules) -> Iterator[Shortfall]:
    if has_halls(rules):
        if all(part.is_whole or part.is_left_out for part in groups):
            counts = [part.count for part in groups if part.count]
            due, present = sum(count.due for count in counts), sum(count.present for count in counts)
            yield from filter(None, [low_turnout(first, due, present)])
        return
    for part in groups:
        if part.meeting and part.count:
            yield from filter(None, [low_turnout(part.meeting, part.count.due, part.count.present, part.group.name)])
        elif part.meeting and part.meeting.poll_code and not part.is_left_out and attendance_of(part.meeting).present:
            yield from filter(None, [low_turnout_in_hall(part.meeting)])


def _of_groups(first: Meeting, groups: Sequence[GroupCount], rules: Rules) -> Iterator[Shortfall]:
    """Without one of its halls, nobody knows whether a body had its statutory quorum."""
    by_law = has_halls(rules) and statutory_quorum(first.plan, rules, first.title) is not None
    for part in groups[1:]:
        if not part.is_whole:
            name, weighted = part.group.name, bool(part.group.weight)
            yield Shortfall(kind="group", needed=rules.smallest_group, group=name, is_weighted=weighted, by_law=by_law)


def _of_marks(groups: Sequence[GroupCount], codes: Sequence[str], rules: Rules) -> Iterator[Shortfall]:
    """A weighted group must have a score of its own, so some marks must be left after dropping the extremes."""
    for part in groups if rules.ballot.has_score else ():
        weighted = bool(part.group.weight)
        needed = max(rules.smallest_group, 2 * rules.ballot.trim + 1 if weighted else 0)
        for subject in part.count.subjects if part.count and part.is_whole else ():
            marks = valid_marks(subject.outcome.count)
            short = [count for count in marks if count < needed and (count or weighted)]
            if short and subject.ref in codes:
                yield Shortfall(
                    kind="marks",
                    needed=needed,
                    count=min(short),
                    group=part.group.name,
                    is_weighted=weighted,
                    subject=subject.title,
                    code=subject.ref,
                )


def shortfall_words(shortfall: Shortfall) -> str:
    """For pages; papers have `documents.statements.shortfalls`."""
    if shortfall.kind == "tie":
        tie = {"subject": shortfall.subject, "grades": join_words(shortfall.tied)}
        return _("For %(subject)s, these grades share the most votes: %(grades)s.") % tie
    if shortfall.kind == "turnout" and shortfall.by_law:
        text = _("Present: %(count)s of %(due)s. The law requires %(needed)s.")
    elif shortfall.kind == "turnout":
        text = _("Present: %(count)s of %(due)s. The plan requires %(needed)s.")
    elif shortfall.kind == "marks":
        text = _("Valid marks for %(subject)s: %(count)s. A score needs at least %(needed)s.")
    else:
        text = _("No complete signed count has come in.")
    text %= {name: getattr(shortfall, name) for name in ("count", "due", "needed", "subject")}
    return labelled(shortfall.group, text) if shortfall.group else text
