"""What a page showed besides its controls: the things that it decides on, and the keys of rows named by place.

Both are marks: they stand in the page's token beside the controls, but are neither drawn nor sent.
"""

import re
from collections import defaultdict
from typing import TYPE_CHECKING

from django import forms
from django.db.models import Model
from django.http import QueryDict
from django.utils.translation import gettext as _

if TYPE_CHECKING:
    from collections.abc import Mapping

    from documents.forms.merging import Control, Shown

_DECIDED, _KEY = "~", "#"  # in the name of a mark


def decides_on[F: forms.BaseForm](form: F, title: object, *content: object, key: object = "") -> F:
    """Refuse the form if `content` has changed since its page was shown, and return the form.

    `content` is texts, numbers and rows; without any, it is `title`. `key` tells several things of one form apart.
    """
    _mark(form, f"{_DECIDED}{key}", title, repr([_values_of(part) for part in content or [title]]))
    return form


def key_row(form: forms.BaseForm, place: str, key: str) -> None:
    """Say which row the fields that begin with `place`, such as "band-2", belong to: entries follow it if it moves."""
    _mark(form, f"{place}{_KEY}", "", key)


def _values_of(content: object) -> object:
    if not isinstance(content, Model):
        return str(content)
    columns = content._meta.concrete_fields  # noqa: SLF001 - Django documents it
    return [str(vars(content).get(column.attname)) for column in columns]


def _mark(form: forms.BaseForm, name: str, title: object, content: str) -> None:
    vars(form).setdefault("_marks", {})[name] = (title, content)


def marks_of(form: forms.BaseForm) -> list[forms.BoundField]:
    marks = vars(form).get("_marks", {}).items()
    return [forms.BoundField(form, forms.Field(label=title, initial=text), name) for name, (title, text) in marks]


def is_mark(name: str) -> bool:
    return _DECIDED in name or name.endswith(_KEY)


def decided_key(name: str) -> str:
    return name.partition(_DECIDED)[2]


def unseen_changes(shown: Shown, sent: QueryDict, current: Mapping[str, Control]) -> dict[str, str]:
    """Return the conflicts of each row that has a version or decides on something: there nothing is merged unseen."""
    rows: dict[forms.BaseForm, dict[str, Control]] = defaultdict(dict)
    for name, control in current.items():
        rows[control.bound_field.form][name] = control
    conflicts: dict[str, str] = {}
    for controls in rows.values():
        is_changed = any(shown.get(name) != control.shown for name, control in controls.items())
        if is_changed and any(_DECIDED in name or control.is_version for name, control in controls.items()):
            conflicts |= _changes_of_row(shown, sent, controls)
    return conflicts


def _changes_of_row(shown: Shown, sent: QueryDict, controls: Mapping[str, Control]) -> dict[str, str]:
    titles = {name: {"title": control.bound_field.label} for name, control in controls.items() if _DECIDED in name}
    if shown.keys().isdisjoint(controls):  # a draft was restored on a page that has more rows
        is_sent = any(name in sent for name in controls)
        return {name: _("“%(title)s” is new on this page.") % title for name, title in titles.items() if is_sent}
    changed = {
        name: control
        for name, control in controls.items()
        if shown.get(name, control.shown) != control.shown and not (control.is_proposed or control.is_list)
    }
    conflicts = {name: _("“%(title)s” has changed. Read it again.") % titles[name] for name in changed.keys() & titles}
    values = {name: control for name, control in changed.items() if not (control.is_version or is_mark(name))}
    for name, control in values.items():
        if not control.agrees_with(sent):
            conflicts[name] = control.conflict_with(control.sent_in(sent), shown[name])
    if conflicts or not values:  # otherwise her own earlier save has raised the version
        conflicts |= {name: "" for name, control in changed.items() if control.is_version}
    return conflicts


def follow_moved_rows(
    shown: Shown, sent: QueryDict, current: Mapping[str, Control]
) -> tuple[Shown, QueryDict, dict[str, str]]:
    """Return `shown` and `sent` under the names that their rows have now, and a conflict if any row has moved."""
    keys = {name: digest for name, digest in shown.items() if name.endswith(_KEY)}
    if all(name in current and current[name].shown == digest for name, digest in keys.items()):
        return shown, sent, {}
    places = {control.shown: name for name, control in current.items() if name.endswith(_KEY)}
    moves = {name: places.get(digest, f"gone-{name}") for name, digest in keys.items() if places.get(digest) != name}
    new_names: dict[str, str] = {}
    for mark, to in moves.items():
        place = re.compile(rf"{re.escape(mark.removesuffix(_KEY))}(?!\d)")
        ends = {name: name[start.end() :] for name in shown if (start := place.match(name))}
        new_names |= {name: to.removesuffix(_KEY) + end for name, end in ends.items()}
    # a draft that was restored on a fresh page sends the present value of each place that it left alone
    as_now = {name: current[name] for name in new_names if name in current and current[name].agrees_with(sent)}
    if any(control.shown not in ("", shown[name]) and not control.is_box for name, control in as_now.items()):
        shown = shown | {name: control.shown for name, control in as_now.items()}
    data, taken = QueryDict(mutable=True), set(new_names.values())
    for name, values in sent.lists():
        if name in new_names or name not in taken:
            data.setlist(new_names.get(name, name), values)
    notice = _("The rows of this page have changed. Your entries have stayed with their rows.")
    return {new_names.get(name, name): digest for name, digest in shown.items()}, data, dict.fromkeys(moves, notice)
