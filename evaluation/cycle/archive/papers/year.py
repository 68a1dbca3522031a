"""Collects the facts for a year's bulletin (测评结果通报) and its report upward (工作报告)."""

from collections import Counter, defaultdict
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone

from documents.facts import PresidiumReport, ResultBulletin
from documents.facts.appraisal import Choice
from documents.facts.base import BLANK_NAME
from documents.facts.upward import DeferredRow, ObjectionRow, ReplacedRow
from documents.speaking import in_chinese
from documents.statements.count import day_words
from documents.statements.own_steps import StepAccount, for_outside
from documents.statements.unnamed import FEWEST_UNNAMED, leaving_out
from documents.statements.upward import Published
from documents.vocabulary import word_for
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.cycle.archive.hooks import (
    GRADES_LEAVING,
    OUTSTANDING_DEPUTIES,
    STATED_YEAR,
)
from evaluation.cycle.archive.models import Bundle, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.papers.hearing import hearing_facts
from evaluation.cycle.archive.papers.joined import joined_meetings, joined_plans
from evaluation.cycle.archive.papers.names_upward import named_by_choice
from evaluation.cycle.archive.papers.who_reported import all_on_time, who_reported
from evaluation.cycle.archive.papers.who_told import who_told
from evaluation.cycle.archive.papers.year_poor_results import without_names
from evaluation.cycle.archive.papers.year_results import grades_in_words, meetings_with, year_results
from evaluation.cycle.archive.papers.year_second_reports import (
    reported_again,
    reporting_again,
    second_results,
    told_to_report,
)
from evaluation.cycle.archive.queries import without_result
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.meeting.recorded import AS_RECORDED
from evaluation.cycle.meeting.states import MeetingState, RemarkKind
from evaluation.cycle.opinion.papers import channels_of
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.papers.scheme import cited_title
from evaluation.cycle.plan.parties import is_within_the_office, upward_parties
from evaluation.cycle.plan.queries import counting_in, rules_of, taking_part
from evaluation.cycle.plan.stages import flow_has, known_stages
from evaluation.cycle.plan.states import MAY_RETURN, Participation, PlanState, Stage
from evaluation.cycle.plan.steps import is_demanded
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.rectification.papers.upward import problems_of_year
from evaluation.cycle.rectification.problems.public import matters_of_year
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result.follow_up.queries import publications_of
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.letters import letters_delivered
from evaluation.cycle.result.models import Objection, Publication, Result, Talk
from evaluation.cycle.result.own_steps.papers import step_accounts
from evaluation.cycle.result.papers.meetings import with_occasion
from evaluation.cycle.result.papers.outgoing import chosen_projects
from evaluation.cycle.result.papers.raised import RaisedCounts, count_raised
from evaluation.cycle.result.queries import awaits_first_letter, meeting_of, public_results, results_of
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, RaisedState
from evaluation.cycle.result.raised.ranking import with_topics_of_matters

QUOTED = 120  # the longest answer to an objection that the report quotes, in characters
RAISING = (Stage.OPINIONS, Stage.MEETING, Stage.RECTIFICATION)  # the stages in which problems are written down


def published_results(plan: Plan, until: Publication | None = None) -> QuerySet[Result]:
    """Return the results that are public, or those that were public at the time of the publication `until`.

    A result that was corrected after that publication still belongs to it, although its new figures are not public yet.
    """
    results = Result.objects.filter(assessment__plan=plan)
    if until is None:
        return results.filter(public_results())
    so_far = plan.publications.filter(pk__lte=until.pk).values_list("assessments", flat=True)
    announced = Q(publication=None, notified_at__lte=until.entered_at)
    published = Q(assessment__in=[about for listed in so_far for about in listed])
    corrected_since = Q(notified_entered_at__gt=until.entered_at)
    return results.filter((public_results() & (announced | published)) | (published & corrected_since))


