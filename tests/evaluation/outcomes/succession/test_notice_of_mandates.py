"""One 公告 tells of all who left or came between two meetings, and of how many remain."""

import re
from datetime import date

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.core.recording import recording
from evaluation.base.roster.actions.congress import open_term
from evaluation.base.roster.actions.mandates import add_deputy, end_mandate
from evaluation.base.roster.models import Mandate, StandingMember
from evaluation.base.roster.seats.holding import seated
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.models import KeptCopy, Letter
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.outcomes.succession.actions import exits
from evaluation.outcomes.succession.actions.seats import record_by_election, take_back_by_election
from evaluation.outcomes.succession.models import ByElection, ExitCase
from evaluation.outcomes.succession.papers import papers_of
from tests.golden.reading_back import lines_of
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def changed(people):
    term, by = people.deputy_mandate.term, people.insider
    with time_machine.travel("2026-12-26T10:00:00+08:00"):
        leaving = {"甲一": "工作调离", "乙二": "因病去世", "丙三": "调离本镇", "丁四": "另有原因", "戊五": "辞职"}
        seats = {name: make_deputy(people.town, term, name) for name in (*leaving, "己六")}
        for month, (name, reason) in zip((5, 6, 7, 8, 2), leaving.items(), strict=True):
            end_mandate(mandate=seats[name], ended_on=date(2026, month, 1), reason=reason, by=by)
        case = exits.open_case(mandate=seats["己六"], grounds=["absent"], by=by)
        exits.record_end_by_law(case=case, by=recording(by, on=date(2026, 9, 1)))
        vacancy = Mandate.objects.get(pk=seats["乙二"].pk)
        record_by_election(mandate=vacancy, name="庚七", elected_on=date(2026, 10, 9), by=by)
        yield people


def text(people, paper, last="2026-12-20"):
    asked = {"first": "2026-03-01", "last": last, "paper": paper}
    return "".join(lines_of(sign_in(people.insider).get(reverse("mandates_notice"), asked).content))


def test_the_notice_groups_by_ground_and_counts_those_who_remain(changed):
    notice = text(changed, "notice")
    remaining = Mandate.objects.filter(term__congress=changed.town, level="town", ended_on=None).count()
    assert "甲一、丙三，调离本行政区域。" in notice
    assert "乙二的代表资格自然终止" in notice
    assert "丁四、己六的代表资格终止" in notice
    assert f"现实有代表{remaining}名" in notice
    assert "戊五" not in notice  # before the period
    assert f"现实有代表{remaining - 1}名" in text(changed, "notice", last="2026-10-08")


def test_a_towns_presidium_confirms_and_announces_who_was_by_elected(changed):
    ended, came, report = (text(changed, paper) for paper in ("notice", "notice-2", "report-2"))
    assert ("庚七" in ended, "主席团" in ended, "甲一" in came) == (False, False, False)
    assert "2026年10月9日，补选庚七" in came
    assert "青禾镇人大主席团确认庚七的代表资格有效" in came
    assert "青禾镇人大主席团：" in report
    assert "青禾镇人大代表资格审查委员会" in report
    letter = reverse("letter", args=["office", "termination_notice-20260301-20261220-2"])
    clerk = sign_in(changed.insider)
    assert letter in clerk.get(reverse("mandates_notice"), {"first": "2026-03-01", "last": "2026-12-20"}).text
    assert clerk.get(letter).status_code == 200


