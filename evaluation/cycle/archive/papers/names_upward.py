"""Private results go upward by name only for the receiving congress's own deputies, and only by the office's choice."""

from django.db.models import Q, QuerySet

from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import level_word
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.models import TypedSection, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import is_within_the_office
from evaluation.cycle.plan.queries import counting_in
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results

_ABOVE: dict[str, tuple[str, ...]] = {
    Level.TOWN: (Level.COUNTY, Level.DISTRICT),
    Level.COUNTY: (Level.CITY,),
    Level.DISTRICT: (Level.CITY,),
    Level.CITY: (Level.PROVINCE,),
}
# The choice is something that the office says about its report, so it is kept and destroyed like a typed section.
NAMES_CHOSEN = {"key": "upward-names", "kind": "presidium_report", "section": "with_names"}


def levels_above(congress: Congress) -> tuple[str, ...]:
    """The level of the congress to which this one reports; two where its settings do not tell which."""
    return (congress.parent.level,) if congress.parent else _ABOVE.get(congress.level, ())


def _results_of_addressee(plan: Plan, addressee: str) -> QuerySet[Result]:
    """The year's results about the deputies of the higher congress whose body this is."""
    congress, name = plan.congress, addressee.replace("人民代表大会", "人大")
    if addressee and addressee == congress.higher_body:
        levels = list(levels_above(congress))
    else:
        levels = [level for level in Level.values if f"{level_word(level, congress)}人大" in name]
    higher = [level for level in levels if level not in {congress.level, Level.TOWN}]
    return Result.objects.filter(assessment__plan__in=counting_in(plan), assessment__mandate__level__in=higher)


def has_chosen_names(plan: Plan) -> bool:
    return TypedSection.objects.filter(plan=plan, **NAMES_CHOSEN).exists()


def named_by_choice(plan: Plan, addressee: str) -> Q:
    """Over results: those that the report to this body names although they are private."""
    return Q(pk__in=_results_of_addressee(plan, addressee) if has_chosen_names(plan) else [])


def nameable(plan: Plan) -> int:
    """How many private results the office may choose to name in its report."""
    sent = UpwardReport.objects.filter(plan=plan).values_list("addressee", flat=True).first()
    addressee = sent or addressee_of(plan)
    if is_within_the_office(addressee, plan.congress):
        return 0
    results = _results_of_addressee(plan, addressee)
    return results.exclude(pk__in=results.filter(public_results())).count()
