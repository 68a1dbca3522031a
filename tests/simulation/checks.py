"""What must hold while an office works. That the main button leads on is the clerk's own check.

Pages are compared after every step, Excel tables when the model's figures have changed, and papers at the year's end.
"""

import re
from itertools import takewhile

from django.test import Client

from tests.menus import lines_in
from tests.simulation import own_steps, public_matters
from tests.simulation.beyond_one_deputy import ACCUSATION
from tests.simulation.missing_stages import none_on_the_plans_pages
from tests.simulation.model import ILLNESS, SECOND_MEETING, VOTERS_OWN_WORDS
from tests.simulation.page import excel_rows, expect, route_of, word_text, words_of

SHARING_A_LINE = {
    "实施方案": ["部署"],
    "述职报告": ["撰写述职报告", "审阅报告"],
    "征求意见": ["征求意见"],
    "评议会议": ["述职评议会议"],
    "结果反馈": ["结果反馈"],
    "整改": ["整改"],
    "优秀代表": ["评选优秀代表"],
    "上报归档": ["归档", "上报"],
}


def after_a_step(desk, page):
    if page is None or page.address != desk.year_address or page.client is not desk.clerk.browser:
        page = desk.clerk.opens(desk.year_address)
    desk.last_page = page
    _stages(desk, page)
    _progress(desk, page)
    _who_is_late(desk, page)
    _opinions(desk, page)
    public_matters.after_a_step(desk, page)
    is_counted = all(turn.votes for turn in desk.year.rated)
    if desk.office.is_first_year and desk.once(("words", is_counted, desk.year.is_sealed)):
        none_on_the_plans_pages(desk)
    if is_counted and desk.compared != desk.office.figures:
        desk.compared = desk.office.figures
        _results_in_excel(desk, page)
        _how_each_fared(desk, page)
        _results_are_private(desk)
        _open_measures(desk)


def at_the_years_end(desk):
    page = desk.last_page = desk.clerk.opens(desk.year_address)
    for stage in ("撰写述职报告", "述职评议会议", *filter(desk.office.stages.get, ["审阅报告", "结果反馈"])):
        expect(desk.office.may_be_over(stage), f"the year ends though nobody was asked to finish {stage}")
    lost = [remark.text for turn in desk.year.active for remark in turn.brought]
    expect(not lost, "opinions about a deferred deputy do not come up in the next year", repr(lost))
    owing = [turn.deputy for turn in desk.year.rated if desk.office.owes_second_report(turn)]
    expect(not owing, "nobody is asked for a second report", repr(owing))
    _coverage(desk, page)
    own_steps.at_the_years_end(desk, page)
    _report_upward(desk, page)
    if desk.story.feedback == "yes":
        _letters(desk, page)


# -- nothing is done that nobody did, and nobody is asked for what the scheme does not want


def _stages(desk, page):
    lines = lines_in(page.root)
    expect(lines, "the menu lists no stages")
    for line, stages in SHARING_A_LINE.items():
        wanted = [stage for stage in stages if desk.office.stages.get(stage, True)]
        expect((line in lines) == bool(wanted), f"the menu and the scheme differ on whether there is {line}")
        for stage in wanted if wanted and lines[line].state == "done" else ():
            expect(desk.office.may_be_over(stage), f"{stage} is ticked off, and is not done")


def only_wanted_work(desk, person, home):
    desk.last_page = home
    nothing_private_on(desk, person, home)
    plan = desk.year_address.split("/")[2]
    routes = {route_of(address) for address in home.links() if plan in address}
    if desk.story.rectification == "no":
        expect(not routes & {"measures_sheet", "progress_sheet"}, "measures are asked for without rectification")
    if routes & {"seal_bundle", "report_upward"} and desk.story.announce == "private":
        untold = [turn.deputy for turn in desk.year.rated if not turn.is_told]
        expect(not untold, "the office is asked to close the year before all results are told", repr(untold))
    if desk.story.demanded == "none":
        asked = {route_of(address) for address in home.links()} & {"seal_bundle", "report_upward", "review_report"}
        expect(not asked, "a stage is asked for that the scheme does not name", repr(asked))
    if desk.story.objections == "no":
        expect("确认结果或提出异议" not in home.words, "a reply is asked for that the scheme does not want")
    for code, turn in desk.turns.items():
        asked = {route_of(address) for address in home.links() if code in address}
        if turn.problems and not turn.deputy.is_seated:  # the year's report still counts them
            asked.discard("decide_problems")
        is_asked = asked and not turn.takes_part
        expect(not is_asked, "work is asked for a deputy who takes no part", repr(turn.deputy))


# -- the figures are the model's


def _same(what, shown, right):
    expect(shown == right, f"{what}: not the model's", f"shown {shown}, right {right}")


def _turn_of(desk, row):
    words = " ".join(str(row.get(column)) for column in ("姓名", "代表", "代表小组", "单位及职务"))
    (deputy,) = desk.office.named_in(words, among=[turn.deputy for turn in desk.year.turns])
    return desk.year.turn_of(deputy)


