"""Every stored day is a day of the site's time zone."""

from django.apps import apps


def test_no_field_takes_its_day_from_the_computers_zone():
    """`auto_now` and `auto_now_add` of a DateField call `date.today()`, which on Windows ignores TIME_ZONE."""
    days = [
        field for model in apps.get_models() for field in model._meta.fields if field.get_internal_type() == "DateField"
    ]
    assert days
    assert [str(field) for field in days if field.auto_now or field.auto_now_add] == []
