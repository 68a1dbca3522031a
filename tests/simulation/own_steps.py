"""The clerk adds a step of her own to the first year's plan, and records every own step that she is asked for."""

from tests.menus import lines_in
from tests.simulation.answers import answers
from tests.simulation.page import expect, word_text

OF_THE_PRESET = "动员会"
PRIVATE_NOTE = "主席团对此人另有看法"
# by the story's value: the fields of the form that adds it
STEPS = {
    "appraisal": {"name": "鉴定", "concerns": "deputies", "outcomes": "甲等、乙等"},
    "report_back": {"name": "回告", "concerns": "groups", "deadline": "after meeting", "amount": 3, "unit": "months"},
    "for_poor": {"name": "补课", "concerns": "poor", "deadline": "after meeting", "amount": 30},
}


def add(desk):
    """Add the story's step from the plan's page, and return the page at which that ends."""
    plan = desk.clerk.opens(f"/plans/{desk.year_address.split('/')[2]}/")
    form = desk.clerk.opens(plan.link("添加环节"))
    for name, value in STEPS[desk.story.own_step].items():
        form.fill(name, value)
    return desk.save(desk.clerk, form, notes=())


@answers(r"row\d+-note", "own_step")
def _sheet(desk, person, page):
    """Record every open row. The first deputy gets a note, which must reach no other deputy."""
    expect(person is desk.clerk, "somebody other than the office is asked for an own step")
    (name,) = page.root.xpath("//h1/text()")
    for field in page.fields(r"row\d+-(done|outcome)"):
        if any(page[field]):
            continue
        row = page.row_of(field)
        page.fill(field, "甲等" if field.endswith("outcome") else "on")
        about = desk.office.named_in(row, among=[turn.deputy for turn in desk.year.turns])
        if about and about[0].number == 0:
            page.fill(f"{field.partition('-')[0]}-note", PRIVATE_NOTE)
        if name == STEPS["for_poor"]["name"]:
            expect(desk.year.turn_of(about[0]).is_told, "a step for poor results begins before the result is told")
        yield lambda whose=(about[0] if about else row): desk.recorded[desk.year.number, name].add(whose)


def _wanted(desk):
    """Return how many records each step must have at the year's end. Points have no rule for a poor result."""
    office, year = desk.office, desk.year
    poor = [turn for turn in year.rated if office.is_first_year and office.did_poorly(turn.deputy)]
    groups = {turn.deputy.group for turn in year.active}
    counts = {"appraisal": len(year.active), "report_back": len(groups), "for_poor": len(poor)}
    drawn = {STEPS[value]["name"]: count for value, count in counts.items() if value == desk.story.own_step}
    return {OF_THE_PRESET: 1, **drawn}


def at_the_years_end(desk, page):
    """Each step was asked for and is done, also in the copied year. Its table names those whom it concerns."""
    lines = lines_in(page.root)
    for name, count in _wanted(desk).items():
        recorded = desk.recorded[desk.year.number, name]
        expect(name in lines, "the menu lacks an own step", name)
        expect(lines[name].state == "done", "an own step is not done at the year's end", name)
        if name != STEPS["for_poor"]["name"] or desk.office.scale:
            expect(len(recorded) == count, "an own step is asked for the wrong people", f"{name}: {recorded}")
        table = word_text(desk.clerk.browser, desk.clerk.opens(lines[name].address).link("下载情况表"))
        missing = [deputy for deputy in desk.office.deputies if deputy in recorded and deputy.name not in table]
        expect(name in table and not missing, "an own step's table lacks a record", table)
