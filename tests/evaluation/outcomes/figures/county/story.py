"""A county with four towns, and what each office does on its pages. Files travel through the folder `mail`."""

import html
import io
import json
import re
from dataclasses import dataclass
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.actions.setting_up import set_up_congress
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.publishing import record_approval
from evaluation.cycle.plan.actions.read_plan import confirm_scheme
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.result.tally.actions import correct_tally, record_tally
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import day, hold, words_in
from tests.factories import publish
from tests.people import PASSWORD, make_deputy, sign_in
from voting.count.totals import SheetTotals, TotalsRow

SCALE, OTHER_SCALE = ("优秀", "称职", "基本称职", "不称职"), ("满意", "基本满意", "不满意")
COUNTY, BY_HAND, LATE = "云岚县", "石桥乡", "柳岸街道"
PRESENT, VALID = 31, 30


@dataclass(frozen=True)
class Town:
    """`private`: the year's meeting, name → level and votes. `public`: a single meeting on the other scale."""

    name: str
    seats: dict[str, int]
    private: dict[str, tuple[str, tuple[int, ...]]]
    public: dict[str, tuple[str, tuple[int, ...]]]
    gives_names: bool
    mistyped: tuple[int, ...] = ()  # the first row, until it is corrected


TOWNS = {
    "qinghe": Town(
        "青禾镇",
        {"county": 4, "town": 9},
        {
            "闻书远": ("county", (22, 7, 1, 0)),
            "温若兰": ("county", (24, 5, 0, 0)),
            "岑雨禾": ("town", (10, 18, 2, 0)),
            "祁望山": ("town", (4, 12, 9, 4)),
            "邵文清": ("town", (15, 12, 2, 0)),
        },
        {"霍知远": ("town", (20, 8, 1))},
        gives_names=True,
    ),
    "baishi": Town(
        "白石镇",
        {"county": 3, "town": 7},
        {
            "柳承安": ("town", (19, 9, 2, 0)),
            "石晚晴": ("town", (21, 6, 2, 1)),
            "孟知秋": ("town", (13, 14, 3, 0)),
            "高望舒": ("county", (17, 11, 1, 1)),
        },
        {},
        gives_names=False,
        mistyped=(9, 19, 2, 0),
    ),
}
# what the third town writes into the blank: by heading, and for the level of towns
HAND_FIGURES = {"评议会场次": 2, "参加选民人次": 55, "提出问题数": 6, "已解决问题数": 4}
HAND_DEPUTIES = {"代表总数": 20, "本年述职人数": 5, "本届已述职人数": 15}
HAND_VOTES = {"不具名人数": 5, "优秀": 80, "称职": 50, "基本称职": 6, "不称职": 1}


def office(code, name, level, parent=""):
    """Its clerk, and their browser."""
    since = timezone.localdate().replace(month=1, day=1)
    user, _new = set_up_congress(
        code=code,
        name=name,
        level=level,
        term=15,
        since=since,
        username=code,
        user_name="何清",
        password=PASSWORD,
        parent_code=parent,
    )
    type(user).objects.filter(pk=user.pk).update(must_change_password=False)
    clerk = user.memberships.get(role="organiser")
    return clerk, sign_in(clerk)


def hand_down(mail: Path):
    clerk, browser = office("yunlan", f"{COUNTY}人大", "county")
    for town in TOWNS.values():
        heard = [name for name, (level, _votes) in town.private.items() if level == "county"]
        others = [f"赵{town.name[0]}{word}" for word in "甲乙丙丁"[: town.seats["county"] - len(heard)]]
        for name in (*heard, *others):
            make_deputy(clerk.congress, clerk.congress.terms.get(), name, level="county")
    plan = create_plan(congress=clerk.congress, scheme="town", year=timezone.localdate().year, by=clerk)
    record_approval(plan=plan, body=f"{COUNTY}人大常委会主任会议", decided_on=timezone.localdate(), by=clerk)
    (mail / "plan.docx").write_bytes(browser.get(reverse("paper", args=[plan.code, "plan"])).content)
    (mail / "blank.xlsx").write_bytes(browser.get(reverse("blank_return"), {"plan": plan.code}).content)
    return plan, browser


def list_towns(browser):
    names = "\n".join([*(town.name for town in TOWNS.values()), BY_HAND, LATE])
    assert browser.post(reverse("send_down"), {"names": names}).status_code == 302


def _sheet(meeting, rows):
    rated = [item.assessment for item in meeting.deputies.all()]
    votes = [rows[about.subject.name][1] for about in rated]
    lines = tuple(TotalsRow(row, blank=VALID - sum(row)) for row in votes)
    totals = SheetTotals(due=PRESENT, present=PRESENT, issued=PRESENT, returned=VALID, invalid=0, rows=lines)
    is_public = len(votes[0]) == len(OTHER_SCALE)
    told = {"announced_at_meeting": True, "notified_on": days_ago(0)} if is_public else {}
    return signed_sheet(rated, title=meeting.title, totals=totals, **told)


