"""The plan's rules, each declared once. No database, no clock.

In a plan each is {"value": …, "source": "scheme" | "default" | "local", "basis": where it stands}.
"""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from fractions import Fraction
from math import ceil
from typing import Any, Literal

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.roster.states import Level
from evaluation.cycle.plan.kinds import (
    RETENTION_YEARS,
    Coverage,
    Parameter,
    ParameterKind,
    ResultWarning,
    Section,
    VoterGroup,
    rule,
)
from evaluation.cycle.plan.stages import STAGES_ON_OFFER, SWITCHED_STAGES
from evaluation.cycle.plan.states import Source, Stage
from voting.count.kinds import BallotSpec
from voting.count.rules import GradingRule, Threshold


@dataclass(frozen=True, slots=True)
class Rules:
    """All plan rules, typed. The only place that declares each rule's name, default and page section."""

    evaluators: Literal["committee", "voters", "deputies", "colleagues", "public", "others"] = rule(
        ParameterKind.ONE_OF,
        Section.MEETING,
        _("Who evaluates"),
        choices={
            "committee": _("Standing committee members (in a town, the presidium)"),
            "voters": _("Constituency voter representatives"),
            "deputies": _("The congress's deputies"),
            "colleagues": _("Colleagues"),
            "public": _("Members of the public"),
            "others": _("Other or mixed people, named below"),
        },
        frozen=True,
    )
    voters_name: str = rule(
        ParameterKind.TEXT,
        Section.MEETING,
        _("What those who vote are called"),
        _("Printed as entered, for example “服务对象代表”. Leave blank for the usual name."),
        default="",
        optional=True,
    )
    held_by: str = rule(
        ParameterKind.ONE_OF,
        Section.MEETING,
        _("Who holds the meeting"),
        _("Where voters evaluate, each group usually holds its own. At a session, its presidium signs."),
        choices={
            "usual": _("As is usual"),
            "session": _("A session of the congress"),
            "organiser": _("The standing committee (in a town, the presidium)"),
            "groups": _("Each deputy group"),
        },
        default="usual",
        optional=True,
    )
    evaluation_name: str = rule(
        ParameterKind.TEXT,
        Section.WHO,
        _("What the evaluation is called"),
        _("For titles, for example “民生实事项目满意度测评”. Leave blank for the usual name."),
        default="",
        optional=True,
    )
    reporting_level: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.WHO,
        _("Level of reporting deputies"),
        choices=dict(zip(Level.values, Level.labels, strict=True)),
        frozen=True,
    )
    legal_basis: str = rule(
        ParameterKind.TEXT,
        Section.WHO,
        _("Basis for the plan"),
        _("This follows “根据” in the plan document. List the laws and local rules with their reference numbers."),
        default=(
            "《中华人民共和国全国人民代表大会和地方各级人民代表大会代表法》第五十八条"
            "和上级人大关于代表述职的规定，按照年度工作安排"
        ),
    )
    approved_by: Literal["chairs", "committee", "presidium", "nobody"] = rule(
        ParameterKind.ONE_OF,
        Section.WHO,
        _("Who approves the plan before it is published"),
        choices={
            "chairs": _("The chairpersons' meeting"),
            "committee": _("The standing committee (in a street, its working committee)"),
            "presidium": _("The presidium"),
            "nobody": _("No approval needed"),
        },
        default="nobody",
        frozen=True,
    )
    coverage: Coverage = rule(
        ParameterKind.COVERAGE,
        Section.WHO,
        _("How often each deputy reports"),
        default={"every_years": 0, "once_a_term": False, "share_a_year": ""},
    )
    period: Literal["since_elected", "year", "since_last_year", "none"] = rule(
        ParameterKind.ONE_OF,
        Section.REPORT,
        _("Reporting period"),
        choices={
            "since_elected": _("The term so far"),
            "year": _("The year"),
            "since_last_year": _("Since the start of last year"),
            "none": _("No set period"),
        },
        frozen=True,
    )
    word_limit: int = rule(
        ParameterKind.NUMBER,
        Section.REPORT,
        _("Report word limit"),
        _("0 means no limit. Counted as in Word."),
        default=0,
        nothing=_("no limit"),
    )
    word_minimum: int = rule(
        ParameterKind.NUMBER,
        Section.REPORT,
        _("Minimum report length (words)"),
        _("0 means no minimum. Counted as in Word."),
        default=0,
    )
    oral_share: Fraction | None = rule(
        ParameterKind.SHARE,
        Section.REPORT,
        _("Share of reporting deputies who speak"),
        _("For example 1/3 or 25 per cent. The others report in writing. Leave blank if no share is set."),
        default="",
    )
    written_on_ballot: bool = rule(
        ParameterKind.SWITCH,
        Section.MEETING,
        _("Deputies who report in writing are on the ballot"),
        default=True,
        frozen=True,
    )
    minutes_limit: int = rule(
        ParameterKind.NUMBER,
        Section.REPORT,
        _("Report time limit (minutes)"),
        _("0 means no limit."),
        default=0,
        nothing=_("no limit"),
    )
    meeting_name: str = rule(
        ParameterKind.TEXT,
        Section.MEETING,
        _("What the meeting is called"),
        _("Used in meeting titles and documents."),
        default="述职评议会",
    )
    sequence: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.MEETING,
        _("Meeting procedure"),
        choices={
            "investigation": _("Investigation report"),
            "report": _("Reports"),
            "questions": _("Comments or questions"),
            "vote": _("Secret vote"),
            "pledge": _("Response of those evaluated"),
            "leadership": _("Leaders' remarks"),
        },
        edited=False,
    )
    invited: str = rule(
        ParameterKind.TEXT,
        Section.MEETING,
        _("Non-voting invitees"),
        _("This appears in the plan document."),
        default="",
    )
    voters_about: int = rule(
        ParameterKind.NUMBER, Section.MEETING, _("Approximate number of voters"), _("0 means not stated."), default=0
    )
    voters_minimum: int = rule(
        ParameterKind.NUMBER,
        Section.MEETING,
        _("Minimum number of voters present"),
        _("0 means not stated."),
        default=0,
    )
    voters_share: Fraction | None = rule(
        ParameterKind.SHARE,
        Section.MEETING,
        _("Minimum share of the constituency's voters present"),
        _("Of all registered voters of the constituency. Leave blank if no share is set."),
        default="",
    )
    by_constituency: bool = rule(
        ParameterKind.SWITCH,
        Section.MEETING,
        _("Each constituency has its own meeting"),
        _("The deputies are proposed by constituency, and each meeting bears its name."),
        default=False,
        optional=True,
    )
    own_constituency_only: bool = rule(
        ParameterKind.SWITCH,
        Section.MEETING,
        _("Voters rate only the deputies of their own constituency"),
        default=False,
        frozen=True,
    )
    leadership_remarks: bool = rule(ParameterKind.SWITCH, Section.MEETING, _("Leaders' remarks"), default=False)
    ballot: BallotSpec = rule(
        ParameterKind.BALLOT, Section.GRADES, _("Kind of ballot"), default={}, frozen=True, edited=False
    )
    voter_groups: tuple[VoterGroup, ...] = rule(
        ParameterKind.VOTER_GROUPS,
        Section.GRADES,
        _("Several halls, or weighted groups of voters"),
        _("One a line, the main meeting first. For groups add the weight, such as “人大代表 70”."),
        default=[],
        frozen=True,
        edited=False,
    )
    scale: tuple[str, ...] = rule(
        ParameterKind.GRADES, Section.GRADES, _("Grades, best first"), _("One grade per line."), frozen=True
    )
    grading: GradingRule | None = rule(
        ParameterKind.GRADING,
        Section.GRADES,
        _("Grading rule"),
        _("The first condition met decides. Leave the share blank for the grade that the rest get."),
        default={},
        frozen=True,
    )
    warnings: tuple[ResultWarning, ...] = rule(
        ParameterKind.WARNINGS,
        Section.GRADES,
        _("Warnings shown with results"),
        _("For information only. Nothing happens automatically."),
        default=[],
        frozen=True,
    )
    blank_is: Literal["abstain", "invalid"] = rule(
        ParameterKind.ONE_OF,
        Section.GRADES,
        _("An unmarked row counts as"),
        choices={"abstain": _("an abstention"), "invalid": _("an invalid row")},
        default="abstain",
        frozen=True,
    )
    void_scope: Literal["row", "ballot"] = rule(
        ParameterKind.ONE_OF,
        Section.GRADES,
        _("An invalid mark spoils"),
        choices={"row": _("that row only"), "ballot": _("the whole ballot")},
        default="row",
        frozen=True,
    )
    quorum: Threshold = rule(
        ParameterKind.THRESHOLD,
        Section.GRADES,
        _("Meeting quorum"),
        default={"op": ">", "share": "1/2", "base": "due"},
        frozen=True,
    )
    own_line: Literal["filled", "blank", "recused"] = rule(  # `recused`: in no base of that line
        ParameterKind.ONE_OF,
        Section.MEETING,
        _("A reporting deputy who also votes"),
        _(
            "This is read out and printed, but not enforced. A paper ballot with one blank row could identify the "
            "voter."
        ),
        choices={
            "filled": _("fills in every row"),
            "blank": _("leaves their own row blank but still counts in its totals"),
            "recused": _("leaves their own row blank and does not count in its totals"),
        },
        default="filled",
        frozen=True,
    )
    ballot_remarks: bool = rule(
        ParameterKind.SWITCH, Section.MEETING, _("Voters can add a short comment"), default=True, frozen=True
    )
    receipts: bool = rule(
        ParameterKind.SWITCH, Section.MEETING, _("Voters can keep a receipt"), default=True, frozen=True
    )
    key_cards: bool = rule(
        ParameterKind.SWITCH,
        Section.MEETING,
        _("Two key cards are needed to open the ballot box"),
        default=False,
        frozen=True,
    )
    smallest_group: int = rule(
        ParameterKind.NUMBER,
        Section.MEETING,
        _("Minimum group size in figures"),
        _("Smaller groups are never shown separately."),
        default=5,
        frozen=True,
    )
    announce: Literal["on_the_spot", "private"] = rule(
        ParameterKind.ONE_OF,
        Section.AFTER,
        _("How results are shared"),
        choices={"on_the_spot": _("Announced at the meeting"), "private": _("Shared privately after the meeting")},
        frozen=True,
    )
    published_later: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("Results are published after the meeting"),
        _("For example on a notice board, in addition to how they are first made known."),
        default=False,
    )
    poor_grades: Literal["lowest", "two_lowest"] = rule(
        ParameterKind.ONE_OF,
        Section.AFTER,
        _("Grades that count as a poor result"),
        _("If a rate of satisfaction includes the second lowest grade, choose the lowest only."),
        choices={"lowest": _("The lowest grade"), "two_lowest": _("The two lowest grades")},
        default="lowest",
        frozen=True,
    )
    poor_votes: Threshold = rule(
        ParameterKind.POOR_VOTES,
        Section.AFTER,
        _("Votes that make a result poor"),
        _("Applies only if the plan has no grading rule."),
        default={"op": ">", "share": "1/2", "base": "returned"},
        frozen=True,
    )
    after_poor: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.AFTER,
        _("What follows a poor result"),
        choices={
            "talk": _("A talk with the deputy"),
            "second_report": _("A second report within some months"),
            "report_again": _("A new report next year"),
        },
        default=[],
    )
    second_report_months: int = rule(
        ParameterKind.NUMBER,
        Section.AFTER,
        _("Months allowed for a second report"),
        _("Counted from the meeting. Applies only if a second report follows a poor result."),
        default=6,
        optional=True,
    )
    reviewed_by: Literal["office", "group_leader", "person"] = rule(
        ParameterKind.ONE_OF,
        Section.REPORT,
        _("Who handles each deputy's report and what follows"),
        _("The same person does so in every stage. No one handles their own."),
        choices={
            "office": _("The congress office"),
            "group_leader": _("The deputy's group leader"),
            "person": _("People appointed before publishing"),
        },
        frozen=True,
    )
    peers_review: bool = rule(
        ParameterKind.SWITCH,
        Section.REPORT,
        _("People evaluated at the same meeting may handle each other's reports"),
        _("If this is off, the office or a substitute does it. Before publishing, you see who next to each deputy."),
        default=False,
        frozen=True,
    )
    reviewer_reads: bool = rule(
        ParameterKind.SWITCH,
        Section.REPORT,
        _("A named reviewer who is not being evaluated also reads voters' own words"),
        _("Otherwise only the office reads them. Use it where the office's own clerk is evaluated."),
        default=False,
        optional=True,
    )
    leader_collects: bool = rule(
        ParameterKind.SWITCH,
        Section.REPORT,
        _("Group leaders collect the reports"),
        _("The plan and the notice then say so, even if others handle the reports."),
        default=False,
        optional=True,
    )
    office_takes_plans: bool = rule(
        ParameterKind.SWITCH,
        Section.REPORT,
        _("Rectification plans go to the office"),
        _("The letters then say so, even if others tell the results."),
        default=False,
        optional=True,
        stage=Stage.RECTIFICATION,
    )
    stages: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.AFTER,
        _("Additional stages"),
        _("Unused stages create no to-dos or documents."),
        choices=SWITCHED_STAGES,
        default=[],
    )
    demanded: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.AFTER,
        _("Stages that must be done"),
        _("The others stay on offer, and nobody is asked for them. Without a review, a report counts once it is in."),
        choices=STAGES_ON_OFFER,
        default=["review", "archive", "reporting"],  # what every plan demanded before this rule existed
        optional=True,
    )
    channels: tuple[str, ...] = rule(
        ParameterKind.SOME_OF,
        Section.REPORT,
        _("Opinion channels"),
        _("With the anonymous web form you get a poster that voters scan."),
        choices={
            "visit": pgettext_lazy("a channel", "Visits"),
            "forum": pgettext_lazy("a channel", "Forums"),
            "station": pgettext_lazy("a channel", "Liaison station"),
            "telephone": pgettext_lazy("a channel", "Phone"),
            "web": pgettext_lazy("a channel", "Anonymous web form"),
        },
        default=["visit", "forum", "station", "telephone"],
        stage=Stage.OPINIONS,
    )
    use_of_result: str = rule(ParameterKind.TEXT, Section.AFTER, _("How results are used"), default="")
    commends: bool = rule(ParameterKind.SWITCH, Section.AFTER, _("Outstanding deputies are chosen"), default=False)
    report_to: Literal["committee", "presidium", "higher", "own_congress", "named"] = rule(
        ParameterKind.ONE_OF,
        Section.AFTER,
        _("Higher body to report to"),
        choices={
            "committee": _("The standing committee"),
            "presidium": _("The presidium"),
            "higher": _("The standing committee of the next level up"),
            "own_congress": _("The higher congress to which the deputies belong"),
            "named": _("Another body, named below"),
        },
        default="committee",
    )
    report_to_name: str = rule(
        ParameterKind.TEXT,
        Section.AFTER,
        _("Name of the body to report to"),
        _("Printed as entered at the top of the report. Leave blank to use the name from the settings."),
        default="",
    )
    report_from_name: str = rule(
        ParameterKind.TEXT,
        Section.AFTER,
        _("Who signs the report to that body"),
        _("Printed as entered above the date. Leave blank to use the name from the settings."),
        default="",
        optional=True,
    )
    offers_letters: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("Feedback letters are on offer even without a feedback stage"),
        default=True,
        off_at_first=True,
        optional=True,
        stage=Stage.FEEDBACK,
    )
    hands_over_letters: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("After an announcement, feedback is complete once the letters are handed over"),
        _("Applies only if the plan has a feedback stage."),
        default=False,
        on_at_first=True,
        optional=True,
        stage=Stage.FEEDBACK,
    )
    objections: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("Deputies acknowledge their result or object to it"),
        _("Otherwise a result is final once it is told."),
        default=True,
        off_at_first=True,
        optional=True,
        stage=Stage.FEEDBACK,
    )
    objection_days: int = rule(
        ParameterKind.NUMBER,
        Section.AFTER,
        _("Days allowed to object to a result"),
        _("Counted from when the deputy is notified. No response counts as acknowledgement. 0 means no deadline."),
        default=5,
        stage=Stage.FEEDBACK,
    )
    feedback_days: int = rule(
        ParameterKind.NUMBER,
        Section.AFTER,
        _("Days after the meeting to give feedback"),
        _("Counted from the day on which the meeting was held. 0 means until the stage ends."),
        default=0,
        optional=True,
        stage=Stage.FEEDBACK,
    )
    measures_days: int = rule(
        ParameterKind.NUMBER,
        Section.AFTER,
        _("Days allowed to plan rectification measures"),
        _("Counted from when the deputy is notified, up to the end of the stage. 0 means until the stage ends."),
        default=0,
        stage=Stage.RECTIFICATION,
    )
    measures_from_meeting: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("The days to plan measures count from the meeting"),
        default=False,
        optional=True,
        stage=Stage.RECTIFICATION,
    )
    measures_by: str = rule(
        ParameterKind.TEXT,
        Section.AFTER,
        _("Last day for rectification plans"),
        _("As in “12月5日”. If days are allowed too, the earlier day applies."),
        default="",
        optional=True,
        stage=Stage.RECTIFICATION,
    )
    rectify_within: str = rule(
        ParameterKind.TEXT,
        Section.AFTER,
        _("Time allowed to finish rectifying"),
        _("As in “会后60日内” or “会后3个月内”. Counted for each deputy, in place of the stage's last day."),
        default="",
        optional=True,
        stage=Stage.RECTIFICATION,
    )
    sign_off: bool = rule(
        ParameterKind.SWITCH,
        Section.AFTER,
        _("Each measure has a deadline and is signed off"),
        _("Otherwise the stage is over once the measures are drawn up, and each is ticked when it is done."),
        default=True,
        off_at_first=True,
        optional=True,
        stage=Stage.RECTIFICATION,
    )
    escalate_after_days: int = rule(
        ParameterKind.NUMBER,
        Section.AFTER,
        _("Days before overdue rectification is escalated"),
        _("Goes to the organiser and the person who signs off. 0 means never."),
        default=7,
        stage=Stage.RECTIFICATION,
    )
    remind_before: tuple[int, ...] = rule(  # on the day itself there is always a reminder
        ParameterKind.WORKING_DAYS,
        Section.OFFICE,
        _("Reminders before a deadline"),
        _("Working days before, for example 5, 3, 1. Leave blank for none. A reminder is always sent on the day."),
        default=[3],
    )
    remind_after: tuple[int, ...] = rule(
        ParameterKind.WORKING_DAYS,
        Section.OFFICE,
        _("Reminders after a deadline"),
        _("Working days after, for example 1, 5. Leave blank for none."),
        default=[1, 5],
    )
    anonymous_lookup_days: int = rule(
        ParameterKind.NUMBER, Section.OFFICE, _("Days allowed to look up an opinion"), default=365, stage=Stage.OPINIONS
    )
    retention: Mapping[str, int] = rule(  # class of papers (documents.bundle.RETAINED) → years
        ParameterKind.RETENTION,
        Section.OFFICE,
        _("Retention period"),
        _("In years, starting the following year. 0 means permanently."),
        default=RETENTION_YEARS,
    )

    def has(self, stage: str) -> bool:
        """Whether a year has anything of this stage. Objections and letters can follow a mere announcement."""
        if stage == Stage.FEEDBACK and (self.objections or self.offers_letters):
            return True
        return stage not in SWITCHED_STAGES or stage in self.stages

    def demands(self, stage: str) -> bool:
        """Whether anybody is asked for the stage."""
        return stage not in STAGES_ON_OFFER or stage in self.demanded

    @property
    def letter_follows(self) -> bool:
        """Whether a result is announced first, and its letter handed over later."""
        return self.hands_over_letters and self.announce == "on_the_spot" and Stage.FEEDBACK in self.stages

    @property
    def stage_is_for_work(self) -> bool:
        """Whether the work itself is due when rectification ends, and not only the measures."""
        return self.sign_off or bool(self.rectify_within)

    @property
    def is_plain_vote(self) -> bool:
        """One grade a subject, in one hall, without ranks."""
        return self.ballot.is_plain and not self.voter_groups

    @property
    def meets_by_constituency(self) -> bool:
        return self.by_constituency or self.own_constituency_only

    @property
    def has_grades(self) -> bool:
        """Whether voters give grades, so that a grading rule can apply."""
        return not (self.ballot.is_scored or self.ballot.is_election)

    @property
    def marks(self) -> tuple[str, ...]:
        """The grades that voters choose from. On a ballot of scores the scale only names the bands."""
        return () if self.ballot.is_scored else self.scale

    def fewest_voters(self, electorate: int = 0) -> int:
        """How many voters must attend besides the quorum. `electorate`: the constituency's voters; 0 if unknown."""
        return max(self.voters_minimum, ceil((self.voters_share or 0) * electorate))

    @classmethod
    def of(cls, parameters: Mapping[str, Mapping[str, Any]]) -> Rules:
        """Read `Plan.parameters`. Raises KeyError or ValueError for a parameter that is missing or unreadable."""
        return cls(**{key: each.read(parameters, key) for key, each in PARAMETERS.items()})


