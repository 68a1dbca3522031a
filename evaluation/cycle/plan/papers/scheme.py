"""A plan's own papers: the scheme (实施方案), the notices that issue and launch it, and a deferral."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Min, Q

from documents.facts import (
    Deferral,
    DeputyRow,
    ImplementationPlan,
    IssuingNotice,
    MobilisationNotice,
    OpenItem,
    Round,
    ScheduleRow,
)
from documents.facts.parties import Electorate, is_working_committee
from documents.facts.planning import OfPlan
from documents.facts.words import words_of
from documents.speaking import in_chinese, speaking_of
from documents.statements.count import day_words
from documents.statements.parts import short_body
from documents.statements.plan import concerned
from evaluation.base.roster.office import organiser_of, staff_office_of
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.cycle.plan import parties
from evaluation.cycle.plan.from_above import can_go_down, is_for_towns, is_left_to_towns
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan, SchemeText
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.own_steps.declaring import declared, order_of, own_steps_of
from evaluation.cycle.plan.papers import rule_sentences
from evaluation.cycle.plan.papers.days import day_of, span_words
from evaluation.cycle.plan.papers.facts import (
    about,
    deputy_row,
    level_word,
    period_words,
    post_words,
    round_of,
    vocabulary_of,
    who_collects,
)
from evaluation.cycle.plan.parameters import Rules, with_defaults
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import approval_of, due_on, list_fingerprint, rules_of, schedule_of
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.plan.schemes.rescheduling import Days
from evaluation.cycle.plan.schemes.shipped import preset_named
from evaluation.cycle.plan.stages import After, DefinedStage, Inclusion, inclusion_in, known_stages
from evaluation.cycle.plan.states import Delivery, Participation, PlanState, Source, Stage
from evaluation.cycle.plan.wording import default_title, how_decided, own_line_words, warnings_words

# the end of a term amends no plan
_AS_PLANNED = Q(participation=Participation.ACTIVE) | Q(
    participation=Participation.WITHDRAWN, participation_reason__in=TERM_ENDED
)


def _listed(plan: Plan) -> list[Assessment]:
    return list(plan.assessments.filter(_AS_PLANNED).select_related("mandate__deputy", "group"))


def _composition(rows: tuple[DeputyRow, ...]) -> str:
    counted = Counter(row.category for row in rows if row.category)
    return "、".join(f"{category}{count}人" for category, count in counted.items())


def implementation_plan(plan: Plan, open_items: tuple[OpenItem, ...] = ()) -> ImplementationPlan:
    """实施方案. `open_items` are what a later stage knows to be unsettled from the year before."""
    rules = rules_of(plan)
    listed = _listed(plan)
    reporting = tuple(replace(deputy_row(about), post=post_words(about)) for about in listed)
    of_plan = _of_plan(plan, rules, listed)
    dates = schedule_of(plan)
    with in_chinese(), speaking_of(vocabulary_of(plan)):
        rule = how_decided(rules) + warnings_words(rules.warnings)
        own_line = own_line_words(rules) if rules.own_line != "filled" else ""
    drafting = dates.get(Stage.DRAFTING)
    if plan.is_review:  # its opinions come before its reports
        dates = dict(sorted(dates.items(), key=lambda entry: entry[1][0]))
    shared = round_of(plan)
    switched_off = {stage for stage in dates if inclusion_in(plan, stage) == Inclusion.SWITCHED} - set(rules.stages)
    dates = {stage: days for stage, days in dates.items() if stage not in switched_off}  # its days outlast a stage
    if shared.decides and Stage.RECTIFICATION not in rules.stages:  # nothing is rated, so nothing is rated again
        dates = {stage: days for stage, days in dates.items() if stage not in {Stage.RECTIFICATION, Stage.RATING_AGAIN}}
    is_named = bool(rules.report_to_name) or plan.parameters["report_to"]["source"] != Source.DEFAULT
    reports_upward = is_named or (Stage.REPORTING in dates and _is_stated(plan, "report_to"))
    approval = approval_of(plan)
    return ImplementationPlan(
        round=shared,
        **of_plan,
        basis=rules.legal_basis,
        status=_status(plan),
        period=period_words(rules, plan.year, plan.subjects),
        items=tuple(plan.content_items.values_list("text", flat=True)),
        reporting=reporting,
        schedule=_schedule(plan, dates, shared),
        composition=_composition(reporting),
        selection=rule_sentences.selection(rules, has_groups=of_plan["by_groups"])
        + "述职按选区进行。" * rules.by_constituency,
        chosen_by="各乡镇（街道）" * (not listed and is_left_to_towns(plan)),
        voters_about=rules.voters_about if rules.voters_about > rules.voters_minimum else 0,
        invited=rules.invited,
        quorum=rule_sentences.attendance(rules, shared.words, with_quorum=_has_quorum(plan, rules)),
        rule=rule,
        own_line=own_line,
        use_of_result=rules.use_of_result,
        report_due=day_words(drafting[1]) if drafting else "",
        report_to=who_collects(plan),
        open_items=open_items,
        procedure=rule_sentences.procedure(rules, shared.words),
        own_constituency=rules.own_constituency_only,
        published_later=rules.published_later,
        after_poor="" if shared.decides else rule_sentences.after_poor(rules, shared.words),
        objection_days=rules.objection_days if rules.objections and _is_stated(plan, "objection_days") else 0,
        objections=rules.objections and with_defaults(plan.parameters)["objections"]["source"] != Source.DEFAULT,
        gives_feedback=Stage.FEEDBACK in rules.stages and Stage.FEEDBACK not in dates,
        measures_days=rules.measures_days if _is_stated(plan, "measures_days") else 0,
        measures_by=rules.measures_by,
        measures_from_meeting=rules.measures_from_meeting,
        measures_from_letter=plan.is_about_deputies and rules.letter_follows,
        says_what_is_void=_is_stated(plan, "blank_is") or _is_stated(plan, "void_scope"),
        reported_to=rule_sentences.reported_to(_addressee(plan), shared.words) * reports_upward
        + _for_towns(plan, rules),
        taking_effect=rule_sentences.taking_effect(rules, shared.organiser, approval.body if approval else "")
        * _is_stated(plan, "approved_by"),
    )


def _schedule(plan: Plan, dates: Mapping[str, Days], shared: Round) -> tuple[ScheduleRow, ...]:
    """Return a row for each stage that has dates, and then for each whose deadline counts from another stage."""
    rows = {stage: _dated_row(plan, stage, dates, shared) for stage in dates}
    rows |= {
        stage.key: schedule_row(stage, _counted_period(plan, stage.due, shared), shared)
        for stage in stages_under(rules_of(plan), plan.process)
        if stage.due and stage.key not in dates
    }
    return tuple(with_own_rows(plan, rows, shared).values())


def with_own_rows(plan: Plan, rows: Mapping[str, ScheduleRow], shared: Round) -> dict[str, ScheduleRow]:
    """Return the rows by stage, with one for each own step behind the nearest earlier stage that has a row."""
    steps = {step.key: step for step in own_steps_of(plan)}
    order, keys = order_of(plan, list(steps.values())), list(rows)
    for place, key in enumerate(order):
        if key in steps:
            earlier = [other for other in order[:place] if other in keys]
            keys.insert(keys.index(earlier[-1]) + 1 if earlier else 0, key)
    return {key: rows[key] if key in rows else _own_row(plan, steps[key], shared) for key in keys}


def _own_row(plan: Plan, step: OwnStep, shared: Round) -> ScheduleRow:
    stage = declared(step)
    dated = _period(stage.key, step.due_on, step.due_on, plan.year) if step.due_on else "适时"
    return schedule_row(stage, _counted_period(plan, stage.due, shared) if stage.due else dated, shared)


def _counted_period(plan: Plan, due: After, shared: Round) -> str:
    """Return a counted deadline in words, such as 述职评议后3个月内."""
    earlier = schedule_row(known_stages(plan.process)[due.stage], "", shared).stage
    months = f"{abs(due.months)}个月" if due.months else ""
    days = f"{abs(due.days)}日" if due.days else ""
    if due.is_before:
        return f"{earlier}{months}{days}前"
    return f"{earlier}后{months}{days}内" if months or days else f"{earlier}当日"


def _dated_row(plan: Plan, stage: str, dates: Mapping[str, Days], shared: Round) -> ScheduleRow:
    row = schedule_row(known_stages(plan.process)[stage], _period(stage, *dates[stage], year=plan.year), shared)
    within = rules_of(plan).rectify_within
    limit = f"{within}完成整改" if within and stage == Stage.RECTIFICATION else ""
    if stage == Stage.FEEDBACK and (days := rules_of(plan).feedback_days):
        limit = f"会后{days}日内反馈完毕"
    return replace(row, period=f"预计{row.period}", work=f"{row.work.removesuffix('。')}，{limit}。") if limit else row


def _read_from(plan: Plan) -> SchemeText | None:
    """Return the scheme that the plan or its model was read from."""
    if hasattr(plan, "scheme_text"):
        return plan.scheme_text
    return _read_from(plan.copied_from) if plan.copied_from else None


def _period(stage: str, first: date, last: date, year: int) -> str:
    """One day is a deadline, except for the meeting."""
    return span_words(first, last, year) + "前" * (first == last and stage != Stage.MEETING)


def _for_towns(plan: Plan, rules: Rules) -> str:
    """A retold scheme gets no sentence of ours."""
    if not (is_for_towns(plan) or is_left_to_towns(plan) or plan.state == PlanState.SENT_DOWN) or own_scheme(plan):
        return ""
    levels, due = [level_word(level, plan) for level in rules.reporting_level], due_on(plan, Stage.REPORTING)
    day = span_words(due, due, plan.year) if due else ""
    return rule_sentences.for_towns(levels, day, staff_office_of(plan.congress))


def _addressee(plan: Plan) -> str:
    """A county has no standing presidium: in a plan that its towns carry out, it is theirs."""
    rules = rules_of(plan)
    is_of_towns = rules.report_to == "presidium" and not rules.report_to_name and can_go_down(plan)
    return "乡镇人大主席团" if is_of_towns else parties.addressee_in_plan(plan)


def _has_quorum(plan: Plan, rules: Rules) -> bool:
    """Our default binds nobody, except where it is the law for a standing committee."""
    is_committee = parties.voters_of(plan.congress, rules).kind in {Electorate.COMMITTEE, Electorate.PRESIDIUM}
    return plan.parameters["quorum"]["source"] != Source.DEFAULT or (is_committee and _is_stated(plan, "quorum"))


def _is_stated(plan: Plan, rule: str) -> bool:
    """A plan that was drawn up here lays down all its rules. One that retells the office's scheme adds none of ours."""
    return own_scheme(plan) is None or with_defaults(plan.parameters)[rule]["source"] != Source.DEFAULT


