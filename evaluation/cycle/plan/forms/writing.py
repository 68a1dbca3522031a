"""The plan as running text, with fields for the parts that vary between plans."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any, NamedTuple

from django.forms import Textarea, TextInput, ValidationError
from django.forms.boundfield import BoundField
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.forms.limits import WHOLE_TEXT, LongTextField
from documents.templates.blanks import Blank, Line, text_with_blanks
from evaluation.cycle.plan.forms.drawing_up import DetailsForm
from evaluation.cycle.plan.forms.rules import RulesForm, VersionForm
from evaluation.cycle.plan.kinds import ParameterKind
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan, schedule_row, with_own_rows
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.processes import stages_under
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.recognition.text import SchemeText, clean
from evaluation.cycle.plan.schemes.of_record import former_text, own_scheme

ITEMS, DAYS = "述职内容", "时间"
RULES = {  # by the placeholder of the paper
    "制定依据": "legal_basis",
    "报告期间": "period",
    "选民代表人数": "voters_about",
    "邀请人员": "invited",
    "评议会名称": "meeting_name",
    "字数上限": "word_limit",
    "述职时限": "minutes_limit",
    "结果运用": "use_of_result",
}
DEPUTIES = "代表人数"  # chosen after the text
SHORTEST = 8
IN_A_LINE = 30  # characters; a longer text gets several lines
_DATED = re.compile(r"[\d〇○零一二三四五六七八九十]\s*[年月日届]|20\d\d")


class WithoutBasis(RulesForm):
    """Rules on a page that does not ask for their basis: what is not changed keeps it."""

    def changes(self) -> dict[str, Any]:
        changes = super().changes()
        changes["parameters"] = {
            key: {"value": entry["value"], "basis": ""}
            for key, entry in changes["parameters"].items()
            if entry["value"] != self.parameters[key]["value"]
        }
        return changes


class Paragraph(NamedTuple):
    """`parts`: words and the fields between them."""

    style: str
    parts: list[str | list[BoundField]]


class WritingForm(DetailsForm, WithoutBasis):
    """Fields for the blanks of the paper; a sentence whose field stays empty drops out of it."""

    def __init__(self, data: Any = None, *, plan: Plan) -> None:
        rules = rules_of(plan)
        stages = [stage.key for stage in stages_under(rules, plan.process)]
        self.lines, self.row_stages = _text(plan)
        named = {part.name for line in self.lines for part in line.parts if isinstance(part, Blank)}
        super().__init__(
            data,
            schedule=schedule_of(plan),
            stages=stages,
            parameters=plan.parameters,
            keys=tuple(key for name, key in RULES.items() if name in named),
            initial={
                "lock_version": plan.lock_version,
                "title": plan.title,
                "items": "\n".join(item.text for item in plan.content_items.all()),
            },
        )
        for key in self.keys:
            if PARAMETERS[key].kind == ParameterKind.NUMBER:  # 0 and an empty field are the same
                self.fields[key].required = False
                self.fields[key].initial = self.fields[key].initial or None
            if PARAMETERS[key].kind == ParameterKind.TEXT:
                length = len(self.fields[key].initial)
                short = TextInput({"size": 2 * max(length, SHORTEST) + 1})  # a Chinese sign is two wide
                long = Textarea({"rows": 1 + length // IN_A_LINE})
                self.fields[key].widget = long if length > IN_A_LINE else short
        for field in self.fields.values():
            field.widget.attrs["aria-label"] = str(field.label)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        for key in self.keys:
            if PARAMETERS[key].kind == ParameterKind.NUMBER and key not in self.errors:
                cleaned[key] = cleaned[key] or 0
            if PARAMETERS[key].kind == ParameterKind.TEXT and key not in self.errors:
                cleaned[key] = "".join(cleaned[key].splitlines())
        return cleaned

    def paragraphs(self) -> Iterator[Paragraph]:
        """The text as printed. Each placeholder is a field the first time and plain text after that."""
        seen: set[str] = set()
        for line in self.lines:
            yield Paragraph(line.style, [self._part(part, seen) for part in line.parts if part])

    def _part(self, part: str | Blank, seen: set[str]) -> str | list[BoundField]:
        if isinstance(part, str):
            return part
        if part.name == DAYS:
            stage = self.row_stages[part.number - 1]
            return [self[f"{stage}__first"], self[f"{stage}__last"]] if stage in self.stages else part.words
        if part.name == DEPUTIES:
            return part.words if part.words != "0" else _("(chosen in next step)")
        if part.name in seen:
            return part.words
        seen.add(part.name)
        return [self["items" if part.name == ITEMS else RULES[part.name]]]


class OwnTextForm(VersionForm):
    """The office's text of the plan that this one was copied from. It is only proposed until it is saved."""

    own_text = LongTextField(
        label=gettext_lazy("Plan text"),
        help_text=gettext_lazy(
            "Its dates and rules are read when you save. Leave it empty to have the plan composed from its rules."
        ),
        required=False,
        longest=WHOLE_TEXT,
        widget=Textarea({"rows": 30, "lang": "zh-Hans"}),
    )

    def __init__(self, data: Any = None, *, plan: Plan) -> None:
        self.plan, self.former, saved = plan, former_text(plan), own_scheme(plan)
        text = saved.pasted if saved else self.former
        super().__init__(data, initial={"lock_version": plan.lock_version, "own_text": text})

    def clean_own_text(self) -> str:
        text: str = self.cleaned_data["own_text"]
        year = SchemeText(clean(text)).title_year
        if year and year != self.plan.year and year == SchemeText(clean(self.former)).title_year:
            raise ValidationError(_("The title still says %(year)s. Change it and the other dates.") % {"year": year})
        return text

    def to_check(self) -> list[str]:
        """Return the paragraphs that are as they were, and hold a date or the name of somebody on the former list."""
        listed = self.plan.copied_from.assessments.select_related("mandate__deputy") if self.plan.copied_from else ()
        names, former = [about.subject.plain_name for about in listed], set(self.former.splitlines())
        kept = (line for line in (self["own_text"].value() or "").splitlines() if line in former)
        return [line for line in kept if _DATED.search(line) or any(name in line for name in names)]


def _text(plan: Plan) -> tuple[list[Line], list[str]]:
    """Return the text with all stages, also those that have no days yet, and the keys of those stages."""
    paper = implementation_plan(plan)
    shipped = {stage.key: schedule_row(stage, "", paper.round) for stage in stages_under(rules_of(plan), plan.process)}
    rows = with_own_rows(plan, shipped, paper.round)
    lines = text_with_blanks(replace(paper, schedule=tuple(rows.values())), {ITEMS, DAYS, DEPUTIES, *RULES})
    return lines, list(rows)
