from contextlib import nullcontext
from datetime import date, timedelta

import pytest
from django.utils import timezone

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.errors import NotAllowed, NotYourself
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.collecting import add_opinion, close_collection
from evaluation.cycle.opinion.actions.importing import OpinionRow, import_opinions
from evaluation.cycle.opinion.actions.posters import look_up, make_poster, post_opinion
from evaluation.cycle.opinion.actions.settling import set_aside_opinion
from evaluation.cycle.opinion.checks import clean_text
from evaluation.cycle.opinion.errors import (
    ChannelNotInPlan,
    EmptyText,
    NotCollected,
    RowErrors,
    TooLong,
    UnknownCode,
)
from evaluation.cycle.opinion.models import Opinion, OpinionPoster
from evaluation.cycle.opinion.queries import collectable, summary, visible_to
from evaluation.cycle.opinion.rules import FLOOD
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from tests.factories import group_opinions, make_assessment, make_plan, release_opinion, released
from tests.people import People

DAY = date(2026, 11, 8)


@pytest.fixture
def assessment(people: People) -> Assessment:
    """The deputy of the first group in a plan that collects by visit, forum and web form."""
    return make_assessment(make_plan(people.town, channels=["visit", "forum", "web"]), people.deputy_mandate)


@pytest.fixture
def poster(assessment: Assessment, people: People) -> OpinionPoster:
    return make_poster(plan=assessment.plan, assessment=assessment, by=people.insider)


@pytest.fixture
def system(people: People) -> Membership:
    return system_membership(people.town)


def heard(assessment: Assessment, by: Membership, text: str = "村口路灯坏了没人修", channel: str = "visit") -> Opinion:
    return released(add_opinion(assessment=assessment, channel=channel, heard_on=DAY, text=text, by=by))


def test_a_collector_writes_down_what_was_heard(assessment: Assessment, people: People) -> None:
    opinion = add_opinion(
        assessment=assessment,
        channel="forum",
        heard_on=DAY,
        text=" 路灯坏了 \r\n没人修",
        tags=["民生", " "],
        is_problem=True,
        place="柳湾村",
        by=people.collector,
    )
    assert (opinion.text, opinion.tags, opinion.place) == ("路灯坏了 \n没人修", ["民生"], "柳湾村")
    assert AuditEvent.objects.get(action="opinion.add_opinion").user == people.collector.user


def test_only_in_the_own_group(assessment: Assessment, people: People) -> None:
    for who in (people.other_leader, people.deputy, people.presidium, people.stranger, people.superior):
        with pytest.raises(NotAllowed):
            heard(assessment, who)


@pytest.mark.parametrize(("text", "error"), [("  \n", EmptyText), ("意" * 2001, TooLong)])
def test_words_are_needed_and_no_papers(
    assessment: Assessment, people: People, text: str, error: type[Exception]
) -> None:
    with pytest.raises(error):
        heard(assessment, people.collector, text)


def test_only_the_channels_of_the_plan(assessment: Assessment, people: People) -> None:
    with pytest.raises(ChannelNotInPlan) as refused:
        heard(assessment, people.collector, channel="telephone")
    assert refused.value.facts


def test_a_plan_without_collection_takes_none(people: People) -> None:
    county = make_assessment(make_plan(people.town, "county"), people.deputy_mandate)
    with pytest.raises(NotCollected):
        heard(county, people.insider)
    with pytest.raises(NotCollected):
        close_collection(assessment=county, by=people.insider)


def test_a_deferred_deputy_takes_none(assessment: Assessment, people: People) -> None:
    assessment.participation = "deferred"
    assessment.save()
    with pytest.raises(NotCollected):
        heard(assessment, people.collector)


def test_the_anonymous_form_leaves_no_time_and_no_actor(
    poster: OpinionPoster, assessment: Assessment, system: Membership
) -> None:
    before = AuditEvent.objects.count()
    posted = post_opinion(poster=poster, assessment=assessment, text="希望多到村里来", by=system)
    assert AuditEvent.objects.count() == before
    assert posted.opinion.collector is None
    assert not [f.name for f in Opinion._meta.get_fields() if f.__class__.__name__ == "DateTimeField"]
    assert posted.private_code not in {str(value) for value in posted.opinion.__dict__.values()}


def test_spam_is_held_and_not_dropped(
    poster: OpinionPoster, assessment: Assessment, system: Membership, people: People
) -> None:
    posted = post_opinion(poster=poster, assessment=assessment, text="请看 http://x", by=system)
    assert posted.opinion.state == OpinionState.QUARANTINED
    assert summary(assessment) == []
    release_opinion(posted.opinion, people.insider)
    assert summary(assessment) == [("请看 http://x", 1)]


def test_a_flood_is_held_from_the_limit_on(poster: OpinionPoster, assessment: Assessment, system: Membership) -> None:
    Opinion.objects.bulk_create(
        Opinion(assessment=assessment, channel="web", heard_on=timezone.localdate(), text=f"意见{n}")
        for n in range(FLOOD - 1)
    )
    last_free = post_opinion(poster=poster, assessment=assessment, text="第六十条", by=system)
    first_held = post_opinion(poster=poster, assessment=assessment, text="第六十一条", by=system)
    assert (last_free.opinion.state, first_held.opinion.state) == (OpinionState.UNREAD, OpinionState.QUARANTINED)


