"""No page of a plan speaks of a stage that the plan lacks, except where the stage is switched on."""

import re
from copy import deepcopy

from tests.simulation.page import Page, expect, route_of, words_of

WORDS = {
    "opinions": "征求意见|征集|海报",
    "feedback": "反馈|(?<!群众有)(?<!网上提出)异议",
    "rectification": "整改|销号|群众有异议|网上提出异议",  # a voter's dispute has the same word as a deputy's objection
}
# Amending the plan dates a stage to add it.
SWITCHES = "//*[@id='fields-stages'] | //form[.//*[@id='fields-stages']]//table"
MENUS = "//nav | //select[@name='retention_class']"
# Files, and the list of problems: it is linked only once one was raised, and offers to add rectification.
NOT_OPENED = (
    "paper",
    "export_",
    "year_picture",
    "year_page",
    "result_picture",
    "blank_reports",
    "list_of_items",
    "decide_problems",
)
MOST_PAGES = 60


def lacking(story):
    has_feedback = story.feedback == "yes" or story.objections != "no"
    has = {"opinions": story.opinions != "no", "feedback": has_feedback, "rectification": story.rectification == "yes"}
    return [stage for stage in WORDS if not has[stage]]


def words_on(page, story):
    """Return each word of a missing stage on the page, with the words around it."""
    root = deepcopy(page.root)
    for element in root.xpath(f"{SWITCHES} | {MENUS}"):
        element.clear(keep_tail=True)
    said = words_of(next(iter(root.xpath("//main")), root))
    return [near for stage in lacking(story) for near in re.findall(f".{{0,14}}(?:{WORDS[stage]}).{{0,10}}", said)]


def none_on_the_plans_pages(desk):
    """Open one page of each kind that links lead to from the year's page, and that is about the plan or a deputy."""
    if not lacking(desk.story):
        return
    codes = {desk.year_address.split("/")[2], *desk.turns}
    waiting, seen, said = [desk.year_address], {"year_of"}, {}
    while waiting and len(seen) < MOST_PAGES:
        address = waiting.pop()
        response = desk.clerk.browser.get(address)
        if response.status_code != 200 or "html" not in response["Content-Type"]:
            continue
        page = Page(desk.clerk.browser, address, response)
        said[page.route] = words_on(page, desk.story)
        for link in page.links():
            is_own = any(code in link for code in codes) or link.startswith("/meetings/")
            if is_own and (route := route_of(link)) not in seen and not route.startswith(NOT_OPENED):
                seen.add(route)
                waiting.append(link)
    said = {route: words for route, words in said.items() if words}
    expect(not said, "a page speaks of a stage that the plan lacks", repr(said))
