"""Departments, officials or named things as a clerk types or pastes them: one a line."""

import re
from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import subject_errors
from evaluation.cycle.plan.forms.people import people_in
from evaluation.cycle.plan.states import SubjectKind

_SERIAL = re.compile(
    r"^(?:\d{1,3}(?:[.．](?!\d)|[、)）]|\s)|[(（](?:\d{1,3}|[一二三四五六七八九十]+)[)）]|[一二三四五六七八九十]+、)\s*"
)
_BEGINS_A_NAME = re.compile(r"\d+[ 　、]|[一二三四五六七八九十]+、")  # as well: 120 急救站, 一、二级公路
_BEFORE_POST = re.compile(r"\t|(?<!\d)[:：]|[:：](?!\d)")  # not the colon of 1:500
_HEADING = re.compile(r"(?:序号\s*)?(?:姓名|(?:单位|部门|项目|事项)?名称|被评议(?:单位|部门|人员))(?:\s.*)?")
_GAP = re.compile(r"[^ -~] [^ -~]")  # not beside a figure or a Latin letter: 提档 30 公里
HELP = {
    SubjectKind.DEPARTMENT: _("One unit a line. Its head may follow a colon."),
    SubjectKind.OFFICIAL: _("One person a line. The post may follow a colon."),
    SubjectKind.MATTER: _("One report or project a line. The responsible unit may follow a colon."),
}


def subjects_in(text: str) -> list[TypedName]:
    """After a colon, or in the next cells of a pasted table, stands the post. Serial numbers are dropped.

    One that may be a part of the name is dropped only where most lines have a number.
    """
    lines = [line for line in map(str.strip, text.splitlines()) if line and not _HEADING.fullmatch(line)]
    is_numbered = 2 * sum(bool(_SERIAL.match(line)) for line in lines) > len(lines)
    split = (_BEFORE_POST.split(_without_serial(line, at if is_numbered else 0)) for at, line in enumerate(lines, 1))
    return [TypedName(" ".join(name.split()), " ".join(" ".join(rest).split())) for name, *rest in split]


def _without_serial(line: str, place: int) -> str:
    """`place`: in a list that is numbered, else 0. It tells 4.120急救站 from 1.5万亩农田."""
    if not place:
        return line if _BEGINS_A_NAME.match(line) else _SERIAL.sub("", line)
    return line.removeprefix(f"{place}.") if line.startswith(f"{place}.") else _SERIAL.sub("", line)


def as_lines(names: Iterable[TypedName]) -> str:
    return "\n".join(f"{name}：{post}" if post else name for name, post in names)


def checked_subjects(text: str, subjects: str) -> tuple[TypedName, ...]:
    """Officials are people, and are read as deputies are. Raises ValidationError."""
    names = people_in(text) if subjects == SubjectKind.OFFICIAL else subjects_in(text)
    if errors := list(subject_errors(names)):
        raise forms.ValidationError(errors)
    return tuple(names)


def name_doubts(names: Iterable[TypedName], subjects: str) -> list[str]:
    """Return what must be confirmed of each unit or project where a space may stand for the colon."""
    if subjects not in (SubjectKind.DEPARTMENT, SubjectKind.MATTER):
        return []
    doubt = _("The whole line “%s” is the name. (Put a colon before who is in charge.)")
    return [doubt % name for name, post in names if not post and _GAP.search(name)]


class SubjectsForm(forms.Form):
    names = LongTextField(label=_("Who or what is evaluated"), widget=forms.Textarea(attrs={"rows": 8}))

    def __init__(self, *args: Any, subjects: str, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.subjects = subjects
        self.fields["names"].help_text = HELP[SubjectKind(subjects)]

    def clean_names(self) -> tuple[TypedName, ...]:
        return checked_subjects(self.cleaned_data["names"], self.subjects)
