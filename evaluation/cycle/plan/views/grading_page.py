"""The pages on which a plan's ballot and grades are chosen and amended."""

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Any

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.fields import ReasonField
from evaluation.base.core.views import answer
from evaluation.base.core.wording import labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions.editing import amend_plan, edit_plan
from evaluation.cycle.plan.ballots.known_rules import CARDS
from evaluation.cycle.plan.ballots.simulation import VotesBar
from evaluation.cycle.plan.ballots.words import how_to_mark
from evaluation.cycle.plan.errors import VoteFixesRules
from evaluation.cycle.plan.forms.ballot import BallotForm
from evaluation.cycle.plan.forms.parameter_fields import listed
from evaluation.cycle.plan.forms.rules import Line, RulesForm
from evaluation.cycle.plan.forms.simulation import SimulationForm
from evaluation.cycle.plan.kinds import BASES, Section
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import EDITED, PARAMETERS, Rules
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import has_printed_ballots
from evaluation.cycle.plan.transitions import AMEND, EDIT
from evaluation.cycle.plan.validation import rule_errors
from evaluation.cycle.plan.views.common import page_for
from evaluation.cycle.plan.wording import (
    change_words,
    how_decided,
    quorum_words,
    steps_words,
    verdict_words,
    warnings_words,
    words_for,
)
from voting.count.rules import GradingRule

if TYPE_CHECKING:
    from django.forms import Field

    from evaluation.cycle.plan.ballots.simulation import Trial


# -- The page on which a draft chooses its ballot.


@require_http_methods(["GET", "POST"])
def edit_ballot(request: MemberRequest, code: str) -> HttpResponse:
    page = page_for(request, code, EDIT)
    return answer(
        request,
        partial(edit_plan, plan=page.plan),
        BallotForm(
            posted(request),
            parameters=page.plan.parameters,
            lock_version=page.plan.lock_version,
            subjects=page.plan.subjects,
        ),
        template="plan/edit_ballot.html",
        facts={"page": page},
        message=_("Ballot saved."),
        then=redirect("edit_grading", code),
    )


# -- How a grade comes about, as the page shows it: known rules as cards, the rule in parts, its sentence, a simulator.


MARKS = ["blank_is", "void_scope"]
KEYS = tuple(key for key in EDITED if PARAMETERS[key].section == Section.GRADES)


class Simulation:
    """Sample votes under a rule, and the outcome shown on the page."""

    def __init__(self, form: SimulationForm, rules: Rules | None) -> None:
        self.form, self.rules = form, rules
        self.trial: Trial | None = form.trial(rules)

    @property
    def refused(self) -> str:
        """Why these votes have no result."""
        trial = self.trial
        if trial is None:
            return _("Enter the rule and votes to see the result here.")
        if trial.lacking:
            facts = {"present": trial.votes.ballots, "needed": trial.lacking}
            return _("The vote cannot be held: %(present)s present, at least %(needed)s needed.") % facts
        return ""

    @property
    def grade(self) -> str:
        return self.trial.verdict.grade if self.trial and self.trial.verdict else ""

    @property
    def reasons(self) -> list[str]:
        """How the rule came to the grade, and what is said beside it."""
        if self.trial is None:
            return []
        asked = verdict_words(self.trial.verdict) if self.trial.verdict else []
        return asked + [warnings_words([warning]) for warning in self.trial.warnings]

    @property
    def changes(self) -> list[str]:
        return [change_words(change) for change in self.trial.changes] if self.trial else []

    @cached_property
    def bar(self) -> VotesBar | None:
        return VotesBar(self.trial) if self.trial else None

    @property
    def fields(self) -> Iterator[tuple[Any, str]]:
        """The boxes of the votes, each with its pattern; the people due have none."""
        patterns = [part.pattern for part in self.bar.parts] if self.bar else []
        for number, field in enumerate(self.form):
            yield field, patterns[number] if number < len(patterns) else ""


