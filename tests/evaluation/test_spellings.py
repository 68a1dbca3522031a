"""Spaces, the kinds of dot and the look-alike characters of PDFs make no difference to a name, wherever it is typed."""

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.base.roster.errors import NameOnRoster
from evaluation.base.roster.forms.named_deputies import mandates_named
from evaluation.base.roster.models import Deputy, Mandate
from evaluation.base.table_reader.findings import Findings
from evaluation.cycle.report.matching import Candidate, Match, match_file
from evaluation.cycle.result.sheets.questions import on_ballot
from evaluation.outcomes.figures.term.importer import ReportsImporter
from evaluation.work.duty.attendance.text import read_line
from tests.evaluation.base.roster.taking import TANG, roster, take
from tests.evaluation.cycle.single.conftest import clerk
from tests.evaluation.cycle.single.test_in_the_year import year
from tests.evaluation.cycle.single.typed import hold

__all__ = ["clerk", "year"]
pytestmark = pytest.mark.slow
DOTTED = "马依拉·热合曼"
# as the roster has it → as people type it
SPELLINGS = {
    DOTTED: ["马依拉•热合曼", "马依拉・热合曼", "马依拉.热合曼", "马依拉热合曼", "马依拉 热合曼", "⻢依拉 · 热合曼"],
    "黄文长": ["黄 文长", "黄\u3000文\u3000长", "⻩⽂⻓"],
    "⻩ 秋.实": ["黄秋实", "⻩ 秋.实"],  # an earlier release may have stored it so
}
each_name = pytest.mark.parametrize("stored", SPELLINGS)


def named(people, name):
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(name=name)
    return Mandate.objects.get(pk=people.deputy_mandate.pk)


@each_name
def test_every_search_finds_each_spelling(people, clerk, stored):
    link = reverse("deputy", args=[named(people, stored).deputy_id])
    for typed in [*SPELLINGS[stored], SPELLINGS[stored][0][1:]]:
        for page in ("find", "deputies"):
            assert link in clerk.get(reverse(page), {"q": typed}).text, (page, typed)


def test_a_search_takes_no_sign_as_a_pattern(people, clerk):
    link = reverse("deputy", args=[named(people, "黄文长").deputy_id])
    for typed in (".", "黄.长", "黄*", "(", "[黄]", "\\", "^黄", "%", "黄_长"):
        page = clerk.get(reverse("deputies"), {"q": typed})
        assert (page.status_code, link in page.text) == (200, False), typed


@each_name
@pytest.mark.parametrize("place", [0, -1])
def test_a_typed_speaker_is_linked_and_printed_as_the_roster_spells_the_name(people, clerk, stored, place):
    mandate = named(people, stored)
    about = hold(clerk, reporting=SPELLINGS[stored][place]).plan.assessments.get()
    assert (about.mandate, about.subject.name) == (mandate, stored)


@pytest.mark.parametrize("typed", SPELLINGS[DOTTED])
def test_a_name_among_others_is_one_person(people, clerk, year, typed):
    mandate = named(people, DOTTED)
    meeting = hold(clerk, year=year.code, reporting=f"简票、{typed}")
    assert [item.assessment.mandate for item in meeting.deputies.all()] == [None, mandate]


@each_name
def test_another_spelling_is_not_added_to_the_roster_unasked(people, stored):
    mandate = named(people, stored)
    for typed in SPELLINGS[stored]:
        with pytest.raises(NameOnRoster):
            add_deputy(congress=mandate.deputy.congress, name=typed, level=mandate.level, by=people.insider)


@each_name
def test_a_list_of_earlier_reports_names_the_rosters_deputy(people, stored):
    named(people, stored)
    for typed in SPELLINGS[stored]:
        reading = ReportsImporter(people.insider).read(f"姓名,年度\n{typed},2025\n".encode(), checked=False)
        assert [record.values["name"] for record in reading.records] == [stored], typed


@each_name
def test_a_roster_in_another_spelling_adds_nobody(people, stored):
    named(people, stored)
    count = Deputy.objects.count()
    for typed in SPELLINGS[stored]:
        preview = take(people, roster(("1", typed, *TANG[2:])))
        assert (Deputy.objects.count(), preview.steps[0].person.name) == (count, stored), typed


@each_name
def test_a_typed_list_of_deputies_takes_each_spelling(people, stored):
    mandate = named(people, stored)
    other = Mandate.objects.filter(term=mandate.term).exclude(deputy=mandate.deputy).first()
    for typed in SPELLINGS[stored]:
        assert mandates_named(f"{other.deputy.name} {typed}", Mandate.objects.all()) == [other, mandate], typed


@each_name
def test_a_tally_sheet_a_sentence_and_a_reports_file_take_each_spelling(stored):
    for typed in SPELLINGS[stored]:
        assert on_ballot({typed: 2}, [stored], "name", Findings()) == {typed: stored}
        assert match_file(f"{typed}述职报告.docx", "", [Candidate(7, stored)]) == Match((7,))
        assert list(read_line(f"{typed}请假", [stored]).marks) == [stored]
