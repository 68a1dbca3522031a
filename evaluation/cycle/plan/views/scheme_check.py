"""The check of an uploaded scheme: what was understood, topic by topic, and what somebody has to look at."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from django.utils.functional import Promise, cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from evaluation.base.core.wording import join_clauses, labelled
from evaluation.cycle.plan.forms.confirming import OF_RECORD, SHOWN, ConfirmForm, Line
from evaluation.cycle.plan.forms.parameter_fields import listed
from evaluation.cycle.plan.kinds import ParameterKind, Section
from evaluation.cycle.plan.models import OwnStep
from evaluation.cycle.plan.own_steps.declaring import own_steps_of
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.recognition import Sentence, Unused
from evaluation.cycle.plan.selection.categories import quotas_in
from evaluation.cycle.plan.selection.proposal import eligible, is_spread
from evaluation.cycle.plan.wording import words_for

FEW_CLAUSES = 8
_TOPICS: dict[str, Promise] = {
    "document": pgettext_lazy("topic of a scheme", "Document"),
    "who": pgettext_lazy("topic of a scheme", "Who reports"),
    "evaluators": pgettext_lazy("topic of a scheme", "Who evaluates"),
    "items": pgettext_lazy("topic of a scheme", "Content"),
    "report": pgettext_lazy("topic of a scheme", "Report"),
    "days": pgettext_lazy("topic of a scheme", "Dates"),
    "meeting": pgettext_lazy("topic of a scheme", "Meeting"),
    "invited": pgettext_lazy("topic of a scheme", "Guests"),
    "grades": pgettext_lazy("topic of a scheme", "Vote"),
    "after": pgettext_lazy("topic of a scheme", "Further stages"),
    "use": pgettext_lazy("topic of a scheme", "Use of results"),
}
# A rule stands under the topic of its section, unless it is named here or belongs to a stage.
_TOPIC_OF_RULE = {
    **dict.fromkeys(("legal_basis", "approved_by", "evaluation_name"), "document"),
    **dict.fromkeys(("evaluators", "voters_name", "voters_about", "voters_minimum", "voters_share"), "evaluators"),
    **dict.fromkeys(("announce", "published_later"), "grades"),
    "invited": "invited",
    **dict.fromkeys(("use_of_result", "commends"), "use"),
}
# How a topic's line states a rule. Any other is stated with its name; None: only once the line is opened.
_IN_BRIEF: dict[str, Promise | str | None] = {
    **dict.fromkeys(("evaluators", "coverage", "sequence", "invited", "scale", "grading", "announce"), "%s"),
    **dict.fromkeys(("stages", "demanded", "use_of_result"), "%s"),
    **dict.fromkeys(("legal_basis", "meeting_name", "leadership_remarks", "commends")),
    "reporting_level": gettext_lazy("Deputies of this level: %s"),
    "period": gettext_lazy("Covers: %s"),
    "word_limit": gettext_lazy("At most %s words"),
    "word_minimum": gettext_lazy("At least %s words"),
    "minutes_limit": gettext_lazy("At most %s minutes to speak"),
    "voters_about": gettext_lazy("About %s people"),
    "reviewed_by": gettext_lazy("Handled by: %s"),
}


@dataclass(frozen=True, slots=True)
class Topic:
    """One line of the check. Opened, it shows the sentences and the fields of its `lines`."""

    title: Promise
    words: str
    lines: list[Line]
    names_lines: bool = False  # their fields do not say what they are about
    switches_stages: bool = False

    @property
    def open(self) -> bool:
        return any(field.errors for line in self.lines for field in line.fields)

    @property
    def sentences(self) -> tuple[Sentence, ...]:
        return tuple(dict.fromkeys(sentence for line in self.lines for sentence in line.sentences[:2]))


@dataclass(frozen=True, slots=True)
class UnusedClause:
    """A clause that gave no rule. `span` is its place in the text, and `steps` are those that were made of it."""

    text: str
    span: str
    steps: list[OwnStep]


class SchemeCheck:
    """Gives each field of the form one place: under a topic, among the questions, or among the usual rules."""

    def __init__(self, form: ConfirmForm) -> None:
        self.form = form

    @cached_property
    def _rules(self) -> list[Line]:
        return list(self.form.stated())

    @cached_property
    def _days(self) -> list[Line]:
        return list(self.form.days())

    @cached_property
    def usual(self) -> list[Line]:
        """The rules that change the work, where the text is silent."""
        return [line for line in self._rules if line.key not in {*SHOWN, *self.form.found.rules}]

    @property
    def has_usual_errors(self) -> bool:
        return any(field.errors for line in self.usual for field in line.fields)

    @property
    def unclear_rules(self) -> list[Line]:
        return [line for line in self._rules if line.unclear]

    @property
    def unclear_days(self) -> list[Line]:
        return [line for line in self._days if line.unclear]

    @property
    def has_questions(self) -> bool:
        return bool(self.form.doubts_year or self.form.questions or self.unclear_rules or self.unclear_days)

    @cached_property
    def _quotas(self) -> list[Unused]:
        """Return the clauses with numbers for the roster's categories, if the list of deputies will follow them."""
        plan = self.form.plan
        if is_spread(plan) or self.form["text_is"].value() != OF_RECORD:
            return []
        categories = set(eligible(plan).values_list("deputy__category", flat=True))
        return [clause for clause in self.form.found.unused if quotas_in(clause.text, categories)]

    @property
    def _unused(self) -> list[Unused]:
        return [clause for clause in self.form.found.unused if clause not in self._quotas]

    @property
    def unused_rules(self) -> list[UnusedClause]:
        return [self._clause(unused) for unused in self._unused if unused.may_hold_rule]

    @property
    def other_unused(self) -> list[UnusedClause]:
        return [self._clause(unused) for unused in self._unused if not unused.may_hold_rule]

    @property
    def shows_other_unused(self) -> bool:
        """Return whether they are few enough to be in view. One of them may be a step of the scheme."""
        return len(self.other_unused) <= FEW_CLAUSES

    @cached_property
    def _own_steps(self) -> list[OwnStep]:
        return own_steps_of(self.form.plan)

    def _clause(self, unused: Unused) -> UnusedClause:
        start = self.form.plan.scheme_text.text.find(unused.text, unused.sentence.start)
        steps = [step for step in self._own_steps if step.source == unused.text]
        return UnusedClause(unused.text, f"{start}-{start + len(unused.text)}", steps)

    def topics(self) -> Iterator[Topic]:
        for name, title in _TOPICS.items():
            rules = [line for line in self._rules if _topic_of(line.key) == name and line not in self.usual]
            rules = [line for line in rules if not line.unclear]
            own = self._own_lines(name)
            said = [*(line.words for line in own), *map(self._in_brief, rules)]
            if name == "grades" and "grading" not in self.form.found.rules:
                said.append(words_for("grading", self.form.parameters["grading"]["value"]))
            if own or rules:
                words = join_clauses(filter(None, said)) or _("not stated")
                yield Topic(title, words, own + rules, names_lines=name == "days", switches_stages=name == "after")

    def _own_lines(self, topic: str) -> list[Line]:
        """Return the lines of a topic that are no rules."""
        form = self.form
        if topic == "document":
            is_own = form["text_is"].value() == OF_RECORD
            words = _("The plan for %s, issued as it is") if is_own else _("A model for the plan for %s")
            names = ["title", "text_is", *["year"] * ("year" in form.fields and not form.doubts_year)]
            return [Line(topic, "", words % form.plan.year, [form[name] for name in names], ())]
        if topic == "who":
            return [Line(topic, "", clause.text, [], (clause.sentence,)) for clause in self._quotas]
        if topic == "items":
            count = len(listed(form["items"].value() or ""))
            words = _("Items: %d") % count
            words = words if form.found.items else _("%s (a proposal: check it)") % words
            return [Line(topic, "", words, [form["items"]], form.item_sentences())]
        days = [line for line in self._days if not line.unclear] if topic == "days" else []
        return [replace(line, words=line.words and f"{line.label} {line.words}") for line in days]

    def _in_brief(self, line: Line) -> str:
        """Return nothing for a rule that is empty or switched off, unless the text says so of a switch."""
        value: Any = self.form.parameters[line.key]["value"]
        if line.key in _IN_BRIEF:
            brief = _IN_BRIEF[line.key]
            return brief % line.words.rstrip("。.") if brief and value else ""
        if PARAMETERS[line.key].kind == ParameterKind.SWITCH and value:
            return line.label
        return labelled(line.label, line.words.rstrip("。.")) if line.sentences else ""


def _topic_of(key: str) -> str:
    parameter = PARAMETERS[key]
    if parameter.stage or parameter.section == Section.OFFICE:
        return Section.AFTER
    return _TOPIC_OF_RULE.get(key, parameter.section)
