"""What the papers of every stage take from a plan. Papers are always in Chinese, whatever the user's language.

`round_of(plan)` is what every paper of the year shares; later stages build their own papers on it.
"""

from collections.abc import Iterable
from dataclasses import asdict, replace
from functools import cache
from typing import Any

from django.db.models import Case, Q, QuerySet, Value, When

from documents.facts import (
    DeputyRow,
    Round,
)
from documents.facts.parties import Electorate
from documents.facts.words import words_of
from documents.speaking import in_chinese
from documents.statements.ballot import BallotForm
from documents.statements.decisions import projects_called
from documents.vocabulary import DECISION, DEPUTY, word_for
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Congress, DeputyGroup, Membership
from evaluation.base.roster.office import facts_of_office, presidium_of, staff_office_of
from evaluation.base.roster.office import level_word as word_of_level
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan import parties
from evaluation.cycle.plan.ballots.words import how_to_mark, is_decision
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import PARAMETERS, Rules, with_defaults
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, Source, Stage
from evaluation.cycle.plan.steps import listed_stages

CHANNEL_WORDS = {"visit": "走访", "forum": "座谈", "station": "联络站接待", "telephone": "电话", "web": "网上填写"}


def round_of(plan: Plan, about: Iterable[Assessment] | None = None, voter_group: str | None = None) -> Round:
    """What every paper of this plan has in common.

    `about`: the deputies of a paper that is not about all. `voter_group`: that of the meeting which it is about.
    """
    rules = rules_of(plan)
    listed = _listed(plan)
    reporting = {level for level, participation, _group in listed if participation == Participation.ACTIVE}
    is_known = bool(reporting) and reporting <= set(rules.reporting_level)
    levels = [level_word(level, plan) for level in rules.reporting_level if level in reporting or not is_known]
    congress, stages = plan.congress, listed_stages(plan)
    voters, everybody = parties.voters_of(congress, rules, voter_group), parties.voters_of(congress, rules)
    office = facts_of_office(congress, plan.year)
    return Round(
        **asdict(office),
        deputies=_subjects_word(plan, levels),
        subjects=plan.subjects,
        rates_again=plan.rates_again and not plan.is_second_report,
        decides=is_decision(plan.subjects, rules.ballot),
        own_name=rules.evaluation_name,
        projects=projects_called(
            plan.title, sources=[str(plan.parameters.get(key, {}).get("basis")) for key in ("ballot_kind", "seats")]
        ),
        has_plan=not plan.is_single_meeting,
        audience=voters.name,
        by_committee=voters.kind in {Electorate.COMMITTEE, Electorate.PRESIDIUM},
        named_voters=voters if voters.own_word or rules.evaluators not in {"committee", "voters"} else None,
        joint_voters=everybody if everybody != voters else None,
        in_groups=any(group for _level, _participation, group in listed),
        groups_meet=parties.groups_hold_meetings(plan, rules),
        announced=rules.announce == "on_the_spot",
        published_later=rules.published_later,
        notified_by=_reviewers_of_all(plan) if about is None else _stated_reviewers(plan, rules, about),
        office_takes_plans=rules.office_takes_plans,
        **ballot_facts(rules),
        word_limit=rules.word_limit,
        minutes=rules.minutes_limit,
        collects=Stage.OPINIONS in stages,
        rectifies=Stage.RECTIFICATION in stages,
        signs_off=rules.sign_off,
        leader_remarks=rules.leadership_remarks,
        blank_abstains=rules.blank_is == "abstain",
        void_ballot=rules.void_scope == "ballot",
        meeting_name=_meeting_name(plan, rules),
        channels="、".join(CHANNEL_WORDS[channel] for channel in rules.channels) or CHANNEL_WORDS["visit"],
    )


@once_per_page
def _listed(plan: Plan) -> set[tuple[str | None, str, int | None]]:
    """Return the levels, participations and groups that occur in the plan."""
    return set(plan.assessments.order_by().values_list("mandate__level", "participation", "group").distinct())


def at_meeting(shared: Round, plan: Plan, title: str, group: DeputyGroup | None = None) -> Round:
    """For a paper of this one meeting, or about it. What calls a session comes from the organiser, as before it."""
    shared = replace(shared, meeting_title=title, holding_group=parties.holding_group(plan, rules_of(plan), group))
    if presidium := parties.session_presidium(plan.congress, rules_of(plan), title):
        return replace(shared, at_session=True, organiser=presidium_of(plan.congress), issuer=presidium)
    return shared


def vocabulary_of(plan: Plan) -> str:
    """`Round.vocabulary`, without a query."""
    decides = not plan.is_about_deputies and is_decision(plan.subjects, rules_of(plan).ballot)
    return DECISION if decides else plan.subjects


def _meeting_name(plan: Plan, rules: Rules) -> str:
    """Its default is about deputies, and a preset's is about rating."""
    vocabulary, entry = vocabulary_of(plan), with_defaults(plan.parameters)["meeting_name"]
    is_ours = entry["source"] == Source.DEFAULT and vocabulary == DECISION
    is_usual = is_ours or rules.meeting_name == PARAMETERS["meeting_name"].default
    return f"{word_for('review', vocabulary)}会" if is_usual else rules.meeting_name


def _subjects_word(plan: Plan, levels: list[str]) -> str:
    if not plan.is_about_deputies:
        return word_for("subject", vocabulary_of(plan))
    return ("" if plan.is_single_meeting else "、".join(levels)) + "人大代表"  # nobody has said of which level


