"""Helpers that send a town's list of names, complete it and confirm its deputies."""

from django.urls import reverse

from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from tests.evaluation.outcomes.figures.returns.uploads import drop, save


def names(county, count, level="town", seats=None):
    office = county.people.town.name
    named = tuple(NamedResult(office, f"代表{at + 3}", level, grade="优秀") for at in range(count))
    return Contents(office, county.year, levels=(LevelFigures(level, seats, count),), named=named)


def counted(county):
    (row,) = (row for row in county.account.lower if row.received)
    return {each.level: (each.deputies, each.reported) for each in row.levels}, row.received.deputies.exclude(
        mandate=None
    ).count()


def telephone(county):
    return f"{reverse('return_typed')}?year={county.year}&office={county.people.town.code}"


def calls(county, **typed):
    shown = {field.name: field.value() for field in county.browser.get(telephone(county)).context["form"]}
    filled = {name: value for name, value in shown.items() if value is not None}
    assert county.browser.post(telephone(county), filled | typed).status_code == 302


def sends(county, contents):
    shown = drop(county.browser, later=contents)
    if answers := {each.key: "两份合并" for each in shown.context["page"].questions}:
        save(county.browser, shown, **answers)
    if (again := county.browser.get(reverse("returns_preview"))).status_code == 200:
        save(county.browser, again)


def confirms(county, address):
    """Who is not proposed is none of ours."""
    proposed = {
        field.name: field.value() or field.field.choices[-1][0]
        for field in county.browser.get(address).context["form"].open
    }
    return county.browser.post(address, proposed).url
