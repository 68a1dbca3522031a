"""A deputy with a poor result reports again in the same year. That is as private as the result, and counts once."""

from datetime import datetime, time

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.statements.count import day_words
from evaluation.base.cases.deadlines import months_after
from evaluation.base.core.errors import Refusal
from evaluation.base.core.models import Job, Todo
from evaluation.base.roster.seats.reported import reported_years, reports_of
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.writing import digests_in
from evaluation.cycle.archive.comparing.outdated import outdated_among
from evaluation.cycle.archive.models import Supplement
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import attendance_of
from evaluation.cycle.meeting.queries import visible_to as meetings_visible_to
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.ending import SetUpAnew
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.rule_sentences import after_poor
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.validation import find_errors
from evaluation.cycle.result.actions import announce_results, feed_back
from evaluation.cycle.result.follow_up.actions import publish_results, record_talk
from evaluation.cycle.result.follow_up.queries import publishable
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.second_report.actions import set_up_second_report, take_back_waiver
from evaluation.cycle.result.second_report.errors import NoSecondReport, NotAfterFirstReport
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.single.actions import call_off, hold_in_year
from evaluation.cycle.single.outline import outline_under
from evaluation.cycle.single.taking_back import restore_meeting
from evaluation.outcomes.appraisal.marks import counted_reports
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from evaluation.outcomes.figures.county.own_year import own_year
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.factories import make_assessment, make_plan
from workflows.jobs.run import run
from workflows.overview.chat_texts import ChatTexts
from workflows.overview.subordinates import progress_of_subordinates

pytestmark = pytest.mark.slow

POOR, GOOD = 5, 25  # of 30 votes, those for the best grade
ASKED = "outcome.second_report"


@pytest.fixture(autouse=True)
def _without_libreoffice(monkeypatch):
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)


def at(day):
    return timezone.make_aware(datetime.combine(day, time(9)))


def count(meeting, best, people, *, tell=True):
    (about,) = (item.assessment for item in meeting.deputies.all())
    sheet = signed_sheet([about], best, title=meeting.title, held_on=timezone.localdate(meeting.starts_at))
    record_tally(meeting=meeting, sheet=sheet, by=people.insider)
    if rules_of(meeting.plan).announce == "on_the_spot":
        announce_results(meeting=meeting, by=people.insider)
    elif tell:
        feed_back(result=Result.objects.get(assessment=about), text="", by=people.insider)
    return Result.objects.get(assessment=about)


def first_result(people, best=POOR, *, tell=True, follows=("second_report",), **rules):
    rules = {"after_poor": list(follows), "announce": "private", "stages": ["feedback"], "objections": False} | rules
    year = make_plan(people.town, year=days_ago(10).year, **rules)
    about = make_assessment(year, people.deputy_mandate)
    outline = outline_under(
        year,
        reporting=(TypedName(about.subject.name),),
        title="述职评议会",
        starts_at=at(days_ago(10)),
        place="村委会",
        voters=(),
        voter_count=32,
        voting_by="paper",
    )
    return count(hold_in_year(year=year, outline=outline, by=people.insider), best, people, tell=tell)


def set_up(first, people, day=None):
    return set_up_second_report(result=first, starts_at=at(day or days_ago(2)), place="村委会", by=people.insider)


def asked():
    kinds = [ASKED, "outcome.talk", "outcome.decide"]
    return sorted(Todo.objects.filter(kind__in=kinds).values_list("kind", "subject_id"))


def seal(year, people):
    year.refresh_from_db()
    report_upward(plan=year, by=people.insider)
    file_papers(plan=year, by=people.insider)
    return seal_bundle(plan=year, by=people.insider, cut_off=True)


def run_supplements():
    for job in Job.objects.filter(kind="archive.supplement_second_report", state="waiting"):
        run(job.pk)


def test_the_office_is_asked_to_set_it_up_within_the_months_of_the_plan(people):
    first = first_result(people, second_report_months=3)
    todo, year = Todo.objects.get(kind=ASKED), first.assessment.plan
    assert (todo.role, todo.due_on) == ("organiser", months_after(days_ago(10), 3))
    assert asked() == [(ASKED, first.assessment_id)]
    assert after_poor(rules_of(year)).endswith("的代表，3个月内重新述职。")
    assert "请您于会后3个月内重新述职" in feedback_letter(first).warning


@pytest.mark.parametrize(("announce", "is_named"), [("on_the_spot", True), ("private", False)])
def test_the_report_upward_names_who_reports_again_only_if_it_names_the_result(people, announce, is_named):
    first = first_result(people, announce=announce, report_to="higher")
    named = f"按照实施方案，安排{first.assessment.subject.name}代表于会后6个月内重新述职"
    assert presidium_report(first.assessment.plan).next_steps == (named,) * is_named


