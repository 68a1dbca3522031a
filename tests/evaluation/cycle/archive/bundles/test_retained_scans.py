import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from documents.facts import KINDS
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.bundles.retention import classes_of, retained_material
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import submit_report
from tests.factories import make_assessment, make_plan, open_report


@pytest.mark.slow
def test_scans_are_counted_for_their_year_without_a_query_for_each_year(people):
    def year_with(year, pages):
        about = make_assessment(make_plan(people.town, year=year), people.deputy_mandate)
        clerk = recording(people.insider, on=timezone.localdate(), scans=[ScannedFile("原件.pdf", b"%PDF-")] * pages)
        submit_report(report=open_report(assessment=about, by=people.insider), on_paper=True, by=clerk)
        with CaptureQueriesContext(connection) as asked:
            kept = [row for row in retained_material(people.insider) if row.files]
        return {(row.plan.year, row.retention): row.files for row in kept}, len(asked)

    _files, queries = year_with(2025, 2)
    kept_as = classes_of(Plan.objects.get())[KINDS["duty_report"].retention]
    assert year_with(2026, 3) == ({(2025, kept_as): 2, (2026, kept_as): 3}, queries)
