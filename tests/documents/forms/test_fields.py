from decimal import Decimal

import pytest
from django import forms
from django.core.files.uploadedfile import SimpleUploadedFile

from documents.forms.fields import DecimalNumberField, NumberField
from documents.forms.limits import LongTextField, limit_other_fields
from evaluation.base.core.forms.fields import FilesField


def form_with(field, typed=None):
    form = forms.Form(None if typed is None else {"entry": typed})
    form.fields["entry"] = field
    limit_other_fields(form)
    return form


@pytest.mark.parametrize(
    ("field", "typed", "number"),
    [
        (NumberField, "　１２ ", 12),
        (DecimalNumberField, "４．５", Decimal("4.5")),
        (DecimalNumberField, "－0。5", Decimal("-0.5")),
    ],
)
def test_a_number_may_be_typed_with_a_chinese_input_method(field, typed, number):
    assert field().clean(typed) == number


@pytest.mark.parametrize(("field", "keyboard"), [(NumberField, "numeric"), (DecimalNumberField, "decimal")])
def test_a_number_is_a_text_box_with_a_keypad(field, keyboard):
    box = str(form_with(field(min_value=1))["entry"])
    assert 'type="text"' in box
    assert f'inputmode="{keyboard}"' in box


def test_a_line_break_counts_once_and_is_kept_as_one_character():
    assert LongTextField(longest=3).clean("甲\r\n乙") == "甲\n乙"


def test_a_stored_text_with_other_line_breaks_has_not_changed():
    assert not LongTextField().has_changed("甲\r\n乙", "甲\r\n乙")
    assert LongTextField().has_changed("甲\r\n乙", "甲乙")


@pytest.mark.parametrize("field", [forms.CharField(max_length=3), LongTextField(longest=3)])
def test_a_text_past_its_limit_is_not_cut_and_is_told_its_length(field):
    form = form_with(field, "一二三四")
    assert form.errors["entry"] == ["这段文字有4字，这里最多能填3字。"]
    box = str(form["entry"])
    assert ("maxlength" in box, 'data-longest="3"' in box, "一二三四" in box) == (False, True, True)


def test_a_field_for_several_files_has_changed_only_if_one_was_chosen():
    assert not FilesField().has_changed(None, [])
    assert FilesField().has_changed(None, [SimpleUploadedFile("a.txt", b"a")])
