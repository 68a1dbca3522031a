"""A deputy's name for the public. The roster's own mark of a namesake may be an employer or a month of birth."""

from django.db.models import Case, CharField, Exists, F, Func, OuterRef, Q, Subquery, Value, When
from django.db.models.functions import Cast, Concat

from evaluation.base.roster.models import Mandate


def public_name(path: str = "") -> Case:
    """For `annotate`: 王建国（第3选区）. Where namesakes share the constituency, the group; else a number.

    `path` leads to the mandate, with its "__". Only deputies of the same term are namesakes.
    """
    name, deputy = f"{path}deputy__name", OuterRef(f"{path}deputy")
    others = Mandate.objects.filter(term=OuterRef(f"{path}term"), deputy__name=OuterRef(name)).exclude(deputy=deputy)
    places = [
        When(
            Q((f"{path}{place}__isnull", False)) & ~Exists(others.filter(Q((place, OuterRef(path + place))))),
            then=F(f"{path}{place}__name"),
        )
        for place in ("constituency", "group")
    ]
    count = Func("deputy", template="COUNT(DISTINCT %(expressions)s) + 1", output_field=CharField())
    number = Subquery(others.filter(deputy__lt=deputy).order_by().values(number=count))
    mark = Case(*places, default=Cast(number, CharField()))
    return Case(
        When(Q((f"{path}deputy__mark", "")), then=F(name)),
        When(Exists(others), then=Concat(name, Value("（"), mark, Value("）"))),
        default=F(name),
        output_field=CharField(),
    )


def public_name_of(mandate: Mandate) -> str:
    """Costs a query for a namesake, unless the mandate was fetched with `public_name=public_name()`."""
    if not mandate.deputy.mark:
        return mandate.deputy.name
    fetched = vars(mandate).get("public_name")
    return str(fetched or Mandate.objects.values_list(public_name(), flat=True).get(pk=mandate.pk))
