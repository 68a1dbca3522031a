"""The duty file shows a whole term, and to nobody what they may not see elsewhere."""

import re
from datetime import date
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Job
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.report.from_records import paragraphs_by_item
from evaluation.cycle.report.queries import deeds_of
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.actions.term_change import ask_for_files
from evaluation.outcomes.appraisal.models import FileKit, YearOutcome
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.presenters.file_year import FileYear
from evaluation.outcomes.appraisal.public_file import public_years
from evaluation.outcomes.points.models import Entry
from evaluation.outcomes.public import queries as public
from evaluation.work.duty.models import Activity, Record
from evaluation.work.duty.records.adding import record
from evaluation.work.duty.states import Origin
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.states import OVER, State
from tests.evaluation.outcomes.points.office import adopt, enter, points
from tests.factories import make_activity, make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import People, sign_in
from workflows.jobs.run import run_due


def year_of(mandate: Mandate, people: People, year: int, role: Role = Role.ORGANISER) -> FileYear:
    reader = {Role.ORGANISER: people.insider, Role.DEPUTY: people.deputy}[role]
    return next(one for one in DutyFile(mandate, reader).years if one.year == year)


def test_a_year_holds_what_was_done_and_what_came_of_it(people: People) -> None:
    mandate, year = people.deputy_mandate, timezone.localdate().year
    mandate.term.started_on = date(year - 2, 1, 1)
    mandate.term.save()
    record(mandate=mandate, kind="suggestion", day=date(year - 1, 3, 1), title="修路", source="test:1")
    YearOutcome.objects.create(mandate=mandate, year=year - 1, band="优秀")
    mandate.prior_reports.create(year=year - 2)
    first, second, _now = DutyFile(mandate, people.insider).years
    assert first.evaluation.words == "当年已述职"
    assert (second.proposals, second.band, second.evaluation.words) == (["修路"], "优秀", "没有记录")


def test_a_deputy_reads_the_result_once_notified(people: People) -> None:
    year = timezone.localdate().year
    mandate = people.deputy_mandate
    mandate.term.started_on = date(year, 1, 1)
    mandate.term.save()
    result = make_result(make_assessment(make_plan(people.town, year=year), mandate), ("优秀", 28), grade="优秀")
    assert year_of(mandate, people, year).evaluation.state == "优秀"
    assert year_of(mandate, people, year, Role.DEPUTY).reports[0].outcome is None
    result.notified_at = timezone.now()
    result.save()
    assert year_of(mandate, people, year, Role.DEPUTY).evaluation.state == "优秀"


def test_result_stays_in_the_file_once_its_year_is_archived(people: People) -> None:
    year, mandate = timezone.localdate().year, people.deputy_mandate
    mandate.term.started_on = date(year, 1, 1)
    plan = make_plan(people.town, year=year)
    make_result(make_assessment(plan, mandate), ("优秀", 28), grade="优秀")
    plan.state = PlanState.FINISHED
    plan.save()
    assert year_of(mandate, people, year).evaluation.state == "优秀"


def test_a_suggestion_is_done_when_it_is_solved(people: People) -> None:
    today = timezone.localdate()
    mandate = people.deputy_mandate
    mandate.term.started_on = date(today.year, 1, 1)
    mandate.term.save()
    for number, state in enumerate((State.SOLVED, State.HANDLING), 1):
        suggestion = Suggestion.objects.create(
            congress=people.town, term=mandate.term, title="修路", clock_from=today, state=state, number=number
        )
        Signer.objects.create(suggestion=suggestion, mandate=mandate, leads=True)
    assert year_of(mandate, people, today.year).handling.state == "办成1件"


@pytest.mark.parametrize("state", [state for state in OVER if state not in {State.SOLVED, State.MERGED}])
def test_a_suggestion_that_is_over_is_called_as_on_its_own_page(people: People, state: State) -> None:
    today, mandate = timezone.localdate(), people.deputy_mandate
    suggestion = Suggestion.objects.create(
        congress=people.town, term=mandate.term, title="修路", clock_from=today, state=state, number=1
    )
    Signer.objects.create(suggestion=suggestion, mandate=mandate, leads=True)
    assert year_of(mandate, people, today.year).handling.state == state.label


def test_page_and_paper_say_when_a_mandate_was_not_held_for_the_whole_term(people: People) -> None:
    mandate = people.deputy_mandate
    assert "（" not in duty_file(DutyFile(mandate, people.insider)).mandate
    mandate.started_on, mandate.ended_on, mandate.end_reason = date(2025, 3, 4), date(2025, 9, 20), "因病"
    mandate.save()
    page = sign_in(people.insider).get(reverse("duty_file", args=[mandate.pk])).text
    for text in (page, duty_file(DutyFile(mandate, people.insider)).mandate):
        assert "2025年3月4日起任职；2025年9月20日代表资格终止" in text
        assert "因病" not in text


def test_the_paper_has_absences_and_a_ledgers_rows_with_day_and_points(people: People) -> None:
    adopt(people, "shigu")
    enter(people, "station_duty")
    Record.objects.update(origin=Origin.LEDGER)
    points(people)
    activity = make_activity(people.insider, days=-1)
    Activity.objects.update(state="held")
    activity.attendances.filter(mandate=people.deputy_mandate).update(presence="absent")
    paper = duty_file(DutyFile(people.deputy_mandate, people.insider))
    worked, missed = paper.done
    assert (worked.day, worked.title[-2:], missed.title) == (Record.objects.get().day, "分）", "代表履职培训（缺席）")
    assert paper.has_not_reported


