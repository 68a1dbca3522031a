"""Every form and template uses the shared fields. `test_every_page.py` looks at the fields that a form adds itself."""

import ast
import re

import pytest
from django import forms
from django.urls import get_resolver
from lxml import etree

from config.backups.forms import KeyForm
from config.catalogues import ROOT
from documents.forms import fields
from documents.forms.kept_uploads import BoundUpload
from documents.forms.limits import LongTextField
from evaluation.base.core.forms.fields import TicksField
from tests.architecture.reading import CHINESE, faulty_controls
from tests.architecture.test_translations import LAYERS
from tests.config.test_limits import subclasses

# ballots and the tellers' blind entries have rules of their own, and work without the site's script
OWN_RULES = (
    "voting/paper/forms.py",
    "voting/templates/voting/book.html",
    "voting/templates/voting/enter_paper.html",
    "voting/templates/voting/parts/after.html",
    "voting/templates/voting/parts/ballot.html",
    "voting/templates/voting/parts/scores.html",
    "voting/templates/voting/review.html",
    "config/backups/forms.py",  # a key
)
BY_HAND = re.compile(r"""\stype=["']?(?:number|date|time|datetime-local)\b|\smaxlength\b""")
REPLACED = {
    "IntegerField",
    "DecimalField",
    "FloatField",
    "DateField",
    "TimeField",
    "DateTimeField",
    "FileField",
    "ImageField",
    "NumberInput",
    "DateInput",
    "TimeInput",
    "DateTimeInput",
}
LABELLED_WHEN_MADE = ("notified", "for_all")
SHARED = {
    forms.IntegerField: fields.NumberField,
    forms.DateField: fields.DayField,
    forms.TimeField: fields.TimeOfDayField,
    forms.DateTimeField: fields.DayAndTimeField,
}


def sources(pattern):
    paths = {path.relative_to(ROOT).as_posix(): path for layer in LAYERS for path in (ROOT / layer).rglob(pattern)}
    return {name: path.read_text("utf-8") for name, path in paths.items() if name not in OWN_RULES}


def own_fields_in(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call) and (called := ast.unparse(node.func)).startswith("forms."):
            kind, call = called.removeprefix("forms."), ast.unparse(node)
            is_own = kind in REPLACED or (kind == "CharField" and "Textarea" in call)
            if (is_own and "HiddenInput" not in call) or re.search(r"'type': '(date|number)", call):
                yield call[:80]


def declared_fields():
    assert get_resolver().url_patterns  # imports every form
    for form in subclasses(forms.BaseForm):
        file = form.__module__.replace(".", "/") + ".py"
        if file.startswith(LAYERS) and file not in OWN_RULES:
            for name, field in form.base_fields.items():
                if not field.widget.is_hidden and not isinstance(field, TicksField):  # neither shows a label
                    yield f"{form.__module__}.{form.__name__}.{name}", name, field


def faults_of(name, field):
    shared = [ours for theirs, ours in SHARED.items() if isinstance(field, theirs)]
    if isinstance(field, forms.CharField):
        shared += [LongTextField] * isinstance(field.widget, forms.Textarea) + [fields.ReasonField] * (name == "reason")
    yield from (f"is no {ours.__name__}" for ours in shared if not isinstance(field, ours))
    if name not in LABELLED_WHEN_MADE and not CHINESE.search(str(field.label or "")):
        yield f"has the label {field.label}"
    if not isinstance(field, forms.ChoiceField):
        yield from faulty_controls(etree.HTML(field.widget.render(name, None)))


def test_no_template_writes_its_own_number_box_date_picker_or_maxlength():
    templates = sources("*.html")
    assert len(templates) > 300
    assert [name for name, text in templates.items() if BY_HAND.search(text)] == []


@pytest.mark.slow
def test_no_module_makes_its_own_field_for_numbers_days_files_or_long_texts():
    modules = {name: text for name, text in sources("*.py").items() if "forms." in text}
    del modules["documents/forms/fields.py"]
    assert [f"{name}: {call}" for name, text in modules.items() for call in own_fields_in(text)] == []


@pytest.mark.slow
def test_every_declared_field_is_a_shared_one_with_a_chinese_label():
    declared = list(declared_fields())
    assert len(declared) > 500
    faults = [f"{where} {fault}" for where, name, field in declared for fault in faults_of(name, field)]
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize(
    ("field", "fault"),
    [
        (forms.IntegerField(label="年度"), "number box"),
        (forms.DateField(label="日期", widget=forms.DateInput({"type": "date"})), "is no DayField"),
        (forms.CharField(label="意见", widget=forms.Textarea), "is no LongTextField"),
        (forms.CharField(label="Group"), "has the label Group"),
        (forms.CharField(), "has the label None"),
    ],
)
def test_a_home_made_field_is_noticed(field, fault):
    assert fault in " ".join(faults_of("any", field))


def test_every_upload_is_kept_when_its_form_comes_back_except_a_key():
    uploads = {where: field for where, _name, field in declared_fields() if isinstance(field, forms.FileField)}
    assert len(uploads) > 20
    assert [where for where, field in uploads.items() if field.bound_field_class is not BoundUpload] == []
    assert KeyForm.base_fields["key_file"].bound_field_class is None
