"""Which deputies of the roster a bare name may stand for."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date

from django.db.models import QuerySet
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from documents.names import bare_key, unmarked
from documents.spelling import Spellings
from evaluation.base.core.lists.name_order import name_key
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.seats.holding import seated
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.proposal import heard_on
from evaluation.cycle.plan.states import IN_FORCE, Participation, PlanState, SubjectKind


def bare_names(plan: Plan) -> QuerySet[Assessment]:
    """The plan's bare names in its order, tied or not."""
    return plan.assessments.filter(kind=SubjectKind.NAME).select_related("mandate__deputy")


def free_mandates(plan: Plan) -> QuerySet[Mandate]:
    """The seats held on the day of the meeting, without the deputies who are in the plan already."""
    listed = plan.assessments.exclude(mandate=None).values("mandate__deputy")
    return _seats(plan).exclude(deputy__in=listed)


def still_to_report(plan: Plan) -> QuerySet[Assessment]:
    """Those of a running plan who are on no agenda and have no result: a misspelt name may stand for one of them."""
    active = plan.assessments.filter(plan__state=PlanState.RUNNING, participation=Participation.ACTIVE, result=None)
    return active.exclude(pk__in=on_an_agenda(plan)).select_related(
        "mandate__deputy", "mandate__group", "mandate__constituency"
    )


def on_an_agenda(plan: Plan) -> QuerySet[Assessment]:
    return plan.assessments.filter(agenda_items__isnull=False, agenda_items__left_at=None)


def _seats(plan: Plan) -> QuerySet[Mandate]:
    held = Mandate.objects.filter(seated(heard_on(plan)), deputy__congress=plan.congress_id)
    return held.select_related("deputy", "group", "constituency").order_by(name_key("deputy__"), "pk")


def bearers_of(name: str, distinct_names: Iterable[str]) -> list[str]:
    """Return those of the deputies' distinct names that a typed name may mean. It means one only if there is one."""
    return [other for other in distinct_names if name in (other, unmarked(other))]


class Matching:
    """The proposals for one plan."""

    def __init__(self, plan: Plan) -> None:
        self._plan, self.mandates = plan, list(free_mandates(plan))
        self._by_name: dict[str, list[Mandate]] = defaultdict(list)
        for mandate in self.mandates:
            self._by_name[bare_key(mandate.deputy.name)].append(mandate)

    @cached_property
    def in_office(self) -> list[str]:
        """The distinct name for each seat of that day, also of those who are in the plan already."""
        return [mandate.deputy.distinct_name for mandate in _seats(self._plan)]

    @cached_property
    def _spellings(self) -> Spellings:
        return Spellings([*self.in_office, *map(unmarked, self.in_office)])

    @cached_property
    def waiting(self) -> list[Mandate]:
        """The seats of the plan's own deputies who have still to report."""
        return [about.mandate for about in still_to_report(self._plan) if about.mandate]

    @cached_property
    def placed(self) -> set[int]:
        """The IDs of the plan's entries that are on an agenda."""
        return set(on_an_agenda(self._plan).values_list("pk", flat=True))

    def namesakes(self, name: str) -> list[Mandate]:
        """Every seat of a deputy with this name, whatever follows it in brackets."""
        return self._by_name.get(bare_key(name), [])

    def proposed(self, name: str) -> Mandate | None:
        """The free seat of the only deputy in office with this name. Anything less is a question for the office."""
        bearers = bearers_of(self._spellings.of(name), self.in_office)
        return next((seat for seat in self.namesakes(name) if bearers == [seat.deputy.distinct_name]), None)


def why_untied(plan: Plan, meeting_id: int | None = None) -> list[str]:
    """Say why each bare name of the plan, or of one meeting, is linked to no deputy. Nothing without a roster."""
    untied = bare_names(plan).filter(mandate=None)
    names = [about.name for about in (untied.filter(agenda_items__meeting=meeting_id) if meeting_id else untied)]
    if not names or not (matching := Matching(plan)).in_office:
        return []
    known = set(map(bare_key, matching.in_office))
    proposed = {name: matching.proposed(name) for name in names if bare_key(name) in known}
    unclear = _("The roster does not tell which deputy %(name)s is.")
    mandates = [mandate for mandate in proposed.values() if mandate]
    reasons = reporting_elsewhere(plan, mandates)
    elsewhere = set(_elsewhere(plan, mandates).values_list("mandate", flat=True))
    if free := join_words(name for name, mandate in proposed.items() if mandate and mandate.pk not in elsewhere):
        reasons.insert(0, _("On the roster, but not linked yet: %(names)s.") % {"names": free})
    if unknown := join_words(name for name in names if name not in proposed):
        reasons.append(_("Not on the roster for that day: %(names)s. Check the spelling.") % {"names": unknown})
    return reasons + [unclear % {"name": name} for name, mandate in proposed.items() if mandate is None]


def untied_meetings(year: Plan) -> list[tuple[Plan, str]]:
    """The single meetings of the same year with bare names that are linked to nobody, and those names."""
    held = Plan.objects.single_meetings().filter(congress=year.congress_id, year=year.year)
    return names_by_plan(_untied().filter(plan__in=held)) if _seats(year).exists() else []


def untied_results(term: Term) -> QuerySet[Assessment]:
    """The bare names with a result from the term's days that are linked to nobody."""
    heard = Assessment.objects.filter(
        plan__congress=term.congress_id,
        result__isnull=False,
        agenda_items__meeting__starts_at__date__gte=term.started_on,
        agenda_items__meeting__starts_at__date__lte=term.ended_on or date.max,
    )
    return _untied().filter(pk__in=heard.values("pk"))


def _untied() -> QuerySet[Assessment]:
    in_force = Assessment.objects.filter(plan__state__in=IN_FORCE, plan__subjects=SubjectKind.DEPUTY)
    return in_force.filter(kind=SubjectKind.NAME, mandate=None)


def names_by_plan(assessments: QuerySet[Assessment]) -> list[tuple[Plan, str]]:
    """Return each plan of these bare names, with its names in words."""
    names: dict[Plan, list[str]] = defaultdict(list)
    for about in assessments.select_related("plan"):
        names[about.plan].append(about.name)
    return [(plan, join_words(typed)) for plan, typed in names.items()]


def _elsewhere(plan: Plan, mandates: Sequence[Mandate]) -> QuerySet[Assessment]:
    if plan.is_second_report:
        return Assessment.objects.none()
    return Assessment.objects.filter(mandate__in=mandates, reports_in=plan.year).exclude(plan=plan)


def reporting_elsewhere(plan: Plan, mandates: Sequence[Mandate]) -> list[str]:
    """A message for each of these mandates that reports under another plan in the same year."""
    return [
        _("%(name)s is reporting this year under the plan “%(plan)s”.")
        % {"name": about.subject.plain_name, "plan": about.plan.title}
        for about in _elsewhere(plan, mandates).select_related("mandate__deputy", "plan")
    ]
