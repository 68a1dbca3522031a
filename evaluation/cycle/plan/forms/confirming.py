"""The rules that were read out of a text, each beside its sentence, as one form to confirm."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.forms.fields import NumberField
from documents.forms.limits import WHOLE_TEXT, LongTextField, UploadField
from documents.forms.merging import proposed
from evaluation.base.core.wording import join_clauses
from evaluation.cycle.plan.forms.drawing_up import DetailsForm, YearForm
from evaluation.cycle.plan.forms.writing import WithoutBasis
from evaluation.cycle.plan.kinds import Kind
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import EDITED, OF_THE_ROAD, PARAMETERS, Rules, with_defaults
from evaluation.cycle.plan.parties import city_is_county
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.recognition import Fact, Finding, Sentence, basis_of
from evaluation.cycle.plan.recognition.unread import not_taken, with_a_time
from evaluation.cycle.plan.schemes.from_text import PUBLIC, read_in
from evaluation.cycle.plan.schemes.of_record import citing, is_of_record
from evaluation.cycle.plan.schemes.rescheduling import AT_LEAST, around
from evaluation.cycle.plan.schemes.shipped import preset_named, usual_preset
from evaluation.cycle.plan.states import Source, Stage
from evaluation.cycle.plan.subjects import applying
from evaluation.cycle.plan.validation import DATED, stages_of, undated
from evaluation.cycle.plan.wording import words_for

DEFAULT = "default"
OF_RECORD = "record"
SHOWN = ("evaluators", "stages")  # shown even if absent from the text, because much depends on them
_ELSEWHERE = {Kind.GRADING, Kind.WARNINGS}  # they have a page of their own


class TextForm(YearForm):
    """The office's scheme, of this year or an earlier one: a file, or its text."""

    file = UploadField(
        label=gettext_lazy("Your plan (Word file)"),
        required=False,
        help_text=gettext_lazy(".docx, .doc, .odt or .wps, up to 20 MB."),
    )
    text = LongTextField(
        longest=WHOLE_TEXT,
        label=gettext_lazy("Or paste the plan text"),
        required=False,
        strip=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    year = NumberField(label=gettext_lazy("Plan year"), min_value=2000, max_value=2100)
    field_order = ("file", "text", "year")

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if not cleaned.get("file") and not (cleaned.get("text") or "").strip() and "file" not in self.errors:
            self.add_error("file", _("Choose a Word file or paste the plan text."))
        elif cleaned.get("file") and (cleaned.get("text") or "").strip():
            self.add_error("text", _("Use either the file or the pasted text, not both."))
        return cleaned


@dataclass(frozen=True, slots=True)
class Line:
    """One rule: its name, its value in words, its fields if it has any here, and the sentences."""

    label: str
    words: str
    fields: list[Any]
    sentences: tuple[Sentence, ...]
    basis: str = ""
    lacking: bool = False
    unclear: bool = False  # the text speaks of it in words that were not understood

    @property
    def open(self) -> bool:
        """Whether somebody has to look at the fields."""
        return self.lacking or self.unclear or any(field.errors for field in self.fields)


class ConfirmForm(DetailsForm, WithoutBasis):
    """Prefilled from the text. Ambiguous rules become questions, and so do those that make results public."""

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
        self.found = read_in(text, city_is_county=city_is_county(text, plan.congress))
        if data is not None:  # a stage that was switched on has days at once
            data = _with_stage_of_poster(data, rules)
            rules = replace(rules, stages=tuple(data.getlist("stages")))
        self.questions = {key: fact for key, fact in self.found.rules.items() if not fact.is_certain and fact.options}
        self.questions |= self._of_publicity(plan)
        self.answered = self._answered_before(plan)
        self.questions = {key: fact for key, fact in self.questions.items() if key not in self.answered}
        self.of_the_road = [key for key in applying(OF_THE_ROAD, plan.subjects) if key not in self.found.rules]
        stated, usual = schedule_of(plan), preset_named(plan.scheme, plan.congress.level)
        days = {stage: days.in_year(plan.year) for stage, days in usual.schedule.items()} if usual else {}
        offered = around(days, stated, timezone.localdate())
        self.offered = {stage: offered[stage] for stage in undated(rules, stated, plan.process) if stage in offered}
        if rules.measures_days and (span := self.offered.get(Stage.RECTIFICATION)):
            # its end caps the scheme's days for measures, which begin with a feedback that may come weeks later
            self.offered[Stage.RECTIFICATION] = (
                span[0],
                max(span[1], span[0] + AT_LEAST + timedelta(rules.measures_days)),
            )
        for stage, span in self.offered.items():
            if data is not None and f"{stage}__first" not in data:  # its row was not on the page
                data = data.copy()
                data[f"{stage}__first"], data[f"{stage}__last"] = map(str, span)
        shown = {*SHOWN, *self.of_the_road, *self.found.rules} - self.questions.keys()
        keys = [key for key in dict.fromkeys(SHOWN + EDITED) if key in shown]
        items = [item.text for item in plan.content_items.all()]
        super().__init__(
            data,
            schedule=stated,
            stages=stages_of(rules, plan.process),
            parameters=plan.parameters,
            keys=tuple(key for key in keys if PARAMETERS[key].kind not in _ELSEWHERE),
            has_groups=plan.is_about_deputies,
            initial={
                "lock_version": plan.lock_version,
                "title": plan.title,
                "text_is": OF_RECORD if is_of_record(plan.scheme_text) else "model",
                "items": "\n".join(items or usual_preset(plan.congress.level).content_items),
            },
        )
        for stage, (first, last) in self.offered.items():
            self.initial = {**self.initial, f"{stage}__first": proposed(first), f"{stage}__last": proposed(last)}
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
        """Both answers to each rule that would make results public, whether by the text or by our default."""
        questions = {}
        for key, values in PUBLIC.items():
            findings = self.found.rules.get(key, Fact(())).findings
            stated = [finding.value for finding in findings]
            if values[0] in (*stated, with_defaults(plan.parameters)[key]["value"]):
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
        return {**changes, "is_of_record": (self.cleaned_data["text_is"] or self.initial["text_is"]) == OF_RECORD}

    def asked(self) -> Iterator[Line]:
        """What people have to answer."""
        for key, fact in self.questions.items():
            yield Line("", "", [self[f"ask__{key}"]], _sentences(fact))

    def road(self) -> list[Any]:
        """Return the fields of the rules that change the work, where the text is silent."""
        return [self[name] for key in self.of_the_road for name in self.names(key)]

    def stated(self) -> Iterator[Line]:
        """The rules stated in the text, including those whose wording could not be parsed."""
        for key, parameter in PARAMETERS.items():
            fact = self.found.rules.get(key)
            if key in self.questions or (fact is None and key not in SHOWN):
                continue
            names = [name for name in self.fields if name.partition("__")[0] == key and not name.endswith("__basis")]
            words = words_for(key, self.parameters[key]["value"])
            basis = fact.basis if fact and fact.is_certain else ""
            fields = [self[name] for name in names]
            unclear = fact is not None and not fact.is_certain and key not in self.answered
            line = Line(str(parameter.label), words, fields, _sentences(fact), basis, unclear=unclear)
            yield self._of_stages(line, fact) if key == "stages" else line

    def _of_stages(self, line: Line, fact: Fact | None) -> Line:
        """A stage that the text does not name is marked as a default, and no sentence is quoted for it."""
        named = fact.value if fact and fact.is_certain else []
        if added := [stage for stage in self.parameters["stages"]["value"] or () if stage not in named]:
            default = _("%(stages)s (a default: not recognised in the original)") % {
                "stages": words_for("stages", added)
            }
            line = replace(line, words=join_clauses([words_for("stages", named), default]) if named else default)
        return line if named else replace(line, sentences=(), basis="")

    def unsaid(self) -> Iterator[tuple[str, str]]:
        """The rules that the text does not mention, with their defaults."""
        for key, parameter in PARAMETERS.items():
            if key not in {*SHOWN, *self.of_the_road, *self.found.rules, *self.questions}:
                yield str(parameter.label), words_for(key, self.parameters[key]["value"])

    def days(self) -> Iterator[Line]:
        """The stages with their days; those without a sentence are to be dated."""
        unread = self.found.unread
        for stage in self.stages:
            found = self.found.schedule.get(stage)
            fields = [self[f"{stage}__first"], self[f"{stage}__last"]]
            first, last = (field.initial for field in fields)
            words = _span(*self.offered.get(stage, (first, last)))
            if stage in self.offered:
                words = _("%s (a proposal: check it)") % words
            elif found and (found.is_counted or not found.sure):
                words = _("%s (an estimate: check it)") % words
            lacking = not first and stage in DATED
            others = not_taken(self.found.text, self.found.schedule, unread, stage)
            is_in_doubt = bool(others or (found and not found.sure and not found.is_counted))
            own = found.sentences if found else ()
            sentences = (*own[:1], *others, *own[1:])  # the page quotes two
            unclear = is_in_doubt and (bool(found) or stage in self.offered or not first)
            unclear |= stage in self.offered and bool(self.found.schedule)  # a text with days most likely has these too
            yield Line(str(stage.label), words, fields, sentences, lacking=lacking, unclear=unclear)

    def times_left(self) -> list[Sentence]:
        """Return the sentences with a time that no row took or asks about."""
        asked = {sentence for line in self.days() if line.unclear for sentence in line.sentences}
        return [each for each in with_a_time(self.found.unread, self.found.schedule) if each not in asked]

    def item_sentences(self) -> tuple[Sentence, ...]:
        return _sentences(self.found.items)[:1]

    def text(self) -> Iterator[list[tuple[str, int | None]]]:
        """The paragraphs, cut into sentences: (words, where it begins if it is quoted)."""
        facts = [*self.found.rules.values(), self.found.items]
        used = {sentence.start for fact in facts for sentence in _sentences(fact)}
        used |= {sentence.start for days in self.found.schedule.values() for sentence in days.sentences}
        used |= {sentence.start for line in self.days() for sentence in line.sentences}
        for line in self.found.text.lines:
            yield [(s.text, s.start if s.start in used else None) for s in line.sentences]


def _with_stage_of_poster(data: Any, rules: Rules) -> Any:
    """Return what was sent, with the stage of opinions switched on if the clerk has just asked for the poster."""
    if "web" in data.getlist("channels") and "web" not in rules.channels:
        data = data.copy()
        data.setlist("stages", list(dict.fromkeys([*data.getlist("stages"), Stage.OPINIONS.value])))
    return data


def _span(first: date | None, last: date | None) -> str:
    if first is None or last is None:
        return _("not dated")
    return _day(first) if first == last else _("%(first)s to %(last)s") % {"first": _day(first), "last": _day(last)}


def _day(day: date) -> str:
    return date_format(day, "DATE_FORMAT")


def _texts(fact: Fact) -> set[str]:
    return {sentence.text for sentence in _sentences(fact)}


def _sentences(fact: Fact | None) -> tuple[Sentence, ...]:
    return tuple(
        dict.fromkeys(sentence for finding in (fact.findings if fact else ()) for sentence in finding.sentences)
    )