@pytest.mark.parametrize(
    ("title", "reason", "said"),
    [
        ("镇人大副主席", "辞职", "唐小溪的人民代表大会副主席职务相应终止。"),
        ("主席", "被罢免", "唐小溪的人民代表大会主席职务相应撤销。"),
        ("主席团成员、镇工会主席", "辞职", ""),
    ],
)
def test_a_chairs_post_goes_with_the_mandate(changed, title, reason, said):
    mandate = changed.deputy_mandate
    StandingMember.objects.create(congress=changed.town, name="唐小溪", title=title, deputy=mandate.deputy)
    end_mandate(mandate=mandate, ended_on=date(2026, 12, 1), reason=reason, by=changed.insider)
    of_presidium = text(changed, "notice-2")
    assert "".join(re.findall("唐小溪的[^。]*相应..。", of_presidium)) == said
    assert "青禾镇人大主席团" in of_presidium
    assert "相应" not in text(changed, "notice") + text(changed, "report") + text(changed, "report-2")


def test_the_presidium_has_a_notice_of_its_own_in_a_chairs_case(changed):
    mandate, by = changed.deputy_mandate, changed.insider
    StandingMember.objects.create(congress=changed.town, name="唐小溪", title="主席", deputy=mandate.deputy)
    case = exits.open_case(mandate=mandate, grounds=["recalled"], by=by)
    assert "post" not in papers_of(case)
    exits.record_end_by_law(case=case, by=recording(by, on=date(2026, 12, 1)))
    clerk = sign_in(by)
    of_congress, of_presidium = (
        "".join(lines_of(clerk.get(reverse("exit_paper", args=[case.code, key])).content))
        for key in ("termination", "post")
    )
    assert ("主席" in of_congress, "审查委员会" in of_presidium) == (False, False)
    assert "唐小溪的人民代表大会主席职务相应撤销。特此公告。青禾镇人大主席团" in of_presidium
    letter = reverse("letter", args=["office", f"termination_notice-{case.code}-post"])
    assert letter in clerk.get(reverse("exit_case", args=[case.code])).text
    assert clerk.get(letter).status_code == 200


def test_an_ordered_resignation_is_reported_as_one_and_not_named_in_public(changed):
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 12, 1), reason="责令辞职", by=changed.insider)
    assert "唐小溪，责令辞职被接受。" in text(changed, "report")
    assert "辞职" not in text(changed, "notice")


def test_only_the_report_tells_of_misconduct(changed):
    assert "未经批准" in text(changed, "report")
    assert "未经批准" not in text(changed, "notice")
    assert "因病" not in text(changed, "notice")


def test_a_period_without_changes_says_so(changed):
    asked = {"first": "2026-11-01", "last": "2026-12-01", "paper": "notice"}
    assert "请核对起止日期" in sign_in(changed.insider).get(reverse("mandates_notice"), asked).text


def test_after_new_year_the_notice_still_has_all_changes_of_the_term(changed):
    with time_machine.travel("2027-01-14T10:00:00+08:00"):
        assert _unlisted(changed) == {"甲一", "乙二", "丙三", "丁四", "戊五", "己六", "庚七"}


def test_a_case_leads_to_a_notice_that_has_its_departure(changed):
    with time_machine.travel("2027-01-14T10:00:00+08:00"):
        end_mandate(mandate=changed.deputy_mandate, ended_on=date(2027, 1, 8), reason="调离", by=changed.insider)
        clerk = sign_in(changed.insider)
        case = clerk.get(reverse("exit_case", args=[ExitCase.objects.get().code])).text
        (address,) = re.findall(f'href="({reverse("mandates_notice")}[^"]*)"', case)
        assert "己六" in clerk.get(address).text


def test_after_a_change_of_term_the_page_leads_to_the_old_one(changed):
    open_term(congress=changed.town, number=16, started_on=date(2026, 12, 15), closing=True, by=changed.insider)
    page = sign_in(changed.insider).get(reverse("mandates_notice"), {"first": "2026-01-01", "last": "2026-12-20"}).text
    assert "只包括第十六届" in page
    assert "请核对起止日期" not in page
    assert "?first=2026-01-01&amp;last=2026-12-14" in page
    assert "甲一" in text(changed, "notice", last="2026-12-14")


