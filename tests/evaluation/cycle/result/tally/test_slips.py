"""A slip of the typing stays on record and out of the papers, unless somebody was given the wrong figures."""

from dataclasses import replace

import pytest
from django.urls import reverse

from evaluation.base.core.errors import NotYourself
from evaluation.base.core.models import AuditEvent
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.actions.seal_bundle import report_upward
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import Fault, Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_summary
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.result.actions import acknowledge_result, announce_results, feed_back
from evaluation.cycle.result.follow_up.actions import publish_results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting, record_tally, sheet_of
from evaluation.cycle.result.tally.typing_mistakes import downloads_in_doubt
from evaluation.cycle.result.telling.actions import hand_over_letter
from evaluation.cycle.single.counts import withdraw_tally
from evaluation.outcomes.public.models import Site
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import confirming
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.people import sign_in
from voting.count.totals import TotalsRow


class Entered:
    """A meeting of two deputies, entered ten days after it was held. The first row is the one that gets changed."""

    def __init__(self, people, announce="on_the_spot", *, told=True, days=10, hands_over_letters=False):
        self.by = people.insider
        self.plan = make_plan(
            people.town,
            year=days_ago(days).year,
            announce=announce,
            peers_review=True,
            hands_over_letters=hands_over_letters,
        )
        self.rated = [make_assessment(self.plan, each) for each in (people.deputy_mandate, people.other_mandate)]
        heard = {"announced_at_meeting": True, "notified_on": days_ago(days)} if told else {}
        self.sheet = signed_sheet(self.rated, held_on=days_ago(days), **heard)
        self.meeting_id = record_held_meeting(plan=self.plan, sheet=self.sheet, by=self.by).meeting_id

    @property
    def meeting(self):
        return Meeting.objects.get(pk=self.meeting_id)

    def result(self, row=0):
        return Result.objects.get(assessment=self.rated[row])

    def change(self, fault=Fault.TYPING, row=0, reason="看错一行", by=None, votes=(19, 0, 0, 10)):
        former = tally_of(self.meeting)
        sheet = sheet_of(former)
        rows = list(sheet.totals.rows)
        rows[row] = TotalsRow(votes, 0, 1)
        sheet = replace(sheet, totals=replace(sheet.totals, rows=tuple(rows)))
        return correct_tally(
            meeting=self.meeting, corrects=former.pk, sheet=sheet, reason=reason, fault=fault, by=by or self.by
        )

    def speaks_of_correction(self):
        return "更正" in str(result_sheet(self.meeting)) + str(meeting_summary(self.meeting))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "is_told"), [(Fault.TYPING, False), (Fault.GIVEN_OUT, True), (Fault.SHEET, True), ("", True)]
)
def test_papers_speak_of_every_change_but_a_slip(people, fault, is_told):
    entered = Entered(people)
    entered.change(fault)
    assert entered.speaks_of_correction() == is_told
    assert feedback_letter(entered.result()).made_on == days_ago(0 if is_told else 10)


@pytest.mark.slow
def test_a_slip_stays_in_the_log_on_the_page_and_in_the_archive(people, signed_in):
    entered = Entered(people)
    entered.change(reason="")
    logged = AuditEvent.objects.get(action="result.correct_tally")
    assert (logged.user, logged.facts["fault"], logged.facts["reason"]) == (people.insider.user, "typing", "录入有误")
    assert "唐小溪：优秀20" in logged.facts["before"]
    page = signed_in(people.insider).get(reverse("result", args=[entered.rated[0].code])).text
    assert "已改正录入" in page
    assert "录入有误" in page
    (table,) = (entry for entry in bundle_entries(entered.plan) if entry.name == "计票修改记录.csv")
    written = b"".join(table.content()).decode()
    assert all(part in written for part in ("唐小溪：优秀20", "录入有误", "何清"))


@pytest.mark.slow
def test_the_log_holds_no_private_figures(people):
    Entered(people, "private", told=False).change()
    assert AuditEvent.objects.get(action="result.correct_tally").facts["before"] == ""


@pytest.mark.slow
def test_whoever_could_read_a_slip_in_their_account_gets_the_full_time_to_object(people):
    entered = Entered(people)
    before = entered.result().notified_entered_at
    entered.change()
    assert entered.result().notified_entered_at > before


def _publish_on_the_site(entered, people):
    Site.objects.create(congress=people.town, parts={"results": "2026-01-01"})