def ballot_facts(rules: Rules) -> dict[str, Any]:
    """The fields of a `Round` that describe the ballot."""
    with in_chinese():
        marking = "" if rules.is_plain_vote else how_to_mark(rules)
    spec = rules.ballot
    form = BallotForm(
        spec.kind,
        tuple((each.name, each.maximum) for each in spec.criteria),
        spec.seats,
        scored=spec.has_score,
        ranked=spec.has_ranks,
        decided=bool(rules.grading or spec.bands or spec.seats or spec.last or spec.majority),
        weighted=any(group.weight for group in rules.voter_groups),
    )
    return {"grades": rules.scale, "other_ballot": not rules.is_plain_vote, "marking": marking, "ballot_form": form}


def level_word(level: str, plan: Plan) -> str:
    return level_word_at(level, plan.congress)


def level_word_at(level: str, congress: Congress) -> str:
    """Above the towns, their deputies are those of 乡 and 镇 alike."""
    return "乡镇" if level == Level.TOWN != congress.level else word_of_level(level, congress)


def period_words(rules: Rules, year: int, subjects: str = DEPUTY) -> str:
    """The period reported on; empty if none is set."""
    term = "当选代表以来" if subjects == DEPUTY else "本届以来"
    return {"since_elected": term, "year": f"{year}年度", "since_last_year": f"{year - 1}年以来", "none": ""}[
        rules.period
    ]


def deputy_row(assessment: Assessment) -> DeputyRow:
    subject = assessment.subject
    return DeputyRow(
        name=subject.name,
        post=subject.post,
        group=assessment.group.name if assessment.group else "",
        category=subject.category,
    )


def mandate_words(assessment: Assessment) -> str:
    """What the deputy was elected to: 市人大代表, or 人大代表 where no roster says so."""
    if not assessment.plan.is_about_deputies:
        return words_of(vocabulary_of(assessment.plan), rules_of(assessment.plan).evaluation_name).scope
    level = assessment.subject.level
    return f"{level_word(level, assessment.plan) if level else ''}人大代表"


def post_words(assessment: Assessment) -> str:
    """Work unit and post for a table. Falls back to the mandate if the roster has neither, as in towns."""
    return assessment.subject.post or (mandate_words(assessment) if assessment.plan.is_about_deputies else "")


def name_in_papers(assessment: Assessment) -> str:
    """A namesake's mark is left out unless the other one is in the plan too."""
    subject = assessment.subject
    if subject.roster_entry is None or subject.name == subject.plain_name:
        return subject.name
    others = assessment.plan.assessments.exclude(pk=assessment.pk).select_related("mandate__deputy")
    return subject.name if any(row.subject.plain_name == subject.plain_name for row in others) else subject.plain_name


def about(assessment: Assessment) -> dict[str, Any]:
    """The fields that every paper about one deputy begins with."""
    subject = assessment.subject
    return {
        "deputy": name_in_papers(assessment),
        "post": subject.post,
        "mandate": mandate_words(assessment),
        "group": assessment.group.name if assessment.group else "",
    }


def reviewer_words(plan: Plan, rules: Rules, about: Iterable[Assessment] | None = None) -> str:
    """To whom drafts and forms go. The office takes in what is for nobody else."""
    return _stated_reviewers(plan, rules, about) or staff_office_of(plan.congress)


def who_receives_plans(plan: Plan) -> str:
    """`Round.received_by`, without reading the rest of the round."""
    rules, office = rules_of(plan), staff_office_of(plan.congress)
    voters = parties.voters_of(plan.congress, rules)
    return voters.receiver_of_plans(_reviewers_of_all(plan), office, is_office=rules.office_takes_plans)


def who_collects(plan: Plan) -> str:
    if rules_of(plan).leader_collects:
        return parties.GROUP_LEADER
    return _reviewers_of_all(plan) or staff_office_of(plan.congress)


@once_per_page
def _reviewers_of_all(plan: Plan) -> str:
    return _stated_reviewers(plan, rules_of(plan), None)


def _stated_reviewers(plan: Plan, rules: Rules, about: Iterable[Assessment] | None) -> str:
    """Who reviews and tells a result in private: as named, else by the plan's rule, with or without an account.

    The rule does not say who does so for a leader. Where all are such, this is empty.
    """
    office = staff_office_of(plan.congress)
    if rules.reviewed_by != "group_leader":
        return "指定的审阅人员" if rules.reviewed_by == "person" else office
    of_all = Q(plan=plan, participation=Participation.ACTIVE)
    chosen = of_all if about is None else Q(pk__in=[deputy.pk for deputy in about])
    is_default = with_defaults(plan.parameters)["reviewed_by"]["source"] == Source.DEFAULT
    roles = _reviewing_roles(parties.conflict_reach(rules), needs_account=is_default)
    stated = set(roles.filter(chosen)) or {Role.GROUP_LEADER}
    names = {Role.GROUP_LEADER: parties.GROUP_LEADER, Role.ORGANISER: office}
    return "、".join(name for role, name in names.items() if role in stated)


@cache  # caches the queryset, which is slow to build, and never its results
def _reviewing_roles(reach: parties.ConflictReach, *, needs_account: bool) -> QuerySet[Assessment, str]:
    """Return the role that reviews each assessment where the rule names group leaders; "" for a group's only leader.

    `needs_account`: the rule is only our default, so it holds only where a leader has an account.
    """
    by_rule = Q(reviewer=None, group__isnull=False)
    if needs_account:
        by_rule &= Q(group__in=Membership.objects.filter(role=Role.GROUP_LEADER, ended_at=None).values("group"))
    role = Case(
        When(by_rule & parties.leader_stands_aside("own"), then=Value("")),
        When(by_rule & parties.leader_is_barred(reach), then=Value(Role.ORGANISER.value)),
        When(by_rule | Q(reviewer__role=Role.GROUP_LEADER), then=Value(Role.GROUP_LEADER.value)),
        default=Value(Role.ORGANISER.value),
    )
    return Assessment.objects.order_by().values_list(role, flat=True)
