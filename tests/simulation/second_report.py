"""The clerk sets up a second report, enters its tally and tells its result. With odd luck it is poor too."""

import re
from datetime import timedelta

from tests.simulation.answers import CODE, note
from tests.simulation.page import expect


def hold(desk, page):
    """Play it from its form to its end, and return the last page. The year's figures must stay the model's."""
    turn, clerk = desk.turns[re.search(CODE, page.address)[0]], desk.clerk
    expect(desk.office.owes_second_report(turn), "a second report is asked for that nobody owes", repr(turn.deputy))
    day = max(desk.today, desk.year.day("meeting")) + timedelta(days=1)
    address = desk.save(clerk, page.fill("day", day), notes=()).address
    desk.wait_until(day)
    votes = turn.votes if desk.story.luck % 2 else turn.votes[::-1]
    tally = _with_tally(desk, clerk.opens(clerk.opens(address).links("record_tally")[0]), votes)
    page = desk.save(clerk, tally, notes=[note(turn, second_votes=votes)])
    (result,) = {link for link in clerk.opens(address).links("result") if link.split("/")[2] not in desk.turns}
    if desk.story.announce == "private":
        sheet = clerk.opens(f"/results/of-plan/{result.split('/')[2]}/telling/")
        sheet.offer("reply", "agrees")
        page = desk.save(clerk, sheet.fill(sheet.fields(r"row\d+-told")[0], "on"), notes=())
    asks_for_a_talk = f"{result}talks/" in clerk.opens("/").links()
    expect(asks_for_a_talk == (votes == turn.votes), "a talk is asked for only if the second result is poor too")
    desk.compared = None
    return page


def _with_tally(desk, page, votes):
    for name in ("due", "present", "issued", "returned"):
        page.fill(name, desk.story.voters)
    for name in page.fields(rf"{CODE}(-c\d)?-\d"):
        page.fill(name, votes[int(name[-1])])
    return page.fill("scrutineers", "简票 王兰")