def result_bulletin(plan: Plan, publication: Publication | None = None) -> ResultBulletin:
    """Return the facts of a publication's bulletin, by default the latest. It includes earlier published results."""
    publication = publication or publications_of(plan).order_by("pk").last()
    results = published_results(plan, publication)
    last = results.order_by("notified_at", "pk").last()
    unpublished = Result.objects.filter(assessment__plan=plan).exclude(pk__in=results).count()
    bulletin = ResultBulletin(
        **year_results(plan, results) | (_who_else_reported(plan, results) if unpublished else {}),
        made_on=publication.day if publication else day_of(last.notified_at if last else None),
        unpublished=unpublished,
        rule=last.rule_text if last else "",
        use_of_result=rules_of(plan).use_of_result,
        joined=joined_meetings(plan, for_everybody=True),
    )
    bulletin = replace(bulletin, poor=without_names(bulletin.poor))
    return with_occasion(
        _with_further_ratings(bulletin, plan, results) if flow_has(plan, Stage.RATING_AGAIN) else bulletin, results
    )


def _who_else_reported(plan: Plan, published: QuerySet[Result]) -> dict[str, Any]:
    """Return the facts about the other deputies at the same meetings, whose results are not public."""
    there = {pk for meeting in meetings_with(published) for pk in results_of(meeting).values_list("pk", flat=True)}
    whole = year_results(plan, Result.objects.filter(Q(pk__in=there) | Q(pk__in=published)))
    return {"unnamed": len(whole["results"]) - published.count(), **{key: whole[key] for key in ("written", "silent")}}


def _with_further_ratings(bulletin: ResultBulletin, plan: Plan, first: QuerySet[Result]) -> ResultBulletin:
    """Add the public further ratings to a review's bulletin.

    One is added only if the first rating is public too, because being rated again reveals a poor first result.
    """
    further = _further_results(plan).filter(public_results(), assessment__repeats__result__in=first)
    days = [published or day_of(told) for published, told in further.values_list("publication__day", "notified_at")]
    made_on = bulletin.made_on and max([bulletin.made_on, *filter(None, days)])
    return replace(bulletin, rated_again=_rated_again(plan, further), made_on=made_on)