def test_the_notice_goes_out_with_a_number_and_stays_as_it_was(changed):
    clerk, address = sign_in(changed.insider), ["office", "termination_notice-20260301-20261220"]
    page = clerk.get(reverse("mandates_notice"), {"first": "2026-03-01", "last": "2026-12-20"})
    assert reverse("letter", args=address) in page.text
    sheet = {"year": 2026, "number": 1, "signed_by": "周明远", "signed_on": "2026-12-20", "printed_on": "2026-12-21"}
    assert clerk.post(reverse("issue_letter", args=address), sheet, follow=True).status_code == 200
    issued = text(changed, "notice")
    assert "公告2026年第1号" in issued
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 12, 1), reason="调离", by=changed.insider)
    assert text(changed, "notice") == issued
    assert clerk.get(reverse("letter", args=["office", "termination_notice-20269999-20261220"])).status_code == 404


def test_the_report_of_a_case_keeps_the_head_count_of_its_day(changed):
    def remaining():
        return papers_of(ExitCase.objects.get())["report"].remaining

    on_its_day = Mandate.objects.filter(seated(date(2026, 9, 1)), term=changed.term, level="town").count()
    assert remaining() == on_its_day
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 11, 2), reason="辞职", by=changed.insider)
    assert remaining() == on_its_day


def test_the_papers_of_one_case_give_the_day_of_their_count(changed):
    office, code = sign_in(changed.insider), ExitCase.objects.get().code
    then = Mandate.objects.filter(seated(date(2026, 9, 1)), term=changed.term, level="town").count()
    for key in ("report", "termination"):
        said = "".join(lines_of(office.get(reverse("exit_paper", args=[code, key])).content))
        assert f"截至2026年9月1日，青禾镇第十五届人民代表大会实有代表{then}名。" in said


def _issue(people, reference, number=1):
    sheet = {"year": 2026, "signed_by": "周明远", "signed_on": "2026-12-20", "printed_on": "2026-12-21"}
    address = reverse("issue_letter", args=["office", f"termination_notice-{reference}"])
    assert sign_in(people.insider).post(address, sheet | {"number": number}).status_code == 302


def _withdraw(people, reference):
    address = reverse("withdraw_letter", args=["office", f"termination_notice-{reference}"])
    assert sign_in(people.insider).post(address, {"reason": "有误"}, follow=True).status_code == 200


def _unlisted(people):
    notices = sign_in(people.insider).get(reverse("mandates_notice")).context["notices"]
    return {name for each, _paper in notices if not each.letter for name in each.changes.rows.values()}


def test_a_further_notice_leaves_out_what_an_issued_one_has_listed(changed):
    clerk, case = sign_in(changed.insider), reverse("exit_case", args=[ExitCase.objects.get().code])
    assert "已见于" not in clerk.get(case).text
    _issue(changed, "20260715-20261220")
    assert _unlisted(changed) == {"甲一", "乙二", "丙三", "戊五", "庚七"}
    assert "己六已见于青禾镇人大公告2026年第1号" in clerk.get(case).text
    _withdraw(changed, "20260715-20261220")
    assert {"丁四", "己六"} <= _unlisted(changed)


def test_the_notice_of_a_case_has_listed_its_departure(changed):
    _issue(changed, ExitCase.objects.get().code)
    assert _unlisted(changed) == {"甲一", "乙二", "丙三", "丁四", "戊五", "庚七"}


def test_a_namesake_who_left_earlier_and_is_entered_later_gets_the_next_notice(changed):
    _issue(changed, "20260301-20261220")
    _issue(changed, "20260301-20261220-2")
    namesake = add_deputy(congress=changed.town, name="甲一", level="town", namesake=True, by=changed.insider)
    end_mandate(mandate=namesake, ended_on=date(2026, 12, 26), reason="辞职", by=changed.insider)
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 4, 1), reason="调离", by=changed.insider)
    assert _unlisted(changed) == {"甲一", "唐小溪", "戊五"}
    further = text(changed, "notice-3")
    assert ("唐小溪" in further, "丙三" in further, "唐小溪" in text(changed, "notice")) == (True, False, False)


