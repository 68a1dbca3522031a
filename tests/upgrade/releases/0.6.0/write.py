"""Fills one data folder with release 0.6.0. `tests/upgrade/make.py` runs it there: it imports that release's code.

Prints what a test must know and the database does not keep, and under "unchanged" what no later release may change.
What earlier releases could store too is written by their scripts.
"""

# ruff: noqa: E402, S311 - models are imported after django.setup(); chance draws people, never a secret
import json
import runpy
import sys
from collections import defaultdict
from dataclasses import replace
from datetime import date, timedelta
from io import BytesIO
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from urllib.parse import urljoin, urlsplit

previous = SimpleNamespace(**runpy.run_path(str(Path(__file__).parents[1] / "0.5.0/write.py")))

from django.conf import settings
from django.core.management import call_command
from django.test import Client, override_settings
from django.test.utils import setup_test_environment
from django.urls import resolve, reverse
from django.utils import timezone
from lxml import etree
from openpyxl import load_workbook

from evaluation.appraisal.actions import begin_appraisal, finalise_appraisal
from evaluation.appraisal.models import YearOutcome
from evaluation.archive.actions.final_versions import upload_final
from evaluation.archive.catalogue import entries
from evaluation.archive.letters.issuing import make_draft
from evaluation.archive.models import KeptCopy, Paper
from evaluation.core.models import Job, ListColumns
from evaluation.duty.models import Record
from evaluation.figures.returns.models import OfficeReturn
from evaluation.opinion.actions import put_back_opinion
from evaluation.opinion.queries import released, waiting
from evaluation.points.actions import adopt_table, draw_up_table
from evaluation.points.ledger.facts import done_in
from evaluation.points.ledger.posting import count_year
from evaluation.points.models import YearScore
from evaluation.points.schemes import presets
from evaluation.public.queries import results_of
from evaluation.result.follow_up.actions import publish_results
from evaluation.roster.actions import create_user, grant_role
from evaluation.roster.models import Mandate, User
from evaluation.roster.queries import system_membership
from evaluation.roster.states import Role
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.replacing import Preview
from tests.tabs import Tab
from workflows.jobs.run import run_due
from workflows.management.commands.demo import PASSWORD
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.duty_year import live_a_year
from workflows.rehearsal.earlier_reports import bring_in_earlier_reports
from workflows.rehearsal.paper_meeting import hold_on_paper
from workflows.rehearsal.play import play
from workflows.rehearsal.printing import print_papers
from workflows.rehearsal.returns import release_own_return, take_in_returns
from workflows.rehearsal.stations import publish
from workflows.rehearsal.suggestions import raise_suggestions
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

YEAR = 2026
LEDGER_HEADING = ("姓名", "日期", "项目", "数量", "说明", "核定分")
# What each clerk answers where an import asks whether a row is known already.
FIRST_ANSWERS = ("同一次活动", "含已登记的，不重复计算", "是另外的", "以台账为准")
SECOND_ANSWERS = ("另一次活动", "是另外提出的", "含已有记录，不重复计算", "以台账为准")
EARLY = timedelta(days=-60)  # the county's year is over before the town's begins
vote_left_open = previous.vote_left_open


def county_ledgers(out):
    """A county has rated city deputies, keeps two ledgers and has imported earlier years; last year's appraisal is
    final. Its towns' returns are in. In the town on its site some opinions wait.
    """
    chance = Random(10)
    with made_up_time(date(YEAR, *BEGINS["county"]) + EARLY, chance) as clock:
        county = begin(replace(OFFICES["county"], shift=EARLY), clock, chance, out, PASSWORD)
        play(county, until="cycle.archive")
        print_papers(county, county.plan, entries(county.plan), "implementation_plan", "feedback_letter")

        clock.go_to(date(YEAR, *BEGINS["town"]))
        town = begin(replace(OFFICES["town"], parent=county.congress.code), clock, chance, out, PASSWORD)
        play(town, until="cycle.meeting")
        hold_on_paper(town, town.plan.meetings.earliest("starts_at"))
        play(town, until="cycle.meeting")
        for opinion in released().filter(assessment__plan=town.plan, assessment__result=None).order_by("pk")[::5]:
            put_back_opinion(opinion=opinion, by=town.organiser)
        release_own_return(town)
        take_in_returns(county)

        _keep_ledgers(county)
        _import_earlier_years(county)
        _appraise(county, YEAR - 1)
        publish(county)
        known = {
            "returns": {row.sender.name: row.contents_json for row in OfficeReturn.objects.all()},
            "waiting": list(waiting().values_list("pk", flat=True)),
        }
        assert all(known.values()), known
        return known | _leave(county)