def presidium_report(plan: Plan) -> PresidiumReport:
    """Return the facts of the report upward. Once it has been sent, it is dated by the day of sending."""
    sent, results = UpwardReport.objects.filter(plan=plan).first(), Result.objects.filter(assessment__plan=plan)
    bundles = [archived.bundles.first() for archived in (plan, *joined_plans(plan))]
    parties = upward_parties(plan, sent.addressee if sent else addressee_of(plan))
    seconds = second_results(plan, sent.reported_on if sent else None)
    questions = Remark.objects.filter(
        agenda_item__assessment__plan=plan, agenda_item__meeting__practice_of=None, kind=RemarkKind.QUESTION
    )
    marked = [known_stages(plan.process)[key] for key in stages_on_paper(plan) if key != Stage.MEETING]
    with in_chinese():  # what is recorded after sealing must not change the report
        on_paper = "、".join(str(stage.title) for stage in marked if stage.holds_sealing)
    year = year_results(plan, results)
    year["round"] = replace(year["round"], notified_by=who_told(plan, year["round"].notified_by))
    handed_in = Counter(taking_part(plan).values_list("report__state", flat=True))
    told = [day_of(moment) for moment in results.exclude(notified_at=None).values_list("notified_at", flat=True)]
    raised = count_raised(plan.assessments.all(), [plan.pk])
    raised = replace(raised, entries=with_topics_of_matters(plan.pk, raised.entries))
    report = PresidiumReport(
        **year,
        **who_reported(plan, year["last_on"], {row.name for row in year["silent"]}, sent.reported_on if sent else None),
        **_absence_facts(plan, raised),
        **_opinions(raised),
        **_rectification(plan, results, sent.reported_on if sent else None, raised),
        made_on=sent.reported_on if sent else None,
        addressee=parties.addressee or BLANK_NAME,
        reporter=parties.sender or BLANK_NAME,
        has_letterhead=parties.has_letterhead,
        waiting=without_result().filter(plan=plan).count(),
        investigated=taking_part(plan).filter(review_steps__step="investigation").count()
        if flow_has(plan, Stage.INVESTIGATION)
        else 0,
        reviewed=handed_in[ReportState.ACCEPTED] if is_demanded(plan, Stage.REVIEW) else 0,
        handed_in=handed_in[ReportState.ACCEPTED] + handed_in[ReportState.SUBMITTED],
        on_time=all_on_time(plan),
        scheme=cited_title(plan, year["round"]),
        answered=questions.exclude(answer="").exists(),
        told=len(told),
        letters=sum(map(bool, letters_delivered(plan).values())) if plan.is_review or awaits_first_letter(plan) else 0,
        told_on=told[0] if len(set(told)) == 1 else None,
        **_vote_facts(results),
        publications=_publications(plan, sent.reported_on if sent else date.max),
        objections=_objections(results),
        talks=Talk.objects.filter(result__in=results, held=True).values("result").distinct().count(),
        on_paper=on_paper,
        own_steps=step_accounts(plan, sent.at if sent else None),
        stated=STATED_YEAR.answer(plan),
        rated_again=_rated_again(plan, _further_results(plan))
        if flow_has(plan, Stage.RATING_AGAIN)
        else reported_again(seconds, with_private=is_within_the_office(parties.addressee, plan.congress)),
        joined=joined_meetings(plan),
        next_steps=reporting_again(plan, results, sent.reported_on if sent else None, seconds),
        archived=all(sealed and not (sent and _was_sent_before(sent, sealed)) for sealed in bundles),
    )
    report = replace(report, **hearing_facts(report, plan, meetings_with(results)))
    report = replace(report, outstanding=_outstanding(plan, sent.reported_on if sent else None))
    report = replace(report, chosen=_chosen(plan)) if report.round.decides else replace(report, rule="")
    report = replace(report, coverage=None, levels=()) if report.stated.levels else report
    report = replace(report, none_raised=False) if report.stated.problems else report
    report = report if report.results else replace(report, measures=())
    if is_within_the_office(parties.addressee, plan.congress):
        return with_occasion(report, results)
    chosen = named_by_choice(plan, parties.addressee)
    joined = joined_meetings(plan, with_private=False, also=chosen)
    earlier = report.earlier and replace(report.earlier, measures=())
    report = replace(_without_reasons(report), measures=(), earlier=earlier, joined=joined)
    report = replace(report, own_steps=_steps_for_outside(report, plan))
    if report.round.announced or not results.filter(publication=None).exists():
        return with_occasion(report, results)
    return _without_private_results(with_occasion(report, results, with_votes=False), plan, chosen)


def _steps_for_outside(report: PresidiumReport, plan: Plan) -> tuple[StepAccount, ...]:
    results = Result.objects.filter(assessment__plan__in=counting_in(plan))
    private = results.exclude(pk__in=results.filter(public_results()))
    return for_outside(report.own_steps, private.count()) if report.own_steps else ()


def _publications(plan: Plan, until: date) -> tuple[Published, ...]:
    if not rules_of(plan).published_later:
        return ()
    rated = set(Result.objects.filter(assessment__plan=plan).values_list("assessment", flat=True))
    made = plan.publications.filter(day__lte=until).values_list("day", "way", "assessments")
    return tuple(Published(day, way, count) for day, way, listed in made if (count := len(rated.intersection(listed))))


def _outstanding(plan: Plan, sent_on: date | None) -> Choice | None:
    """Return the choice of outstanding deputies, or None if there is none or it came after the report was sent."""
    choice = OUTSTANDING_DEPUTIES.answer(plan)
    return choice if choice and choice.decided_on <= (sent_on or date.max) else None


def _chosen(plan: Plan) -> tuple[str, ...]:
    held = plan.meetings.filter(adds_to=None, state=MeetingState.CLOSED)
    return tuple(name for meeting in held for name in chosen_projects(meeting))