def test_the_correction_of_a_notice_is_about_the_same_change(changed):
    _issue(changed, "20260301-20261220")
    _issue(changed, "20260301-20261220-2")
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 4, 1), reason="调离", by=changed.insider)
    _withdraw(changed, "20260301-20261220-2")
    _issue(changed, "20260301-20261220-2", number=2)
    corrected, further = text(changed, "notice-2"), text(changed, "notice-3")
    assert ("本件替代" in corrected, "补选庚七" in corrected, "唐小溪" in corrected) == (True, True, False)
    assert "唐小溪" in further


def test_a_notice_of_other_changes_does_not_replace_a_withdrawn_one(changed):
    _issue(changed, "20261001-20261220")
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 11, 1), reason="调离", by=changed.insider)
    _withdraw(changed, "20261001-20261220")
    asked = {"first": "2026-10-01", "last": "2026-12-20"}
    notices = sign_in(changed.insider).get(reverse("mandates_notice"), asked).context["notices"]
    named = {each.suffix: list(each.changes.rows.values()) for each, _paper in notices}
    assert named == {"": ["庚七"], "-3": ["唐小溪"]}


def test_a_later_departure_does_not_take_over_the_draft_of_the_presidium(changed):
    _issue(changed, "20260301-20261220")
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 4, 1), reason="调离", by=changed.insider)
    assert "补选庚七" in text(changed, "notice-2")


def test_the_upgrade_notes_whom_an_earlier_notice_named(changed):
    _issue(changed, "20260301-20261220")
    Letter.objects.update(listed=None)
    KeptCopy.objects.all().delete()
    end_mandate(mandate=changed.deputy_mandate, ended_on=date(2026, 4, 1), reason="调离", by=changed.insider)
    follow_release()
    assert _unlisted(changed) == {"唐小溪", "戊五", "庚七"}
    assert KeptCopy.objects.get().paper == Letter.objects.get().paper


def test_a_case_leads_to_the_notice_that_has_its_successor_too(changed):
    case = ExitCase.objects.get()
    record_by_election(mandate=case.mandate, name="辛八", elected_on=date(2026, 12, 1), by=changed.insider)
    clerk = sign_in(changed.insider)
    page = clerk.get(reverse("exit_case", args=[case.code])).text
    (address,) = re.findall(f'href="({reverse("mandates_notice")}[^"]*)"', page)
    assert "补选辛八" in clerk.get(address).text


@pytest.mark.parametrize("change", ["new term", "taken back"])
def test_an_issued_notice_opens_and_is_withdrawn_when_the_records_no_longer_give_it(changed, change):
    by, key, clerk = changed.insider, "termination_notice-20260301-20261220-2", sign_in(changed.insider)
    sheet = {"signed_by": "周明远", "signed_on": date(2026, 12, 20)}
    issue_letter(congress=changed.town, key=key, code="", year=2026, number=1, sheet=sheet, by=by)
    issued = text(changed, "notice-2")
    if change == "new term":
        open_term(
            congress=changed.town, number=changed.term.number + 1, started_on=date(2026, 12, 1), closing=True, by=by
        )
    else:
        take_back_by_election(by_election=ByElection.objects.get(), by=by)
    assert ("庚七" in issued, text(changed, "notice-2")) == (True, issued)
    assert "".join(lines_of(clerk.get(reverse("paper", args=["office", key])).content)) == issued
    assert clerk.get(reverse("letter", args=["office", key])).status_code == 200
    withdrawn = clerk.post(reverse("withdraw_letter", args=["office", key]), {"reason": "补选有误"}, follow=True)
    assert (withdrawn.status_code, Letter.objects.get().withdrawn_because) == (200, "补选有误")