PARAMETERS: dict[str, Parameter] = {each.name: each.metadata["parameter"] for each in fields(Rules)}
EDITED = tuple(key for key, parameter in PARAMETERS.items() if parameter.edited)
FROZEN = frozenset(key for key, parameter in PARAMETERS.items() if parameter.frozen)
# they add or remove work for somebody, so the page of rules shows them even where the scheme is silent
WORKFLOW_RULES = ("stages", "demanded", "channels", "reviewed_by", "peers_review", "objections", "sign_off")
_STAGE_OF_PAPERS = {"opinion": Stage.OPINIONS, "feedback": Stage.FEEDBACK, "rectification": Stage.RECTIFICATION}
# of the frozen ones, what an amendment can change until ballots are printed
_OF_GRADES = frozenset(key for key in FROZEN if PARAMETERS[key].section == Section.GRADES)
OF_THE_BALLOT = _OF_GRADES | {"own_constituency_only"}


def of_missing_stages(parameters: Mapping[str, Mapping[str, Any]]) -> frozenset[str]:
    """Return the rules that mean nothing in this plan, because it lacks their stage. No page shows them."""
    rules = Rules.of(parameters)
    return frozenset(key for key, parameter in PARAMETERS.items() if not rules.has(parameter.stage))


def retained_in(retention: Mapping[str, int], rules: Rules) -> dict[str, int]:
    """Return the periods without those for the papers of a stage that the plan lacks."""
    return {papers: years for papers, years in retention.items() if rules.has(_STAGE_OF_PAPERS.get(papers, ""))}


def with_defaults(parameters: Mapping[str, Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """A plan's parameters, and the default of each rule that is newer than the plan."""
    silent = {"source": Source.DEFAULT.value, "basis": ""}
    newer = {key: {"value": rule.default, **silent} for key, rule in PARAMETERS.items() if rule.default is not None}
    return {**newer, **parameters}


def with_objections(changes: Mapping[str, Mapping[str, Any]]) -> Mapping[str, Mapping[str, Any]]:
    """These changes of parameters. Whoever sets the days to object wants objections, unless they say otherwise."""
    days = changes.get("objection_days")
    return {"objections": {**days, "value": True}, **changes} if days and days["value"] else changes
