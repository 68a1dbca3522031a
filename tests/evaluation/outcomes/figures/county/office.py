"""A county with its towns, and helpers that read the papers of its sum."""

import html
import io
import re
from dataclasses import replace

from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import Deputy, Term
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

VOTES = (("优秀", 17), ("称职", 7), ("基本称职", 3), ("不称职", 1))


class County:
    """It has twelve deputies, and has heard the first three itself."""

    def __init__(self, people):
        self.people, self.year, self.browser = people, timezone.localdate().year, sign_in(people.superior)
        term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
        self.seats = [make_deputy(people.district, term, f"代表{number}", level="district") for number in range(12)]
        plan = make_plan(people.district, year=self.year)
        for seat in self.seats[:3]:
            make_result(make_assessment(plan, seat), *votes(20))

    def gets(self, town, *levels, names=(), rated=(), **more):
        named = tuple(NamedResult(town.name, f"代表{number}", "district", votes=rated) for number in names)
        contents = replace(Contents("", self.year, 1, 30, levels, named, problems_raised=2, problems_solved=1), **more)
        stored = store_return(sender=town, contents=contents, by=self.people.superior)
        for position, number in enumerate(names):
            ReturnedDeputy.objects.create(office_return=stored, position=position, mandate=self.seats[number])

    def heard_nobody_of_a_town(self):
        Deputy.objects.filter(pk__in=[seat.deputy_id for seat in self.seats[:3]]).update(township="区直")

    @property
    def account(self):
        return account_of(self.people.district, self.year)

    def file(self):
        data = self.browser.get(reverse("own_return"), {"format": "xlsx"}).content
        return str(list(load_workbook(io.BytesIO(data)).active.iter_rows(values_only=True)))


def listed(year, *levels):
    named = tuple(NamedResult("", f"代表{at + 3}", level, votes=votes(at)) for at, level in enumerate(levels))
    figures = tuple(LevelFigures(level, reported=levels.count(level)) for level in dict.fromkeys(levels))
    return Contents("", year, levels=figures, named=named)


def confirms_two(county, contents):
    stored = store_return(sender=county.people.town, contents=contents, by=county.people.superior)
    for at in range(2):
        ReturnedDeputy.objects.create(office_return=stored, position=at, mandate=county.seats[at + 3])


def this_year():
    return timezone.localdate().year


def a_return(name, **changed):
    levels = (LevelFigures("town", 40, 4, 4, 0, 30),)
    usual = Contents(name, this_year(), 2, 60, levels, unnamed=(UnnamedTotal(name, "town", 4, VOTES),))
    return replace(usual, **changed)


def papers(county):
    """The page of the sum, the 汇总表 and the report."""
    get = county.browser.get
    return get(reverse("subordinates")).text, str(summary_rows(county.browser)), words_in(get(reverse("county_report")))


def report_of(browser, plan):
    return words_in(browser.get(reverse("paper", args=[plan.code, "upward"])))


def download_offered(browser, **asked):
    link = re.search(r'href="([^"]*format=xlsx[^"]*)"', browser.get(reverse("own_return"), asked).text)[1]
    sheet = load_workbook(io.BytesIO(browser.get(html.unescape(link)).content)).active
    return [[cell for cell in row if cell is not None] for row in sheet.values]


def votes(best):
    return ("优秀", best), ("称职", 28 - best)


def hears(plan, term, level, *best, grade="优秀"):
    for count in best:
        seat = make_deputy(plan.congress, term, f"代表{count}", level=level)
        make_result(make_assessment(plan, seat), *votes(count), grade=grade)


def summary_rows(browser, **query):
    sheet = load_workbook(io.BytesIO(browser.get(reverse("returns_summary"), query).content)).active
    return [[cell for cell in row if cell is not None] for row in sheet.iter_rows(values_only=True)]


def sends(people, town, year, **contents):
    store_return(sender=town, contents=Contents("", year, **contents), by=people.superior)


def did_not_pass_on(browser):
    """Press “That file was not passed on”, and return the page that follows."""
    return browser.post(reverse("downloads_unsent"), follow=True)
