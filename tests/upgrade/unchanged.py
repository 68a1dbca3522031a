"""Checks that points, papers and saved columns are what a release recorded under "unchanged" in `known.json`."""

from collections import defaultdict
from decimal import Decimal
from io import BytesIO

from django.test import Client
from django.urls import resolve, reverse
from openpyxl import load_workbook

from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.models import Paper
from evaluation.outcomes.appraisal.models import YearOutcome
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from tests.walker.walker import undone
from workflows.jobs.run import run_due


def check_after_migrating(recorded):
    """Check what the office finds before any job has run."""
    _check_session(recorded["cookies"])
    _check_points(recorded)
    check_papers(recorded)


def check_after_jobs(recorded):
    """Check the lists and the public results. Then count every year again, which must change nothing."""
    member = Membership.objects.get(pk=recorded["clerk"])
    clerk = sign_in(member)

    queued = recorded["queued_list"]
    assert queued["heading"] in _rows_in(_file_behind(clerk, queued["page"])), "the queued list lacks its columns"
    for address, heading in recorded["lists"].items():
        rows = _rows_in(_download(clerk, address))
        assert heading in rows, f"{address} begins with {rows[:2]}, but the office saved the columns {heading}"

    public_page = Client().get(reverse("public_results", args=[member.congress.code])).text
    missing = [name for name in recorded["public_results"] if name not in public_page]
    assert not missing, f"the results of {missing} are no longer public"

    for congress in Congress.objects.all():
        for year in recorded["points"]:
            count_year(congress, int(year))
    _check_points(recorded)
    check_papers(recorded)


def check_recount(scores):
    """Count every year that has stored `scores` again. Each deputy has the same points. Nothing is kept."""
    before, after = defaultdict(dict), defaultdict(dict)
    for score in scores:
        before[score["year"]][score["mandate_id"]] = Decimal(str(score["points"]))
    with undone():
        for congress, year in {(score["congress_id"], score["year"]) for score in scores}:
            count_year(Congress.objects.get(pk=congress), year)
        for score in YearScore.objects.all():
            after[score.year][score.mandate_id] = score.points
    _compare_years("points after a recount", before, after)


def _check_session(cookies):
    """A browser that was signed in gets its page, or is asked to sign in again."""
    browser, address = Client(), reverse("deputies")
    browser.cookies.load(cookies)
    answer = browser.get(address, follow=True)
    reached = answer.request["PATH_INFO"]
    assert answer.status_code == 200, f"the stored session gets {answer.status_code} at {reached}"
    assert reached in {address, reverse("sign_in")}, f"the stored session leads to {reached}"


def _check_points(recorded):
    points, outcomes = defaultdict(dict), defaultdict(dict)
    for score in YearScore.objects.all():
        points[str(score.year)][str(score.mandate_id)] = str(score.points)
    for outcome in YearOutcome.objects.all():
        outcomes[str(outcome.year)][str(outcome.mandate_id)] = [str(outcome.points), outcome.band]
    _compare_years("points", recorded["points"], points)
    _compare_years("appraisal", recorded["outcomes"], outcomes)


def _compare_years(subject, before, after):
    differences = []
    for year in sorted({*before, *after}):
        old, new = before.get(year, {}), after.get(year, {})
        changed = sorted(mandate for mandate in {*old, *new} if old.get(mandate) != new.get(mandate))
        differences += [f"{year}, mandate {mandate}: {old.get(mandate)} → {new.get(mandate)}" for mandate in changed]
    assert not differences, f"changed {subject}: {'; '.join(differences)}"


def check_papers(recorded):
    """Each stored file has its text, and the page of each kept copy hands that text out."""
    for number, lines in recorded["papers"].items():
        paper = Paper.objects.get(pk=number)
        with paper.file.open() as file:
            assert lines_of(file.read()) == lines, f"the text of {paper.file_name} has changed"
    for code, number in recorded["copies"].items():
        congress = Paper.objects.get(pk=number).plan.congress
        clerk = sign_in(congress.memberships.filter(role="organiser").earliest("pk"))
        handed_out = _download(clerk, reverse("kept_file", args=[code]))
        assert lines_of(handed_out) == recorded["papers"][str(number)], f"the kept copy {code} has another text"


def _download(clerk, address):
    answer = clerk.get(address)
    if answer.status_code == 302 and resolve(answer["Location"]).view_name == "list_file":
        run_due()  # a worker makes the file of a long list
        return _file_behind(clerk, answer["Location"])
    assert answer.status_code == 200, f"{address} answers {answer.status_code}"
    return answer.getvalue()


def _file_behind(clerk, progress_page):
    return _download(clerk, reverse("save_list_file", kwargs=resolve(progress_page).kwargs))


def _rows_in(workbook):
    return [list(row) for row in load_workbook(BytesIO(workbook)).active.values]
