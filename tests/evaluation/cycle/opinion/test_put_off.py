"""Criticism that waits for a deferred deputy's report can be referred or set aside after its year is sealed."""

from datetime import timedelta
from importlib import import_module
from pathlib import Path

import pytest
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from documents.bundle.verify import verify
from documents.errors import Refusal
from evaluation.base.core.codes import private_code_digest
from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle
from evaluation.cycle.archive.errors import NothingToCorrect
from evaluation.cycle.archive.models import Bundle
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.opinion.actions.carrying import carry_over_opinions
from evaluation.cycle.opinion.actions.settling import put_back_opinion, refer_opinion, set_aside_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import problems_put_off, summary
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.result.raised.searching import referrals
from tests.evaluation.cycle.archive.comparing.test_kept_copies import count, sealed
from tests.evaluation.cycle.opinion.reading import answer_late
from tests.evaluation.cycle.single.typed import day, hold
from tests.factories import make_assessment, make_plan

CODE, BODY = "ABCDEFGHJKMN", "镇城建办"


def criticise_deferred(plan, people):
    about = make_assessment(plan, people.deputy_mandate)
    Assessment.objects.filter(pk=about.pk).update(participation="deferred")
    return about.opinions.create(
        channel="visit",
        heard_on=timezone.localdate(),
        text="路灯坏了",
        is_problem=True,
        shows_wording=True,
        topic=about.topics.create(title="照明问题"),
        collector=people.insider,
        code_digest=private_code_digest(CODE),
    )


def resign(people):
    Mandate.objects.filter(deputy=people.deputy_mandate.deputy).update(ended_on=timezone.localdate() - timedelta(1))


@pytest.fixture
def opinion(people):
    criticism = criticise_deferred(make_plan(people.town), people)
    Plan.objects.update(state="sealed")
    return criticism


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


@pytest.mark.slow
def test_it_is_reached_from_the_count_referred_and_taken_back(opinion, people, clerk, client):
    resign(people)
    about, before = opinion.assessment, Opinion.objects.values().get()
    listing, page = reverse("list_opinions"), reverse("moderate_opinions", args=[about.code])
    answer_late(clerk, opinion, "转交", BODY)
    assert BODY in client.post(reverse("look_up"), {"code": CODE}).text
    assert BODY in clerk.get(page).text
    assert BODY in clerk.get(f"{listing}?show=all").text
    assert not problems_put_off(people.insider).exists()
    assert summary(about) == [("照明问题", 1)]
    answer_late(clerk, opinion)
    assert Opinion.objects.values().get() == before
    assert f"{listing}?show=put_off" in clerk.get("/rectification/overview/").text
    assert page in clerk.get(f"{listing}?show=put_off").text


@pytest.mark.slow
def test_no_later_year_is_promised_for_a_deputy_who_has_left(people, clerk):
    about = criticise_deferred(make_plan(people.town), people).assessment
    resign(people)
    assert "本人述职的年度" not in clerk.get(reverse("moderate_opinions", args=[about.code])).text
    assert any("尚未处理的意见1条" in line for line in unfinished(about.plan).going_on)


@pytest.mark.slow
def test_it_is_set_aside_and_taken_back(opinion, people, clerk, client):
    about, before = opinion.assessment, Opinion.objects.values().get()
    answer_late(clerk, opinion, "不采纳", "邻里纠纷")
    looked_up = client.post(reverse("look_up"), {"code": CODE}).text
    assert ("邻里纠纷" in looked_up, "转交" in looked_up) == (True, False)
    assert "邻里纠纷" in clerk.get(reverse("moderate_opinions", args=[about.code])).text
    assert not referrals(people.insider, all_years=True)
    assert not problems_put_off(people.insider).exists()
    assert summary(about) == [("照明问题", 1)]
    answer_late(clerk, opinion)
    assert Opinion.objects.values().get() == before


def test_a_referral_that_an_earlier_release_stored_stays_one(opinion, people):
    untouched = opinion.assessment.opinions.create(channel="visit", heard_on=opinion.heard_on, text="渠道淤塞")
    Opinion.objects.filter(pk=opinion.pk).update(state_reason=BODY)
    import_module("evaluation.cycle.opinion.migrations.0007_later_state").mark_referrals(apps, None)
    assert {row: row.referred_to for row in Opinion.objects.all()} == {opinion: BODY, untouched: ""}
    assert not problems_put_off(people.insider).exists()


def test_its_release_is_not_taken_back(opinion, people):
    with pytest.raises(Refusal):
        put_back_opinion(opinion=opinion, by=people.insider)


def refer(opinion, by):
    refer_opinion(opinion=opinion, body=BODY, by=by)


def set_aside(opinion, by):
    set_aside_opinion(opinion=opinion, reason="重复", by=by)


@pytest.mark.parametrize("settle", [refer, set_aside])
def test_it_is_either_settled_or_carried_over(opinion, people, settle):
    later = make_assessment(make_plan(people.town, year=opinion.assessment.plan.year + 1), people.deputy_mandate)
    settle(opinion, people.insider)
    assert not carry_over_opinions(assessments=[later], by=people.insider)
    put_back_opinion(opinion=opinion, by=people.insider)
    assert carry_over_opinions(assessments=[later], by=people.insider)
    with pytest.raises(Refusal):
        settle(opinion, people.insider)


@pytest.mark.slow
@pytest.mark.parametrize("settle", [refer, set_aside])
def test_settling_it_changes_nothing_that_was_sealed(people, clerk, settle):
    meeting = hold(clerk, reporting="石晚晴", day=day(0))
    count(clerk, meeting)
    criticism = criticise_deferred(meeting.plan, people)
    sealed(people.insider)
    settle(criticism, people.insider)
    bundle = Bundle.objects.get()
    assert verify(Path(bundle.file.path)) == []
    with pytest.raises(NothingToCorrect):
        correct_bundle(bundle=bundle, reason="意见已转交", by=people.insider)


@pytest.mark.slow
@pytest.mark.parametrize("is_sealed", [False, True])
def test_the_voter_reads_why_it_waits(people, client, is_sealed):
    def said():
        page = client.post(reverse("look_up"), {"code": CODE}).text
        return [words in page for words in ("下次述职时", "已不再担任代表", "年度工作已经结束")]

    criticise_deferred(make_plan(people.town), people)
    Plan.objects.update(state="sealed" if is_sealed else "running")
    assert said() == [True, False, False]
    resign(people)
    assert said() == [False, True, False]
    refer_opinion(opinion=Opinion.objects.get(), body=BODY, by=people.insider)
    assert said() == [False, False, is_sealed]