def _of_plan(plan: Plan, rules: Rules, listed: list[Assessment]) -> dict[str, Any]:
    """The fields of `OfPlan`. A draft without deputies has groups if its congress has."""
    written = [about.subject.name for about in listed if about.delivery == Delivery.WRITTEN]
    return {
        "made_on": _launched_on(plan),
        "own_title": _own_title(plan),
        "by_groups": any(about.group_id for about in listed) if listed else plan.congress.groups.exists(),
        "meets_apart": _meets_apart(plan, rules),
        "word_minimum": rules.word_minimum,
        "delivery": rule_sentences.delivery(rules, written, words_of(vocabulary_of(plan))),
    }


def _meets_apart(plan: Plan, rules: Rules) -> bool:
    """Return whether a rule or the chosen preset has each group meet by itself, and no meeting was a joint one."""
    if not parties.groups_hold_meetings(plan, rules):
        return False
    preset = preset_named(plan.scheme)
    as_in_preset = preset is not None and preset.parameters["evaluators"] == plan.parameters["evaluators"]
    is_ruled = rules.held_by == "groups" or (as_in_preset and _read_from(plan) is None)
    joint = plan.meetings.filter(group=None, practice_of=None, adds_to=None).exclude(state="cancelled")
    return is_ruled and not joint.exists()


