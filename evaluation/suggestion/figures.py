"""The figures that a congress reports of a year (办理情况): counted from the suggestions, never typed."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial

from django.db.models import Case, Count, Exists, F, Max, OuterRef, Q, When
from django.db.models.expressions import Combinable
from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.cases.models import Promise, Step
from evaluation.cases.states import Outcome
from evaluation.roster.models import Congress
from evaluation.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from evaluation.suggestion.states import Kind, Satisfaction, State, Supervision
from evaluation.suggestion.wording import SYSTEM_WORDS

BETWEEN_SESSIONS = "闭会"  # in the name of the series
# whose departments they are: by a word of their name, else the government's
SYSTEMS = (
    ("court", ("法院",)),
    ("procuratorate", ("检察院",)),
    ("congress", ("人大", "人民代表大会")),
    ("party", ("县委", "市委", "区委", "镇党委", "乡党委", "团委", "妇联", "总工会", "残联")),
)


@dataclass(frozen=True, slots=True)
class Line:
    """One figure, and of how many."""

    words: str
    count: int
    of: int = 0
    leads: bool = False  # stands above the tables, too

    @property
    def share(self) -> str:
        return f"{100 * self.count / self.of:.1f}%" if self.of else ""


@dataclass(frozen=True, slots=True)
class Block:
    title: str
    lines: tuple[Line, ...]


def system_of(department: str) -> str:
    """government, court, procuratorate, congress or party."""
    return next((key for key, words in SYSTEMS if any(word in department for word in words)), "government")


def accepted_in(congress: Congress, year: int, kind: Kind, path: str = "") -> Q:
    """Accepted in the year and not withdrawn. `path` leads there from another table: joined, thousands of rows take a
    third of the time that a list of their ids needs.
    """
    lasting = [state for state in State if state != State.WITHDRAWN]
    facts = {"accepted_on__year": year, "term__in": congress.terms.values("pk"), "kind": kind, "state__in": lasting}
    return Q(**{f"{path}{name}": value for name, value in facts.items()})


def years_of(congress: Congress) -> list[int]:
    """From the last year in which something was accepted back to the first."""
    accepted = Suggestion.objects.filter(term__in=congress.terms.values("pk"), accepted_on__isnull=False)
    days = accepted.values_list("accepted_on", flat=True)
    first, last = days.order_by("accepted_on").first(), days.order_by("-accepted_on").first()
    return list(range(last.year, first.year - 1, -1)) if first and last else []


def _least_content(asked: str, turn: Combinable) -> Max:
    """The worst that was said in the highest `turn`: its last digit is the place among the words."""
    rank = Case(*(When(**{asked: value}, then=number) for number, value in enumerate(Satisfaction.values)))
    return Max(turn * 10 + rank)


class Figures:
    """Of one congress and year. Each block asks the database once or twice, however many suggestions there are."""

    def __init__(self, congress: Congress, year: int) -> None:
        self.motions = Suggestion.objects.filter(accepted_in(congress, year, Kind.MOTION)).count()
        self.found = partial(accepted_in, congress, year, Kind.SUGGESTION)
        of = OuterRef("pk")
        again = Step.objects.filter(case=of, action="suggestion.handle_again")
        found = Suggestion.objects.filter(self.found()).order_by()
        by_field = found.values("field").annotate(  # one reading of the rows gives both
            total=Count("pk"),
            between_sessions=Count("pk", filter=Q(series__contains=BETWEEN_SESSIONS)),
            by_delegation=Count("pk", filter=Q(delegation__isnull=False)),
            jointly=Count("pk", filter=Q(delegation=None) & Exists(Signer.objects.filter(suggestion=of, leads=False))),
            from_motions=Count("pk", filter=Q(was_motion=True)),
            for_several=Count("pk", filter=Exists(Handling.objects.filter(suggestion=of, leads=False))),
            together=Count("pk", filter=Q(state=State.MERGED)),
            published=Count("pk", filter=Q(published_on__isnull=False)),
            chair=Count("pk", filter=Q(supervision=Supervision.CHAIR)),
            committee=Count("pk", filter=Q(supervision=Supervision.COMMITTEE)),
            in_person=Count("pk", filter=Q(met_on__isnull=False)),
            handled_again=Count("pk", filter=Exists(again)),
        )
        self.counts: Counter[str] = Counter()
        self.fields: Counter[str] = Counter()
        for row in by_field:
            self.fields[row.pop("field")] = row["total"]
            self.counts.update(row)
        self.total = self.counts["total"]

    def blocks(self) -> list[Block]:
        """All that have a figure, in the order of the procedure."""
        found = [self._received(), self._fields(), *self._departments(), self._handled(), *self._ratings()]
        return [block for block in (*found, self._promises()) if any(line.count for line in block.lines)]

    def _line(self, words: str, name: str) -> Line:
        return Line(words, self.counts[name], self.total)

    def _received(self) -> Block:
        counts, total = self.counts, self.total
        alone = total - counts["jointly"] - counts["by_delegation"]
        return Block(_("Received"), (
            Line(_("Suggestions"), total, leads=True),
            Line(_("In session"), total - counts["between_sessions"], total),
            self._line(_("Between sessions"), "between_sessions"),
            Line(_("By one deputy"), alone, total),
            self._line(_("Jointly"), "jointly"),
            self._line(_("By a delegation"), "by_delegation"),
            self._line(_("Raised as motions"), "from_motions"),
            Line(_("Motions"), self.motions),
        ))  # fmt: skip

    def _fields(self) -> Block:
        found = sorted(self.fields.items(), key=lambda one: (-one[1], one[0]))
        lines = (Line(name or _("Not specified"), count, self.total) for name, count in found)
        return Block(_("By policy area"), tuple(lines))

    def _departments(self) -> Iterator[Block]:
        """How many departments took part, whose they are, and in which classes they answered."""
        handlings = Handling.objects.filter(self.found("suggestion__")).order_by()
        found = list(handlings.values_list("department__name", "leads").annotate(Count("pk")))
        systems: Counter[str] = Counter()
        for name, leads, count in found:
            systems[system_of(name)] += count if leads else 0
        yield Block(_("Handling units"), (
            Line(_("Handling units"), len({name for name, _leads, _count in found})),
            Line(_("of which lead units"), sum(leads for _name, leads, _count in found)),
            self._line(_("Involving several units"), "for_several"),
            *(Line(str(SYSTEM_WORDS[key]), count, self.total) for key, count in systems.most_common() if count),
        ))  # fmt: skip
        yield from self._classes()

    def _classes(self) -> Iterator[Block]:
        later = Reply.objects.filter(suggestion=OuterRef("suggestion"), turn__gt=OuterRef("turn"))
        last = Reply.objects.filter(self.found("suggestion__"), ~Exists(later)).exclude(class_words="")
        lead = last.filter(suggestion__handlings__leads=True).order_by("letter", "class_words")
        found: dict[str, Counter[str]] = defaultdict(Counter)
        name = F("suggestion__handlings__department__name")
        for letter, words, department, count in lead.values_list("letter", "class_words", name).annotate(Count("pk")):
            found[system_of(department)][f"{letter}　{words}".strip()] += count
        for key, classes in found.items():
            title = _("Replies: %(whose)s") % {"whose": SYSTEM_WORDS[key]}
            yield Block(title, tuple(Line(words, count, classes.total()) for words, count in classes.items()))

    def _handled(self) -> Block:
        earlier = Reply.objects.filter(suggestion=OuterRef("suggestion"), turn__lt=OuterRef("turn"))
        first = Reply.objects.filter(self.found("suggestion__"), ~Exists(earlier))
        in_time = Q(due_on=None) | Q(made_at__date__lte=F("due_on"))
        replies = first.aggregate(all=Count("pk"), in_time=Count("pk", filter=in_time))
        return Block(_("Handled"), (
            self._line(_("Merged with another suggestion"), "together"),
            Line(_("Replied"), replies["all"], self.total - self.counts["together"], leads=True),
            Line(_("Replied on time"), replies["in_time"], replies["all"], leads=True),
            self._line(_("Discussed in person"), "in_person"),
            self._line(_("Reply published"), "published"),
            self._line(_("Handled again"), "handled_again"),
            self._line(_("Key suggestions supervised by chairpersons"), "chair"),
            self._line(_("Key suggestions supervised by committees"), "committee"),
        ))  # fmt: skip

    def _ratings(self) -> Iterator[Block]:
        """How satisfied they were at first and in the end: of each suggestion what the least content say."""
        given = Rating.objects.filter(self.found("signer__suggestion__")).order_by().values("signer__suggestion")
        sides = [(asked, sign) for sign in (-1, 1) for asked in ("process", "result")]  # the first turn, then the last
        worst = {f"{asked}{sign}": _least_content(asked, sign * F("turn")) for asked, sign in sides}
        pairs = given.annotate(**worst).values_list(*worst)
        for title, at in ((_("Satisfied with first reply"), 0), (_("Satisfied with final outcome"), 2)):
            lines = []
            for asked, words in enumerate((_("How it was handled"), _("What was achieved"))):
                counts = Counter(one[at + asked] % 10 for one in pairs)
                lines += [
                    Line(f"{words}：{label}", counts[number], len(pairs))
                    for number, label in enumerate(Satisfaction.labels)
                ]
            yield Block(title, tuple(lines))

    def _promises(self) -> Block:
        late = Q(outcome=Outcome.OPEN, due_on__lt=timezone.localdate())
        promises = Promise.objects.filter(self.found("case__suggestion__")).exclude(outcome=Outcome.REPLACED)
        found = promises.aggregate(
            all=Count("pk"), kept=Count("pk", filter=Q(outcome=Outcome.KEPT)),
            missed=Count("pk", filter=Q(outcome=Outcome.MISSED) | late),
        )  # fmt: skip
        return Block(_("Promises"), (
            Line(_("Promised"), found["all"]),
            Line(_("Kept"), found["kept"], found["all"], leads=True),
            Line(_("Not delivered on time"), found["missed"], found["all"]),
            Line(_("Not due yet"), found["all"] - found["kept"] - found["missed"], found["all"]),
        ))  # fmt: skip