def _without_reasons(report: PresidiumReport) -> PresidiumReport:
    """Remove the reasons why deputies did not speak or left the list. They are often illnesses, and stay internal."""
    return replace(
        report,
        written=tuple(replace(row, reason="") for row in report.written),
        silent=tuple(replace(row, reason="") for row in report.silent),
        deferred=tuple(replace(row, reason="") for row in report.deferred),
        withdrawn=tuple(replace(row, reason="") for row in report.withdrawn),
        replaced=tuple(replace(row, reason="") for row in report.replaced),
    )


def _without_private_results(report: PresidiumReport, plan: Plan, chosen: Q) -> PresidiumReport:
    """Remove private results from a report to an outside body.

    They are only counted, unless the office has `chosen` to name them.
    """
    results, named = Result.objects.filter(assessment__plan=plan), public_results() | chosen
    published = set(published_results(plan).values_list(subject_name("assessment__"), flat=True))
    public = year_results(plan, results.filter(named))
    names = {row.name for row in public["results"]}
    counted = GRADES_LEAVING.answer(plan, named)
    # If all private results have the same grade, the summary would reveal that of a deputy named for an open item.
    is_telling = len(counted.private or counted.poor_or_not) == 1 and bool(report.still_open)
    poor = public["poor"]
    if not (is_telling or report.round.decides):
        poor = replace(poor, judged=poor.judged + counted.poor_or_not.total(), unnamed=counted.poor_or_not[True])
    grades = Counter(row.grade for row in public["results"]) + counted.private
    summary = "" if is_telling else grades_in_words(plan, grades, report.round.words.counted)
    is_too_few = 0 < len(report.results) - len(public["results"]) < FEWEST_UNNAMED
    return replace(
        report,
        round=replace(report.round, scores=tuple(row for row in report.round.scores if row.name in names)),
        results=public["results"],
        grid=public["grid"],
        poor=poor,
        unnamed=len(report.results) - len(public["results"]),
        has_private_names=names != published,
        grade_summary=leaving_out(summary, counted.withheld, report.round.words.counted),
        talks=0 if is_too_few else report.talks,
        oral_names="",
        objections=tuple(
            row if row.name in published else replace(row, name="", answer="") for row in report.objections
        ),
        next_steps=(told_to_report("有关", rules_of(plan), rules_of(plan).after_poor),)
        if report.next_steps and not is_too_few
        else (),
        rated_again="",
        table_note="",
    )


def _vote_facts(results: QuerySet[Result]) -> dict[str, Any]:
    """Return the number of voters due, whether all results were announced at meetings, and the grading rule.

    Every result of a vote repeats that vote's number of voters, so each vote is counted once.
    """
    rows = list(results.values("poll_code", "tally", "due", "rule_text", "tally__announced_at_meeting"))
    due = {(row["poll_code"], row["tally"]): row["due"] for row in rows}
    return {
        "due": sum(due.values()),
        "all_told_in_hall": bool(rows) and all(row["tally__announced_at_meeting"] for row in rows),
        "rule": rows[-1]["rule_text"] if rows else "",
    }


def _further_results(plan: Plan) -> QuerySet[Result]:
    return Result.objects.filter(assessment__repeats__plan=plan).exclude(assessment__plan__state=PlanState.CANCELLED)


def _rated_again(plan: Plan, further: QuerySet[Result]) -> str:
    """Return a sentence for each of these further ratings of a review."""
    sentences, vote = [], word_for("vote", vocabulary_of(plan))
    for result in further.select_related("assessment__plan").prefetch_related("grades").order_by("pk"):
        meeting, name = meeting_of(result.assessment), result.assessment.subject.name
        day = f"{day_words(timezone.localdate(meeting.starts_at))}，" if meeting else ""
        grade = f"{vote}结果为“{result.grade}”，" if result.grade else ""
        standing = "未通过" if is_poor_result(result, rules_of(result.assessment.plan)) else "已通过"
        sentences.append(f"{day}对{name}再次进行{vote}，{grade}{standing}。")
    return "".join(sentences)