def _progress(desk, page):
    counted = re.search(r"已计票\s*(\d+)/(\d+)", page.words)
    expect(counted, "the year's page does not say how many are counted")
    _same("those counted on the year's page", int(counted[1]), sum(bool(turn.votes) for turn in desk.year.rated))
    _same("those to be counted on the year's page", int(counted[2]), len(desk.year.rated))


def _lines_of(desk, page):
    """Return the rows of the year's table by their turn, for those who take part."""
    rows = ((_turn_of(desk, {"代表": words_of(row["代表"])}), row) for row in page.table("代表"))
    return {turn: row for turn, row in rows if turn.takes_part}


def _who_is_late(desk, page):
    """The year's figure, its table and the list of overdue measures name the same deputies."""
    marked = [turn for turn, row in _lines_of(desk, page).items() if "逾期" in words_of(row["代表"])]
    (figure,) = page.root.xpath("//dl[contains(@class, 'figures')]//dt[normalize-space() = '逾期']/following::dd[1]")
    _same("those late on the year's page", int(words_of(figure)), len(marked))
    owing = set()
    if desk.office.open_measures:
        overdue = desk.clerk.opens("/rectification/?show=overdue").words
        listed = desk.office.listed_problems
        owing = {turn for turn in desk.year.active if any(each.text in overdue for each in listed(turn))}
    expect(owing <= set(marked), "a measure is overdue, and its deputy is not late on the year's page")
    for turn in set(marked) - owing:
        has_work = not turn.has_reported or not turn.is_reviewed or not all(each.has_measure for each in turn.problems)
        is_poor = turn.votes and desk.office.is_first_year and turn.deputy.number == 0
        expect(has_work or is_poor or turn.is_told, "a deputy is late who has nothing to do", repr(turn.deputy))


def _opinions(desk, page):
    for turn, row in _lines_of(desk, page).items():
        if "意见" in row:
            said = [remark for remark in (*turn.remarks, *turn.brought) if not remark.is_own]
            said += [remark for about, remark in desk.unread if about is turn]  # those that wait are counted too
            said += [statement for statement in desk.year.statements if turn in statement.about]
            _same("opinions on the year's page", int(words_of(row["意见"]).split()[0]), len(said))


def _how_each_fared(desk, page):
    """Compare the votes in each row of the year's page, and the page of the first deputy who is rated."""

    def votes_in(element):
        numbers = words_of(element.xpath(".//*[@class='votes']/small")[0])
        return tuple(int(number) for number in re.findall(r"\d+", numbers))[: len(desk.office.scale)]

    rated = {turn: row for turn, row in _lines_of(desk, page).items() if turn.votes}
    if desk.story.ballot != "grade" or not rated:
        return
    for turn, row in rated.items():
        _same("votes on the year's page", votes_in(row["测评"]), turn.votes)
    turn, row = next(iter(rated.items()))
    own_page = desk.clerk.opens(row["代表"].xpath(".//a/@href")[0])
    _same("votes on a deputy's page", votes_in(own_page.root.xpath("//li[@id='meeting']")[0]), turn.votes)
    missing = [remark.text for remark in turn.remarks if not remark.is_own and remark.text not in own_page.words]
    expect(not missing, "a deputy's page drops what voters said", repr(missing))


def _votes_in(desk, row, turn, where):
    """Compare a table's row: the votes of the overall line, or the mean of the points."""
    if desk.office.scale:
        _same(f"votes in {where}", tuple(int(row[grade]) for grade in desk.office.scale), turn.votes)
    else:
        mean = f"{sum(turn.votes) / desk.story.voters:.2f}"  # a fifth, sixth or seventh never ends in half a cent
        expect(mean in " ".join(map(str, row.values())), f"points in {where}: not the model's", f"{mean} in {row}")


def _results_in_excel(desk, page):
    rows = {_turn_of(desk, row): row for row in excel_rows(desk.clerk.browser, page.link("导出测评结果"))}
    for turn in desk.year.rated:
        expect(turn in rows, "the results in Excel lack a deputy", repr(turn.deputy))
        _votes_in(desk, rows[turn], turn, "Excel")
        _same("ballots in Excel", rows[turn]["收回票数"], desk.story.voters)
        if desk.story.rectification == "yes":
            _same("problems raised in Excel", rows[turn]["提出问题数"], desk.office.raised(turn))


def _open_measures(desk):
    office = desk.office
    if not any(remark.has_measure for remark in office.remarks):
        return
    page = desk.last_page = desk.clerk.opens("/rectification/?show=open")
    shown = {"on the page": [words_of(row["问题"]) for row in page.table("问题")]}
    if export := page.link("导出为Excel表格"):
        shown["in Excel"] = [row["问题"] for row in excel_rows(desk.clerk.browser, export)]
    for where, problems in shown.items():
        listed = [
            each.text for problem in problems for each in office.remarks if each.has_measure and each.text in problem
        ]
        _same(f"open measures {where}", sorted(listed), sorted(remark.text for remark in office.open_measures))