def play_year(clerk, browser, town: Town, send):
    """From the draft on. `send` is called for the return, and again after a correction."""
    congress, reporting = clerk.congress, town.private | town.public
    term, plan = congress.terms.get(), congress.plans.get()
    assert (rules_of(plan).scale, rules_of(plan).announce) == (SCALE, "private")
    mandates = {name: make_deputy(congress, term, name, level=level) for name, (level, _votes) in reporting.items()}
    for level, seats in town.seats.items():
        for number in range(seats - sum(mandate.level == level for mandate in mandates.values())):
            make_deputy(congress, term, f"{'钱孙'[level == 'town']}{'甲乙丙丁戊己庚辛'[number]}", level=level)
    choose_deputies(plan=plan, mandates=[mandates[name] for name in town.private], by=clerk)
    publish(plan=plan, reason="其余代表明年述职", by=clerk)
    meeting = hold(browser, year=plan.code, reporting="、".join(town.private), day=day(0))
    first = next(iter(town.private))
    typed = town.private | ({first: ("", town.mistyped)} if town.mistyped else {})
    tally = record_tally(meeting=meeting, sheet=_sheet(meeting, typed), by=clerk)
    if town.public:
        single = hold(browser, title="专题述职会", reporting="、".join(town.public), day=day(0), year="")
        record_tally(meeting=single, sheet=_sheet(single, town.public), by=clerk)
    send("first")
    if town.mistyped:
        correct_tally(
            meeting=meeting, corrects=tally.pk, sheet=_sheet(meeting, town.private), reason="两栏抄反", by=clerk
        )
        send("corrected")


def return_address(town: Town) -> str:
    return f"{reverse('own_return')}?names={'yes' if town.gives_names else 'no'}"


def with_corrections(browser, town: Town):
    """Open the return's page, and choose to send a corrected result if it asks."""
    answer = browser.get(return_address(town))
    page = answer.context["page"]
    return browser.get(page.correction_links["send"]) if page.awaits_choice else answer


def on_its_laptop(code: str, mail: Path):
    town, year = TOWNS[code], timezone.localdate().year
    clerk, browser = office(code, f"{town.name}人大", "town")
    browser.post(
        reverse("read_plan"), {"file": SimpleUploadedFile("方案.docx", (mail / "plan.docx").read_bytes()), "year": year}
    )
    plan = clerk.congress.plans.get()
    confirm_scheme(
        plan=plan,
        lock_version=plan.lock_version,
        parameters={},
        title=plan.title,
        is_of_record=False,
        by=clerk,
        content_items=[item.text for item in plan.content_items.all()],
        schedule={stage: days.in_year(year) for stage, days in presets()["town"].schedule.items()},
    )

    def send(which):
        link = re.search(r'href="([^"]*format=xlsx[^"]*)"', with_corrections(browser, town).text)[1]
        (mail / f"{which}-{code}.xlsx").write_bytes(browser.get(html.unescape(link)).content)

    play_year(clerk, browser, town, send)


def fill_in_by_hand(mail: Path):
    """As a person does in Excel: each figure goes under its heading, in the row of its level."""
    book = load_workbook(io.BytesIO((mail / "blank.xlsx").read_bytes()))
    sheet = book.active
    cells = [cell for row in sheet.iter_rows() for cell in row if cell.value]
    next(cell for cell in cells if cell.value.startswith("填报单位")).value += BY_HAND
    rows_of_towns = [cell.row for cell in cells if cell.value == "乡镇级"]
    none_of_county = {"代表总数": 0}, next(cell.row for cell in cells if cell.value == "县级")
    of_towns = (HAND_DEPUTIES, rows_of_towns[0]), (HAND_VOTES, rows_of_towns[1])
    for figures, row in ((HAND_FIGURES, 0), none_of_county, *of_towns):
        for heading, figure in figures.items():
            above = [cell for cell in cells if cell.value == heading][-1]
            sheet.cell(row or above.row + 1, above.column).value = figure
    book.save(mail / "first-by-hand.xlsx")


def take_in(browser, files):
    uploads = [SimpleUploadedFile(file.name, file.read_bytes()) for file in files]
    preview = browser.post(reverse("returns_in"), {"returns": uploads}, follow=True)
    assert (preview.context["page"].to_save, list(preview.context["page"].errors)) == (len(files), [])
    browser.post(reverse("returns_preview"), {"save": preview.context["shown"]})


def confirm_names(browser):
    """Accept the deputies whom the page proposes for the returns' names."""
    page = browser.get(reverse("returned_deputies"))
    proposed = {field.name: field.value() for field in page.context["form"].open}
    assert browser.post(reverse("returned_deputies"), proposed).status_code == 302


def read_the_sum(browser):
    """The 汇总表 by table, without the days; and the report's text."""
    book = load_workbook(io.BytesIO(browser.get(reverse("returns_summary")).content))
    sheets, lines = {}, list(book.active.iter_rows(min_row=2, values_only=True))
    captions = [place for place, line in enumerate(lines) if not any(cell is not None for cell in line[1:])]
    for start, end in zip(captions, [*captions[1:], None], strict=True):
        if not lines[start][0].startswith("注"):
            heading, *rows = lines[start + 1 : end]
            named = {row[0]: {word: row[place] for place, word in enumerate(heading) if word and place} for row in rows}
            sheets[lines[start][0]] = {name: row | {"报送情况": None} for name, row in named.items()}
    return {"sheets": sheets, "report": words_in(browser.get(reverse("county_report")))}


def do_step(step: str, mail: Path):
    """On a laptop: the county's "down" and "in", or a town's year by its code."""
    if step == "down":
        list_towns(hand_down(mail)[1])
    elif step in TOWNS:
        on_its_laptop(step, mail)
    else:
        browser = sign_in(Membership.objects.get(role="organiser"))
        for which in ("first", "corrected"):
            take_in(browser, sorted(mail.glob(f"{which}-*.xlsx")))
        confirm_names(browser)
        (mail / "sum.json").write_text(json.dumps(read_the_sum(browser)))