def _issue(entered, people):
    issue_letter(
        congress=people.town,
        plan=entered.plan,
        key="bulletin",
        code="青人",
        year=entered.plan.year,
        number=1,
        sheet={"signed_by": "何清", "signed_on": days_ago(0)},
        by=entered.by,
    )


GIVING_OUT = {
    "acknowledged": lambda entered, people: acknowledge_result(result=entered.result(), by=people.deputy),
    "on the public pages": _publish_on_the_site,
    "issued": _issue,
    "reported": lambda entered, _people: report_upward(plan=entered.plan, by=entered.by),
}


@pytest.mark.slow
@pytest.mark.parametrize("way", GIVING_OUT)
def test_wrong_figures_that_were_given_out_make_a_correction_whatever_is_said(people, way):
    entered = Entered(people)
    GIVING_OUT[way](entered, people)
    assert entered.change().fault == Fault.GIVEN_OUT
    assert entered.speaks_of_correction()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("row", "days", "fault"), [(0, 0, Fault.GIVEN_OUT), (1, 0, Fault.TYPING), (0, 5, Fault.GIVEN_OUT)]
)
def test_a_telling_of_that_row_that_was_entered_after_the_typing_gives_it_out(people, row, days, fault):
    entered = Entered(people, "private", told=False)
    feed_back(result=entered.result(row), text="", by=recording(entered.by, on=days_ago(days)))
    assert entered.change().fault == fault


@pytest.mark.slow
@pytest.mark.parametrize("days", [0, 5, 10])
def test_an_announcement_that_was_entered_after_the_typing_gives_it_out_whatever_its_day(people, days):
    entered = Entered(people, told=False)
    announce_results(meeting=entered.meeting, announced_on=days_ago(days), by=entered.by)
    assert entered.change().fault == Fault.GIVEN_OUT


@pytest.mark.slow
@pytest.mark.parametrize(("row", "fault"), [(0, Fault.GIVEN_OUT), (1, Fault.TYPING)])
def test_a_letter_that_was_handed_over_gives_its_row_out_whatever_its_day(people, row, fault):
    entered = Entered(people, hands_over_letters=True)
    hand_over_letter(result=entered.result(row), day=days_ago(9), by=entered.by)
    assert entered.change().fault == fault


@pytest.mark.slow
def test_an_acknowledgement_gives_it_out_whatever_its_day(people):
    entered = Entered(people)
    acknowledge_result(result=entered.result(), by=recording(entered.by, on=days_ago(5)))
    assert entered.change().fault == Fault.GIVEN_OUT


@pytest.mark.slow
def test_a_second_slip_in_a_row_that_nobody_was_given_needs_no_mark(people):
    entered = Entered(people)
    assert (entered.change().fault, entered.change(votes=(18, 1, 0, 10)).fault) == (Fault.TYPING, Fault.TYPING)


@pytest.mark.slow
def test_a_row_that_was_told_wrong_stays_given_out_through_a_slip_in_another(people):
    entered = Entered(people, "private", told=False)
    feed_back(result=entered.result(), text="好", by=entered.by)
    assert (entered.change(row=1).fault, entered.change().fault) == (Fault.TYPING, Fault.GIVEN_OUT)


@pytest.mark.slow
@pytest.mark.parametrize("was_told", [False, True])
def test_a_withdrawn_trial_entry_is_a_correction_only_if_it_was_told(people, was_told):
    entered = Entered(people, told=False)
    if was_told:
        announce_results(meeting=entered.meeting, by=entered.by)
    withdraw_tally(meeting=entered.meeting, reason="试录", by=entered.by)
    record_tally(meeting=entered.meeting, sheet=entered.sheet, fault=Fault.TYPING, by=entered.by)
    assert entered.speaks_of_correction() == was_told


@pytest.mark.slow
def test_a_person_who_was_rated_cannot_put_a_slip_right(people):
    entered = Entered(people)
    people.insider.user.name = "唐小溪"
    people.insider.user.save()
    with pytest.raises(NotYourself):
        entered.change()