def test_all_files_come_in_one_zip_for_a_change_of_term(people: People) -> None:
    ask_for_files(congress=people.town, by=people.insider)
    run_due()
    with FileKit.objects.get(congress=people.town).file.open("rb") as file, ZipFile(file) as kit:
        names = kit.namelist()
        assert len(names) == 4
        assert "人大代表履职档案" in "\n".join(lines_of(kit.read(names[0])))


@pytest.mark.slow
@pytest.mark.parametrize("since", ["points", "appraisal"])
def test_a_zip_that_is_older_than_points_or_an_appraisal_says_so(people: People, since: str) -> None:
    by, office = people.insider, sign_in(people.insider)

    def warned() -> list[bool]:
        return ["请重新生成" in office.get(reverse(page)).text for page in ("term_change", "appraisals")]

    def make_files() -> None:
        ask_for_files(congress=people.town, by=by, term=people.deputy_mandate.term)
        run_due()

    adopt(people, "shigu")
    enter(people, "station_duty")
    points(people)
    make_files()
    assert warned() == [False, False]
    if since == "points":
        enter(people, "station_duty", day=date(2025, 5, 7))
        points(people)
    else:
        finalise_appraisal(appraisal=begin_appraisal(congress=people.town, year=2025, scheme="rongchang", by=by), by=by)
    assert warned() == [True, True]
    Job.objects.filter(kind="appraisal.files").delete()  # within one second, a second job would be the same
    make_files()
    assert warned() == [False, False]


def test_a_ledgers_row_goes_by_its_item_and_gives_its_quantity(people):
    adopt(people, "shigu")
    enter(people, "station_duty")
    Record.objects.update(origin=Origin.LEDGER, kind="inspection", item="", quantity=3)
    (row,) = DutyFile(people.deputy_mandate, people.insider).done
    assert ("执法检查" in row.kind, "数量3" in row.title) == (True, True)
    (work,) = duty_file(DutyFile(people.deputy_mandate, people.insider)).work
    assert work.endswith("（3次）。")


def test_a_kind_has_one_name_in_a_year_with_a_ledger(people):
    adopt(people, "shigu")
    enter(people, "station_duty")
    Record.objects.update(origin=Origin.LEDGER, quantity=2)
    enter(people, "station_duty", day=date(2025, 8, 1))
    file = DutyFile(people.deputy_mandate, people.insider)
    (name,) = {row.kind for row in file.done}
    assert [words for year in file.years for words in year.work] == [f"{name}（3次）"]


def test_an_attended_activity_has_its_points(people):
    adopt(people, "shigu")
    activity = make_activity(people.insider, days=-1)
    Activity.objects.update(state="held", begins_at="2025-05-06 09:00+08:00", ends_at="2025-05-06 11:00+08:00")
    activity.attendances.filter(mandate=people.deputy_mandate).update(presence="present", spoke=True)
    points(people)
    scored = sum(entry.points for entry in Entry.objects.filter(mandate=people.deputy_mandate, key__startswith="att"))
    (row,) = DutyFile(people.deputy_mandate, people.insider).done
    assert row.title == f"代表履职培训（{float(scored):g}分）"


def test_a_ledgers_row_counts_as_many_suggestions_as_it_states(people):
    mandate, day, in_ledger = people.deputy_mandate, date(2025, 5, 6), 3
    adopt(people)
    for kind in ("suggestion", "honour"):
        record(mandate=mandate, kind=kind, day=day, title="修路等", source=f"row:{kind}")
    Record.objects.update(origin=Origin.LEDGER, quantity=in_ledger)
    points(people)
    file = DutyFile(mandate, people.insider)
    assert [figure[2] for figure in file.figures][2:] == [in_ledger, in_ledger]
    assert sum(year.suggested for year in public_years(mandate)) == in_ledger
    assert f"议案和建议{in_ledger}件" in sign_in(people.insider).get(reverse("duty_file", args=[mandate.pk])).text
    assert public.deeds_of(mandate, people.town, 2025)["代表建议"] == in_ledger
    drafted = deeds_of(make_assessment(make_plan(people.town, year=2025), mandate))
    assert sum(deed.quantity for deed in drafted if deed.kind == "suggestion") == in_ledger
    assert "《修路等》，共" not in str(paragraphs_by_item([], drafted))
    lines = [row.title for row in file.done if "建议" in row.kind]
    assert sum(int(found[1]) if (found := re.search(r"数量(\d)", line)) else 1 for line in lines) == in_ledger
    listed = sum(float(scored) for row in file.done for scored in re.findall(r"([\d.]+)分", row.title))
    assert listed == sum(entry.points for entry in Entry.objects.filter(key__startswith="record:")) > 0


def test_the_file_says_why_something_scored_less(people):
    adopt(people, "default")
    enter(people, "station_duty")
    Record.objects.update(quantity=90)
    points(people)
    activity = make_activity(people.insider, days=-1)
    Activity.objects.update(state="held")
    activity.attendances.update(presence="partly")
    capped, late = DutyFile(people.deputy_mandate, people.insider).done
    assert (capped.title[-3:], late.title) == ("封顶）", "代表履职培训（迟到或早退）")


def test_whoever_seconded_is_not_said_to_have_led(people):
    adopt(people, "default")
    mandate = people.deputy_mandate
    record(mandate=mandate, kind="motion", day=date(2025, 5, 6), title="修路", source="row:1")
    Record.objects.update(origin=Origin.LEDGER, role="附议", part="co_signer")
    points(people)
    paper = duty_file(DutyFile(mandate, people.insider))
    assert ([row.kind for row in paper.done], paper.proposals) == (["附议议案"], ("2025年：修路（附议）",))
