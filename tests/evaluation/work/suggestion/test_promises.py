"""Promises are history, deadlines have one rule, and no linked case is stranded."""

from collections import Counter
from contextlib import nullcontext
from datetime import date, timedelta
from importlib import import_module
from itertools import product
from random import Random

import pytest
import time_machine
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.base.cases.deadlines import Deadline, Period
from evaluation.base.cases.models import Promise
from evaluation.base.cases.promises import PromiseCounts, count_promises
from evaluation.base.core.errors import NotAllowed
from evaluation.base.core.models import Notice, Todo
from evaluation.base.core.recording import recording
from evaluation.work.station import queries as station_queries
from evaluation.work.station.actions.concerns import hear, lengthen, pass_on, take_up
from evaluation.work.station.actions.stations import set_rules
from evaluation.work.station.models import StationYear
from evaluation.work.station.presenters import ConcernPage
from evaluation.work.station.ratings.figures import shares_of
from evaluation.work.station.rules import Rules as StationRules
from evaluation.work.suggestion.actions import departments, office, promises, raisers
from evaluation.work.suggestion.actions.common import check_ahead
from evaluation.work.suggestion.deadlines import due_on
from evaluation.work.suggestion.errors import DayPast, NotLater, PromiseNotDue, TooLateToReturn
from evaluation.work.suggestion.figures.units import unit_figures
from evaluation.work.suggestion.figures.yearly import Figures
from evaluation.work.suggestion.models import Reply, Signer, Suggestion
from evaluation.work.suggestion.papers.suggestions import suggestion_reminder, suggestion_reply
from evaluation.work.suggestion.papers.yearly_report import handling_report
from evaluation.work.suggestion.presenters import SuggestionPage, public_history
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.rules import AnswerClass
from evaluation.work.suggestion.schemes import presets
from tests.factories import department_of, hand_over, make_department, make_station, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import sign_in

GOOD = {"process": "satisfied", "result": "basically"}
BAD = {"process": "satisfied", "result": "not", "reason": "仍然不亮"}
START, DUE, DAY = date(2026, 3, 2), date(2026, 5, 29), timedelta(days=1)


def on(day):
    return time_machine.travel(f"{day} 09:00+08:00")


@pytest.fixture(autouse=True)
def spring():
    with on(START):
        yield


@pytest.fixture
def roads(people):
    return make_department(people.insider)


def submitted(deputy, **text):
    return raisers.submit(suggestion=make_suggestion(deputy, **text), by=deputy)


def handled(people, unit):
    suggestion = submitted(people.deputy)
    return hand_over(suggestion, people.insider, unit, number=suggestion.pk)


def reply(suggestion, unit, answer_class="solved", due=None):
    return departments.answer(
        suggestion=suggestion,
        by=unit,
        text="答复如下。",
        contact="路平",
        answer_class=answer_class,
        promise="更换路灯" if due else "",
        due_on=due,
        document_number="交函〔2026〕31号",
    )


def promised(people, unit, due=DUE):
    return raisers.rate(suggestion=reply(handled(people, unit), unit, "planned", due), by=people.deputy, **GOOD)


def counts():
    return count_promises(Promise.objects.all())


def deadline(suggestion):
    suggestion.refresh_from_db()
    return due_on(suggestion, rules_of(suggestion))


def test_a_deadline_ends_with_its_last_day_and_is_never_brought_forward():
    three_months = Deadline(date(2026, 11, 30), Period(3, "months"))
    last = date(2027, 2, 28)
    assert [three_months.is_late(day) for day in (last - DAY, last, last + DAY)] == [False, False, True]
    assert Deadline(START, DUE, extended_to=DUE - DAY).due_on == DUE
    assert Deadline(START, DUE, extended_to=DUE + DAY).longest(Period(3, "months")) is None
    assert not Deadline(START, Period(None, "working days")).is_late(date.max)


@pytest.mark.slow
@pytest.mark.parametrize(("day", "standing"), [(DUE - DAY, "kept"), (DUE, "kept"), (DUE + DAY, "kept_late")])
def test_a_promise_kept_after_its_day_stays_late(people, roads, day, standing):
    suggestion = promised(people, roads)
    with on(day):
        assert counts() == (PromiseCounts(overdue=1) if day > DUE else PromiseCounts(not_due=1))
    with on(DUE + 30 * DAY):  # entered long afterwards
        promises.keep_promise(suggestion=suggestion, by=recording(people.insider, on=day), text="已更换")
        assert counts() == PromiseCounts(**{standing: 1})