def published_year(out):
    """A town has published its results after the meetings, uploaded a signed paper and sealed its year. It keeps two
    ledgers, and the year's appraisal is final.
    """
    chance = Random(11)
    office = replace(OFFICES["town"], rules={**OFFICES["town"].rules, "published_later": True})
    with made_up_time(date(YEAR, *BEGINS["town"]), chance) as clock:
        town = begin(office, clock, chance, out, PASSWORD)
        play(town, until="cycle.archive")
        publish_results(plan=town.plan, day=clock.today, way="镇政务公开栏", by=town.organiser)
        _upload_signed_plan(town)
        play(town)
        assert town.plan.bundles.exists()
        _keep_ledgers(town)
        _appraise(town, YEAR)
        publish(town)
        return _leave(town)


def _upload_signed_plan(world):
    [entry] = (entry for entry in entries(world.plan) if entry.kind == "implementation_plan")
    files = [("方案（定稿）.docx", make_draft(world.congress, entry).data)]
    upload_final(congress=world.congress, plan=world.plan, key=entry.key, files=files, by=world.organiser)


def _keep_ledgers(world):
    """Two clerks import a ledger each, beside attendance, suggestions and what deputies entered.

    The points table has no upper limits, so a row that is counted twice, or not at all, changes somebody's points.
    """
    live_a_year(world)
    raise_suggestions(world)
    table = draw_up_table(congress=world.congress, rules=presets()["shigu"], by=world.organiser)
    adopt_table(table=table, year=YEAR, basis="会议通过", by=world.organiser)

    system = system_membership(world.congress)
    user = create_user(congress=world.congress, username=f"{world.congress.code}-clerk", name="文书", by=system)
    colleague = grant_role(user=user, congress=world.congress, role=Role.ORGANISER, by=system)
    User.objects.update(must_change_password=False, password_changed_at=world.clock.now)

    address = reverse("import_ledger", query={"year": YEAR})
    first, second = _ledger_rows(world)
    for clerk, rows, answers, name in (
        (world.organiser, first, FIRST_ANSWERS, "履职台账.csv"),
        (colleague, second, SECOND_ANSWERS, "联络站台账.csv"),
    ):
        Preview(sign_in(clerk), address, [LEDGER_HEADING, *rows], name=name).answer(*answers).add()
        run_due()
        world.clock.work()
    count_year(world.congress, YEAR)

    mandates = list(Mandate.objects.filter(deputy__congress=world.congress).values_list("pk", flat=True))
    years = done_in(world.congress, YEAR, mandates, presets()["shigu"]).values()
    repeated = [entry for year in years for taken in year.repeated.values() for entry in taken]
    assert {"inspection", "suggestion", "visit_needy", "station_duty"} <= {entry.line for entry in repeated}, repeated


