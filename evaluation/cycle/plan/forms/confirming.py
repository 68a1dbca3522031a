"""The rules that were read out of a text, each beside its sentence, as one form to confirm."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.forms.fields import NumberField
from documents.forms.merging import proposed
from evaluation.cycle.plan.forms.drawing_up import DetailsForm
from evaluation.cycle.plan.forms.writing import WithoutBasis
from evaluation.cycle.plan.kinds import ParameterKind
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import EDITED, PARAMETERS, WORKFLOW_RULES, of_missing_stages, with_defaults
from evaluation.cycle.plan.parties import city_is_county
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.recognition import Fact, Finding, Sentence, basis_of
from evaluation.cycle.plan.recognition.dates import day_named, same_day
from evaluation.cycle.plan.schemes.from_text import PUBLIC, in_year, read_in
from evaluation.cycle.plan.schemes.of_record import citing, is_of_record, is_standing_rule
from evaluation.cycle.plan.schemes.rescheduling import AT_LEAST, around
from evaluation.cycle.plan.schemes.shipped import preset_named, usual_preset
from evaluation.cycle.plan.schemes.years import for_year
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import Source, Stage
from evaluation.cycle.plan.subjects import applying
from evaluation.cycle.plan.validation import undated
from evaluation.cycle.plan.wording import days_words, words_for, words_in

DEFAULT = "default"
OF_RECORD = "record"
# they can be changed here even if the text is silent, because much depends on them
SHOWN = (
    *("reporting_level", "evaluators", "word_limit", "minutes_limit", "meeting_name", "leadership_remarks"),
    *("invited", "scale", "announce", "stages", "demanded", "use_of_result", "commends"),
)
_ELSEWHERE = {ParameterKind.GRADING, ParameterKind.WARNINGS}  # they have a page of their own


@dataclass(frozen=True, slots=True)
class Line:
    """One rule or stage: its key and name, its value in words, its fields if it has any here, and the sentences."""

    key: str
    label: str
    words: str
    fields: list[Any]
    sentences: tuple[Sentence, ...]
    unclear: bool = False  # the text speaks of it in words that were not understood, or must and does not


class ConfirmForm(DetailsForm, WithoutBasis):
    """Prefilled from the text. Ambiguous rules become questions, and so do results that only a default makes public."""

    year = NumberField(label=gettext_lazy("Plan year"), min_value=2000, max_value=2100, required=False)
    text_is = forms.ChoiceField(
        label=gettext_lazy("This document is"),
        choices=[
            (OF_RECORD, gettext_lazy("This year's plan: issue and archive it as it is")),
            (
                "model",
                gettext_lazy("A standing rule, an earlier plan or a model: take its rules and generate a new text"),
            ),
        ],
        required=False,
        widget=forms.RadioSelect,
    )

    def __init__(self, data: Any = None, *, plan: Plan) -> None:
        text, rules = plan.scheme_text.text, rules_of(plan)
        self.plan = plan
        self.found = read_in(text, city_is_county=city_is_county(text, plan.congress))
        if data is not None:  # a stage that was switched on has days at once
            rules = replace(rules, stages=tuple(data.getlist("stages")))
        self.questions = {key: fact for key, fact in self.found.rules.items() if not fact.is_certain and fact.options}
        self.questions |= self._of_publicity(plan)
        self.answered = self._answered_before(plan)
        self.questions = {key: fact for key, fact in self.questions.items() if key not in self.answered}
        self.missing = of_missing_stages(plan.parameters) - self.found.rules.keys()
        stated, usual = schedule_of(plan), preset_named(plan.scheme, plan.congress.level)
        days = {stage: days.in_year(plan.year) for stage, days in usual.schedule.items()} if usual else {}
        offered = around(days, stated, timezone.localdate(), plan.process)
        self.offered = {stage: offered[stage] for stage in undated(rules, stated, plan.process) if stage in offered}
        if rules.measures_days and (span := self.offered.get(Stage.RECTIFICATION)):
            # its end caps the scheme's days for measures, which begin with a feedback that may come weeks later
            self.offered[Stage.RECTIFICATION] = (
                span[0],
                max(span[1], span[0] + AT_LEAST + timedelta(rules.measures_days)),
            )
        if (span := self.offered.get(Stage.RECTIFICATION)) and (day := day_named(rules.measures_by, span[0])):
            self.offered[Stage.RECTIFICATION] = span[0], max(span[1], day)
        for stage, span in self.offered.items():
            if data is not None and f"{stage}__first" not in data:  # its row was not on the page
                data = data.copy()
                data[f"{stage}__first"], data[f"{stage}__last"] = map(str, span)
        shown = {"stages", *applying(SHOWN + WORKFLOW_RULES, plan.subjects), *self.found.rules}
        shown -= {*self.questions, *self.missing}
        keys = [key for key in EDITED if key in shown]
        items = [item.text for item in plan.content_items.all()]
        listed = [stage.key for stage in stages_under(rules, plan.process)]
        super().__init__(
            data,
            schedule=stated,
            stages=[stage for stage in listed if rules.demands(stage) or stage in stated],
            parameters=plan.parameters,
            keys=tuple(key for key in keys if PARAMETERS[key].kind not in _ELSEWHERE),
            has_groups=plan.is_about_deputies,
            initial={
                "lock_version": plan.lock_version,
                "title": plan.title,
                "year": plan.year,
                "text_is": OF_RECORD if is_of_record(plan.scheme_text) else "model",
                "items": "\n".join(items or usual_preset(plan.congress.level).content_items),
            },
        )
        for stage, (first, last) in self.offered.items():
            self.initial = {**self.initial, f"{stage}__first": proposed(first), f"{stage}__last": proposed(last)}
        if plan.copied_from_id or plan.assessments.exists():  # its list was drawn up for this year
            del self.fields["year"]
        if not items:
            self.fields["items"].help_text = _(
                "None were recognised in the original. These are the usual ones: change them as needed."
            )
        for key, fact in self.questions.items():
            self.fields[f"ask__{key}"] = forms.ChoiceField(
                label=str(PARAMETERS[key].label),
                choices=self._answers(key, fact),
                widget=forms.RadioSelect,
                help_text=str(PARAMETERS[key].help) if key == "poor_grades" else "",  # the others' is about typing
            )

    def _answered_before(self, plan: Plan) -> set[str]:
        """Return the questions whose sentences are as in the confirmed text of the plan that this one is a copy of."""
        former = getattr(plan.copied_from, "scheme_text", None)
        if former is None or former.confirmed_at is None:
            return set()
        before = read_in(former.text, city_is_county=city_is_county(former.text, plan.congress)).rules
        return {
            key for key in self.questions.keys() & before.keys() if _texts(before[key]) == _texts(self.questions[key])
        }

    def _of_publicity(self, plan: Plan) -> dict[str, Fact]:
        """Both answers to each rule that would make results public, unless the text plainly says what the plan has."""
        questions = {}
        for key, values in PUBLIC.items():
            fact, current = self.found.rules.get(key, Fact(())), with_defaults(plan.parameters)[key]["value"]
            findings, stated = fact.findings, [finding.value for finding in fact.findings]
            if values[0] in (*stated, current) and not (fact.is_certain and fact.value == current):
                questions[key] = Fact((*findings, *(Finding(value, ()) for value in values if value not in stated)))
        return questions

    def _answers(self, key: str, fact: Fact) -> list[tuple[str, str]]:
        choices = [(str(number), words_for(key, option.value)) for number, option in enumerate(fact.options)]
        if key in PUBLIC and len(choices) > 1:
            return choices
        left = _("None of these: the system will not apply this rule or remind you of it. For now, use: %(value)s")
        return [*choices, (DEFAULT, left % {"value": words_for(key, self.parameters[key]["value"])})]

    def changes(self) -> dict[str, Any]:
        """As `confirm_scheme` takes it. An answer has the text as its source."""
        changes = super().changes()
        for key, fact in self.questions.items():
            if (answer := self.cleaned_data[f"ask__{key}"]) != DEFAULT:
                option = fact.options[int(answer)]
                stated = {"value": option.value, "basis": basis_of(option.sentences), "source": Source.SCHEME}
                changes["parameters"][key] = stated if option.sentences else {"value": option.value, "basis": ""}
        if "legal_basis" in self.questions.keys() & changes["parameters"]:
            changes["parameters"]["legal_basis"] = citing(changes["parameters"]["legal_basis"], self.found.text.title)
        values = {key: entry["value"] for key, entry in (self.parameters | changes["parameters"]).items()}
        if "announce" in self.questions and values["announce"] == "private" and Stage.FEEDBACK not in values["stages"]:
            changes["parameters"]["stages"] = {"value": [*values["stages"], Stage.FEEDBACK.value], "basis": ""}
        changes["is_of_record"] = (self.cleaned_data["text_is"] or self.initial["text_is"]) == OF_RECORD
        year = self.cleaned_data.get("year") or self.plan.year
        return changes if year == self.plan.year else self._for_year(changes, year)

    def _for_year(self, changes: dict[str, Any], year: int) -> dict[str, Any]:
        """Move what was left as proposed to another year. What was typed stays."""
        former, moved = self.plan.year, {**changes, "year": year}
        moved["schedule"] = {
            stage: tuple(
                same_day(day, year - former) if day == self._proposed_days(stage)[end] else day
                for end, day in enumerate(days)
            )
            for stage, days in changes["schedule"].items()
        }
        if changes["title"] == self.plan.title:
            moved["title"] = for_year(self.plan.title, former, year)
        if "legal_basis" not in changes["parameters"]:
            basis = self.parameters["legal_basis"]
            if (words := in_year(basis["value"], former, year)) != basis["value"]:
                moved["parameters"] = {**changes["parameters"], "legal_basis": {**basis, "value": words}}
        if "text_is" not in self.changed_data and self.found.year:
            moved["is_of_record"] = self.found.year == year and not is_standing_rule(self.found.text.title)
        return moved

    def _proposed_days(self, stage: str) -> tuple[date | None, date | None]:
        first, last = (self.fields[f"{stage}__{end}"].initial for end in ("first", "last"))
        return self.offered.get(stage, (first, last))

    @property
    def doubts_year(self) -> bool:
        """Whether the text states a year that is too far off to be meant."""
        stated = self.found.year
        return "year" in self.fields and stated is not None and abs(stated - self.plan.year) > 1

    def asked(self) -> Iterator[Line]:
        """What people have to answer."""
        for key, fact in self.questions.items():
            yield Line(key, "", "", [self[f"ask__{key}"]], _sentences(fact))

    def stated(self) -> Iterator[Line]:
        """The rules that the text states, also in words that were not understood, and those with fields here."""
        for key, parameter in PARAMETERS.items():
            fact = self.found.rules.get(key)
            if key in self.questions or (fact is None and key not in self.keys):
                continue
            words, fields = words_for(key, self.parameters[key]["value"]), [self[name] for name in self.names(key)]
            unclear = fact is not None and not fact.is_certain and key not in self.answered
            sentences = _sentences(fact) if key != "stages" or (fact and fact.value) else ()
            yield Line(key, str(parameter.label), words, fields, sentences, unclear=unclear)

    def unsaid(self) -> Iterator[tuple[str, str]]:
        """The other rules that the text does not mention, with their defaults."""
        for key in applying(PARAMETERS, self.plan.subjects):
            if key not in {*self.keys, *self.found.rules, *self.questions, *self.missing}:
                yield str(PARAMETERS[key].label), words_in(self.parameters, key, self.parameters[key]["value"])

    def days(self) -> Iterator[Line]:
        """The stages with their days. A text that dates some stages most likely dates those that need days too."""
        for stage in self.stages:
            found, (first, last) = self.found.schedule.get(stage), self._proposed_days(stage)
            words = days_words(first, last, self.plan.year) if first and last else ""
            if stage in self.offered:
                words = _("%s (a proposal: check it)") % words
            elif found and (found.is_counted or not found.sure):
                words = _("%s (an estimate: check it)") % words
            defined = known_stages(self.plan.process)[stage]
            is_in_doubt = found is not None and not found.sure and not found.is_counted
            is_lacking = (not first and defined.needs_dates) or (stage in self.offered and bool(self.found.schedule))
            fields, sentences = [self[f"{stage}__first"], self[f"{stage}__last"]], found.sentences if found else ()
            yield Line(stage, str(defined.title), words, fields, sentences, unclear=is_in_doubt or is_lacking)

    def item_sentences(self) -> tuple[Sentence, ...]:
        return _sentences(self.found.items)[:1]

    def text(self) -> Iterator[list[tuple[str, int | None]]]:
        """The paragraphs, cut into sentences: (words, where it begins if it is quoted)."""
        facts = [*self.found.rules.values(), self.found.items]
        used = {sentence.start for fact in facts for sentence in _sentences(fact)}
        used |= {sentence.start for days in self.found.schedule.values() for sentence in days.sentences}
        for line in self.found.text.lines:
            yield [(s.text, s.start if s.start in used else None) for s in line.sentences]


def _texts(fact: Fact) -> set[str]:
    return {sentence.text for sentence in _sentences(fact)}


def _sentences(fact: Fact | None) -> tuple[Sentence, ...]:
    return tuple(
        dict.fromkeys(sentence for finding in (fact.findings if fact else ()) for sentence in finding.sentences)
    )