@pytest.mark.slow
def test_only_the_office_postpones_and_the_reply_stays_as_issued(people, roads):
    suggestion, later = promised(people, roads), date(2031, 12, 31)
    issued = render(suggestion_reply(suggestion))
    with on(DUE + DAY):
        promises.move_promise(suggestion=suggestion, by=roads, reason="缺料", due_on=later)
        assert Todo.objects.get(kind="suggestion.keep").due_on == DUE
        assert Todo.objects.get(kind="suggestion.postpone").role == "organiser"
        with pytest.raises(NotAllowed):
            promises.postpone(suggestion=suggestion, by=roads, reason="缺料", due_on=later)
        promises.refuse_postponement(suggestion=suggestion, by=people.insider, reason="太久")
        assert not Todo.objects.filter(kind="suggestion.postpone").exists()
        promises.postpone(suggestion=suggestion, by=people.insider, reason="缺料", due_on=date(2026, 7, 1))
        assert Todo.objects.get(kind="suggestion.keep").due_on == date(2026, 7, 1)
        assert Notice.objects.filter(user=people.deputy.user_id, text__contains="agreed to postpone").exists()
        with pytest.raises(NotLater):
            promises.postpone(suggestion=suggestion, by=people.insider, reason="缺料", due_on=date(2026, 7, 1))
        assert counts() == PromiseCounts(overdue=1)
        office.handle_again(suggestion=suggestion, by=people.insider, reason="久拖不办")
        office.take_back(suggestion=suggestion, by=people.insider, reason="改由供电所办理")
        power = make_department(people.insider, "供电所", "电安")
        suggestion = office.hand_over(suggestion=suggestion, by=people.insider, lead=power.department)
    with on(date(2027, 1, 5)):
        assert render(suggestion_reply(suggestion)) == issued
        reply(departments.receive(suggestion=suggestion, by=power), power)
        assert render(suggestion_reply(suggestion, turn=1)) == issued


@pytest.mark.slow
def test_the_raiser_objects_once_the_promise_is_missed(people, roads):
    suggestion = promised(people, roads)
    page = reverse("suggestion", args=[suggestion.code])
    for day in (DUE - DAY, DUE):
        with on(day), pytest.raises(PromiseNotDue):
            raisers.reopen(suggestion=suggestion, by=people.deputy, reason="还没动工")
    with on(DUE + DAY):
        text = sign_in(people.deputy).get(page).text
        assert "对逾期或延期提出异议" in text
        assert "逾期未落实" in text
        assert "未到期" not in text
        with pytest.raises(PromiseNotDue):
            raisers.reopen(suggestion=suggestion, by=recording(people.insider, on=DUE), reason="还没动工")
        assert raisers.reopen(suggestion=suggestion, by=people.deputy, reason="还没动工").state == "not_satisfied"
        office.handle_again(suggestion=suggestion, by=people.insider, reason="请尽快")
        assert deadline(suggestion) == date(2026, 8, 30), "further handling has a deadline under the usual rules"


@pytest.mark.slow
def test_a_promise_can_be_kept_before_the_reply_is_rated(people, roads):
    suggestion = reply(handled(people, roads), roads, "planned", DUE)
    assert Todo.objects.get(kind="suggestion.keep").due_on == DUE
    promises.keep_promise(suggestion=suggestion, by=roads, text="已更换")
    assert raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD).state == "solved"


@pytest.mark.slow
@pytest.mark.parametrize(("answer_class", "state"), [("solved", "solved"), ("not_now", "closed"), ("", "closed")])
def test_resolved_is_said_only_of_what_was_done(people, roads, answer_class, state):
    suggestion = reply(handled(people, roads), roads, answer_class)
    assert raisers.rate(suggestion=suggestion, by=people.deputy, **GOOD).state == state


