"""How forms are written: in the rows of the design system, and the usual widgets without templates.

Django fills three templates for each field and each choice: half a second for a county's thousand deputies.
"""

from collections.abc import Callable, Mapping
from html import escape
from typing import Any

from django.forms.renderers import DjangoTemplates
from django.http import HttpRequest
from django.utils.html import conditional_escape
from django.utils.translation import gettext as _

Widget = Mapping[str, Any]  # as `forms.Widget.get_context` describes it
EMPTY = "---------"  # Django's label of a choice that is not made yet


def _attributes(widget: Widget, **first: object) -> str:
    given = ((name, value) for name, value in (first | widget["attrs"]).items() if value is not False)
    return "".join(f" {name}" if value is True else f' {name}="{escape(str(value))}"' for name, value in given)


def _input(widget: Widget) -> str:
    value = widget["value"] is not None and str(widget["value"])
    return f"<input{_attributes(widget, type=widget['type'], name=widget['name'], value=value)}>"


def _textarea(widget: Widget) -> str:
    return f"<textarea{_attributes(widget, name=widget['name'])}>\n{escape(widget['value'] or '')}</textarea>"


def _option(option: Widget) -> str:
    label = escape(str(option["label"]))
    words = _("Choose an option") if label == EMPTY else label
    return f'<option value="{escape(str(option["value"]))}"{" selected" * option["selected"]}>{words}</option>\n'


def _select(widget: Widget) -> str:
    parts = []
    for group, options, _index in widget["optgroups"]:
        written = "".join(map(_option, options))
        parts.append(f'<optgroup label="{escape(str(group))}">\n{written}</optgroup>\n' if group else written)
    return f"<select{_attributes(widget, name=widget['name'])}>\n{''.join(parts)}</select>"


def _choices(widget: Widget) -> str:
    """Radio buttons or checkboxes."""
    parts = []
    for group, options, _index in widget["optgroups"]:
        written = "".join(
            f"<div><label>{_input(one)} {conditional_escape(one['label'])}</label></div>\n" for one in options
        )
        parts.append(f"<div><label>{conditional_escape(group)}</label>{written}</div>" if group else written)
    own = {name: value for name, value in widget["attrs"].items() if name in {"id", "class"}}
    return f"<div{_attributes({'attrs': own})}>{''.join(parts)}</div>"


WIDGETS: dict[str, Callable[[Widget], str]] = {
    **dict.fromkeys(("text", "number", "date", "datetime", "time", "hidden", "password", "checkbox"), _input),
    "textarea": _textarea,
    "select": _select,
    "radio": _choices,
    "checkbox_select": _choices,
}


class UiRenderer(DjangoTemplates):
    """`{{ form }}` and `{{ field.as_field_group }}` become the rows of the design system everywhere."""

    form_template_name = "ui/form.html"
    field_template_name = "ui/row.html"

    def render(self, template_name: str, context: dict[str, Any], request: HttpRequest | None = None) -> str:
        write = WIDGETS.get(template_name.removeprefix("django/forms/widgets/").removesuffix(".html"))
        return write(context["widget"]) if write else super().render(template_name, context, request)
