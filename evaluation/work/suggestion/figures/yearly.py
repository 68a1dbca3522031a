"""Annual handling statistics (办理情况), computed from the suggestions and never entered by hand."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction
from functools import partial

from django.db.models import Case, Count, Exists, F, Max, OuterRef, Q, QuerySet, When
from django.db.models.expressions import Combinable
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext_lazy

from evaluation.base.cases.models import Promise, Step
from evaluation.base.cases.promises import count_promises
from evaluation.base.core.rounding import half_up
from evaluation.base.roster.models import Congress, Department
from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.queries import PLANNED_WITHOUT_DAY
from evaluation.work.suggestion.series import BETWEEN_MARK
from evaluation.work.suggestion.states import Satisfaction, State, SuggestionKind, Supervision
from evaluation.work.suggestion.wording import SYSTEM_WORDS

# A page shows one section; documents include them all.
SECTIONS = {
    "received": pgettext_lazy("section of figures", "Received"),
    "units": pgettext_lazy("section of figures", "Units and replies"),
    "handling": pgettext_lazy("section of figures", "Progress"),
    "satisfaction": pgettext_lazy("section of figures", "Satisfaction"),
    "promises": pgettext_lazy("section of figures", "Promises"),
}
UNSOLVED = (State.CLOSED, State.EXPLAINED)
BETWEEN_SESSIONS = Q(series__contains=BETWEEN_MARK)
# Of steps. A submission has words only where an imported list left raisers unnamed: “柳承安等12人”.
WITH_UNNAMED = Q(action="suggestion.submit") & ~Q(words="")
JOINTLY = Q(delegation=None) & (
    Exists(Signer.objects.filter(suggestion=OuterRef("pk"), leads=False, by_merger=False))
    | Exists(Step.objects.filter(WITH_UNNAMED, case=OuterRef("pk")))
)
# Of replies. The second part lets most rows skip time zone conversion, done in Python on SQLite.
IN_TIME = Q(due_on=None) | Q(made_at__lt=F("due_on")) | Q(made_at__date__lte=F("due_on"))
# Keywords that classify a unit by its name. The default is government.
SYSTEMS = (
    ("court", ("法院",)),
    ("procuratorate", ("检察院",)),
    ("congress", ("人大", "人民代表大会")),
    ("party", ("县委", "市委", "区委", "镇党委", "乡党委", "团委", "妇联", "总工会", "残联")),
)


@dataclass(frozen=True, slots=True)
class Line:
    """A count, with an optional denominator."""

    words: str
    count: int
    of: int = 0
    leads: bool = False  # also shown as a headline figure

    @property
    def share(self) -> str:
        return f"{half_up(Fraction(100 * self.count, self.of), 1)}%" if self.of else ""


@dataclass(frozen=True, slots=True)
class Block:
    title: str
    lines: tuple[Line, ...]


def system_of(department: str) -> str:
    """Classify a unit as government, court, procuratorate, congress or party."""
    return next((key for key, words in SYSTEMS if any(word in department for word in words)), "government")


def accepted_in(congress: Congress, year: int, kind: SuggestionKind, path: str = "") -> Q:
    """Filter for suggestions accepted in the year and not withdrawn. `path` is the lookup prefix from another model:
    for thousands of rows, a join takes a third of the time of an ID list.
    """
    facts = {"accepted_on__year": year, "term__in": congress.terms.values("pk"), "kind": kind}
    return Q(**{f"{path}{name}": value for name, value in facts.items()}) & ~Q(**{f"{path}state": State.WITHDRAWN})


def years_of(congress: Congress) -> list[int]:
    """The years from the latest acceptance back to the earliest."""
    accepted = Suggestion.objects.filter(term__in=congress.terms.values("pk"), accepted_on__isnull=False)
    days = accepted.values_list("accepted_on", flat=True)
    first, last = days.order_by("accepted_on").first(), days.order_by("-accepted_on").first()
    return list(range(last.year, first.year - 1, -1)) if first and last else []


def _least_content(asked: str, turn: Combinable) -> Max:
    """Aggregate the worst rating in the highest `turn`. The last digit is its place in `Satisfaction`, or 0."""
    rank = Case(
        *(When(**{asked: value}, then=number) for number, value in enumerate(Satisfaction.values, 1)), default=0
    )
    return Max(turn * 10 + rank)


class Figures:
    """Statistics for one congress and year. The number of queries does not depend on the number of suggestions."""

    def __init__(self, congress: Congress, year: int) -> None:
        self.congress, self.year = congress, year
        self.accepted = partial(accepted_in, congress, year)
        self.in_scope = partial(self.accepted, SuggestionKind.SUGGESTION)
        self.suggestions = Suggestion.objects.filter(self.in_scope()).order_by()

    @cached_property
    def total(self) -> int:
        return self.suggestions.count()

    @cached_property
    def lacks_outcomes(self) -> bool:
        """Whether there are replies, and nothing on record says which of them solved anything."""
        replies = Reply.objects.filter(self.in_scope("suggestion__"))
        telling = ~Q(class_words="") | Q(is_done=True) | Q(suggestion__state=State.SOLVED)
        return not replies.filter(telling).exists() and replies.exists()

    def blocks(self, *sections: str) -> list[Block]:
        """The non-empty blocks of the given `SECTIONS`, or of all sections in workflow order."""
        counting = {
            "received": self._received,
            "units": self._departments,
            "handling": self._handled,
            "satisfaction": self._ratings,
            "promises": self._promises,
        }
        found = (block for name in sections or SECTIONS for block in counting[name]())
        return [block for block in found if any(line.count for line in block.lines)]

    def _count(self, **conditions: Q | Exists) -> dict[str, int]:
        counted = {name: Count("pk", filter=holds) for name, holds in conditions.items()}
        counts = self.suggestions.aggregate(total=Count("pk"), **counted)
        self.total = counts["total"]
        return counts

    def _received(self) -> Iterator[Block]:
        counts = self._count(
            between_sessions=BETWEEN_SESSIONS,
            by_delegation=Q(delegation__isnull=False),
            jointly=JOINTLY,
            from_motions=Q(was_motion=True),
        )
        total = self.total
        alone = total - counts["jointly"] - counts["by_delegation"]
        yield Block(
            _("Received"),
            (
                Line(_("Suggestions"), total),
                Line(_("In session"), total - counts["between_sessions"], total),
                Line(_("Between sessions"), counts["between_sessions"], self.total),
                Line(_("By one deputy"), alone, total),
                Line(_("Jointly"), counts["jointly"], self.total),
                Line(_("By a delegation"), counts["by_delegation"], self.total),
                Line(_("Raised as motions"), counts["from_motions"], self.total),
                Line(_("Motions"), Suggestion.objects.filter(self.accepted(SuggestionKind.MOTION)).count()),
            ),
        )
        found = sorted(self.suggestions.values_list("field").annotate(Count("pk")), key=lambda one: (-one[1], one[0]))
        lines = (Line(name or _("Not specified"), count, self.total) for name, count in found)
        if any(name for name, _count in found):
            yield Block(_("By policy area"), tuple(lines))

    def _departments(self) -> Iterator[Block]:
        """Counts of handling units, by type of body and by reply category."""
        handlings = Handling.objects.filter(self.in_scope("suggestion__")).order_by()
        names = dict(Department.objects.filter(congress=self.congress).values_list("pk", "name"))
        counted = handlings.values_list("department", "leads").annotate(Count("pk"))
        found = [(names[department], leads, count) for department, leads, count in counted]
        several = handlings.filter(leads=False).values("suggestion").distinct()
        for_several = 0 if all(leads for _name, leads, _count in found) else several.count()
        systems: Counter[str] = Counter()
        for name, leads, count in found:
            systems[system_of(name)] += count if leads else 0
        if set(+systems) == {"government"}:  # only what is assumed of any name
            systems.clear()
        yield Block(
            _("Handling units"),
            (
                Line(_("Handling units"), len({name for name, _leads, _count in found})),
                Line(_("of which lead units"), sum(leads for _name, leads, _count in found)),
                Line(_("Involving several units"), for_several, self.total),
                *(Line(str(SYSTEM_WORDS[key]), count, self.total) for key, count in systems.most_common() if count),
            ),
        )
        yield from self._classes(names, by_system=bool(systems))

    def _classes(self, names: dict[int, str], *, by_system: bool) -> Iterator[Block]:
        later = Reply.objects.filter(suggestion=OuterRef("suggestion"), turn__gt=OuterRef("turn"))
        last = Reply.objects.filter(self.in_scope("suggestion__"), ~Exists(later)).exclude(class_words="")
        lead = last.filter(suggestion__handlings__leads=True).order_by("letter", "class_words")
        found: dict[str, Counter[str]] = defaultdict(Counter)
        counted = lead.values_list("letter", "class_words", "suggestion__handlings__department").annotate(Count("pk"))
        for letter, words, department, count in counted:
            found[system_of(names[department])][f"{letter}　{words}".strip()] += count
        for key, classes in found.items():
            title = _("Replies: %(whose)s") % {"whose": SYSTEM_WORDS[key]} if by_system else _("Replies by category")
            yield Block(title, tuple(Line(words, count, classes.total()) for words, count in classes.items()))

    @property
    def first_replies(self) -> QuerySet[Reply]:
        earlier = Reply.objects.filter(suggestion=OuterRef("suggestion"), turn__lt=OuterRef("turn"))
        return Reply.objects.filter(self.in_scope("suggestion__"), ~Exists(earlier)).order_by()

    def _handled(self) -> Iterator[Block]:
        again = Step.objects.filter(case=OuterRef("pk"), action="suggestion.handle_again")
        counts = self._count(
            together=Q(state=State.MERGED),
            in_person=Q(met_on__isnull=False),
            published=Q(published_on__isnull=False),
            chair=Q(supervision=Supervision.CHAIR),
            committee=Q(supervision=Supervision.COMMITTEE),
            handled_again=Exists(again),
            solved=Q(state=State.SOLVED),
            closed=Q(state__in=UNSOLVED),
            planned=PLANNED_WITHOUT_DAY,
        )
        replies = self.first_replies.aggregate(all=Count("pk"), in_time=Count("pk", filter=IN_TIME))
        planned = Line(
            _("Being solved or planned, with no deadline recorded"), counts["planned"], self.total - counts["together"]
        )
        unsolved = counts["closed"] - planned.count
        ends = [
            Line(str(State.SOLVED.label), counts["solved"], self.total - counts["together"]),
            *([planned] if planned.count else []),
            Line(_("Completed, not recorded as solved"), unsolved, self.total - counts["together"]),
        ]
        if not counts["solved"] and self.lacks_outcomes:
            ends = [Line(str(State.CLOSED.label), unsolved, self.total - counts["together"])]
        yield Block(
            _("Handled"),
            (
                Line(_("Merged with another suggestion"), counts["together"], self.total),
                Line(_("Replied"), replies["all"], self.total - counts["together"], leads=True),
                Line(_("Replied on time"), replies["in_time"], replies["all"], leads=True),
                *ends,
                Line(_("Discussed in person"), counts["in_person"], self.total),
                Line(_("Reply published"), counts["published"], self.total),
                Line(_("Handled again"), counts["handled_again"], self.total),
                Line(_("Key suggestions supervised by chairpersons"), counts["chair"], self.total),
                Line(_("Key suggestions supervised by committees"), counts["committee"], self.total),
            ),
        )

    @property
    def ratings(self) -> QuerySet[Rating]:
        return Rating.objects.filter(self.in_scope("signer__suggestion__")).order_by()

    def final_ratings(self) -> dict[int, str]:
        """Suggestion → the worst rating of what was achieved in its last rated turn."""
        worst = self.ratings.values_list("signer__suggestion").annotate(worst=_least_content("result", F("turn")))
        return {suggestion: Satisfaction.values[rank % 10 - 1] for suggestion, rank in worst if rank % 10}

    def _ratings(self) -> Iterator[Block]:
        """Satisfaction with the first reply and the final outcome, using each suggestion's worst rating."""
        given = self.ratings.values("signer__suggestion")
        sides = [(asked, sign) for sign in (-1, 1) for asked in ("process", "result")]  # the first turn, then the last
        worst = {f"{asked}{sign}": _least_content(asked, sign * F("turn")) for asked, sign in sides}
        rated = Counter(given.annotate(**worst).values_list(*worst))
        for title, at in ((_("Satisfied with first reply"), 0), (_("Satisfied with final outcome"), 2)):
            lines = []
            for asked, words in enumerate((_("How it was handled"), _("What was achieved"))):
                counts = sum((Counter({one[at + asked] % 10: times}) for one, times in rated.items()), Counter[int]())
                known = counts.total() - counts[0]
                lines += [
                    Line(f"{words}：{label}", counts[number], known)
                    for number, label in enumerate(Satisfaction.labels, 1)
                    if known
                ]
            yield Block(title, tuple(lines))

    @property
    def promises(self) -> QuerySet[Promise]:
        """Withdrawing a suggestion does not unmake what was promised in it."""
        terms = self.congress.terms.values("pk")
        return Promise.objects.filter(case__suggestion__accepted_on__year=self.year, case__suggestion__term__in=terms)

    def _promises(self) -> Iterator[Block]:
        counts = count_promises(self.promises)
        yield Block(
            _("Promises"),
            (
                Line(_("Promised"), counts.total),
                Line(_("Kept on time"), counts.kept, counts.total, leads=True),
                Line(_("Not delivered on time"), counts.missed, counts.total, leads=True),
                Line(_("of which kept late"), counts.kept_late, counts.total),
                Line(_("Not due yet"), counts.not_due, counts.total),
                Line(_("Replaced or ended before it was due"), counts.dropped),
            ),
        )