def test_a_category_counts_as_done_if_its_words_say_so():
    done = {each.key for rules in presets().values() for each in rules.classes if each.is_done}
    assert done == {"solved", "adopted"}
    words = ("已解决或基本解决", "解决采纳", "已列入计划解决", "尚未解决", "不予采纳", "留作参考")
    assert [AnswerClass("own", each).is_done for each in words] == [True, True, False, False, False, False]


@pytest.mark.slow
def test_an_extension_must_give_more_time_and_stays_with_its_unit(people, roads):
    suggestion = submitted(people.deputy)
    office.accept(suggestion=suggestion, by=people.insider, series="闭会期间", number=1)
    office.hand_over(suggestion=suggestion, by=people.insider, lead=roads.department)
    last = date(2026, 6, 2)
    for until in (START, last - DAY, last):
        with pytest.raises(NotLater):
            office.extend(suggestion=suggestion, by=people.insider, until=until)
    office.extend(suggestion=suggestion, by=people.insider, until=last + DAY)
    departments.give_back(suggestion=suggestion, by=roads, reason="不归我们")
    with on(date(2026, 5, 21)):
        office.hand_over(suggestion=suggestion, by=people.insider, lead=roads.department)
        assert deadline(suggestion) == date(2026, 8, 21)
        office.extend(suggestion=suggestion, by=people.insider, until=date(2026, 9, 1))


@pytest.mark.slow
@pytest.mark.parametrize(("asked_on", "in_time"), [(date(2026, 6, 1), 1), (date(2026, 6, 2), 1), (date(2026, 6, 3), 0)])
def test_time_asked_for_after_the_deadline_leaves_the_reply_late(people, roads, asked_on, in_time):
    suggestion = handled(people, roads)
    with on(asked_on):
        departments.ask_for_time(suggestion=suggestion, by=roads, until=date(2026, 8, 1), reason="需要立项")
    with on(date(2026, 6, 9)):
        office.extend(suggestion=suggestion, by=people.insider, until=date(2026, 8, 1))
        reply(suggestion, roads)
    assert [(unit.replied, unit.in_time) for unit in unit_figures(Figures(people.town, 2026))] == [(1, in_time)]


@pytest.mark.slow
def test_each_closing_is_told(people, roads):
    suggestion = raisers.rate(suggestion=reply(handled(people, roads), roads), by=people.deputy, **BAD)
    office.explain(suggestion=suggestion, by=people.insider, reason="须待电网改造")
    raisers.reopen(suggestion=suggestion, by=people.deputy, reason="不同意")
    office.explain(suggestion=suggestion, by=people.insider, reason="确实不能办")
    assert Notice.objects.filter(user=people.deputy.user_id, text__contains="given an explanation").count() == 2


def merged_into(main, people, suggestion):
    office.accept(suggestion=suggestion, by=people.insider, series=main.series, number=900)
    return office.merge(suggestion=suggestion, by=people.insider, into=main.number)


@pytest.mark.slow
def test_a_merger_makes_no_co_signer_and_ends_with_the_withdrawal(people, roads):
    main = handled(people, roads)
    other = merged_into(main, people, submitted(people.other_deputy))
    assert "联名" not in "".join(handling_report(people.town, 2026).received)
    raisers.withdraw(suggestion=main, by=people.deputy)
    other.refresh_from_db()
    assert (other.state, other.merged_into) == ("numbered", None)
    assert Todo.objects.get(kind="suggestion.hand_over").subject_id == other.pk
    assert Notice.objects.filter(user=people.other_deputy.user_id, text__contains="was withdrawn").exists()


def taken_up(people):
    desk = make_station(people.insider, people.deputy_mandate)
    concern = hear(station=desk, by=people.insider, text="路灯不亮").concern
    return concern, take_up(concern=concern, by=people.deputy, title="关于路灯的建议", proposal="请修。")


@pytest.mark.parametrize("ending", ["draft withdrawn", "withdrawn", "letter"])
def test_a_concern_goes_back_to_its_station_when_its_suggestion_ends(people, ending):
    concern, suggestion = taken_up(people)
    with on(DUE):
        if ending != "draft withdrawn":
            raisers.submit(suggestion=suggestion, by=people.deputy)
        end, by = (office.treat_as_letter, people.insider) if ending == "letter" else (raisers.withdraw, people.deputy)
        end(suggestion=suggestion, by=by, reason="不再提出")
    concern.refresh_from_db()
    assert (concern.state, concern.clock_from) == ("heard", START if ending == "draft withdrawn" else DUE)
    assert StationYear.objects.values_list("handled", "in_time", "taken_up").get() == (0, 0, 0)
    assert sign_in(people.insider).get(reverse("concern", args=[concern.code])).status_code == 200


