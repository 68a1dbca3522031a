"""The clerk enters suggestions, concerns, leave and opinions that came on paper, on the pages where she works."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.administration.recording.queries import listed_for
from evaluation.base.core.models import Notice, Recording
from evaluation.base.core.recording import recording, recordings_of
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import Opinion
from evaluation.work.duty.actions.attendance import record_sentence
from evaluation.work.duty.models import DutyYear, Record
from evaluation.work.library.actions import add_text
from evaluation.work.station.actions.concerns import new_slip
from evaluation.work.station.models import Concern
from evaluation.work.suggestion.actions import departments, office, raisers
from evaluation.work.suggestion.models import Suggestion
from tests import factories
from tests.people import join, make_user, sign_in

TEXT = {"kind": "suggestion", "title": "关于路灯的建议", "situation": "路灯坏了七盏。", "proposal": "请更换。"}


@pytest.fixture(autouse=True)
def _in_february():
    with time_machine.travel("2027-02-10 10:00 +0800"):
        yield


@pytest.fixture
def post(people):
    client = sign_in(people.insider)

    def send(name, /, *args, on=None, status=302, **fields):
        answer = client.post(reverse(name, args=args), fields | ({"recorded_on": on} if on else {}))
        assert answer.status_code == status, answer.context and (
            answer.context["refusal"],
            answer.context["form"].errors,
        )
        return answer

    return send


def scan():
    return SimpleUploadedFile("原件.pdf", b"%PDF-1.4")


def get(by, name, *args):
    answer = sign_in(by).get(reverse(name, args=args))
    answer.getvalue()  # closes a file
    return answer


@pytest.mark.slow
def test_a_paper_suggestion_is_one_form_and_is_handled_on_its_real_days(people, post):
    unit = factories.make_department(people.insider)
    signers = {"mandate": "唐小溪", "others": "温向阳、苏映荷", "delegation": "on"}
    post("record_paper_suggestion", on="2026-03-02", recorded_scans=scan(), **signers, **TEXT)
    case = Suggestion.objects.get()
    assert (case.state, case.delegation) == ("submitted", people.first_group)
    assert {timezone.localdate(signer.signed_at) for signer in case.signers.all()} == {date(2026, 3, 2)}
    assert [entry.owner for entry in recordings_of(case)] == ["唐小溪", "温向阳", "苏映荷", "苏映荷"]
    assert Notice.objects.filter(user=people.deputy.user).count() == 1
    assert not Notice.objects.filter(about__contains=":sign:").exists()

    def move(name, on, **fields):
        return post("move_suggestion", case.code, name, on=on, **fields)

    move("accept", "2026-03-01", series="三次会议", number=1, status=422)
    move("accept", "2026-03-02", series="三次会议", number=1, is_confidential="on")
    move("hand-over", "2026-03-10", lead=unit.department_id)
    assert "/do/receive/" in get(people.insider, "suggestion", case.code).text
    move("receive", "2026-03-11")
    departments.answer(
        suggestion=case,
        text="将更换",
        contact="路平",
        promise="更换",
        due_on=date(2026, 6, 1),
        by=recording(people.insider, on=date(2026, 4, 1)),
    )
    for place in range(3):
        move("rate", "2026-04-05", recorded_for=place, process="satisfied", result="satisfied")
    move("keep", "2026-05-20", text="已更换")
    case.refresh_from_db()
    reply = case.replies.get()
    assert (case.accepted_on, case.clock_from) == (date(2026, 3, 2), date(2026, 5, 20))
    assert timezone.localdate(reply.made_at) == date(2026, 4, 1) <= reply.due_on
    assert set(Record.objects.values_list("day", flat=True)) == {date(2026, 3, 2)}
    assert "何清代录" in get(people.deputy, "suggestion", case.code).text

    sheet, rating = recordings_of(case).first(), recordings_of(case).filter(action="suggestion.rate").first()
    reads = [people.deputy, unit, people.other_deputy, people.presidium]
    statuses = [get(by, "recording_scan", sheet.code, sheet.scans.get().pk).status_code for by in reads]
    assert statuses == [200, 200, 404, 404]
    office.confine(suggestion=case, is_confidential=False, by=people.insider)
    assert [get(people.other_deputy, "recording", entry.code).status_code for entry in (sheet, rating)] == [200, 404]


@pytest.mark.slow
def test_a_returned_paper_comes_back_and_other_drafts_stay_closed(people, post):
    post("record_paper_suggestion", on="2027-01-04", mandate="唐小溪", others="温向阳", **TEXT)
    case = Suggestion.objects.get()
    post("move_suggestion", case.code, "return", on="2027-01-05", reason="请写明地点")
    assert reverse("record_revised_suggestion", args=[case.code]) in get(people.insider, "suggestion", case.code).text
    revised = TEXT | {"situation": "柳湾村路灯坏了。", "others": "温向阳", "lock_version": 0}
    post("record_revised_suggestion", case.code, on="2027-01-08", **revised)
    case.refresh_from_db()
    assert (case.state, case.clock_from, case.signers.count()) == ("submitted", date(2027, 1, 8), 2)

    draft = factories.make_suggestion(people.deputy, people.other_mandate)
    raisers.sign(suggestion=draft, by=recording(people.insider, on=timezone.localdate()))
    second = join(make_user("fuzhuren", "傅竹"), people.town, Role.ORGANISER)
    assert get(second, "suggestion", draft.code).status_code == 404
    assert set(listed_for(second)) == set(recordings_of(case))


def test_a_paper_that_the_clerk_signed_or_with_an_unknown_name_is_refused_whole(people, post):
    assert "路灯坏了七盏" in post("record_paper_suggestion", on="2027-01-04", mandate="无名", status=422, **TEXT).text
    join(people.insider.user, people.town, Role.DEPUTY, people.other_mandate)
    own = people.other_mandate.deputy.name
    post("record_paper_suggestion", on="2027-01-04", mandate="唐小溪", others=own, status=403, **TEXT)
    assert not Suggestion.objects.exists()
    assert not Recording.objects.exists()


@pytest.mark.slow
def test_a_unit_that_gave_it_back_sees_its_entry_but_no_scan(people, post):
    unit = factories.make_department(people.insider)
    case = raisers.submit(suggestion=factories.make_suggestion(people.deputy), by=people.deputy)
    office.accept(suggestion=case, series="三次会议", number=1, is_confidential=True, by=people.insider)
    office.hand_over(suggestion=case, lead=unit.department, by=people.insider)
    post("move_suggestion", case.code, "give-back", on="2027-02-10", reason="不归我局", recorded_scans=scan())
    entry = Recording.objects.get()
    assert case.steps.last().words == f"{unit.department.name}：不归我局"
    assert "原件.pdf" not in get(unit, "recording", entry.code).text
    assert get(unit, "recording_scan", entry.code, entry.scans.get().pk).status_code == 404


@pytest.mark.slow
def test_a_concern_counts_in_its_year_and_the_voter_can_contradict_the_office(people, post, client):
    station = factories.make_station(people.insider, people.deputy_mandate)
    for _click in range(2):
        heard = {"text": "路灯坏了。", "sent_once": "a", "channel": "phone", "recorded_for": 1}
        post("hear", station.code, on="2026-12-01", recorded_scans=scan(), status=200, **heard)
    concern, entry = Concern.objects.get(), Recording.objects.get()
    assert (concern.made_on, station.years.get().year, entry.owner) == (date(2026, 12, 1), 2026, "唐小溪")
    assert get(people.colleague, "recording", entry.code).status_code == 404
    post("move_concern", concern.code, "answer", on="2026-11-30", words="已更换", status=422)
    post("move_concern", concern.code, "answer", on="2026-12-02", words="已更换")
    post("move_concern", concern.code, "solved", on="2026-12-05")
    concern.refresh_from_db()
    assert (concern.state, concern.was_late) == ("solved", False)
    assert entry.code in get(people.insider, "concern", concern.code).text

    slip = reverse("slip", args=[new_slip(concern=concern, by=people.insider).code])
    page = client.get(slip).text
    assert page.count("办公室代录") == 3
    assert "/recorded/" not in page
    assert "何清" not in page
    assert 'value="no"' in page
    client.post(slip, {"solved": "no", "words": "还是不亮"})
    assert Concern.objects.get().state == "heard"


@pytest.mark.slow
def test_leave_by_telephone_is_entered_after_the_activity(people, post):
    activity, today = factories.make_activity(people.insider, days=-2), timezone.localdate()
    record_sentence(activity=activity, line="唐小溪缺席，其余到会", by=people.insider)
    number, day = activity.attendances.get(mandate=people.deputy_mandate).pk, today - timedelta(days=2)
    assert (
        reverse("record_invitation_reply", args=[activity.code, number])
        in get(people.insider, "activity", activity.code).text
    )
    leave = {"reply": "excused", "reason": "住院"}
    post("record_invitation_reply", activity.code, number, on=day + timedelta(days=1), status=422, **leave)
    post("record_invitation_reply", activity.code, number, on=day, **leave)
    assert DutyYear.objects.get(mandate=people.deputy_mandate).excused == 1
    code = Recording.objects.get().code
    assert code in get(people.deputy, "activity", activity.code).text
    assert get(people.other_deputy, "recording", code).status_code == 404


@pytest.mark.slow
def test_a_deputys_claim_on_paper_is_checked_and_her_reading_has_its_day(people, post):
    claim = {"name": "唐小溪", "kind": "visit_voters", "title": "走访", "day": "2026-12-20", "quantity": 1}
    post("add_record", on="2026-12-22", recorded_for=1, **claim)
    record = Record.objects.get()
    assert (record.state, record.origin, timezone.localdate(record.made_at)) == ("claimed", "self", date(2026, 12, 22))
    post("record_for_claimant", record.code, "withdraw", on="2026-12-23")
    assert get(people.deputy, "record", record.code).text.count("/recorded/") >= 2
    post("add_record", on="2027-02-10", recorded_for=0, **claim)
    assert (Record.objects.latest("pk").state, Recording.objects.count()) == ("verified", 2)

    text = add_text(congress=people.town, shelf="law", text="办法\n第一条 内容", by=people.insider)
    post("record_readers", text.code, on="2026-12-24", mandates=[people.deputy_mandate.pk, people.other_mandate.pk])
    assert [reading.read_on for reading in text.readings.all()] == [date(2026, 12, 24)] * 2


@pytest.mark.slow
def test_a_collectors_sheet_and_the_closing_keep_their_days(people, post):
    about = factories.make_assessment(factories.make_plan(people.town, channels=["visit"]), people.deputy_mandate)
    said = {"assessment": about.pk, "channel": "visit", "heard_on": "2026-12-10", "text": "走访偏少"}
    post("add_opinion", recorded_for=0, **said)
    assert not Recording.objects.exists()
    post("add_opinion", recorded_for=2, status=422, **said)  # the other group's leader
    post("add_opinion", recorded_for=3, recorded_scans=scan(), **said)
    entry = Recording.objects.get()
    assert (Opinion.objects.last().collector, entry.happened_on) == (people.collector, date(2026, 12, 10))
    assert [get(by, "recording", entry.code).status_code for by in (people.collector, people.deputy)] == [200, 404]
    post("close_collection", about.code, on="2026-12-09", status=422)
    post("close_collection", about.code, on="2026-12-10")
    closing = about.collectionclosings.get()
    assert timezone.localdate(closing.closed_at) == date(2026, 12, 10)
    assert closing.recording.code in get(people.insider, "moderate_opinions", about.code).text