class GradingPage:
    """The grading page, showing either the saved rule or the user's input."""

    def __init__(self, plan: Plan, typed: Any, *, tries: bool, reason: Field | None = None) -> None:
        """`reason`: the field that an amendment has besides."""
        self.form = RulesForm(
            typed, parameters=plan.parameters, keys=KEYS, tries=tries, initial={"lock_version": plan.lock_version}
        )
        self.rules = self.form.rules()
        if reason:  # only now: the rule is shown and tried out before a reason is typed
            self.form.fields["reason"] = reason
            if not tries:
                self.form.full_clean()
        scale = self.rules.scale if self.rules else listed(str(self.form["scale"].value()))
        self.simulation = Simulation(SimulationForm(typed, scale=scale), self.rules)

    @property
    def ballot(self) -> str:
        return words_for("ballot", self.form.parameters["ballot"]["value"])

    @property
    def has_grades(self) -> bool:
        return Rules.of(self.form.parameters).has_grades

    @property
    def cards(self) -> list[dict[str, Any]]:
        chosen = self.form["grading__known"].value()
        return [
            {"key": key, "title": title, "words": words, "chosen": key == chosen}
            for key, (title, words) in CARDS.items()
        ]

    @property
    def errors(self) -> list[str]:
        """The rule's inconsistencies, with examples, or the fields that keep it from being read."""
        if self.rules:
            return rule_errors(self.rules)
        of_fields = [labelled(str(field.label), str(error)) for field in self.form for error in field.errors]
        return [*of_fields, *map(str, self.form.non_field_errors() if self.form.tries else ())]

    @property
    def sentence(self) -> str:
        """As the plan will say it; empty while the rule is incomplete."""
        if self.rules is None:
            return ""
        if not self.rules.is_plain_vote:
            return how_to_mark(self.rules) + how_decided(self.rules) + warnings_words(self.rules.warnings)
        return words_for("grading", self.form.value("grading")) + warnings_words(self.rules.warnings)

    @property
    def parts(self) -> list[Line]:
        """The rule part by part, each with its fields."""
        form, joined = self.form, self.form.joined
        return [
            form.line("scale"),
            joined("steps", _("Threshold"), self._steps, ["grading"], form.conditions()),
            joined("base", _("Calculated out of"), self._base, ["grading"], ["grading__base"], clause=False),
            joined("marks", _("Missing or extra marks"), self._marks, MARKS, MARKS),
            joined("quorum", _("Required attendance"), self._quorum, ["quorum"], form.names("quorum")),
            form.line("warnings"),
        ]

    @property
    def _steps(self) -> str:
        rule = self.form.value("grading")
        return steps_words(GradingRule.of(rule)) if rule else words_for("grading", rule)

    @property
    def _base(self) -> str:
        rule = self.form.value("grading")
        return str(BASES[rule["base"]]) if rule else "—"

    @property
    def _marks(self) -> str:
        facts = {key: words_for(key, self.form.value(key)) for key in MARKS}
        return _("No mark: %(blank_is)s; an invalid mark spoils %(void_scope)s") % facts

    @property
    def _quorum(self) -> str:
        votes = self.simulation.form.votes
        return quorum_words(self.form.value("quorum"), votes.due if votes else 0)


# -- The drafting pages for the ballot and the grades, as amendments of a published plan.


def _page(request: MemberRequest, code: str) -> PlanPage:
    page = page_for(request, code, AMEND)
    if request.method == "GET" and has_printed_ballots(page.plan):
        raise VoteFixesRules
    return page


def _amended() -> str:
    return _("Amendment recorded. If you have printed blank ballots or tally sheets, print them again.")


@require_http_methods(["GET", "POST"])
def amend_grading(request: MemberRequest, code: str) -> HttpResponse:
    page, tries = _page(request, code), "try" in request.POST
    grading = GradingPage(page.plan, posted(request), tries=tries, reason=ReasonField())
    context = {"page": page, "grading": grading, "tries": tries}
    if tries:
        return render(request, "plan/grading_live.html" if request.htmx else "plan/edit_grading.html", context)

    def amend(by: Membership, reason: str, **_typed: Any) -> None:
        amend_plan(plan=page.plan, reason=reason, by=by, **grading.form.changes())

    return answer(
        request,
        amend,
        grading.form,
        template="plan/edit_grading.html",
        facts=context,
        message=_amended(),
        then=redirect("plan", code),
    )


@require_http_methods(["GET", "POST"])
def amend_ballot(request: MemberRequest, code: str) -> HttpResponse:
    page = _page(request, code)
    plan = page.plan
    form = BallotForm(
        posted(request), parameters=plan.parameters, lock_version=plan.lock_version, subjects=plan.subjects
    )
    form.fields["reason"] = ReasonField()

    def amend(by: Membership, parameters: dict[str, Any], lock_version: int) -> None:
        of_ballot = {key: entry for key, entry in parameters.items() if key != "evaluators"}  # who votes is frozen
        reason = request.POST["reason"]
        amend_plan(plan=plan, lock_version=lock_version, parameters=of_ballot, reason=reason, by=by)

    return answer(
        request,
        amend,
        form,
        template="plan/edit_ballot.html",
        facts={"page": page},
        message=_amended(),
        then=redirect("plan", code),
    )