@pytest.mark.slow
def test_a_voter_follows_a_merged_suggestion_to_its_reply(people, roads):
    _concern, suggestion = taken_up(people)
    main = handled(people, roads)
    suggestion = merged_into(main, people, raisers.submit(suggestion=suggestion, by=people.deputy))
    reply(main, roads)
    assert "答复如下。" in [event["note"] for event in public_history(suggestion)]


@pytest.mark.parametrize(("day", "late"), [(date(2026, 3, 4), 0), (date(2026, 3, 5), 0), (date(2026, 3, 6), 1)])
def test_a_concern_is_late_by_the_rules_of_its_own_day(people, day, late):
    desk = make_station(people.insider, people.deputy_mandate)
    concern = hear(station=desk, by=people.insider, text="路灯不亮").concern
    with on(START + DAY):
        set_rules(congress=people.town, by=people.insider, rules=StationRules(sort_days=30))
    with on(day):
        assert shares_of([desk], 2026)[desk.pk]["in_time"].of == late
        assert pass_on(concern=concern, by=people.insider, passed_to="村委会").was_late == bool(late)


def test_a_concern_extended_after_its_deadline_stays_late(people):
    concern = hear(station=make_station(people.insider), by=people.insider, text="路灯不亮").concern
    concern = pass_on(concern=concern, by=people.insider, passed_to="村委会")
    with on(station_queries.due_on(concern, StationRules()) + DAY):
        assert lengthen(concern=concern, by=people.insider, words="需要勘察").was_late


def live(people, units, chance):
    """Promises with random fates. The diary has, for each: unit, the day in the reply, how it ended, and when."""
    diary = []
    for offset, fate in product((-1, 0, 1, 9), ("kept", "open", "replaced", "withdrawn", "explained")):
        unit, due = chance.choice(units), DUE + chance.randrange(40) * DAY
        suggestion, day = promised(people, unit, due), due + offset * DAY
        with on(day):
            for further in range(chance.randrange(3)):
                promises.postpone(
                    suggestion=suggestion, by=people.insider, reason="缺料", due_on=due + (20 + further) * DAY
                )
            if fate in {"replaced", "explained"}:
                Suggestion.objects.filter(pk=suggestion.pk).update(state="not_satisfied")
            if fate == "kept":
                promises.keep_promise(suggestion=suggestion, by=unit, text="已更换")
            elif fate == "withdrawn":
                raisers.withdraw(suggestion=suggestion, by=people.deputy)
            elif fate == "explained":
                office.explain(suggestion=suggestion, by=people.insider, reason="不能办")
            elif fate == "replaced":
                office.handle_again(suggestion=suggestion, by=people.insider, reason="请再办")
                reply(suggestion, unit, "planned", day + 60 * DAY)
                diary.append((unit.department.name, day + 60 * DAY, "open", None))
        diary.append((unit.department.name, due, fate, day))
    return diary


def naive(diary, today):
    tally = Counter()
    for unit, due, fate, day in diary:
        if fate == "kept":
            word = "kept" if day <= due else "kept_late"
        elif fate == "open":
            word = "not_due" if today <= due else "overdue"
        else:
            word = "dropped" if day <= due else "overdue"
        tally[word] += 1
        tally[unit, "kept"] += word == "kept"
        tally[unit, "missed"] += word in {"kept_late", "overdue"}
    return tally


@pytest.mark.slow
def test_promise_figures_agree_with_a_naive_second_count(people, roads):
    diary = live(people, [roads, make_department(people.insider, "教育局", "文晓")], Random(31))  # noqa: S311 - made up
    words = ("not_due", "kept", "kept_late", "overdue", "dropped")
    assert all(naive(diary, date(2026, 7, 17))[word] for word in words), "the seed must give every standing"
    for today in (date(2026, 7, 17), date(2026, 12, 30)):
        with on(today):
            expected, figures = naive(diary, today), Figures(people.town, 2026)
            assert count_promises(figures.promises) == PromiseCounts(*(expected[word] for word in words))
            for unit in unit_figures(figures):
                assert (unit.kept, unit.missed) == (expected[unit.name, "kept"], expected[unit.name, "missed"])
            report = handling_report(people.town, 2026)
            assert len(report.late) == report.units[-1].missed == expected["kept_late"] + expected["overdue"]
            assert f"逾期未落实{expected['overdue']}项" in "".join(lines_of(render(report)))