def _own_title(plan: Plan) -> str:
    return plan.title if plan.title != default_title(plan.year) or own_scheme(plan) else ""


def cited_title(plan: Plan, shared: Round) -> str:
    """As the plan itself is headed, in title marks."""
    return OfPlan(round=shared, made_on=None, own_title=_own_title(plan)).cited_title


def _launched_on(plan: Plan) -> date | None:
    """A plan that was entered after its meeting was not launched on the day of its entry."""
    if on_paper := stages_on_paper(plan).get(Stage.DEPLOYMENT):
        return on_paper
    published = day_of(plan.published_at)
    met = day_of(plan.meetings.exclude(state="cancelled").aggregate(first=Min("starts_at"))["first"])
    met = met or due_on(plan, Stage.MEETING)
    return None if published and met and met < published else published


def schedule_row(stage: DefinedStage, period: str, shared: Round) -> ScheduleRow:
    """What is done in a stage."""
    filled = {"w": shared.words, "meeting": shared.meeting_name, "channels": shared.channels}
    filled |= {"asked": "选区选民" if shared.about_deputies else "各方面", "concerned": concerned(shared)}
    filled |= {"debate": shared.words.debate, "measures": "措施，逐项整改销号" if shared.signs_off else "整改措施"}
    with in_chinese():
        if stage.wording is None:
            return ScheduleRow(stage=str(stage.title), period=period, work=f"开展{stage.title}。")
    return ScheduleRow(
        stage=stage.wording.name.format(**filled), period=period, work=stage.wording.work.format(**filled)
    )


