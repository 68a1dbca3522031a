from datetime import UTC, date, datetime

from django.template import Context, Template
from django.utils import translation

from documents.grades import glossed


def test_usual_grades_are_glossed_in_english_only():
    assert glossed("满意") == "满意"
    with translation.override("en"):
        assert (glossed("满意"), glossed("甲等")) == ("满意 (satisfied)", "甲等")


def test_english_dates_have_the_day_first_and_24_hours():
    moments = Context({"day": date(2026, 11, 20), "time": datetime(2026, 11, 20, 9, tzinfo=UTC)})
    with translation.override("en"):
        assert Template("{{ day|date }}, {{ time }}").render(moments) == "20 Nov 2026, 20 Nov 2026 17:00"