@pytest.mark.slow
def test_the_upgrade_restores_what_earlier_releases_did_not_keep(people, roads):
    late, unsolved = promised(people, roads), reply(handled(people, roads), roads, "not_now")
    raisers.rate(suggestion=unsolved, by=people.deputy, **GOOD)
    main = handled(people, roads)
    other = merged_into(main, people, submitted(people.other_deputy))
    concern, draft = taken_up(people)
    with on(DUE + DAY):
        promises.postpone(suggestion=late, by=people.insider, reason="缺料", due_on=DUE + 9 * DAY)
        promises.keep_promise(suggestion=late, by=roads, text="已更换")

    def kept():
        return [list(model.objects.order_by("pk").values()) for model in (Promise, Reply, Signer)]

    today = kept()
    Promise.objects.update(department=None, postponed_from=None, settled_on=None)
    Reply.objects.update(department=None, is_done=False, promise="", promised_on=None)
    Signer.objects.update(by_merger=False)
    Suggestion.objects.filter(pk=unsolved.pk).update(state="solved")
    Suggestion.objects.filter(pk__in=[main.pk, draft.pk]).update(state="withdrawn")
    import_module("evaluation.work.suggestion.migrations.0004_settle_history").settle(apps, None)
    import_module("evaluation.work.station.migrations.0007_release_stranded_concerns").release(apps, None)
    assert kept() == today
    states = dict(Suggestion.objects.values_list("pk", "state"))
    assert (states[unsolved.pk], states[other.pk]) == ("closed", "numbered")
    concern.refresh_from_db()
    assert (concern.state, concern.clock_from) == ("heard", timezone.localdate())
    assert StationYear.objects.values_list("handled", "in_time", "taken_up").get() == (0, 0, 0)


@pytest.mark.parametrize("day", [10, 11, 12])
def test_a_unit_returns_a_suggestion_until_the_last_day(people, roads, day):
    office.set_rules(congress=people.town, by=people.insider, rules=presets()["shanghai"])
    suggestion = office.accept(suggestion=submitted(people.deputy), series="闭会期间", number=1, by=people.insider)
    office.hand_over(suggestion=suggestion, lead=department_of(roads), by=people.insider)
    with on(date(2026, 3, day)), pytest.raises(TooLateToReturn) if day > 11 else nullcontext():
        assert departments.give_back(suggestion=suggestion, by=roads, reason="不属本局职责").state == "numbered"


@pytest.mark.slow
def test_letter_page_and_list_call_a_reply_late_after_its_last_day(people, roads, settings):
    settings.PASSWORD_MAX_AGE_DAYS = 0
    suggestion = handled(people, roads)
    for after in (-1, 0, 1):
        with on(deadline(suggestion) + after * DAY):
            assert suggestion_reminder(suggestion).is_late is (after > 0)
            assert SuggestionPage(suggestion, people.insider).is_late is (after > 0)
            assert ('class="state late"' in sign_in(people.insider).get("/suggestions/?show=open").text) is (after > 0)


def test_a_day_that_is_named_may_be_today_but_not_yesterday(people):
    assert [check_ahead(day, people.insider) for day in (START, START + DAY)] == [None, None]
    with pytest.raises(DayPast):
        check_ahead(START - DAY, people.insider)


def test_page_and_list_call_a_concern_late_after_its_last_day(people, settings):
    settings.PASSWORD_MAX_AGE_DAYS = 0
    concern = hear(station=make_station(people.insider), by=people.insider, text="路灯不亮").concern
    for after in (-1, 0, 1):
        with on(date(2026, 3, 5) + after * DAY):
            assert (ConcernPage(concern, people.insider).mark == "late") is (after > 0)
            assert ('class="state late"' in sign_in(people.insider).get("/concerns/").text) is (after > 0)
