"""What is wrong with a plan's parameters, content items and schedule: everything at once, in sentences."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _

from evaluation.cycle.plan.ballots.contradictions import contradiction
from evaluation.cycle.plan.kinds import PassMark, ResultWarning, VoterGroup
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.processes import defined_steps, stages_under
from evaluation.cycle.plan.stages import SWITCHED_STAGES, known_stages, stage_title, stages_before
from evaluation.cycle.plan.states import Process, Stage
from evaluation.cycle.plan.wording import contradiction_words
from voting.count.kinds import BallotSpec
from voting.count.rules import GradingRule, Threshold
from voting.count.scoring import BallotRuleError
from voting.spec_errors import in_words

Schedule = Mapping[str, tuple[date, date]]

# characters; what the columns of results and of content items hold
LONGEST_GRADE = 20
LONGEST_ITEM = 200
MOST_GROUPS, LONGEST_GROUP = 20, 20
MOST_MONTHS = 12  # until a second report


def possible_stages(rules: Rules, process: str = Process.CYCLE) -> set[str]:
    """Return the stages that a plan could have once its rules are amended."""
    return {step.stage for step in defined_steps(process, replace(rules, stages=tuple(SWITCHED_STAGES)))}


def undated(rules: Rules, schedule: Schedule, process: str = Process.CYCLE) -> list[str]:
    """The stages that still lack the dates that they need."""
    return [stage.key for stage in stages_under(rules, process) if stage.needs_dates and stage.key not in schedule]


def find_errors(
    parameters: Mapping[str, Mapping[str, Any]],
    items: Sequence[str],
    schedule: Schedule,
    *,
    dated: bool = True,
    process: str = Process.CYCLE,
) -> list[str]:
    """All errors in the parameters, content items and schedule; empty if the plan is valid.

    Without `dated` a stage may still lack its dates: in a draft the rules come first and the schedule after them.
    """
    try:
        rules = Rules.of(parameters)
    except (KeyError, TypeError, ValueError, ZeroDivisionError) as error:
        return [_("A rule is missing or not recognised: %(error)s.") % {"error": error}]
    stages = [stage.key for stage in stages_under(rules, process)]
    missing = undated(rules, schedule, process) if dated else []
    of_reports = _items(items) if Stage.DRAFTING in stages else []
    errors = [*rule_errors(rules), *_other_errors(rules), *of_reports, *_undated(missing)]
    return [*errors, *_feedback_errors(rules, process), *_order(schedule, process)]


def rule_errors(rules: Rules) -> list[str]:
    """What the rules of the vote contradict, with an example where one helps."""
    errors = []
    if len(rules.scale) < 2 or len(set(rules.scale)) != len(rules.scale):  # noqa: PLR2004 - a scale of one grade asks nothing
        errors.append(_("The scale needs at least two grades, with no duplicates."))
    if long := [grade for grade in rules.scale if len(grade) > LONGEST_GRADE]:
        facts = {"grade": long[0][:LONGEST_GRADE], "most": LONGEST_GRADE}
        errors.append(_("The grade “%(grade)s…” must be %(most)s characters or fewer.") % facts)
    if rules.word_limit < 0 or rules.minutes_limit < 0:
        errors.append(_("A limit cannot be negative. 0 means no limit."))
    if not rules.reporting_level:
        errors.append(_("The plan must state the level of the reporting deputies."))
    if rules.own_line != "filled" and (rules.blank_is, rules.void_scope) == ("invalid", "ballot"):
        errors.append(
            _(
                "Blank rows are invalid under this plan, so anyone leaving their own row blank would spoil their "
                "whole ballot."
            )
        )
    errors += [*_ballot_errors(rules), *_threshold(_("Meeting quorum"), rules.quorum)]
    if rules.grading:
        errors += _grading(rules.grading, rules.scale)
    for warning in rules.warnings:
        errors += _warning(warning, rules.scale)
    return errors


def _ballot_errors(rules: Rules) -> list[str]:
    spec, errors = rules.ballot, group_errors(rules.ballot, rules.voter_groups)
    try:
        spec.check(len(rules.marks))
        spec.check_grading(has_rule=rules.grading is not None)
    except BallotRuleError as error:
        errors.append(in_words(error))
    if not rules.has_grades and (rules.grading or rules.warnings):
        errors.append(_("This kind of ballot has no grading rule or warnings. Remove them, or choose another ballot."))
    if rules.grading and rules.grading.by_most_votes and not rules.is_plain_vote:
        errors.append(_("The grade with most votes needs a plain ballot in one hall. Choose another rule or ballot."))
    if rules.grading and (spec.bands or any(group.weight for group in rules.voter_groups)):
        errors.append(_("With weights or grades by score, a grading rule does not apply. Choose to have none."))
    if long := [band.grade for band in spec.bands if len(band.grade) > LONGEST_GRADE]:
        facts = {"grade": long[0][:LONGEST_GRADE], "most": LONGEST_GRADE}
        errors.append(_("The grade “%(grade)s…” must be %(most)s characters or fewer.") % facts)
    return errors


def group_errors(spec: BallotSpec, groups: Sequence[VoterGroup]) -> list[str]:
    names, weights = {group.name for group in groups}, [group.weight for group in groups]
    if groups and not (1 < len(names) == len(groups) <= MOST_GROUPS and max(map(len, names)) <= LONGEST_GROUP):
        words = _("Name 2 to %(most)s halls or groups, all different and each of at most %(length)s characters.")
        return [words % {"most": MOST_GROUPS, "length": LONGEST_GROUP}]
    if any(weights) and min(weights) <= 0:
        return [in_words(BallotRuleError("weight"))]
    return [in_words(BallotRuleError("no_score"))] if any(weights) and not spec.has_score else []


def _other_errors(rules: Rules) -> list[str]:
    errors = []
    if 0 < rules.word_limit < rules.word_minimum:
        errors.append(_("The minimum length of a report is above its word limit."))
    if len(rules.voters_name) > LONGEST_GROUP:
        errors.append(_("Shorten what those who vote are called to %(most)s characters.") % {"most": LONGEST_GROUP})
    if rules.report_to == "named" and not rules.report_to_name:
        errors.append(_("Enter the name of the body to report to."))
    if "second_report" in rules.after_poor and not 1 <= rules.second_report_months <= MOST_MONTHS:
        errors.append(_("Allow 1 to %(most)s months for a second report.") % {"most": MOST_MONTHS})
    errors += _threshold(_("Votes that make a result poor"), rules.poor_votes)
    if isinstance(rules.poor_votes, PassMark):
        if not rules.poor_votes.met(1, 1):
            errors.append(_("Every result would count as poor. Lower the share."))
    elif rules.poor_votes.fewest(1) == 0:
        errors.append(_("Every result would count as poor. Increase the share."))
    return errors


def _threshold(name: str, threshold: Threshold) -> list[str]:
    if not Fraction(0) <= threshold.share <= Fraction(1):
        return [_("The threshold for “%(name)s” must be between 0 and 1.") % {"name": name}]
    if threshold.fewest(1) > 1:
        return [_("“%(name)s” can never be reached because it needs more than the total.") % {"name": name}]
    return []


def _grading(rule: GradingRule, scale: Sequence[str]) -> list[str]:
    if rule.by_most_votes:
        return []
    named = [*(step.grade for step in rule.steps), *(name for step in rule.steps for name in step.counts)]
    errors = _unknown([*named, rule.otherwise], scale)
    for step in rule.steps:
        errors += _threshold(step.grade, step.threshold)
    if errors:
        return errors
    wrong = contradiction(rule, list(dict.fromkeys(scale)))
    return [contradiction_words(wrong)] if wrong else []


def _warning(warning: ResultWarning, scale: Sequence[str]) -> list[str]:
    errors = [*_unknown(warning.counts, scale), *_threshold(warning.words, warning.threshold)]
    if not warning.words.strip() or not warning.counts:
        errors.append(_("A warning needs wording and the votes that trigger it."))
    if warning.threshold.fewest(1) == 0:
        errors.append(_("“%(name)s” would appear next to every result. Increase the share.") % {"name": warning.words})
    return errors


def _unknown(names: Sequence[str], scale: Sequence[str]) -> list[str]:
    return [
        _("The rules use the grade “%(grade)s”, which is not on the scale.") % {"grade": name}
        for name in dict.fromkeys(names)
        if name not in scale
    ]


def _items(items: Sequence[str]) -> list[str]:
    if not items or not all(item.strip() for item in items):
        return [_("A plan needs at least one content item, and none may be empty.")]
    return [
        _("Content item %(number)s must be %(most)s characters or fewer.") % {"number": n, "most": LONGEST_ITEM}
        for n, item in enumerate(items, 1)
        if len(item.strip()) > LONGEST_ITEM
    ]


def _undated(stages: Sequence[str]) -> list[str]:
    return [_("The “%(stage)s” stage has no dates.") % {"stage": stage_title(stage)} for stage in stages]


def _feedback_errors(rules: Rules, process: str) -> list[str]:
    steps = defined_steps(process, rules)
    if rules.announce != "private" or any(step.stage == Stage.FEEDBACK and step.is_listed for step in steps):
        return []
    return [
        _("If results are not announced, the “%(stage)s” stage is required.") % {"stage": stage_title(Stage.FEEDBACK)}
    ]


def _order(schedule: Schedule, process: str) -> list[str]:
    errors = [
        _("“%(stage)s” ends before it starts.") % {"stage": stage_title(stage)}
        for stage, (first, last) in schedule.items()
        if last < first
    ]
    # Reports open at the launch and are heard at the meeting. Every later stage needs the meeting's result.
    later_stages = [stage for stage in known_stages(process) if Stage.MEETING in stages_before(stage, process)]
    pairs: list[tuple[str, str]] = [(Stage.DEPLOYMENT, Stage.DRAFTING), (Stage.DRAFTING, Stage.MEETING)]
    pairs += [(Stage.MEETING, later) for later in later_stages]
    return errors + [
        _("“%(later)s” is due before “%(earlier)s” starts.")
        % {"later": stage_title(later), "earlier": stage_title(earlier)}
        for earlier, later in pairs
        if earlier in schedule and later in schedule and schedule[later][1] < schedule[earlier][0]
        if earlier in stages_before(later, process)
    ]