@pytest.mark.slow
def test_the_form_asks_what_was_wrong_and_not_whether_those_who_were_told_are(people, signed_in):
    entered, clerk = Entered(people, "private", told=False), signed_in(people.insider)
    for row in (0, 1):
        feed_back(result=entered.result(row), text="", by=recording(entered.by, on=days_ago(5)))
    address, code = reverse("correct_tally", args=[entered.meeting.code]), entered.rated[0].code
    page = clerk.get(address)
    assert "原记录错在哪里" in page.text
    assert 'name="notified"' not in page.text
    typed = {name: "" if value is None else value for name, value in page.context["form"].initial.items()}
    typed |= {f"{code}-0": 19, f"{code}-3": 10}
    assert list(clerk.post(address, typed).context["form"].errors) == ["fault"]
    confirming(clerk, address, typed | {"fault": "typing"})
    assert tally_of(entered.meeting).fault == Fault.GIVEN_OUT
    assert "文书将注明更正" in clerk.get(address).text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("downloaded_row", "fault", "is_asked"),
    [(0, Fault.TYPING, True), (1, Fault.TYPING, False), (None, Fault.TYPING, False), (0, Fault.GIVEN_OUT, False)],
)
def test_the_form_asks_about_a_download_with_the_wrong_figure(people, signed_in, downloaded_row, fault, is_asked):
    entered, clerk = Entered(people), signed_in(people.insider)
    if downloaded_row is not None:
        letter = f"feedback_letter-{entered.rated[downloaded_row].code}"
        assert clerk.get(reverse("paper", args=[entered.plan.code, letter])).status_code == 200
    address, code = reverse("correct_tally", args=[entered.meeting.code]), entered.rated[0].code
    typed = {name: "" if value is None else value for name, value in clerk.get(address).context["form"].initial.items()}
    typed |= {f"{code}-0": 19, f"{code}-3": 10, "fault": fault}
    assert ("没有交给任何人" in clerk.post(address, typed).text) == is_asked
    if is_asked:
        confirming(clerk, address, typed)
    assert (tally_of(entered.meeting).fault, entered.speaks_of_correction()) == (fault, fault != Fault.TYPING)


@pytest.mark.slow
def test_the_download_of_another_meetings_sheet_is_not_in_doubt(people, signed_in):
    entered, clerk = Entered(people), signed_in(people.insider)
    sheet = signed_sheet([make_assessment(entered.plan, people.leader_mandate)], held_on=days_ago(9))
    other = record_held_meeting(plan=entered.plan, sheet=sheet, by=entered.by).meeting

    def in_doubt_after_downloading(meeting):
        assert clerk.get(reverse("paper", args=[entered.plan.code, f"result_sheet-{meeting.code}"])).status_code == 200
        return len(downloads_in_doubt(tally_of(entered.meeting)))

    assert [in_doubt_after_downloading(meeting) for meeting in (other, entered.meeting)] == [0, 1]


@pytest.mark.slow
@pytest.mark.parametrize("told", [False, True])
def test_the_sheet_that_is_signed_in_the_hall_leaves_the_announcing_to_the_chair(people, told):
    entered = Entered(people, told=told, days=0)
    assert result_sheet(entered.meeting).told == "本报告单经签字后，由主持人当场宣布。"
    assert meeting_summary(entered.meeting).announcement == "测评结果已当场宣布。" * told
    announce_results(meeting=entered.meeting, by=entered.by)
    assert meeting_summary(entered.meeting).announcement == "测评结果已当场宣布。"


@pytest.mark.slow
@pytest.mark.parametrize("rows", [(0,), (0, 1)])
def test_a_published_result_that_is_corrected_stays_in_its_bulletin(people, rows):
    entered, clerk = Entered(people), sign_in(people.insider)
    plan, names = entered.plan, [about.subject.name for about in entered.rated]
    plan.parameters["published_later"] = {"value": True, "source": "local"}
    plan.save()

    def bulletin(key):
        return "".join(lines_of(clerk.get(reverse("paper", args=[plan.code, key])).getvalue()))

    publish_results(plan=plan, day=days_ago(5), way="公告栏", by=entered.by)
    first = bulletin("bulletin")
    for row in rows:
        entered.change(Fault.SHEET, row)
    assert (bulletin("bulletin"), [name in first for name in names]) == (first, [True, True])
    correction = "".join(compare_copy(KeptCopy.objects.get(kind="result_bulletin")).lines)
    assert all(f"{names[row]}\t" in correction for row in (0, 1))
    assert (correction.count("\t19\t0\t0\t10\t"), "尚未公布" in correction) == (len(rows), False)

    publish_results(plan=plan, day=days_ago(0), way="网站", by=entered.by)
    second = bulletin("bulletin-2")
    assert (bulletin("bulletin"), "更正" in second, [name in second for name in names]) == (first, True, [True, True])
    assert [made.day for made in presidium_report(plan).publications] == [days_ago(5), days_ago(0)]