def _coverage(desk, page):
    if desk.story.coverage not in {"two_years", "every_year"}:
        return
    for row in excel_rows(desk.clerk.browser, f"/plans/{desk.year_address.split('/')[2]}/coverage.xlsx"):
        (deputy,) = desk.office.named_in(f"{row['代表']} {row['代表小组']}")
        _same("times reported in Excel", (deputy, row["本届已述职次数"]), (deputy, desk.office.times_heard(deputy)))


def _report_upward(desk, page):
    office, text = desk.office, word_text(desk.clerk.browser, page.link("工作报告"))
    _no_secret_in(text, "the report upward", [VOTERS_OWN_WORDS])
    lines = [line.split(" | ") for line in text.splitlines() if " | " in line]
    of_first = takewhile(lambda cells: cells[0] != "序号", lines[1:])  # the table of problems follows
    rows = [dict(zip(lines[0], cells, strict=True)) for cells in of_first if len(cells) == len(lines[0])]
    for row in rows if lines and set(office.scale) <= set(lines[0]) else ():
        if row["序号"].isdecimal() and _turn_of(desk, row).votes:
            _votes_in(desk, row, _turn_of(desk, row), "the report upward")
    if collected := re.search(r"收集(?:选民)?意见(\d+)条", text):
        cells = [re.findall(r"\d+", words_of(row["意见"])) for row in _lines_of(desk, page).values() if "意见" in row]
        on_the_page = [sum(int(numbers[place]) for numbers in cells) for place in (0, -1)]  # all, and those collected
        absent = [turn for turn in desk.year.turns if not turn.takes_part]  # they have no row
        apart = sum(len(turn.remarks) for turn in absent) + sum(turn in absent for turn, _remark in desk.unread)
        apart += sum(1 - len(statement.about) for statement in desk.year.statements)  # in no row, or in several
        expect(
            not cells or int(collected[1]) - apart in on_the_page, "the report upward and the year count other opinions"
        )
    if heard := re.search(r"累计已有(\d+)名", text):
        seated = [deputy for deputy in office.deputies if deputy.is_seated]
        _same("coverage in the report upward", int(heard[1]), sum(office.times_heard(deputy) > 0 for deputy in seated))


def _letters(desk, page):
    for code, turn in desk.turns.items():
        if turn not in desk.year.rated:
            continue
        result = desk.last_page = desk.clerk.opens(f"/results/{code}/")
        expect(result.link("下载反馈意见书"), "a result's page offers no letter")
        text = word_text(desk.clerk.browser, result.link("下载反馈意见书"))
        further = result.root.xpath("//main//a[contains(., '补充反馈意见书')]/@href")  # with what came after the first
        told = "\n".join([text, *(word_text(desk.clerk.browser, address) for address in further)])
        missing = [remark.text for remark in turn.remarks if remark.text not in told and not remark.is_own]
        expect(not missing, "a letter drops what voters said", f"{missing} in {text}")
        public_matters.in_letters(desk, turn, told)
        others = [remark.text for other in desk.year.turns if other is not turn for remark in other.remarks]
        _no_secret_in(told, "a letter", [VOTERS_OWN_WORDS, ILLNESS, *others])
        if desk.story.ballot == "grade":
            votes = {grade: int(count) for grade, count in re.findall(r"“(\w+)”(\d+)票", text) if int(count)}
            _same(
                "votes in a letter",
                votes,
                {grade: n for grade, n in zip(desk.office.scale, turn.votes, strict=True) if n},
            )


# -- nothing private is shown to somebody who may not read it


def _no_secret_in(text, where, secrets):
    leaked = [secret for secret in secrets if secret in text]
    expect(not leaked, f"{where} shows what is private", repr(leaked))


def nothing_private_on(desk, person, page):
    if person is desk.clerk:
        return
    secrets, deputy = [VOTERS_OWN_WORDS, ACCUSATION], person.deputy
    if deputy and not deputy.leads:
        others = [turn for turn in desk.year.turns if turn.deputy is not deputy]
        secrets += [remark.text for turn in others for remark in turn.remarks]
        secrets += [own_steps.PRIVATE_NOTE] if deputy.number else []
        secrets += (
            [ILLNESS]
            if any(not turn.takes_part for turn in others) and desk.year.turn_of(deputy) in desk.year.active
            else []
        )
    again = [turn.deputy for turn in desk.office.years[0].turns if turn.second_votes] if desk.office.years else []
    if deputy and not deputy.leads and again and deputy not in again:
        secrets.append(SECOND_MEETING)
    _no_secret_in(page.response.text, page.route, secrets)


def _results_are_private(desk):
    """Open a result that is not told yet as a passer-by, as its deputy and as a deputy of the other group."""
    code, turn = next((code, turn) for code, turn in desk.turns.items() if turn in desk.year.rated)
    address = f"/results/{code}/"
    expect(Client().get(address).status_code != 200, "a result is shown without signing in")
    for person in desk.people if desk.story.announce == "private" and not turn.is_told else ():
        deputy = person.deputy
        if (
            deputy
            and deputy.is_seated
            and not deputy.leads
            and (deputy is turn.deputy or deputy.group != turn.deputy.group)
        ):
            page = desk.last_page = person.opens(address)
            expect(
                page.status != 200 or "收回票数" not in page.words, "a result is shown before it is told", person.name
            )
