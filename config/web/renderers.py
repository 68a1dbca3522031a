"""How forms are written: in the rows of the design system, and the select without templates.

Django fills several templates for each option: half a second for a county's thousand deputies.
"""

from collections.abc import Mapping
from html import escape
from typing import Any

from django.db.models.fields import BLANK_CHOICE_LABEL
from django.forms import Select
from django.forms.renderers import DjangoTemplates
from django.forms.utils import flatatt
from django.http import HttpRequest
from django.utils.translation import gettext as _

from documents.forms.stale_pages import TokenField

Widget = Mapping[str, Any]  # as `forms.Widget.get_context` describes it


def _option(option: Widget) -> str:
    label = str(option["label"])
    is_blank = not option["value"] and label == str(BLANK_CHOICE_LABEL)  # Django has no Chinese for it
    words = _("Choose an option") if is_blank else escape(label)
    return f'<option value="{escape(str(option["value"]))}"{" selected" * option["selected"]}>{words}</option>\n'


def _select(widget: Widget) -> str:
    parts = []
    for group, options, _index in widget["optgroups"]:
        written = "".join(map(_option, options))
        parts.append(f'<optgroup label="{escape(str(group))}">\n{written}</optgroup>\n' if group else written)
    attributes = flatatt({"name": widget["name"], **widget["attrs"]})
    return f"<select{attributes}>\n{''.join(parts)}</select>"


def _replace_maxlength(widget: Widget) -> None:
    """At `maxlength` a browser cuts a pasted text without a word. At `data-longest`, ui.js says that it is too long."""
    attributes = widget["attrs"]
    if "maxlength" in attributes and widget.get("type") != "password":
        attributes["data-longest"] = attributes.pop("maxlength")


class UiRenderer(DjangoTemplates):
    """`{{ form }}` and `{{ field.as_field_group }}` become the rows of the design system everywhere."""

    bound_field_class = TokenField
    form_template_name = "ui/form.html"
    field_template_name = "ui/row.html"

    def render(self, template_name: str, context: dict[str, Any], request: HttpRequest | None = None) -> str:
        if template_name == Select.template_name:
            return _select(context["widget"])
        if "widget" in context:
            _replace_maxlength(context["widget"])
        return super().render(template_name, context, request)