def test_a_poster_that_came_down_takes_nothing(
    poster: OpinionPoster, assessment: Assessment, system: Membership
) -> None:
    poster.closed_at = timezone.now()
    poster.save()
    with pytest.raises(NotCollected):
        post_opinion(poster=poster, assessment=assessment, text="晚了", by=system)


def test_no_poster_without_the_web_channel(people: People) -> None:
    with pytest.raises(ChannelNotInPlan):
        make_poster(plan=make_plan(people.town), by=people.insider)


def test_closing_takes_the_posters_down(poster: OpinionPoster, assessment: Assessment, people: People) -> None:
    close_collection(assessment=assessment, by=people.insider)
    poster.refresh_from_db()
    assert poster.closed_at is not None


def test_the_private_code_finds_the_opinion_however_it_is_typed(
    poster: OpinionPoster, assessment: Assessment, system: Membership
) -> None:
    posted = post_opinion(poster=poster, assessment=assessment, text="希望多到村里来", by=system)
    typed = f" {posted.private_code[:8].lower()}-{posted.private_code[8:]} "
    assert look_up(typed) == posted.opinion
    said = confirm_resolved(code=typed, resolved=True, note="路修好了", by=system)
    assert (said.resolved, said.resolved_note) == (True, "路修好了")


def test_a_wrong_or_late_code_finds_nothing(poster: OpinionPoster, assessment: Assessment, system: Membership) -> None:
    posted = post_opinion(poster=poster, assessment=assessment, text="希望多到村里来", by=system)
    with pytest.raises(UnknownCode):
        look_up("ABCD")
    Opinion.objects.update(made_on=timezone.localdate() - timedelta(days=366))
    with pytest.raises(UnknownCode):
        look_up(posted.private_code)


def test_similar_opinions_become_one_line(assessment: Assessment, people: People) -> None:
    alike = [heard(assessment, people.collector), heard(assessment, people.collector, "路灯坏了一直没人修")]
    heard(assessment, people.collector, "希望多到村里来")
    group_opinions("路灯长期无人维修", alike, people.insider)
    assert summary(assessment) == [("路灯长期无人维修", 2), ("希望多到村里来", 1)]


def test_setting_aside_needs_someone_else_than_the_deputy(people: People) -> None:
    assessment = make_assessment(make_plan(people.town), people.leader_mandate)
    opinion = heard(assessment, people.collector)
    with pytest.raises(NotYourself):
        set_aside_opinion(opinion=opinion, reason="不想看", by=people.colleague)
    assert set_aside_opinion(opinion=opinion, reason="与履职无关", by=people.insider).state == "set_aside"


def row(number: int, **changes: object) -> OpinionRow:
    values = {"row": number, "deputy": "唐小溪", "channel": "visit", "heard_on": DAY, "text": f"意见{number}"}
    return OpinionRow(**{**values, **changes})  # type: ignore[arg-type]


def test_a_list_is_taken_over_once(assessment: Assessment, people: People) -> None:
    rows = [row(4), row(5)]
    assert len(import_opinions(plan=assessment.plan, rows=rows, by=people.collector)) == 2
    assert import_opinions(plan=assessment.plan, rows=rows, by=people.collector) == []
    assert Opinion.objects.count() == 2


def test_a_faulty_list_names_every_fault_and_saves_nothing(assessment: Assessment, people: People) -> None:
    rows = [row(4), row(5, deputy="无此人"), row(6, heard_on=None), row(7, text=""), row(8, channel="station")]
    with pytest.raises(RowErrors) as refused:
        import_opinions(plan=assessment.plan, rows=rows, by=people.collector)
    assert [(number, column) for number, column, _reason in refused.value.errors] == [
        (5, "代表"),
        (6, "日期"),
        (7, "意见"),
        (8, "方式"),
    ]
    assert not Opinion.objects.exists()


@pytest.mark.slow
def test_who_sees_opinions(assessment: Assessment, people: People) -> None:
    heard(assessment, people.collector)
    names = ("insider", "colleague", "collector", "other_leader", "deputy", "presidium", "stranger", "superior")
    assert {name for name in names if visible_to(getattr(people, name)).exists()} == {"insider", "collector"}
    assert collectable(people.collector).get() == assessment
    assert not collectable(people.other_leader).exists()


@pytest.mark.parametrize("days", [364, 365, 366])
def test_a_private_code_works_on_its_last_day(poster, assessment, system, days):
    posted = post_opinion(poster=poster, assessment=assessment, text="希望多到村里来", by=system)
    Opinion.objects.update(made_on=timezone.localdate() - timedelta(days))
    with pytest.raises(UnknownCode) if days > 365 else nullcontext():
        assert look_up(posted.private_code) == posted.opinion


@pytest.mark.parametrize("length", [1999, 2000, 2001])
def test_an_opinion_may_have_2000_characters(length):
    with pytest.raises(TooLong) if length > 2000 else nullcontext():
        assert len(clean_text("字" * length)) == length
