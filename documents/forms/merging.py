"""A three-way merge of a form: what its page showed, what the person sent, and what is stored now.

Two people may edit the same data at once. A field that the person left alone takes the value that is stored now. A
field that only this person changed keeps the value that was sent. A field that both changed differently is a conflict.

A control is one field of the form or of one of its rows. The page remembers what each control showed in a signed token
(`stale_pages.py`). `seen.py` adds marks to the token, for things that the page showed outside its fields.
"""

import re
from base64 import urlsafe_b64encode
from copy import copy
from dataclasses import dataclass, field
from functools import cached_property
from hashlib import blake2b
from typing import TYPE_CHECKING, Any

from django import forms
from django.utils.translation import gettext as _

from documents.forms.seen import follow_moved_rows, is_mark, marks_of, unseen_changes

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from django.http import QueryDict

# What a page showed, by the HTML name of each control: a digest of its value, or the ticked values of a checkbox list.
Shown = dict[str, str | list[str]]

_PROPOSED = "?"  # prefixes the digest of a value that the page only proposed, and that is not stored
_VERSION_FIELDS = ("lock_version",)
_DATE_AND_TIME = re.compile(r"^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::00)?$")


@dataclass(frozen=True)
class Control:
    """A field of an unbound form, with its stored value as a browser would send it."""

    bound_field: forms.BoundField
    stored: list[str]

    @property
    def is_list(self) -> bool:
        return bool(getattr(self.bound_field.field.widget, "allow_multiple_selected", False))

    @property
    def is_box(self) -> bool:
        return isinstance(self.bound_field.field.widget, forms.CheckboxInput)

    @property
    def is_proposed(self) -> bool:
        """Return whether the initial value is only a proposal, and not a stored value.

        This is so if `initial` is callable, such as `timezone.localdate`, or if the form sets `only_proposes`.
        """
        form, name = self.bound_field.form, self.bound_field.name
        if getattr(form, "only_proposes", False):
            return name in form.fields
        return callable(form.initial.get(name, self.bound_field.field.initial))

    @property
    def is_version(self) -> bool:
        """Return whether this is the hidden field with the row's version. A form may name such fields in `versions`."""
        return self.bound_field.name in getattr(self.bound_field.form, "versions", _VERSION_FIELDS)

    @property
    def is_merged(self) -> bool:
        """Return whether the merge may replace the value that was sent.

        A hidden field is not merged, because it may record what the person saw and agreed to. A form whose hidden
        fields hold ordinary values sets `merges_hidden_fields` to have them merged.
        """
        return not self.bound_field.is_hidden or getattr(self.bound_field.form, "merges_hidden_fields", False)

    @cached_property
    def shown(self) -> str | list[str]:
        """Return this control's entry in `Shown` for a page that is rendered now."""
        if not (self.is_merged or self.is_version):
            return ""
        return sorted(self.stored) if self.is_list else _PROPOSED * self.is_proposed + _digest(self.stored)

    def sent_in(self, data: QueryDict) -> list[str]:
        name = self.bound_field.html_name
        if self.is_box:
            return ["on"] if self.bound_field.field.widget.value_from_datadict(data, {}, name) else []
        return data.getlist(name)

    def agrees_with(self, data: QueryDict) -> bool:
        return _normalised(self.sent_in(data)) == _normalised(self.stored)

    def conflict_with(self, entered: list[str], shown: str | list[str] | None = None) -> str:
        """Return a message that quotes the stored and the entered value, or "" for a hidden field.

        If `entered` matches `shown`, the message says that the page showed the value, not that the person entered it.
        The field's `aria-label` is preferred to its label, because in a table it also names the row.
        """
        widget = self.bound_field.field.widget
        if widget.is_hidden:
            return ""
        options = {"on": "✓"} if self.is_box else dict(_options(widget))
        theirs, mine = (options.get(text, text) or "—" for text in map(_normalised, (self.stored, entered)))
        label = widget.attrs.get("aria-label") or self.bound_field.label
        sentence = _("%(label)s: “%(stored)s” is saved now. You entered “%(entered)s”.")
        if shown is not None and _is_as_shown(entered, shown):
            sentence = _("%(label)s: “%(stored)s” is saved now. Your page showed “%(entered)s”.")
        return sentence % {"label": label, "stored": theirs, "entered": mine}


@dataclass(slots=True)
class Merge:
    """The merged POST data, and a message for each control that the person must check before saving again."""

    data: QueryDict
    conflicts: dict[str, str] = field(default_factory=dict)


def proposed[T](value: T) -> Callable[[], T]:
    """Wrap a field's `initial` to mark it as a proposal. The merge keeps whatever is sent for such a field."""
    return lambda: value


def parts_of(form: forms.BaseForm) -> Iterator[forms.BaseForm]:
    """Yield the form and its rows: the forms in its attributes, alone or in a list, dictionary or formset."""
    yield form
    for held in vars(form).values():
        members = (
            held.values() if isinstance(held, dict) else held if isinstance(held, list | forms.BaseFormSet) else [held]
        )
        yield from (member for member in members if isinstance(member, forms.BaseForm))


def controls_of(form: forms.BaseForm) -> dict[str, Control]:
    """Return the controls and marks of a form and its rows, by HTML name.

    File and password fields are left out because they show no value, and disabled fields because nobody changes them.
    """
    controls = {}
    for part in parts_of(form):
        for name, declared in part.fields.items():
            if not (declared.disabled or isinstance(declared.widget, forms.FileInput | forms.PasswordInput)):
                controls[part.add_prefix(name)] = Control(part[name], _initial_as_sent(part[name]))
        controls.update((mark.html_name, Control(mark, [mark.field.initial])) for mark in marks_of(part))
    return controls