def _ledger_rows(world):
    """Return the rows of both ledgers. The inspection was on 10 June, the law check on 1 August."""
    seats = Mandate.objects.filter(deputy__in=[member.deputy_id for member in world.deputies]).order_by("pk")
    records = Record.objects.filter(mandate__in=seats, state="verified").order_by("pk")
    own_visit = records.filter(kind="visit_needy").first()
    named, unnamed, further = records.filter(kind="suggestion")[:3]
    reported = world.plan.assessments.order_by("order", "pk").first()
    reported_on = timezone.localdate(world.plan.meetings.earliest("starts_at").starts_at)
    everybody = Mandate.objects.filter(deputy__congress=world.congress).order_by("pk")
    names = list(everybody.values_list("deputy__name", flat=True))
    one, two, three, four, five, six = names[:6]

    def name_in(record):
        return record.mandate.deputy.name

    in_both = (one, "2026-04-08", "进站接待", 1, "", "")
    first = [
        # These repeat attendance: on its day, on the next day, and with a score of their own.
        (one, "2026-06-10", "视察", 1, "视察农村饮水安全工程", ""),
        (two, "2026-06-11", "视察", 1, "视察水厂", ""),
        (four, "2026-06-10", "视察", 1, "", 6),
        # These repeat a deputy's own record, listed suggestions, and the report at the meeting.
        (name_in(own_visit), own_visit.day, "慰问", 1, own_visit.title, ""),
        (name_in(named), named.day + timedelta(days=3), "提出代表建议", 1, named.title, ""),
        (name_in(unnamed), "2026-10-31", "提出代表建议", 1, "闭会期间建议", ""),
        (name_in(reported), reported_on, "向选民述职", 1, "", ""),
        # These are new.
        in_both,
        (four, "2026-10-30", "调研", 2, "参加调研两次", ""),
        (five, "2026-03-18", "进站接待", 1, "", ""),
        (five, "2026-05-20", "进站接待", 1, "", ""),
        (six, "2026-05-20", "进站接待", 1, "", ""),
        (six, "2026-07-03", "收集群众意见", 4, "", ""),
    ]
    second = [
        # These repeat the first ledger, word for word and in a sum, and attendance in a sum.
        in_both,
        (five, "2026-06-30", "进站接待", 3, "上半年合计", ""),
        (three, "2026-10-30", "视察", 3, "视察合计", ""),
        # These only resemble what is known.
        (six, "2026-05-21", "进站接待", 1, "接待来访群众", ""),
        (five, "2026-06-09", "视察", 1, "视察养老院", ""),
        (name_in(further), "2026-10-31", "提出代表建议", 1, "闭会期间建议", ""),
        # These are new.
        *((name, day, "小组活动", 1, "", "") for name in names for day in ("2026-09-09", "2026-10-14")),
        (two, "2026-09-15", "捐资助学", 1, "资助两名学生", 8),
    ]
    return first, second


def _import_earlier_years(world):
    """Import earlier reports, the appraisal of the year before last, and last year's totals of points."""
    bring_in_earlier_reports(world)
    clerk = sign_in(world.organiser)
    seats = Mandate.objects.filter(deputy__congress=world.congress).order_by("pk")
    names = list(seats.values_list("deputy__name", flat=True))

    scores = {name: 55 + 3 * place for place, name in enumerate(names)}
    results = [(name, YEAR - 2, score, "称职" if score >= 60 else "不称职") for name, score in scores.items()]
    Preview(clerk, reverse("take_earlier_years"), [("姓名", "年度", "得分", "等次"), *results], "earlier-table").add()

    totals = [(name, score + 2.5) for name, score in scores.items()]
    Preview(clerk, reverse("import_balances", query={"year": YEAR - 1}), [("姓名", "积分"), *totals]).add()
    run_due()


def _appraise(world, year):
    appraisal = begin_appraisal(congress=world.congress, year=year, scheme="rongchang", by=world.organiser)
    finalise_appraisal(appraisal=appraisal, by=world.organiser)


