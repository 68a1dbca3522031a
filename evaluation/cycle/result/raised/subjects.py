"""The cell that says whom an opinion is about: one deputy, several, or none."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django import forms

from evaluation.base.core.wording import join_words
from evaluation.base.table_reader.cells import squeezed
from evaluation.cycle.opinion.states import NOBODY_IN_PARTICULAR
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.sheets.cells import SubjectCell

_BETWEEN_NAMES = re.compile(r"[、，,；;/\s]+(?![^（(]*[）)])")  # not inside the mark of a namesake
_NOBODY = {"不针对代表", "不针对", "无", "-", "—"}


@dataclass(frozen=True, slots=True)
class Subjects:
    """Whom one thing is about, in the order of the plan's list."""

    assessments: tuple[Assessment, ...] = ()

    @classmethod
    def of(cls, assessments: Iterable[Assessment]) -> Subjects:
        return cls(tuple(sorted(set(assessments), key=lambda about: (about.order, about.pk))))

    def __str__(self) -> str:
        return join_words(about.subject.name for about in self.assessments) or str(NOBODY_IN_PARTICULAR)

    @property
    def single(self) -> Assessment | None:
        """Return the subject if there is exactly one."""
        return self.assessments[0] if len(self.assessments) == 1 else None


class SubjectsCell(SubjectCell):
    """It takes one name, several names, or the words for nobody."""

    def offer(self, assessments: Iterable[Assessment]) -> None:
        super().offer(assessments)
        self.choices.append((Subjects(), NOBODY_IN_PARTICULAR))

    def prepare_value(self, value: Any) -> Any:
        return str(value) if isinstance(value, Subjects) else super().prepare_value(value)

    def to_python(self, value: Any) -> Any:
        typed = squeezed(forms.CharField.to_python(self, value))
        if not typed:
            return ""
        if typed in _NOBODY or typed == squeezed(str(NOBODY_IN_PARTICULAR)):
            return Subjects()
        names = [value] if self._meant_by(typed) else _BETWEEN_NAMES.split(value.strip())
        meant = [SubjectCell.to_python(self, name) for name in names if name]
        return Subjects.of(meant)
