"""Steps that the tests of points and appraisals share."""

from datetime import date

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.outcomes.points.actions import adopt_table, draw_up_table
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.outcomes.points.schemes import presets
from evaluation.work.duty.actions.records import add_record
from evaluation.work.duty.models import Record
from evaluation.work.duty.records.adding import month_of
from tests.tables import workbook


def adopt(people, rules="shigu", year=2025):
    rules = presets()[rules] if isinstance(rules, str) else rules
    draft = draw_up_table(congress=people.town, rules=rules, by=people.insider)
    return adopt_table(table=draft, year=year, basis="主席团通过", by=people.insider)


def enter(people, kind, mandate=None, day=date(2025, 5, 6), quantity=1):
    mandate = mandate or people.deputy_mandate
    return add_record(mandate=mandate, by=people.insider, kind=kind, day=day, title=kind, quantity=quantity)


def keep_points(people, year=2025):
    """A verified record that scores nothing: a year in which the office kept none has no points."""
    day = date(year, 1, 20)
    Record.objects.create(
        congress=people.town,
        mandate=people.leader_mandate,
        month=month_of(people.town, day),
        day=day,
        kind="other",
        item="unscored",
        title="其他",
        state="verified",
    )


def points(people, mandate=None, year=2025):
    count_year(people.town, year)
    return YearScore.objects.get(mandate=mandate or people.deputy_mandate, year=year).points


def upload(client, *rows, page="import_ledger", **fields):
    """The address of the preview."""
    sent = {"table": SimpleUploadedFile("台账.xlsx", workbook(*rows)), **fields}
    return client.post(reverse(page, query={"year": 2025}), sent).url


def confirm(client, preview):
    page = client.get(preview).context["page"]
    assert not page.reading.errors
    return client.post(preview, {"confirm": page.digest})


def as_shown(form, **changes):
    """What a browser sends when only `changes` are typed."""
    fields = {name: form[name].value() for name in form.fields} | changes
    return {name: value for name, value in fields.items() if value is not None and value is not False}