def shown_by(controls: Mapping[str, Control]) -> Shown:
    return {name: control.shown for name, control in controls.items()}


def without_proposals(shown: Shown) -> Shown:
    return {name: value for name, value in shown.items() if not str(value).startswith(_PROPOSED)}


def merge(shown: Shown, sent: QueryDict, current: Mapping[str, Control]) -> Merge:
    """Merge the POST data with the `current` controls, and collect the conflicts.

    A control takes its stored value if the person left it alone, or if it was not on the person's page.
    """
    shown, sent, conflicts = follow_moved_rows(shown, sent, current)
    merged = Merge(copy(sent), conflicts | unseen_changes(shown, sent, current))
    for name, control in current.items():
        before = shown.get(name)
        is_unchanged = before == control.shown and isinstance(before, str)
        if is_unchanged or control.is_proposed or control.is_version or is_mark(name) or not control.is_merged:
            continue
        mine = control.sent_in(sent)
        if control.is_list:
            _set_values(merged.data, name, _merged_ticks(set(before or ()), mine, control.stored))
        elif before is None:
            _set_values(merged.data, name, mine or control.stored)
        elif _is_as_shown(mine, before) or not (control.is_box or name in sent):
            _set_values(merged.data, name, control.stored)
        elif not control.agrees_with(sent):
            merged.conflicts[name] = control.conflict_with(mine)
    merged.conflicts |= _conflicts_of_removed_rows(shown, sent, current)
    for name, control in current.items():
        if control.is_version and not merged.conflicts:  # no conflict, so the save may build on the stored version
            _set_values(merged.data, name, control.stored)
    return merged


def _merged_ticks(before: set[str], mine: list[str], stored: list[str]) -> list[str]:
    """Apply the boxes that the person ticked or unticked to the stored list. A checkbox list never has a conflict."""
    unticked = before.difference(mine)
    ticked = [*(value for value in mine if value not in before), *(value for value in stored if value not in unticked)]
    kept = set(ticked)
    return list(dict.fromkeys(value for value in (*mine, *ticked) if value in kept))


def _conflicts_of_removed_rows(shown: Shown, sent: QueryDict, current: Mapping[str, Control]) -> dict[str, str]:
    """Return a conflict for each value that the person entered in a row or field that no longer exists."""
    entered = {name: _normalised(sent.getlist(name)) for name in shown if name not in current and name in sent}
    texts = {name: text for name, text in entered.items() if isinstance(shown[name], str)}
    lost = {name: text for name, text in texts.items() if not _is_as_shown([text], shown[name])}
    notice = _("Some rows or fields of this page have gone.")
    quoted = _("You entered “%(entered)s” in a row or field that has gone.")
    # A single lower-case word is the key of a choice. Quoting it would tell the person nothing.
    return {
        name: notice if re.fullmatch("[a-z_]*", text) else quoted % {"entered": text} for name, text in lost.items()
    }


def changes_in(data: QueryDict, shown: Shown) -> Iterator[tuple[str, str | None]]:
    """Yield (name, None) for each control that the person changed, or (name, value) for each changed box of a list."""
    for name, before in shown.items():
        if isinstance(before, list):
            yield from ((name, value) for value in sorted(set(before) ^ set(data.getlist(name))))
        elif not _is_as_shown(data.getlist(name), before):
            yield name, None


def _is_as_shown(values: list[str], shown: str | list[str]) -> bool:
    return _digest(values) == str(shown).removeprefix(_PROPOSED)


def _set_values(data: QueryDict, name: str, values: list[str]) -> None:
    if values:
        data.setlist(name, values)
    else:
        data.pop(name, None)


def _initial_as_sent(bound_field: forms.BoundField) -> list[str]:
    """Return the field's initial value as a browser would send it."""
    widget, value = bound_field.field.widget, bound_field.field.prepare_value(bound_field.initial)
    if isinstance(widget, forms.CheckboxInput):
        return ["on"] if widget.check_test(value) else []
    if isinstance(value, set | frozenset):
        value = sorted(value)
    written: Any = widget.format_value(value)
    values = [str(each) for each in written] if isinstance(written, list) else ["" if written is None else str(written)]
    if isinstance(widget, forms.Select) and not widget.allow_multiple_selected and isinstance(widget.choices, list):
        keys = [key for key, _label in _options(widget)]
        return values if _normalised(values) in keys else keys[:1]  # if no option matches, a browser selects the first
    return values


def _options(widget: forms.Widget) -> Iterator[tuple[str, str]]:
    for key, label in getattr(widget, "choices", ()):
        group = label if isinstance(label, list | tuple) else [(key, label)]
        yield from (("" if value is None else str(value), str(text)) for value, text in group)


def _normalised(values: list[str]) -> str:
    """Return the last value, normalised in what a browser changes by itself: line ends and the date-time format."""
    return _DATE_AND_TIME.sub(r"\1 \2", values[-1].replace("\r\n", "\n").strip()) if values else ""


def _digest(values: list[str]) -> str:
    text = _normalised(values)
    return text and urlsafe_b64encode(blake2b(text.encode(errors="replace"), digest_size=6).digest()).decode()