@pytest.mark.parametrize(("announce", "is_named"), [("on_the_spot", True), ("private", False)])
def test_the_report_upward_tells_of_a_second_report_that_was_given_and_asks_for_it_no_more(people, announce, is_named):
    first = first_result(people, announce=announce, report_to="higher")
    second = count(set_up(first, people), GOOD, people)
    report = presidium_report(first.assessment.plan)
    told = f"{first.assessment.subject.name}代表已于{day_words(days_ago(2))}重新述职，测评结果为“{second.grade}”。"
    assert (report.next_steps, report.rated_again) == ((), told * is_named)


def test_the_year_and_the_deputy_show_the_second_result(people, signed_in):
    first, clerk = first_result(people), signed_in(people.insider)
    second = count(set_up(first, people), GOOD, people)
    assert f"重新述职 {second.grade}" in clerk.get(reverse("year_of", args=[first.assessment.plan.code])).text
    assert f"</span>{GOOD} · " in clerk.get(reverse("assessment", args=[first.assessment.code])).text


@pytest.mark.parametrize("case", [{"best": GOOD}, {"tell": False}, {"follows": ["report_again"]}], ids=str)
def test_none_follows_a_good_result_an_untold_one_or_the_rule_of_next_year(people, case):
    first = first_result(people, **case)
    assert not Todo.objects.filter(kind=ASKED).exists()
    with pytest.raises(NoSecondReport):
        set_up(first, people)


@pytest.mark.parametrize("months", [0, 13])
def test_a_plan_allows_one_to_twelve_months(people, months):
    year = make_plan(people.town, after_poor=["second_report"], second_report_months=months)
    assert find_errors(year.parameters, ["内容"], {}, dated=False) == ["重新述职期限应为1至12个月。"]


def test_it_is_set_up_on_one_page_and_belongs_to_the_first_year(people, signed_in):
    first, clerk = first_result(people, second_report_months=12), signed_in(people.insider)
    about, address = first.assessment, reverse("second_report", args=[first.assessment.code])
    assert address in clerk.get("/").text
    assert address in clerk.get(reverse("result", args=[about.code])).text
    typed = {"day": months_after(days_ago(10), 12), "hour": "09:00", "place": "镇礼堂"}
    page = clerk.post(address, typed, follow=True)
    meeting = page.context["meeting"]
    second = meeting.plan.assessments.get()
    assert (second.repeats, second.mandate, second.reports_in) == (about, about.mandate, None)
    assert (meeting.plan.year, meeting.group, asked()) == (about.plan.year, people.first_group, [])
    assert attendance_of(meeting).due == 32  # as at the first meeting, and not the roster's one voter
    assert clerk.get(reverse("meeting_pack", args=[meeting.code])).status_code == 200
    assert clerk.get(reverse("revise_meeting", args=[meeting.code])).status_code == 200
    assert clerk.post(address, typed).status_code == NoSecondReport.status
    assert Meeting.objects.count() == 2


def test_a_day_before_the_first_report_is_refused_and_a_late_one_is_questioned(people, signed_in):
    first = first_result(people, second_report_months=1)
    with pytest.raises(NotAfterFirstReport):
        set_up(first, people, days_ago(10))
    typed = {"day": days_ago(-40), "hour": "09:00", "place": "镇礼堂"}
    page = signed_in(people.insider).post(reverse("second_report", args=[first.assessment.code]), typed)
    assert ("晚于方案规定的期限" in page.text, Meeting.objects.count()) == (True, 1)


def test_the_form_of_the_years_meetings_says_where_it_is_set_up(people, signed_in):
    about = first_result(people).assessment
    typed = {"title": "会", "day": days_ago(-3), "hour": "09:00", "place": "村委会", "voters": "30"}
    typed |= {"reporting": about.subject.name, "voting_by": "paper"}
    page = signed_in(people.insider).post(f"{reverse('hold_meeting')}?plan={about.plan.code}", typed)
    assert "安排重新述职" in page.text


def test_a_meeting_that_is_called_off_brings_the_todo_back_and_stays_off_beside_a_new_one(people):
    first = first_result(people)
    call_off(meeting=(meeting := set_up(first, people, days_ago(-5))), reason="大雪", by=people.insider)
    assert asked() == [(ASKED, first.assessment_id)]
    set_up(first, people, days_ago(-9))
    with pytest.raises(SetUpAnew):
        restore_meeting(meeting=meeting, by=people.insider)


def test_the_office_waives_it_with_a_reason_and_can_think_better(people, signed_in):
    first, clerk = first_result(people), signed_in(people.insider)
    address, result = (reverse(name, args=[first.assessment.code]) for name in ("waive_second_report", "result"))
    assert clerk.post(address, {"reason": ""}).status_code == 422
    clerk.post(address, {"reason": "长期住院"})
    assert asked() == []
    readers = "insider", "deputy", "colleague", "presidium"
    knows = [who for who in readers if "长期住院" in signed_in(getattr(people, who)).get(result).text]
    assert knows == ["insider", "deputy"]
    take_back_waiver(result=first, reason="已出院", by=people.insider)
    assert asked() == [(ASKED, first.assessment_id)]


