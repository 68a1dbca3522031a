"""The clerk enters what is no single deputy's to mend, and follows the public matters. All totals must add up."""

import re
from datetime import timedelta
from functools import partial

from django.urls import reverse

from tests.simulation.answers import NOBODY, names_offered, note
from tests.simulation.beyond_one_deputy import (
    ACCUSATION,
    BOAR,
    GOVERNMENT,
    PROBLEM,
    VILLAGE,
    WATER,
    Totals,
    statements_about,
)
from tests.simulation.page import expect, word_text, words_of

STATES_IN_OVERVIEW = slice(2, None)  # the columns after the scope and the problems raised
PARTS_OF_OPEN = ("即将到期", "逾期")


def happen(desk):
    """Let the next thing happen whose time has come, and return the page at which it ends."""
    if "no" in {desk.story.public_matters, desk.story.opinions}:
        return None
    year, first = desk.year, desk.office.years[0]
    if desk.once("statements"):
        return _enter(desk)
    if all(turn.has_reported for turn in year.active) and desk.once("handing over"):
        return _hand_over(desk)
    if Totals(year, 0).matters and all(turn.votes for turn in year.rated) and desk.once("reply"):
        return _finish(desk, year, WATER)
    if year is not first and desk.once("late reply"):
        before = _figures_of_return(desk, first)["已解决问题数"]
        page = _finish(desk, first, BOAR)
        shown = _figures_of_return(desk, first)
        expect(shown["已解决问题数"] == before + 1, "a matter is not solved in its own year", repr(shown))
        return page
    return None


def _enter(desk):
    """What is said concerns those who will neither be deferred nor resign."""
    office, year = desk.office, desk.year
    desk.wait_until(year.day("reports"))
    losses = (desk.story.deferral == "yes") + (desk.story.resignation == "before_meeting")
    oral = [turn for turn in year.active if not turn.is_written]
    statements = statements_about(oral[: len(oral) - losses * office.is_first_year], year.number)
    desk.plan_codes[year.number] = code = desk.year_address.split("/")[2]
    page = desk.clerk.opens(reverse("opinion_sheet", args=[code]))
    page.offer("channel", "visit")
    page.offer("day", year.day("reports"))
    page.offer("place", VILLAGE)
    offered = names_offered(desk, page)
    entered = [statement for statement in statements if statement.about or not statement.is_referred]
    for statement in entered:
        row = page.new_row()
        page.fill(f"{row}about", "、".join(offered[turn.deputy] for turn in statement.about) or NOBODY)
        sorting = {} if statement.is_referred else {"nature": statement.kind, "topic": statement.topic}
        _fill_row(page, row, text=statement.text, **sorting)
    page = desk.save(desk.clerk, page, [partial(year.statements.extend, entered)])
    return _refer(desk, code) if any(statement.is_referred for statement in entered) else page


def _refer(desk, code):
    """The accusation was typed without a kind, so it waits on the sheet."""
    page = desk.clerk.opens(reverse("opinion_sheet", args=[code]))
    (name,) = (name for name in page.fields(r"rowopinion-\d+-text") if ACCUSATION in page[name][0])
    _fill_row(page, name.removesuffix("text"), nature=PROBLEM, outcome="转交", reason="县纪委")
    return desk.save(desk.clerk, page, [])


def _fill_row(page, row, **cells):
    for column, typed in cells.items():
        page.unfold(row + column)
        page.fill(row + column, typed)


def _hand_over(desk):
    """She gives every proposed matter to the government at once."""
    address = reverse("matters_sheet", args=[desk.plan_codes[desk.year.number]])
    home = desk.last_page = desk.clerk.opens("/")
    expect(address in home.links("matters_sheet", within="//body"), "nobody is asked to hand the public matters over")
    page = desk.clerk.opens(address).fill("unit", GOVERNMENT).fill("due_on", desk.today + timedelta(days=90))
    return desk.save(desk.clerk, page, [note(each, is_handed_over=True) for each in Totals(desk.year, 0).public])


