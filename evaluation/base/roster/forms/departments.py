import re

from django import forms
from django.utils.translation import gettext_lazy as _

from documents.forms.limits import LongTextField
from evaluation.base.roster.actions.enrol import Contact

BETWEEN_CELLS = re.compile(r"[\s,，、;；:：]+")
_SERIAL = re.compile(r"^ *[(（]?(?:\d{1,3}|[一二三四五六七八九十]+)(?:[.．、,，)）]\s?|\s)")
_HEADING = re.compile(
    r"序号|编号|(?:.[直属]|承办|政府)?部门|.*(?:单位|名称|名单|通讯录|表)|(?:乡镇|街道|村|社区|[()（）])+"
)
_PHONE = re.compile(r"(?!(?<=\w)\d\d? )([+(（]?\d[\d ()（）\-－/转]{2,}\d)(?=[\s,，、;；]|$)")  # not the 2 of 张伟2
# what else stands in the number's place: 内线801, 5550101（办）, a dash, or a word for none
_OTHER_PHONE = re.compile(r".*[\dA-Za-z].*|\W+|暂?[无缺]|没有|待[定补]|同上|不详|未[知定]")
_COLUMN = re.compile(r"单位|部门|名称|姓名|联[系络]|负责人|电话")
_LABEL = re.compile(r"(?:^(?:承办)?单位|联系人|(?:联系)?电话|手机)[:：]")
_BRACKETED_CONTACT = re.compile(r"[(（](\D+[\d -]{4,})[)）]\s*$")
_QUOTED_CELL = re.compile(r'"([^"\t]*)"')  # as Excel copies one with a line break
_UNIT = re.compile(r"[省市县区乡镇].+[委办联会院部站所]|.+(?:局|政府|委员会|办公室|办事处|街道|中心|公司)")


class DepartmentsForm(forms.Form):
    lines = LongTextField(
        label=_("Add handling units"),
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text=_("Enter one per line: unit, contact, phone number. You can paste from a spreadsheet."),
    )

    def clean_lines(self) -> list[Contact]:
        """Parse one contact per line. The error gives the line number."""
        contacts = []
        pasted = _QUOTED_CELL.sub(lambda cell: "".join(cell[1].split()), self.cleaned_data["lines"])
        for number, line in enumerate(pasted.splitlines(), 1):
            if (read := _contacts_in(line)) is None:
                error = _("Line %(number)s could not be read. Write the unit alone, or unit, contact and phone number.")
                raise forms.ValidationError(error, params={"number": number})
            contacts += read
        return contacts


def _contacts_in(line: str) -> list[Contact] | None:
    """None where it is unclear what is the unit and who its contact."""
    line = _LABEL.sub(" ", _BRACKETED_CONTACT.sub(r" \1", line))
    words, *phone = _split_at_phone(_SERIAL.sub("", line).rstrip().rstrip("。"))
    unit, *rest = BETWEEN_CELLS.split(words.strip(" 　"))
    rest = list(filter(None, rest))
    is_heading = _HEADING.fullmatch(unit) and (not rest or any(map(_COLUMN.search, rest)))
    if not phone and (is_heading or not (unit or rest)):
        return []
    if not phone and any(map(_UNIT.fullmatch, rest)):
        read = [Contact(name) for name in (unit, *rest)]
    elif (phone and not rest) or sum(len(cell) > 1 for cell in rest) > 1:  # a name of two characters may be spaced
        return None
    else:
        read = [Contact(unit, "".join(rest), *phone)]
    fits = all(len(cell) <= room for contact in read for cell, room in zip(contact, (60, 60, 30), strict=True))
    return read if unit and fits else None


def _split_at_phone(line: str) -> list[str]:
    """The text before the number, and the number if there is one."""
    found = _PHONE.split(line)[:2]
    for gap in list(BETWEEN_CELLS.finditer(found[0]))[1:]:
        before, after = line[: gap.start()], line[gap.end() :]
        cell = BETWEEN_CELLS.split(after)[0]
        name = "".join(BETWEEN_CELLS.split(before.strip())[1:])
        is_name = (len(name) > 1 or cell.isascii()) and not (_UNIT.fullmatch(name) or _COLUMN.match(name))
        if is_name and _OTHER_PHONE.fullmatch(cell) and not _PHONE.match(after):
            return [before, cell]
    return found