def _leave(world):
    """The clerk chooses columns. Next morning the clerk signs in and asks for a long list, which no worker makes."""
    lists = _choose_columns(sign_in(world.organiser))
    now = previous.a_night_passes(world.clock)

    browser = Client()
    signed_in = browser.post(reverse("sign_in"), {"username": world.organiser.user.username, "password": PASSWORD})
    assert signed_in.status_code == 302
    long_list = next(address for address in lists if urlsplit(address).path == reverse("records"))
    progress_page = browser.get(long_list)["Location"]
    assert Job.objects.get(pk=resolve(progress_page).kwargs["number"]).state == Job.State.WAITING

    unchanged = {
        "clerk": world.organiser.pk,
        "cookies": {name: cookie.value for name, cookie in browser.cookies.items()},
        "points": _points(),
        "outcomes": _outcomes(),
        "papers": _papers(),
        "copies": dict(KeptCopy.objects.filter(paper__file_name__endswith=".docx").values_list("code", "paper")),
        "public_results": [result.public_name for result in results_of(world.congress)],
        "lists": lists,
        "queued_list": {"page": progress_page, "heading": lists[long_list]},
    }
    assert all(unchanged.values()), [name for name, facts in unchanged.items() if not facts]
    return {"unchanged": unchanged, "now": now}


def _points():
    """Return the points by year and mandate."""
    years = defaultdict(dict)
    for score in YearScore.objects.all():
        years[score.year][score.mandate_id] = str(score.points)
    return years


def _outcomes():
    """Return the score and the band of final and imported appraisals, by year and mandate."""
    years = defaultdict(dict)
    for outcome in YearOutcome.objects.all():
        years[outcome.year][outcome.mandate_id] = [str(outcome.points), outcome.band]
    return years


def _papers():
    """Return the lines of each stored Word file, by paper."""
    return {paper.pk: lines_of(paper.file.read()) for paper in Paper.objects.filter(file_name__endswith=".docx")}


def _choose_columns(clerk):
    """Save columns for each list that offers the choice. Return the heading row of each file, by its address."""
    headings = {}
    for address in _choice_pages(clerk):
        form = Tab(clerk, address, "offer")
        offer = form.response.context["offer"]
        if ListColumns.objects.filter(list_key=offer.list_key).exists():
            continue
        first, *_between, last = offer.usual
        for name in offer.headings:
            form.enter(f"take-{name}")
        chosen = {last: f"本单位{offer.headings[last]}", "1": "签字", first: f"本单位{offer.headings[first]}"}
        for place, (name, heading) in enumerate(chosen.items(), 1):
            form.enter(f"take-{name}", "on").enter(f"heading-{name}", heading).enter(f"place-{name}", str(place))
        file_address = form.press().response["Location"]
        rows = load_workbook(BytesIO(_download(clerk, file_address))).active.values
        headings[file_address] = next(list(row) for row in rows if set(row) & set(chosen.values()))
    return headings


def _choice_pages(clerk):
    """Follow links from the home page to one page of each name. Return the addresses at which columns are chosen."""
    choices, seen, unopened = [], set(), ["/"]
    while unopened:
        address = unopened.pop(0)
        name = resolve(urlsplit(address).path).view_name
        if name in seen:
            continue
        seen.add(name)
        answer = clerk.get(address)
        if answer.streaming or b"<html" not in answer.content[:200]:
            continue
        for href in etree.HTML(answer.text).xpath("//a[not(@download)]/@href"):
            link = urljoin(address, href)
            if "columns=choose" in link:
                choices.append(link)
            elif link.startswith("/") and "format=" not in link and not link.startswith("/static/"):
                unopened.append(link)
    return choices


def _download(clerk, address):
    answer = clerk.get(address)
    if answer.status_code == 302:  # a worker makes the file of a long list
        run_due()
        answer = clerk.get(reverse("save_list_file", kwargs=resolve(answer["Location"]).kwargs))
    return answer.getvalue()


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    setup_test_environment()  # answers carry their context
    plain = settings.STORAGES | {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
    writers = (county_ledgers, published_year, vote_left_open)
    with TemporaryDirectory() as scratch, override_settings(STORAGES=plain):
        known = {writer.__name__: writer for writer in writers}[sys.argv[1]]
        sys.stdout.write(json.dumps(known(Path(scratch)), ensure_ascii=False, indent=1))