def _finish(desk, year, topic):
    page = desk.clerk.opens(reverse("matters_sheet", args=[desk.plan_codes[year.number]]))
    for name in page.fields(r"row\d+-reply"):
        if page[name.replace("reply", "label")] == [topic]:
            page.fill(name, "已经处理。").fill(name.replace("reply", "done"), "on")
    return desk.save(desk.clerk, page, [note(each, is_done=True) for each in year.statements if each.topic == topic])


# -- what came in equals the sum of its states


def after_a_step(desk, years_page):
    if not desk.year.statements:
        return
    totals = Totals(desk.year, sum(turn in desk.year.turns for turn, _remark in desk.unread))
    _states_of_opinions(desk, totals)
    _states_of_problems(desk, totals)
    _return(desk, totals)
    if (address := years_page.link("工作报告")) and not desk.year.is_reported:
        _report_upward(word_text(desk.clerk.browser, address), totals)
        desk.true_doubts.add("没有交给任何人：述职评议工作报告。")


def _same(what, shown, right):
    expect(shown == right, f"{what}: not the model's", f"shown {shown}, right {right}")


def _states_of_opinions(desk, totals):
    page = desk.last_page = desk.clerk.opens(reverse("ranked_topics", args=[desk.plan_codes[desk.year.number]]))
    (lead,) = page.root.xpath("//p[@class='lead']")
    states = {state: int(count) for state, count in re.findall(r"(\w+) (\d+)", words_of(lead))}
    _same("opinions in all their states", sum(states.values()), totals.came_in)
    _same("referred opinions", states.get("已转交", 0), totals.referred)


def _states_of_problems(desk, totals):
    page = desk.last_page = desk.clerk.opens(reverse("rectification_overview"))
    rows = ({column: words_of(cell) for column, cell in row.items()} for row in page.table("提出问题数"))
    (row,) = (row for row in rows if next(iter(row.values())) == str(desk.year.number))
    states = {column: int(count) for column, count in list(row.items())[STATES_IN_OVERVIEW]}
    in_states = sum(count for column, count in states.items() if column not in PARTS_OF_OPEN)
    raised = sum(map(desk.office.raised, totals.listed_turns)) + totals.referred
    _same("problems in the overview, and in its states", (int(row["提出问题数"]), in_states), (raised, raised))
    _same("referred problems in the overview", states.get("已转交", 0), totals.referred)


def _figures_of_return(desk, year):
    """Return the problems raised and solved; nothing while the year has no return."""
    page = desk.last_page = desk.clerk.opens(reverse("own_return", query={"year": year.number}))
    rows = page.table("提出问题数")
    return {name: int(words_of(row[name]) or 0) for row in rows[:1] for name in ("提出问题数", "已解决问题数")}


def _return(desk, totals):
    shown = _figures_of_return(desk, desk.year)
    if shown or any(turn.votes for turn in desk.year.turns):
        right = {"提出问题数": totals.raised_in_return, "已解决问题数": totals.solved_in_return}
        _same("problems in the return", shown, right)


def _report_upward(text, totals):
    def number(pattern):
        return sum(map(int, re.findall(pattern, part)))

    part = text.partition("意见和办理情况")[2]
    kinds = [
        number(rf"{kind}(\d+)条") for kind in ("肯定性意见", "一般意见", "尚待审阅的", "履职的意见", "公共事项的意见")
    ]
    _same("opinions in the report, and in its kinds", (number(r"共收到\D*(\d+)条"), sum(kinds)), (totals.came_in,) * 2)
    _same("public opinions in the report", kinds[-1], len(totals.public))
    _same("matters in the report", number(r"已归纳为(\d+)件"), totals.matters)
    _same("answered matters in the report", number(r"已答复(\d+)件"), totals.matters_done)
    _same(
        "referred problems in the report",
        number(r"(\d+)[项条](?:，已)?转交") + number(r"转交有关机关处理(\d+)项"),
        totals.referred,
    )
    expect(ACCUSATION not in text, "the report upward shows what is private")


def in_letters(desk, turn, told):
    """A deputy's letters give the public matters that were raised with them, and nothing else of these."""
    for statement in desk.year.statements:
        is_due = turn in statement.about and not statement.is_referred
        expect((statement.text in told) == is_due, "a letter has the wrong public matters", f"{statement} in {told}")
    expect(VILLAGE not in told, "a letter names the village")
