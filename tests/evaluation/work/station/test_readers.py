"""Who reads and handles what a voter says, and for how long."""

from datetime import time, timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core.models import Notice
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.core.recording import recording
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.states import Role
from evaluation.outcomes.public.actions import save_profile, switch_parts
from evaluation.outcomes.public.queries import receptions_of
from evaluation.outcomes.public.states import Part
from evaluation.work.duty.queries import invitations_of
from evaluation.work.station import transitions
from evaluation.work.station.actions import concerns, rota
from evaluation.work.station.models import Concern, Station, StationYear
from evaluation.work.station.presenters import Rota, StationPage
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.station.relations import organisers
from tests.documents.test_photographs import photograph
from tests.factories import make_department, make_station
from tests.people import join, make_user


@pytest.fixture
def station(people):
    make_station(people.insider, people.deputy_mandate, people.other_mandate)
    Station.objects.update(keeper=join(make_user("zhanzhang", "章守站"), people.town, Role.KEEPER))
    return Station.objects.get()


@pytest.mark.slow
def test_nobody_reads_or_handles_a_complaint_about_themselves_or_a_letter_to_another(people, station) -> None:
    first, second, keeper = people.deputy, people.other_deputy, station.keeper
    name = first.deputy.name
    cases = [
        ("路灯坏了。", None, {first, second, keeper}),
        (f"{name}从不露面。", None, {second, keeper}),
        ("路灯坏了。", people.other_mandate, {second, keeper}),
        ("章守站态度不好。", None, {first, second}),
        ("章 站长态度不好。", None, {first, second}),
        (f"投诉{name[0]}代表占地。", None, {second, keeper}),
        (f"{name[0]} {name[1]}\u3000{name[2:]}态度恶劣。", None, {second, keeper}),
        (f"{name}代表，您好。", people.deputy_mandate, {first, keeper}),
    ]
    for text, to, expected in cases:
        concern = concerns.hear(station=station, by=people.insider, text=text, to=to).concern
        assert {by for by in (first, second, keeper) if concern in concerns_visible_to(by)} == expected, text
        assert {by for by in (first, second, keeper) if allowed(by, transitions.ANSWER, concern)} == expected, text
        assert {by for by in (first, second, keeper) if allowed(by, transitions.NEW_SLIP, concern)} == expected & {
            keeper
        }
        owners = transitions.TAKE_UP.recorded.deputies(concern, people.insider)
        assert len(owners) == len(expected - {keeper})
    assert not allowed(first, transitions.SET_ASIDE_IT, concern)
    assert [ask.about for ask in asked_of(people.insider) if ask.url.startswith("/concerns/")] == [station.name] * 2

    as_clerk = join(first.user, people.town, Role.ORGANISER)
    concerns.answer(concern=concern, by=keeper, words="已转告。")
    with pytest.raises(Refusal):
        concerns.confirm_solved(concern=concern, by=recording(as_clerk, on=timezone.localdate()))


@pytest.mark.slow
def test_the_number_and_the_note_reach_only_their_readers(people, station, signed_in) -> None:
    unit = make_department(people.insider)
    slip = concerns.hear(station=station, by=people.insider, text="我患尿毒症。", phone="13900001111")
    concerns.pass_on(concern=slip.concern, by=people.insider, department=unit.department, words="请注意口径")
    url = reverse("concern", args=[slip.concern.code])
    pages = {by: signed_in(by).get(url).text for by in (people.insider, station.keeper, people.presidium, unit)}
    assert {by for by, page in pages.items() if "13900001111" in page} == {people.insider, station.keeper}
    assert "请注意口径" in pages[unit]
    voters = Client().get(reverse("slip", args=[slip.code])).text
    assert unit.department.name in voters
    assert "请注意口径" not in voters

    deputy, take_up = signed_in(people.deputy), reverse("move_concern", args=[slip.concern.code, "take-up"])
    assert not deputy.get(take_up).context["form"]["title"].value()
    deputy.post(take_up, {"title": "关于透析的建议", "situation": "镇上不能透析。", "proposal": "增设透析室。"})
    slip.concern.refresh_from_db()
    assert slip.concern.taken_up_as.situation == "镇上不能透析。"


@pytest.mark.slow
def test_an_answer_with_a_reissued_code_or_recorded_by_the_office_is_marked_and_counted_apart(
    people, station, signed_in
) -> None:
    by = people.insider
    own, reissued, recorded = (concerns.hear(station=station, by=by, text="路灯坏了。") for _ in range(3))
    for slip in own, reissued, recorded:
        concerns.answer(concern=slip.concern, by=by, words="已修好。")
    reissued = concerns.new_slip(concern=reissued.concern, by=by)
    for slip in own, reissued:
        Client().post(reverse("slip", args=[slip.code]), {"solved": "yes", "words": "谢谢"})
    concerns.new_slip(concern=own.concern, by=by)  # afterwards, so it changes nothing
    sums = StationYear.objects.values_list("solved", "solved_indirectly")
    assert sums.get() == (1, 1)
    StationYear.objects.update(solved=2, solved_indirectly=0)  # as an earlier release counted
    migration = import_module("evaluation.work.station.migrations.0004_refer_to_private_titles")
    migration.count_apart(apps, SimpleNamespace(connection=connection))
    assert sums.get() == (1, 1)

    concerns.confirm_solved(concern=recorded.concern, by=recording(by, on=timezone.localdate()))
    assert [figure["value"] for figure in StationPage(station, by).figures[-2:]] == [1, 2]
    pages = [signed_in(by).get(reverse("concern", args=[slip.concern.code])).text for slip in (own, reissued)]
    assert [("凭换发的查询码" in page, "谢谢" in page) for page in pages] == [(False, True), (True, True)]
    assert Client().post(reverse("slip", args=[reissued.code]), {"solved": "no"}).status_code == 302
    assert sums.get() == (1, 1)
    assert not StationPage(station, by).is_quiet  # it is only new


