"""The papers about results: 计票统计表, 测评结果报告单, 评议意见汇总, 反馈意见书, 异议核查答复书."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from copy import copy
from dataclasses import replace
from datetime import date, datetime, time
from typing import Any, Literal

from django.utils import timezone

from documents.facts import (
    PAPER,
    BallotsRow,
    CommentRow,
    CommentSummary,
    FeedbackLetter,
    GradeCell,
    ObjectionAnswer,
    ResultSheet,
    TallyRow,
    TallySheet,
    Totals,
)
from documents.speaking import in_chinese
from documents.statements.count import BoxCount, WholeCount, counting_of, how_counted, returned_by_box
from documents.statements.feedback import consequences, with_wordings
from documents.statements.parts import in_a_row
from documents.statements.result import votes_words
from documents.vocabulary import reword
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.recording import recordings_of
from evaluation.base.core.texts import bare
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.count.boxes import joint_boxes
from evaluation.cycle.meeting.count.corrections import (
    corrections_behind,
    figures_in,
    with_aftermath,
    with_meetings_aftermath,
)
from evaluation.cycle.meeting.count.paper_tables import counts_grid, criteria_votes, results_grid
from evaluation.cycle.meeting.count.recorded_words import (
    announcement_words,
    correction_words,
    last_day_told,
    recorded_words,
    signers_words,
    way_words,
)
from evaluation.cycle.meeting.count.standings import standing_of
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.papers.count import leftover_words, printing_words, reprint_words
from evaluation.cycle.meeting.papers.script import standing_votes
from evaluation.cycle.meeting.presenters.officers import signers
from evaluation.cycle.meeting.presenters.outcome import share
from evaluation.cycle.meeting.proceedings.course import silent_at
from evaluation.cycle.meeting.proceedings.paper_facts import deputies_note, where
from evaluation.cycle.meeting.proceedings.spelling import correction_note, deputy_note, respelling
from evaluation.cycle.meeting.queries import agenda_of, done_steps, poll_of, rules_of
from evaluation.cycle.meeting.recorded import WAYS, graded, signers_of, tally_of
from evaluation.cycle.meeting.states import RemarkKind
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import about, at_meeting, round_of, vocabulary_of
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import group_signs
from evaluation.cycle.plan.recognition.dates import FROM_FEEDBACK
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.result.grading.from_count import (
    corrections_for,
    counts_from_letter,
    time_to_plan_from,
    unrated_time_to_plan_from,
)
from evaluation.cycle.result.grading.joint import own_figures
from evaluation.cycle.result.grading.poor_results import is_poor_result, missed_pass_mark
from evaluation.cycle.result.hooks import FACTS_TO_KEEP, UNITS_IN_CHARGE
from evaluation.cycle.result.letters import Letter, Told, asks_for_plan, letters_of
from evaluation.cycle.result.models import Objection, Result
from evaluation.cycle.result.papers.handed_over import facts_to_keep, with_kept_facts
from evaluation.cycle.result.papers.office_wording import in_office_words
from evaluation.cycle.result.papers.raised import listed_words
from evaluation.cycle.result.presenters.result import base_of, named_standings
from evaluation.cycle.result.queries import (
    fed_back_on,
    last_day_to_object,
    letter_follows,
    measures_due,
    meeting_of,
    notified_on,
    paper_moved,
    result_beside,
    results_of,
    time_to_object_from,
)
from evaluation.cycle.result.raised.gathering import BALLOT, Raised, RaisedState, passed_on
from evaluation.cycle.result.raised_counts import as_told
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.transitions import ANSWER
from evaluation.cycle.result.work_deadline import rectification_ends
from voting.models import Poll
from voting.queries.results import certified_tally
from voting.states import Channel

SPOKEN_WORDS: dict[str, str] = {
    RemarkKind.QUESTION: "会上提问",
    RemarkKind.COMMENT: "会上评议",
    RemarkKind.LEADERSHIP: "领导讲话",
}


def _cells(result: Result, rules: Rules) -> tuple[GradeCell, ...]:
    return tuple(
        GradeCell(grade=cell.grade, count=cell.count, percent=share(cell.count, result.base, rules))
        for cell in result.grades.all()
    )


def _rows(results: list[Result], rules: Rules) -> tuple[TallyRow, ...]:
    return tuple(
        TallyRow(
            name=result.assessment.subject.name,
            cells=_cells(result, rules),
            abstained=result.abstained,
            invalid_rows=result.invalid_rows,
            grade=result.grade,
        )
        for result in results
        if not result.standing_json
    )


def _totals(result: Result) -> Totals:
    return Totals(
        due=result.due,
        present=result.present,
        issued=result.issued,
        returned=result.returned,
        valid=result.valid,
        invalid=result.invalid,
    )


def _channels(meeting: Meeting, poll: Poll | None) -> tuple[BallotsRow, ...]:
    """Ballots on paper and by phone apart; nobody may know the grades of one kind alone."""
    if tally := tally_of(meeting):
        figures = {name: getattr(tally, name) for name in ("issued", "returned", "valid", "invalid")}
        return (BallotsRow(name=PAPER, **figures),)
    channels = certified_tally(poll).channels if poll else ()
    names = {Channel.PAPER: PAPER, Channel.SLIP: "手机票及代投的纸质票" if poll and poll.paper_moved else "手机票"}
    return tuple(
        BallotsRow(name=names[Channel(c.name)], issued=c.issued, returned=c.returned, valid=c.valid, invalid=c.invalid)
        for c in channels
        if c.issued
    )


def _signed(meeting: Meeting, *, alone: bool = False) -> dict[str, Any]:
    """Who signs, and of a recorded tally how it came about."""
    tally = tally_of(meeting)
    if tally is None:
        return {"signers": signers(poll_of(meeting)), "correction": deputies_note(meeting)}
    names = [name for _office, name in signers_of(tally)]
    respell, deputies = respelling(meeting), [item.subject.plain_name for item in agenda_of(meeting)]
    return {
        "signers": tuple(office for office, _name in signers_of(tally)),
        "recorded": recorded_words(tally, alone=alone, on_sheet=True),
        "typed": bool(tally.times_typed),
        "signed_names": respell(signers_words(tally)),
        "correction": correction_note(meeting, [*deputies, *map(respell, names)]),
        "announcement": announcement_words(tally, on_sheet=True),
    }


def tally_sheet(meeting: Meeting) -> TallySheet:
    """计票统计表 with its figures, once there are results."""
    results = list(results_of(meeting)) if rules_of(meeting).is_plain_vote else own_figures(meeting)
    poll = None if tally_of(meeting) else poll_of(meeting)
    return TallySheet(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        totals=_totals(results[0]),
        rows=_rows(results, rules_of(meeting)),
        grid=counts_grid(named_standings(results)),
        channels=_channels(meeting, poll),
        moved=poll.paper_moved if poll else 0,
        **_signed(meeting, alone=True),
    )


def result_sheet(meeting: Meeting) -> ResultSheet:
    """测评结果报告单: the sheet that is signed, once there are results."""
    results = own_figures(meeting) if meeting.adds_to_id else list(results_of(meeting))
    first, rules, vocabulary = results[0], rules_of(meeting), vocabulary_of(meeting.plan)
    with in_chinese():
        base = base_of(results)
    poll, joint = poll_of(meeting), joint_boxes(meeting)
    own_box = "本会场" if joint else ""  # the totals are of all boxes; printing, signers and checksum are of this one
    counted_at = poll.events.get(action="certify_poll").at if poll and meeting.adds_to_id else first.made_at
    at = timezone.localtime(first.tally.recorded_at if first.tally else counted_at)
    moved = 0 if first.tally else paper_moved([first])[first.assessment_id]
    sheet = ResultSheet(
        **(where(meeting) | {"made_on": last_day_told(first.tally) if first.tally else at.date()}),  # type: ignore[arg-type]  # as above
        totals=_totals(first),
        rows=_rows(results, rules),
        time="" if first.tally else f"{at.hour}时{at.minute:02d}分",
        grid=results_grid(named_standings(results)),
        by_criterion=criteria_votes(named_standings(results)),
        rule=first.rule_text + (returned_by_box(joint) if isinstance(joint, WholeCount) else ""),
        base=base,
        digest=f"无（{WAYS[first.tally.times_typed]}）"
        if first.tally
        else first.book_digest,  # for the templates of offices
        round_number=first.round_number,
        warnings=tuple(f"{result.assessment.subject.name}：{result.warnings}" for result in results if result.warnings),
        way=way_words(poll, vocabulary, joint, on_sheet=True),
        own_box=own_box,
        read_out=steps.ANNOUNCE in done_steps(meeting),
        by_paper=first.by_paper + moved,
        by_phone=max(first.by_phone - moved, 0),
        moved=moved,
        printing=printing_words(poll) if poll else "",
        reprints=reprint_words(poll) if poll else "",
        leftover=own_box + leftover_words(poll, vocabulary) if poll else "",
        **_signed(meeting),
    )
    return with_meetings_aftermath(sheet, meeting)


def comment_summary(meeting: Meeting) -> CommentSummary:
    """评议意见汇总: what was said at the meeting and written on ballots, as far as the deputy is told."""
    subjects = [item.assessment for item in agenda_of(meeting)]
    gathered = as_told([subject.pk for subject in subjects])
    written = [raised for entries in gathered.values() for raised in entries if raised.source == BALLOT]
    return CommentSummary(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        comments=tuple(row for subject in subjects for row in _comments(subject, gathered[subject.pk])),
        **_not_given(written),
        reworded=sum(bool(raised.wording and getattr(raised.origin, "original", "")) for raised in written),
    )


def _not_given(entries: Sequence[Raised]) -> dict[str, Any]:
    """How many comments on ballots are held back, and how many nobody has read."""
    states = [raised.state for raised in entries if raised.source == BALLOT and not raised.wording]
    unread = states.count(RaisedState.WAITING)
    return {"withheld": len(states) - unread, "unread": unread}


def _comments(assessment: Assessment, entries: Sequence[Raised]) -> list[CommentRow]:
    sources: dict[str, str] = {**SPOKEN_WORDS, BALLOT: reword("测评票", vocabulary_of(assessment.plan))}
    name = assessment.subject.name
    return [
        CommentRow(
            name=name,
            text=listed_words(raised),
            source=sources[raised.source],
            problem=raised.is_problem,
            public=raised.is_public,
            praise=raised.nature == Nature.PRAISE,
        )
        for raised in entries
        if raised.wording and raised.source in sources
    ]


def votes_in_words(result: Result) -> str:
    if standing := result.standing:
        return standing_votes(standing)
    return votes_words({cell.grade: cell.count for cell in result.grades.all()}, result.abstained, result.invalid_rows)


def objection_answer(objection: Objection) -> ObjectionAnswer:
    """异议核查答复书, once the objection is answered."""
    result = objection.result
    plan, meeting = result.assessment.plan, meeting_of(result.assessment)
    shared = round_of(plan, [result.assessment])
    return ObjectionAnswer(
        round=at_meeting(shared, plan, meeting.title, meeting.group) if meeting else shared,
        made_on=day_of(objection.answered_at),
        **about(result.assessment),
        raised_on=day_of(objection.raised_at),
        objection=objection.text or "见所提交的书面异议原件。",
        answer=objection.answer,
        **_when_answered(objection),
    )


def _when_answered(objection: Objection) -> dict[str, Any]:
    """The figures that the answer was about: a correction that was entered after it does not rewrite it."""
    result, code = objection.result, objection.result.assessment.code
    if result.tally is None:
        return {"counts": votes_in_words(result), "grade": result.grade}
    corrections = corrections_for(result)
    answered_on = day_of(objection.answered_at) or date.min
    recording = recordings_of(result).filter(action=ANSWER.name, happened_on=answered_on).last()
    entered_at = recording.entered_at if recording else objection.answered_at
    earlier = [entry for entry in corrections if entered_at and entry.recorded_at <= entered_at]
    named = [entry for entry in earlier if timezone.localdate(entry.recorded_at) <= answered_on]
    replaced = (entry.corrects for entry in corrections if entry not in earlier)
    tally = next((entry for entry in replaced if entry and figures_in(entry, code)), result.tally)
    if result.standing_json and tally == result.tally:
        return {"counts": votes_in_words(result), "grade": result.grade, "recorded": recorded_words(tally, named)}
    count = graded(tally)
    if result.standing_json:
        rules = rules_of(tally.meeting)
        then = standing_of(next(each.outcome for each in count.subjects if each.ref == code), rules)
        then = then.unplaced() if rules.voter_groups else then
        return {"counts": standing_votes(then), "grade": then.grade, "recorded": recorded_words(tally, named)}
    row = next(row for row in count.questions if row.ref == code)
    counts = votes_words(dict(zip(count.scale, row.grades, strict=True)), row.abstain, row.invalid)
    return {"counts": counts, "grade": row.grade, "recorded": recorded_words(tally, named)}


def _said(told: Sequence[Told], worded: Callable[[str], str], units: Mapping[str, str]) -> dict[str, Any]:
    """Return the parts of a letter that give these. The problems of a group stand in one line, under its title.

    `units`: to whom a public entry was handed over, by its key.
    """
    told = [entry for entry in told if not entry.says_nothing] or told
    first = {bare(entry.wording): entry.wording for entry in reversed(told)}
    told = [entry._replace(wording=first[bare(entry.wording)]) for entry in told]
    wordings: dict[str, dict[str, None]] = defaultdict(dict)
    for entry in told:
        wordings[entry.nature][entry.wording] = None
    groups: dict[str, dict[str, None]] = defaultdict(dict)
    for entry in told:
        if entry.nature == Nature.PROBLEM:
            groups[entry.title or entry.wording][entry.wording] = None
    problems = (
        with_wordings(title, said) if worded(title) == title else worded(title) for title, said in groups.items()
    )
    remarks = (entry.wording for entry in told if entry.source == BALLOT and entry.nature != Nature.PROBLEM)
    public: dict[str, list[str]] = defaultdict(list)
    for entry in told:
        if entry.nature == Nature.PUBLIC:
            public[entry.wording].append(units.get(entry.key, ""))
    return {
        "public": tuple(public),
        "handed_to": tuple(in_a_row(dict.fromkeys(filter(None, named))) for named in public.values()),
        "praise": tuple(wordings[Nature.PRAISE]),
        "problems": tuple(dict.fromkeys(problems)),
        "general": tuple(wordings[Nature.OTHER]),
        "remarks": tuple(dict.fromkeys(remarks)),
    }


def _units(assessment: Assessment, entries: Sequence[Raised]) -> dict[str, str]:
    public = [raised for raised in entries if raised.is_public]
    sources = UNITS_IN_CHARGE.values() if public else ()
    return {key: unit for source in sources for key, unit in source(assessment, public).items()}


def _day_of(result: Result, sent: Letter, to_tell_on: date | None) -> date | None:
    """Return the day of its handing over, or the one that is planned. A first letter may go with the telling."""
    if sent.handover:
        return max(sent.handover.day, notified_on(result) or date.min)
    return to_tell_on if sent.number > 1 else fed_back_on(result, to_tell_on)


def _as_if_told(result: Result, day: date | None) -> Result:
    if day and result.notified_at is None:
        result = copy(result)
        result.notified_at = timezone.make_aware(datetime.combine(day, time(12)))
        result.notified_entered_at = timezone.now()
    return result


@once_per_page
def _shared_tally(number: int) -> RecordedTally:
    """Return the tally with its meeting and plan. All letters of that meeting name them."""
    return RecordedTally.objects.select_related("meeting__plan__congress").get(pk=number)


def feedback_letter(result: Result, *, to_tell_on: date | None = None, number: int = 1) -> FeedbackLetter:
    """反馈意见书: the result, and all that was passed on until it was handed over. A further letter gives the rest.

    `to_tell_on`: of a letter that has not gone out, the letter as it will read once that day is entered.
    """
    if result.tally_id:
        result.tally = _shared_tally(result.tally_id)
    result = _as_if_told(result, to_tell_on)
    assessment = result.assessment
    meeting, notified = meeting_of(assessment), notified_on(result)
    entries = as_told([assessment.pk])[assessment.pk]
    sent = letters_of(result, [raised for raised in entries if raised.is_passed_on])[number - 1]
    day = _day_of(result, sent, to_tell_on)
    owes_plan = asks_for_plan(result, sent, day)
    why_later = _why_later(result, meeting)
    known_since = notified if why_later == "entered" else time_to_object_from(result)
    objection_due = None if _objected_before(result, known_since) else last_day_to_object(result)
    shared, rules = round_of(assessment.plan, [assessment]), Rules.of(assessment.plan.parameters)
    counting = counting_of(by_phone=result.by_phone, by_paper=result.by_paper + paper_moved([result])[assessment.pk])
    own = BoxCount(result.issued, result.returned, result.valid, result.invalid, counting)
    corrections, is_poor = corrections_for(result), is_poor_result(result, rules)
    follows = consequences(shared, rules.after_poor, rules.second_report_months)
    votes = ((cell.grade, cell.count) for cell in result.grades.all())
    with in_chinese():
        missed = missed_pass_mark(result, rules)
    may_object = objection_due or (time_to_object_from(result) is None and rules.objections)
    if may_object and why_later != "corrected" and letter_follows(assessment.plan):
        why_later, objection_due = "letter", None  # the same words, whenever it is handed over
    stage_ends = rectification_ends(assessment, day or timezone.localdate())
    is_due_by_its_day = counts_from_letter(rules) or (number > 1 and bool(rules.measures_days))
    plan_due = measures_due(assessment.plan, time_to_plan_from(result, day or timezone.localdate(), number), stage_ends)
    letter = FeedbackLetter(
        round=at_meeting(shared, assessment.plan, meeting.title, meeting.group) if meeting else shared,
        made_on=day,
        number=number,
        by_office=not group_signs(assessment, shared.notified_by),
        written=assessment.delivery == Delivery.WRITTEN,
        silent=meeting is not None and assessment.subject.name in silent_at(meeting, only=assessment),
        way="" if result.tally_id else how_counted(shared.words, (meeting and joint_boxes(meeting)) or own),
        recorded=recorded_words(result.tally, corrections),
        announcement=announcement_words(result.tally, "您", [assessment.code]),
        correction=deputy_note(assessment),
        **about(assessment),
        met_on=timezone.localtime(meeting.starts_at).date() if meeting else None,
        counts=votes_in_words(result),
        votes=() if result.standing_json else (*votes, ("弃权", result.abstained), ("无效", result.invalid_rows)),
        corrections=correction_words(result.tally, corrections) if result.tally else "",
        grade=result.grade,
        warning=missed + result.warnings + (follows if is_poor else ""),
        is_poor=is_poor,
        comments=result.feedback_text,
        **_not_given(entries),
        **_said(sent.told, in_office_words(assessment), _units(assessment, entries)),
        as_handed_over=tuple(_said(sent.as_handed_over, str, {}).items()),
        measures_due=plan_due if owes_plan else None,
        is_due_by_its_day=is_due_by_its_day,
        plan_days=rules.measures_days if is_due_by_its_day and day is None and plan_due != stage_ends else 0,
        stage_ends=stage_ends if rules.stage_is_for_work else None,  # else measures suffice
        objection_due=objection_due,
        objection_until=objection_due,
        objection_days=rules.objection_days if may_object else 0,
        objection_from=time_to_object_from(result),
        objection_later=why_later,
    )
    letter = with_aftermath(letter, meeting, [assessment.code], named=corrections) if meeting else letter
    letter = replace(letter.without_result(), comments=sent.evaluation) if number > 1 else _with_limit(letter, rules)
    letter = with_kept_facts(letter, sent.handover.facts, len(corrections)) if sent.handover else letter
    return letter.as_signed_on(letter.made_on) if letter.made_on else replace(letter, **letter.deadlines_on(None))


def unrated_letter(assessment: Assessment, *, to_tell_on: date | None = None) -> FeedbackLetter:
    """反馈意见书 of a deputy who reported in writing and is not rated: all that was passed on.

    It has the day and the deadline of the others' letters: see `result_beside`.
    """
    plan, day, beside = assessment.plan, to_tell_on, result_beside(assessment)
    if beside:
        beside = _as_if_told(beside, to_tell_on)
        day = _day_of(beside, Letter(1, [], beside.handovers.first()), to_tell_on)
    rules, stage_ends = Rules.of(plan.parameters), rectification_ends(assessment, day or timezone.localdate())
    plan_due = measures_due(plan, unrated_time_to_plan_from(beside, day or timezone.localdate()), stage_ends)
    entries = passed_on([assessment.pk])[assessment.pk]
    told = [Told(raised.key, raised.source, raised.nature, raised.title, raised.wording) for raised in entries]
    said = _said(told, in_office_words(assessment), _units(assessment, entries))
    letter = FeedbackLetter(
        round=round_of(plan, [assessment]),
        made_on=day,
        met_on=None,
        counts="",
        grade="",
        comments="",
        written=True,
        unrated=True,
        by_office=True,
        measures_due=plan_due if said["problems"] else None,
        stage_ends=stage_ends if rules.stage_is_for_work else None,
        is_due_by_its_day=counts_from_letter(rules),
        plan_days=rules.measures_days if counts_from_letter(rules) and day is None and plan_due != stage_ends else 0,
        **about(assessment),
        **said,
    )
    letter = _with_limit(letter, rules)
    return replace(letter, **letter.deadlines_on(day))


def _with_limit(letter: FeedbackLetter, rules: Rules) -> FeedbackLetter:
    """Where the time for the work runs from a first letter, an undated one names the time and no day."""
    if not rules.rectify_within.startswith(FROM_FEEDBACK):
        return replace(letter, has_own_end=bool(rules.rectify_within))
    within = "" if letter.made_on else rules.rectify_within.removeprefix(FROM_FEEDBACK)
    return replace(letter, has_own_end=True, finish_within=within, is_due_by_its_day=True)


@FACTS_TO_KEEP.register
def _facts_to_keep(result: Result, number: int) -> dict[str, Any]:
    return facts_to_keep(feedback_letter(result, number=number), len(corrections_for(result)))


def _why_later(result: Result, meeting: Meeting | None) -> Literal["", "entered", "corrected", "letter"]:
    """Why the time to object does not run from the day on which the deputy was told."""
    since = time_to_object_from(result)
    if since == notified_on(result):
        return ""
    corrections = corrections_behind(meeting, [result.assessment.code]) if meeting else []
    return "corrected" if any(each.day == since for each in corrections) else "entered"


def _objected_before(result: Result, day: date | None) -> bool:
    """Whether the deputy had already objected to these figures on that day."""
    if day is None or result.state in {ResultState.ANNOUNCED, ResultState.FED_BACK}:
        return False
    last = result.objections.last()
    return last is not None and timezone.localdate(last.raised_at) < day
