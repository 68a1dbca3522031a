"""Somebody with two roles is evaluated. By no road do they learn their result before they are told, or replace it.

A colleague reads every address first, and gives every paper that can be made a final version. A new paper or page is
so found by itself.
"""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.core.errors import NotYourself
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.errors import OwnCase
from evaluation.cycle.archive.letters.issuing import draft_of
from evaluation.cycle.archive.models import FinalVersion
from evaluation.cycle.archive.readers import FOR_EVERYBODY
from evaluation.cycle.archive.transitions import ASK_TO_SEAL, REPORT, SEAL
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.views.deputies import FORMS
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import visible_to
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.architecture.private_facts.crawling import Addresses, read
from tests.architecture.private_facts.planting import UNTOLD_VOTES
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import answers, day, hold, sheet
from tests.factories import make_assessment, make_plan
from tests.people import join, make_user, sign_in
from voting.count.totals import SheetTotals, TotalsRow

VOTES, ALL = int(UNTOLD_VOTES), 9000
EVERYBODY = dict.fromkeys(("due", "present", "issued", "returned"), ALL)


def linked_in_a_year(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    row = TotalsRow((VOTES, *[0] * (len(rules_of(about.plan).scale) - 2), ALL - VOTES), 0, 0)
    totals = SheetTotals(**EVERYBODY, invalid=0, rows=(row,))
    record_held_meeting(plan=about.plan, sheet=signed_sheet([about], totals=totals), by=people.insider)
    return people.deputy.user


def named_at_a_single_meeting(people):
    clerk = sign_in(people.insider)
    meeting = hold(clerk, reporting="方远修", day=day(0), rule="majority", announce="private")
    typed = sheet(meeting, (VOTES, 0, ALL - VOTES), **EVERYBODY, notified="not_yet")
    page = clerk.post(reverse("record_tally", args=[meeting.code]), typed)
    if page.status_code == 422:
        ticks = [tick for tick, _doubt in page.context["form"].fields["confirmed"].choices]
        clerk.post(reverse("record_tally", args=[meeting.code]), typed | {"confirmed": ticks})
    return make_user("fangyuanxiu", "方远修")


@pytest.fixture(params=[linked_in_a_year, named_at_a_single_meeting])
def evaluated(people, request):
    user = request.param(people)
    return {role: join(user, people.town, role) for role in (Role.ORGANISER, Role.PRESIDIUM)}


@pytest.mark.sweep
@pytest.mark.usefixtures("bare_not_found", "no_own_address")
def test_no_address_gives_the_own_untold_result(people, evaluated, monkeypatch):
    monkeypatch.setattr("django.test.client.store_rendered_templates", lambda *_args, **_more: None)
    for module in ("evaluation.base.core.papers", "documents.pictures.pdf"):
        monkeypatch.setattr(f"{module}.to_pdf", lambda files, **_how: files)
    about, meeting = Result.objects.get().assessment, Meeting.objects.get()
    addresses = Addresses({about.code, about.plan.code, meeting.code}, ())
    for entry in entries(about.plan):
        files = [draft_of(people.town, about.plan, entry)]
        upload_final(congress=people.town, plan=about.plan, key=entry.key, files=files, by=people.insider)
        paper = reverse("paper", args=[about.plan.code, entry.key])
        letter = reverse("letter", args=[about.plan.code, entry.key])
        addresses.waiting += [paper, f"{paper}?as=draft", f"{paper}view/", f"{paper}final/", f"{paper}final/1/", letter]
    colleague, readers = sign_in(people.insider), {role: sign_in(member) for role, member in evaluated.items()}
    roads, leaks, starts = [], [], set(addresses.waiting)
    while addresses.waiting:
        address = addresses.waiting.pop(0)
        if address not in starts and not any(code in address for code in addresses.marked):
            continue
        response = colleague.get(address)
        body, private = read(response)
        if response.get("Content-Type", "").startswith("text/html"):
            addresses.follow(address, body.decode())
        if private:
            roads.append(address)
            leaks += [f"{role}: {address}" for role, client in readers.items() if read(client.get(address))[1]]
    assert len(roads) > 15
    assert not leaks, "\n".join(leaks)


@pytest.mark.slow
def test_the_own_result_sheet_is_never_replaced_and_the_page_says_who_can(people, evaluated):
    result, own = Result.objects.get(), evaluated[Role.ORGANISER]
    feed_back(result=result, text="已当面反馈", by=people.insider)
    plan, scan = result.assessment.plan, ("结果.pdf", b"%PDF-1.4 good")
    of_everybody = ["upward"] * plan.is_year
    keys = [entry.key for entry in entries(plan) if entry.kind not in FOR_EVERYBODY]
    assert f"result_sheet-{Meeting.objects.get().code}" in keys
    for key in keys:
        with pytest.raises(OwnCase):
            upload_final(congress=people.town, plan=plan, key=key, files=[scan], by=own)
        page = sign_in(own).post(reverse("final_version", args=[plan.code, key]), {"files": SimpleUploadedFile(*scan)})
        assert (page.status_code, people.insider.user.name in page.text) == (403, True)
    assert not FinalVersion.objects.exists()
    assert all(sign_in(own).get(reverse("paper", args=[plan.code, key])).status_code == 200 for key in of_everybody)


@pytest.mark.slow
def test_the_pages_say_that_the_papers_of_the_own_meeting_stay_closed_once_told(people, evaluated):
    result, own = Result.objects.get(), sign_in(evaluated[Role.ORGANISER])
    feed_back(result=result, text="已当面反馈", by=people.insider)
    plan, why = result.assessment.plan, "会议的文书始终由其他经办人办理"
    refusal = own.get(reverse("paper", args=[plan.code, f"result_sheet-{Meeting.objects.get().code}"]))
    assert (refusal.status_code, why in refusal.text, "反馈以前" in refusal.text) == (403, True, False)
    assert why in own.get(reverse("list_papers", args=[plan.code])).text
    assert why not in sign_in(people.insider).get(reverse("list_papers", args=[plan.code])).text


@pytest.mark.slow
def test_nobody_changes_their_own_place_on_the_list_once_they_are_rated(evaluated):
    about = Result.objects.get().assessment
    assert [name for name, transition in FORMS.items() if transition.may(evaluated[Role.ORGANISER], about)] == []


@pytest.mark.slow
def test_whoever_has_a_result_is_not_deferred(people, evaluated):
    about = Result.objects.get().assessment
    page = sign_in(people.insider).post(reverse("defer_assessment", args=[about.code]), {"reason": "出差"})
    assert (page.status_code, "已有测评结果" in page.text, "%(" in page.text) == (409, True, False)
    assert not FORMS["replace"].open_to(people.insider).filter(pk=about.pk).exists()


@pytest.mark.slow
def test_a_namesake_of_a_bare_name_is_not_given_that_result_once_it_is_told(people):
    user = named_at_a_single_meeting(people)
    feed_back(result=Result.objects.get(), text="已当面反馈", by=people.insider)
    assert not visible_to(join(user, people.town, Role.COLLECTOR)).exists()
    assert visible_to(join(user, people.town, Role.PRESIDIUM)).exists()


@pytest.mark.slow
def test_the_only_account_of_an_office_is_told_what_to_do_when_it_is_evaluated(people):
    clerk = sign_in(people.insider)
    meeting = hold(clerk, reporting="方远修")
    type(people.insider.user).objects.filter(pk=people.insider.user_id).update(name="方远修")
    for page in (
        clerk.get(reverse("single_meeting", args=[meeting.code])),
        clerk.get(reverse("paper", args=[meeting.plan.code, f"ballot-{meeting.code}"])),
        clerk.post(reverse("hold_meeting"), answers(reporting="方远修、柳承安", title="另一场"), follow=True),
    ):
        assert "开设经办人身份" in page.text
        assert "没有可以审阅" not in page.text


@pytest.mark.slow
@pytest.mark.parametrize("subjects", ["deputy", "official"])
def test_a_bracket_after_an_organisers_name_is_questioned(people, subjects):
    join(make_user("fangyuanxiu", "方远修"), people.town, Role.ORGANISER)
    clerk, typed = sign_in(people.insider), answers(reporting="方远修(人大办)\n柳承安（西村）", subjects=subjects)
    page = clerk.post(reverse("hold_meeting"), typed)
    assert page.status_code == 422
    [(tick, doubt)] = page.context["form"].fields["confirmed"].choices
    assert "方远修（人大办）与经办人方远修不是同一人" in doubt
    assert clerk.post(reverse("hold_meeting"), typed | {"confirmed": [tick]}).status_code == 302


@pytest.mark.slow
def test_nobody_seals_or_reports_their_own_result_before_they_are_told(people, evaluated):
    result, own = Result.objects.get(), evaluated[Role.ORGANISER]
    plan = result.assessment.plan
    for transition in (ASK_TO_SEAL, SEAL, REPORT):
        transition.permit(people.insider, plan)
        with pytest.raises(NotYourself):
            transition.permit(own, plan)
    feed_back(result=result, text="已当面反馈", by=people.insider)
    ASK_TO_SEAL.permit(own, plan)