@pytest.mark.slow
@pytest.mark.parametrize(("days", "serves"), [(1, True), (0, False), (-1, False)])
def test_concerns_lists_rotas_and_photographs_end_with_the_mandate(people, days, serves) -> None:
    by, mandate, today = people.insider, people.deputy_mandate, timezone.localdate()
    station = make_station(by, mandate)
    hours = {"begins": time(0), "ends": time(23, 59, 59)}
    rota.plan_rota(station=station, by=by, first=today, every="month", times=2, people=1, **hours)
    rota.announce_rota(station=station, by=by)
    concerns.hear(station=station, by=by, text="路灯坏了。")
    switch_parts(congress=people.town, by=by, parts=Part.values)
    photo = SimpleUploadedFile("me.jpg", photograph((30, 20)))
    save_profile(deputy=mandate.deputy, by=by, words="", shows_post=False, photo=photo)
    Mandate.objects.filter(pk=mandate.pk).update(ended_on=today + timedelta(days=days))

    assert concerns_visible_to(people.deputy).exists() is serves
    assert invitations_of(people.deputy).count() == serves
    assert (mandate.deputy.name in str(list(StationPage(station, by).facts))) is serves
    assert len(Rota(station, public=True).days) == receptions_of(people.town).count() == serves
    assert [bool(names) for _day, _date, names in Rota(station).rows] == [serves, False]
    portrait = Client().head(reverse("portrait", args=[people.town.code, mandate.pk]))
    assert portrait.status_code == (200 if serves else 404)
    list(portrait)  # closes the file


@pytest.mark.parametrize("end", [concerns.set_aside, concerns.refer])
def test_the_office_is_told_of_what_a_deputy_ends_and_can_reopen_it(people, station, signed_in, end) -> None:
    concern = concerns.hear(station=station, by=people.insider, text="那个戴眼镜的占地。").concern
    concern = end(concern=concern, by=people.deputy, words="不属实")
    url, restore = reverse("concern", args=[concern.code]), reverse("move_concern", args=[concern.code, "restore"])
    office = signed_in(people.insider)
    assert Notice.objects.filter(user=people.insider.user, link=url).count() == 1
    assert restore in office.get(url).text
    assert not allowed(people.deputy, transitions.RESTORE, concern)
    office.post(restore, {"words": "需要核实"})
    assert Concern.objects.get().state == "heard"


def test_a_named_organiser_leaves_it_to_a_colleague_or_is_marked(people, station, signed_in) -> None:
    clerk = join(make_user("shiwen", "施文"), people.town, Role.ORGANISER)
    slip = concerns.hear(station=station, by=people.insider, text="施主任压件不办。", phone="13900001111")
    url = reverse("concern", args=[slip.concern.code])
    page = signed_in(clerk).get(url).text
    assert ("请回避" in page, "13900001111" in page) == (True, False)
    assert [allowed(by, transitions.SET_ASIDE_IT, slip.concern) for by in (clerk, people.insider)] == [False, True]

    organisers(people.town.pk).exclude(pk=clerk.pk).update(ended_at=timezone.now())
    assert "没有其他人可以接办" in signed_in(clerk).get(url).text
    concerns.set_aside(concern=slip.concern, by=clerk, words="不属实")
    assert "经办人是意见中提到的人" in Client().get(reverse("slip", args=[slip.code])).text


@pytest.mark.slow
def test_a_number_in_the_text_is_masked_and_a_unit_reads_no_more_after_a_take_up(people, station, signed_in) -> None:
    by, unit = people.insider, make_department(people.insider)
    slip = concerns.hear(station=station, by=by, text="楼道灯坏了，电话13900001111。")
    concerns.answer(concern=slip.concern, by=by, words="已修好。")
    Client().post(reverse("slip", args=[slip.code]), {"solved": "no", "words": "请打13900002222"})
    concerns.pass_on(concern=slip.concern, by=by, department=unit.department)
    url = reverse("concern", args=[slip.concern.code])
    for reader, reads in (by, True), (unit, False), (people.presidium, False):
        page = signed_in(reader).get(url).text
        assert ("楼道灯" in page, "13900001111" in page, "13900002222" in page) == (True, reads, reads)
    Concern.objects.update(title="楼道灯坏了，电话1390000…")  # as an earlier release stored it
    migration = import_module("evaluation.work.station.migrations.0005_titles_without_numbers")
    migration.mask_titles(apps, SimpleNamespace(connection=connection))
    assert Concern.objects.get().title == slip.concern.title == "楼道灯坏了，电话×××"

    concerns.take_up(concern=slip.concern, by=people.deputy, title="关于楼道照明的建议", proposal="统一检修。")
    assert not concerns_visible_to(unit).exists()
    assert "由谁答复" not in Client().get(reverse("slip", args=[slip.code])).text
