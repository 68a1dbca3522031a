"""The plan's rules, each declared once. No database, no clock.

In a plan each is {"value": …, "source": "scheme" | "default" | "local", "basis": where it stands}.
"""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from typing import Any, Literal

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.plan.kinds import KEPT_YEARS, READ, Coverage, Kind, Parameter, ResultWarning, Section, rule
from evaluation.plan.states import OPTIONAL, Stage
from evaluation.roster.states import Level
from voting.rules import GradingRule, Threshold


@dataclass(frozen=True, slots=True)
class Rules:
    """Every rule of a plan, typed and declared: its name, its default and its place in the pages stand here alone."""

    evaluators: Literal["committee", "voters"] = rule(
        Kind.ONE_OF,
        Section.MEETING,
        _("Who evaluates"),
        choices={
            "committee": _("The members of the standing committee"),
            "voters": _("Voters of the constituency"),
        },
        frozen=True,
        edited=False,
    )
    reporting_level: tuple[str, ...] = rule(
        Kind.SOME_OF,
        Section.WHO,
        _("Deputies of which level report"),
        choices=dict(zip(Level.values, Level.labels, strict=True)),
        frozen=True,
    )
    legal_basis: str = rule(
        Kind.TEXT,
        Section.WHO,
        _("On what the plan rests"),
        _("It follows “根据” in the plan's paper: laws and own rules, with their numbers."),
        default="有关法律法规和上级人大关于代表述职的规定，按照年度工作安排",
    )
    approved_by: Literal["chairs", "committee", "presidium", "nobody"] = rule(
        Kind.ONE_OF,
        Section.WHO,
        _("Who approves the plan before it is published"),
        choices={
            "chairs": _("The chairpersons' meeting"),
            "committee": _("The standing committee"),
            "presidium": _("The presidium"),
            "nobody": _("Nobody has to"),
        },
        default="nobody",
        frozen=True,
    )
    coverage: Coverage = rule(
        Kind.COVERAGE,
        Section.WHO,
        _("How often everybody reports"),
        default={"every_years": 0, "once_a_term": False, "share_a_year": ""},
    )
    period: Literal["since_elected", "year"] = rule(
        Kind.ONE_OF,
        Section.REPORT,
        _("Period reported on"),
        choices={"since_elected": _("The term so far"), "year": _("The year")},
        frozen=True,
    )
    word_limit: int = rule(
        Kind.NUMBER,
        Section.REPORT,
        _("Most words of a report"),
        _("0: no limit. Counted as Word counts."),
        default=0,
        nothing=_("no limit"),
    )
    minutes_limit: int = rule(
        Kind.NUMBER, Section.REPORT, _("Most minutes of a report"), _("0: no limit."), default=0, nothing=_("no limit")
    )
    meeting_name: str = rule(
        Kind.TEXT,
        Section.MEETING,
        _("What the meeting is called"),
        _("It stands in the titles of meetings and on papers."),
        default="述职评议会",
    )
    sequence: tuple[str, ...] = rule(
        Kind.SOME_OF,
        Section.MEETING,
        _("Order of the meeting"),
        choices={
            "report": _("Reports"),
            "questions": _("Comments or questions"),
            "vote": _("Secret vote"),
            "leadership": _("Remarks of the leadership"),
        },
        edited=False,
    )
    invited: str = rule(
        Kind.TEXT,
        Section.MEETING,
        _("Who is invited without a vote"),
        _("It stands in the plan's paper."),
        default="",
    )
    voters_about: int = rule(Kind.NUMBER, Section.MEETING, _("About how many voters"), _("0: not stated."), default=0)
    leadership_remarks: bool = rule(Kind.SWITCH, Section.MEETING, _("Remarks of the leadership"), default=False)
    scale: tuple[str, ...] = rule(
        Kind.GRADES, Section.GRADES, _("Grades, best first"), _("One grade a line."), frozen=True
    )
    grading: GradingRule | None = rule(
        Kind.GRADING,
        Section.GRADES,
        _("Grading rule"),
        _("The steps are asked in order; the first that is met gives the grade."),
        default={},
        frozen=True,
    )
    warnings: tuple[ResultWarning, ...] = rule(
        Kind.WARNINGS,
        Section.GRADES,
        _("Warnings beside the result"),
        _("Said in words; nothing follows by itself."),
        default=[],
        frozen=True,
    )
    blank_is: Literal["abstain", "invalid"] = rule(
        Kind.ONE_OF,
        Section.GRADES,
        _("A row without a mark counts as"),
        choices={"abstain": _("an abstention"), "invalid": _("an invalid row")},
        default="abstain",
        frozen=True,
    )
    void_scope: Literal["row", "ballot"] = rule(
        Kind.ONE_OF,
        Section.GRADES,
        _("An invalid mark spoils"),
        choices={"row": _("that row only"), "ballot": _("the whole ballot")},
        default="row",
        frozen=True,
    )
    quorum: Threshold = rule(
        Kind.THRESHOLD,
        Section.GRADES,
        _("quorum"),
        default={"op": ">", "share": "1/2", "base": "due"},
        frozen=True,
    )
    own_line: Literal["filled", "blank", "recused"] = rule(  # `recused`: in no base of that line
        Kind.ONE_OF,
        Section.MEETING,
        _("A deputy who votes as well"),
        _("Read out and printed, never enforced. A paper ballot with one blank line may tell whose it is."),
        choices={
            "filled": _("fills in every line"),
            "blank": _("leaves their own line blank and is counted there all the same"),
            "recused": _("leaves their own line blank and is not counted there"),
        },
        default="filled",
        frozen=True,
    )
    ballot_remarks: bool = rule(
        Kind.SWITCH, Section.MEETING, _("Voters may write a sentence"), default=True, frozen=True
    )
    receipts: bool = rule(Kind.SWITCH, Section.MEETING, _("Voters may keep a receipt"), default=True, frozen=True)
    key_cards: bool = rule(
        Kind.SWITCH, Section.MEETING, _("The ballot box opens only with two key cards"), default=False, frozen=True
    )
    smallest_group: int = rule(
        Kind.NUMBER,
        Section.MEETING,
        _("Fewest people in any figure"),
        _("Smaller groups are never shown by themselves."),
        default=5,
        frozen=True,
    )
    announce: Literal["on_the_spot", "private"] = rule(
        Kind.ONE_OF,
        Section.AFTER,
        _("How the result is told"),
        choices={"on_the_spot": _("Announced on the spot"), "private": _("Told in private after the meeting")},
        frozen=True,
    )
    reviewed_by: Literal["office", "group_leader", "person"] = rule(
        Kind.ONE_OF,
        Section.REPORT,
        _("Who reviews, informs, answers and signs off"),
        _("The same for reports, results, objections and rectification. Nobody does it for themselves."),
        choices={
            "office": _("The office of the congress"),
            "group_leader": _("The leader of the deputy's group"),
            "person": _("People who are named before publishing"),
        },
        frozen=True,
    )
    peers_review: bool = rule(
        Kind.SWITCH,
        Section.REPORT,
        _("Whoever is evaluated may do it for others evaluated at the same meeting"),
        _("Otherwise the office or a substitute does it; who it is stands beside each deputy before publishing."),
        default=False,
        frozen=True,
    )
    stages: tuple[str, ...] = rule(
        Kind.SOME_OF,
        Section.AFTER,
        _("Further stages"),
        _("A stage that is off leaves no to-dos and no papers."),
        choices={stage.value: stage.label for stage in Stage if stage in OPTIONAL},
        default=[],
    )
    channels: tuple[str, ...] = rule(
        Kind.SOME_OF,
        Section.REPORT,
        _("Channels of opinions"),
        choices={
            "visit": pgettext_lazy("a channel", "Visits"),
            "forum": pgettext_lazy("a channel", "Forums"),
            "station": pgettext_lazy("a channel", "Liaison station"),
            "telephone": pgettext_lazy("a channel", "Telephone"),
            "web": pgettext_lazy("a channel", "Anonymous web form"),
        },
        default=["visit", "forum", "station", "telephone"],
    )
    use_of_result: str = rule(Kind.TEXT, Section.AFTER, _("What the result is used for"), default="")
    report_to: Literal["committee", "presidium"] = rule(
        Kind.ONE_OF,
        Section.AFTER,
        _("Reported upward to"),
        choices={"committee": _("The standing committee"), "presidium": _("The presidium")},
        default="committee",
    )
    objection_days: int = rule(
        Kind.NUMBER,
        Section.AFTER,
        _("Days in which a deputy may object to the result"),
        _("From the day the deputy is told; who says nothing has taken note. 0: no last day."),
        default=5,
    )
    measures_days: int = rule(
        Kind.NUMBER,
        Section.AFTER,
        _("Days for planning the measures of rectification"),
        _("From the day the deputy is told, within the stage. 0: until the last day of the stage."),
        default=0,
    )
    escalate_after_days: int = rule(
        Kind.NUMBER,
        Section.AFTER,
        _("Days after which overdue rectification is escalated"),
        _("To the organiser and whoever signs off; 0: never."),
        default=7,
    )
    remind_before: tuple[int, ...] = rule(  # on the day itself there is always a reminder
        Kind.WORKING_DAYS,
        Section.OFFICE,
        _("Reminders before a deadline"),
        _("So many working days before, e.g. 5, 3, 1. On the day itself there is always one. Empty: none."),
        default=[3],
    )
    remind_after: tuple[int, ...] = rule(
        Kind.WORKING_DAYS,
        Section.OFFICE,
        _("Reminders after a deadline"),
        _("So many working days after, e.g. 1, 5. Empty: none."),
        default=[1, 5],
    )
    anonymous_lookup_days: int = rule(
        Kind.NUMBER, Section.OFFICE, _("Days for which an opinion can be looked up"), default=365
    )
    retention: Mapping[str, int] = rule(  # class of papers (documents.bundle.RETAINED) → years
        Kind.RETENTION,
        Section.OFFICE,
        _("How long it is kept"),
        _("In years, from the year after. 0: for ever."),
        default=KEPT_YEARS,
    )

    @classmethod
    def of(cls, parameters: Mapping[str, Mapping[str, Any]]) -> "Rules":
        """Read `Plan.parameters`. Raises KeyError or ValueError for a parameter that is missing or unreadable."""
        return cls(**{key: READ[PARAMETERS[key].kind](_value(parameters, key)) for key in PARAMETERS})


PARAMETERS: dict[str, Parameter] = {each.name: each.metadata["parameter"] for each in fields(Rules)}
EDITED = tuple(key for key, parameter in PARAMETERS.items() if parameter.edited)
FROZEN = frozenset(key for key, parameter in PARAMETERS.items() if parameter.frozen)


def _value(parameters: Mapping[str, Mapping[str, Any]], key: str) -> Any:
    """A plan that was published before a rule existed keeps its default. Raises KeyError where there is none."""
    if key not in parameters and (default := PARAMETERS[key].default) is not None:
        return default
    return parameters[key]["value"]