def _status(plan: Plan) -> str:
    """The subtitle: the meeting that approved this text, or a draft label."""
    if own_scheme(plan):
        return "据原方案整理，以原方案为准"
    if approval := approval_of(plan):
        changed = (
            (plan.state != PlanState.SENT_DOWN and not approval.draft.endswith(list_fingerprint(plan)))
            or plan.amendments.exists()
            or plan.assessments.exclude(_AS_PLANNED).exists()
        )
        return f"{day_words(approval.decided_on)}{approval.meeting}通过{'，后经调整' if changed else ''}"
    return "送审稿" if plan.state == PlanState.DRAFT else ""


def issuing_notice(plan: Plan, open_items: tuple[OpenItem, ...] = ()) -> IssuingNotice:
    """印发通知, with the plan behind it, unless that is the office's own scheme."""
    attached = implementation_plan(plan, open_items)
    approval = approval_of(plan)
    shared = attached.round
    voters = (
        f"{short_body(shared.organiser)}各组成人员" if shared.voters_called == "组成人员" else shared.voters.addressed
    )
    addressee = f"{voters}，{_readers(attached)}" if shared.voters.hold_office else _readers(attached)
    return IssuingNotice(
        round=shared,
        made_on=attached.made_on,
        addressee="各乡镇人大、街道工委" if plan.state == PlanState.SENT_DOWN else addressee,
        approved=approval.meeting if approval else "",
        plan=attached,
        attached_apart=own_scheme(plan) is not None,
    )


def _readers(paper: OfPlan) -> str:
    """Who works by the plan."""
    by_groups = paper.by_groups and paper.round.by_voters and paper.round.about_deputies
    return f"{'各代表小组、' if by_groups else ''}各{paper.round.words.party}"


def approving_body(plan: Plan) -> str:
    """The meeting that approves the plan, as papers name it; whoever records the approval adds its number."""
    organiser = organiser_of(plan.congress)
    if is_working_committee(plan.congress.name):
        return f"{organiser}会议"
    if rules_of(plan).approved_by == "presidium":
        return organiser if organiser.endswith("主席团") else f"{plan.congress.name}主席团"
    return f"{organiser}主任会议" if rules_of(plan).approved_by == "chairs" else f"{organiser}会议"


def mobilisation_notice(plan: Plan) -> MobilisationNotice:
    """动员部署通知."""
    rules = rules_of(plan)
    dates = schedule_of(plan)
    collecting = dates.get(Stage.OPINIONS)
    meeting = dates.get(Stage.MEETING)
    listed = _listed(plan)
    of_plan = _of_plan(plan, rules, listed)
    shared = round_of(plan)
    return MobilisationNotice(
        round=shared,
        **of_plan,
        addressee=_readers(OfPlan(round=shared, **of_plan)),
        period=period_words(rules, plan.year, plan.subjects),
        items=tuple(plan.content_items.values_list("text", flat=True)),
        reporting=tuple(deputy_row(assessment) for assessment in listed),
        report_due=due_on(plan, Stage.DRAFTING),
        report_to=who_collects(plan),
        meeting_when=span_words(*meeting, year=plan.year) if meeting else "",
        collecting=_period(Stage.OPINIONS, *collecting, year=plan.year) if collecting else "",
    )


def deferral(assessment: Assessment) -> Deferral:
    """延期（缓述）审批表 of a deputy who reports in a later year. Year, decision and dates are left for the pen."""
    plan = assessment.plan
    return Deferral(
        round=round_of(plan),
        made_on=None,
        **about(assessment),
        postponed=True,
        original=f"{plan.year}年度",
        until="　　　　年度",
        reason=assessment.participation_reason,
        asked_on=None,
        decided_on=None,
    )