def _was_sent_before(sent: UpwardReport, sealed: Bundle) -> bool:
    return sent.at < sealed.sealed_at or sent.reported_on < timezone.localdate(sealed.sealed_at)


def _absence_facts(plan: Plan, raised: RaisedCounts) -> dict[str, Any]:
    """Return the deputies who were deferred, withdrawn or replaced, and the number of opinions about absent ones."""
    gone = plan.assessments.exclude(participation=Participation.ACTIVE).order_by("order", "pk")
    gone = gone.exclude(replaced_by__plan__part_of=plan)  # they reported at a single meeting instead
    rows: dict[str, list[DeferredRow]] = defaultdict(list)
    absent: set[int] = set()
    for about in gone.select_related("mandate__deputy", "replaced_by__mandate__deputy"):
        name, reason = (
            about.subject.name,
            _strip_final_punctuation(about.participation_reason.removeprefix(AS_RECORDED)),
        )
        successor = about.replaced_by.subject.name if about.replaced_by else ""
        replaced = about.participation == Participation.REPLACED
        row = (
            ReplacedRow(name=name, reason=reason, successor=successor)
            if replaced
            else DeferredRow(name=name, reason=reason, with_term=about.participation_reason in TERM_ENDED)
        )
        rows[about.participation].append(row)
        if about.participation in MAY_RETURN:
            absent.add(about.pk)
    return {
        "about_absent": raised.only_about(absent),
        "about_nobody": raised.only_about({NO_SUBJECT}),
        "deferred": tuple(rows[Participation.DEFERRED]),
        "withdrawn": tuple(rows[Participation.WITHDRAWN]),
        "replaced": tuple(rows[Participation.REPLACED]),
    }


def _opinions(counts: RaisedCounts) -> dict[str, Any]:
    return {
        "opinions": len(counts.collected),
        "carried_opinions": counts.carried,
        "praise": counts.natures[Nature.PRAISE],
        "complaints": counts.natures[Nature.PROBLEM],
        "kinds_raised": counts.by_kind,
        "channels_used": channels_of(counts.collected),
        "voiced": counts.voiced,
        "on_ballots": counts.on_ballots,
        "referred": counts.referred,
        "voiced_referred": counts.voiced_referred,
        "has_late_opinion": counts.has_late_opinion,
        "problems_raised": counts.problems.total(),
        "problems_referred": counts.problems[RaisedState.REFERRED],
        "problems_set_aside": counts.problems[RaisedState.SET_ASIDE],
    }


def _objections(results: QuerySet[Result]) -> tuple[ObjectionRow, ...]:
    objections = Objection.objects.filter(result__in=results).select_related("result__assessment__mandate__deputy")
    return tuple(
        ObjectionRow(
            name=objection.result.assessment.subject.name,
            raised_on=timezone.localdate(objection.raised_at),
            answered_on=day_of(objection.answered_at),
            answer=_quoted(objection.answer),
        )
        for objection in objections.order_by("result__assessment__order", "pk")
    )


def _quoted(text: str) -> str:
    return _strip_final_punctuation(" ".join(text.split())) if len(text) <= QUOTED else ""


def _strip_final_punctuation(text: str) -> str:
    """Strip the final punctuation, because the paper adds its own."""
    return text.strip().rstrip("。；;.？?！!")


def _rectification(plan: Plan, results: QuerySet[Result], day: date | None, raised: RaisedCounts) -> dict[str, Any]:
    problems = problems_of_year(plan, day)
    # What was raised is unknown for a stage done on paper, a single meeting, or a meeting entered afterwards.
    unknown = (
        plan.is_single_meeting
        or any(stage in plan.on_paper for stage in RAISING)
        or results.exclude(tally=None).exists()
    )
    has_public = any(entry.is_public for entry in raised.entries)
    has_any = problems["problems"] or raised.may_have_problem or has_public
    return problems | {
        "none_raised": not (has_any or unknown) and results.exists(),
        **(matters_of_year(plan, raised.entries, day) if has_public else {}),
    }