def test_both_results_are_in_the_history_and_every_figure_counts_the_first(people):
    first = first_result(people)
    seat, year = people.deputy_mandate, first.assessment.plan.year

    def figures():
        own = own_year(people.town, year)
        marks = [report.outcome.record for report in counted_reports(year, [seat.pk])]
        return own.in_full, progress_of_subordinates(people.superior, with_results=True), reported_years([seat]), marks

    before = figures()
    second = count(set_up(first, people), GOOD, people)
    assert figures() == before
    history = reports_of([seat.pk], people.deputy, with_second=True)
    assert [report.outcome.record for report in history] == [first, second]
    assert "重新述职：" in years_of([seat], people.deputy).told[seat.pk][year].outcome
    assert [report.is_second for report in reports_of([seat.pk], people.other_leader, with_second=True)] == [False]


@pytest.mark.parametrize(("follows", "kind"), [(["talk"], "outcome.talk"), ([], "outcome.decide")])
def test_a_second_poor_result_asks_for_a_talk_and_for_no_third_report(people, follows, kind):
    first = first_result(people, follows=["second_report", *follows])
    record_talk(result=first, day=days_ago(3), talked_by="镇人大主席", summary="已约谈", by=people.insider)
    second = count(set_up(first, people), POOR, people)
    assert asked() == [(kind, second.assessment_id)]
    assert "重新述职" not in feedback_letter(second).warning


@pytest.mark.parametrize("evaluators", ["voters", "committee"])
def test_only_the_readers_of_the_first_result_learn_of_it(people, signed_in, evaluators):
    first = first_result(people, evaluators=evaluators)
    meeting, year = set_up(first, people, days_ago(-5)), first.assessment.plan
    lists = ["/", "/meetings/", reverse("list_plans"), f"{reverse('find')}?q=述职"]
    lists += [f"{reverse('find')}?q={first.assessment.subject.name}"]
    lists += [reverse(name, args=[year.code]) for name in ("year_of", "list_papers", "archive")]
    own = [reverse(name, args=[meeting.plan.code]) for name in ("plan", "year_of", "list_papers")]
    own += [reverse(name, args=[meeting.code]) for name in ("meeting", "single_meeting", "results")]
    assert meeting.title in signed_in(people.insider).get("/").text
    for who in ("other_leader", "other_deputy", "collector", "teller", "administrator", "superior"):
        browser = signed_in(getattr(people, who))
        pages = {address: browser.get(address, follow=True).text for address in lists}
        marks = meeting.title, meeting.code, meeting.plan.code
        assert [address for address, text in pages.items() if any(mark in text for mark in marks)] == [], who
        assert {browser.get(address, follow=True).status_code for address in own} == {404}, who
    todos = list(Todo.objects.filter(period=f"plan:{meeting.plan_id}"))
    assert "办理系统中的待办事项" in ChatTexts(people.town, [meeting.plan]).for_group(todos)


def test_a_teller_finds_the_meeting_on_its_day(people):
    meeting = set_up(first_result(people), people, days_ago(0))
    assert meeting in meetings_visible_to(people.teller)


def test_its_result_is_not_published_before_the_first(people):
    first = first_result(people, published_later=True)
    second = count(set_up(first, people), GOOD, people)
    assert list(publishable()) == [first]
    publish_results(plan=first.assessment.plan, day=days_ago(0), way="公告栏", by=people.insider)
    assert list(publishable()) == [second]


def test_one_that_is_over_is_in_the_years_bundle(people):
    first = first_result(people)
    count(set_up(first, people), GOOD, people)
    names = digests_in(seal(first.assessment.plan, people))
    assert [name for name in names if "重新述职" in name and "结果" in name]


@pytest.mark.parametrize("is_set_up_before", [False, True])
def test_it_never_holds_up_the_sealing_and_follows_as_a_supplement(people, signed_in, is_set_up_before):
    first = first_result(people)
    year = first.assessment.plan
    meeting = set_up(first, people) if is_set_up_before else None
    bundle = seal(year, people)
    second = count(meeting or set_up(first, people), POOR, people, tell=False)
    run_supplements()
    assert not Supplement.objects.exists()
    assert Todo.objects.filter(kind="outcome.feed_back", subject_id=second.assessment_id).exists()
    feed_back(result=second, text="", by=people.insider)
    run_supplements()
    supplement = Supplement.objects.get()
    names = " ".join(digests_in(supplement))
    assert (supplement.bundle, "结果报告单" in names, "反馈意见书" in names) == (bundle, True, True)
    bundle.refresh_from_db()
    assert (bundle.changed_by, list(outdated_among(Plan.objects.get(pk=year.pk)))) == ([], [])
    record_talk(result=second, day=days_ago(0), talked_by="镇人大主席", summary="已约谈", by=people.insider)
    assert Supplement.objects.count() == 2
    assert supplement.reason in signed_in(people.insider).get(reverse("archive", args=[year.code])).text


def test_only_the_office_sets_it_up(people):
    first = first_result(people)
    for who in (people.colleague, people.deputy, people.presidium, people.stranger):
        with pytest.raises(Refusal):
            set_up_second_report(result=first, starts_at=at(days_ago(2)), place="村委会", by=who)
    assert Meeting.objects.count() == 1
