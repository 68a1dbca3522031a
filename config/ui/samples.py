"""Sample data for the page that shows the design system."""

from datetime import timedelta
from types import SimpleNamespace
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.utils import timezone
from django.utils.translation import pgettext, pgettext_lazy

from documents.errors import Refusal
from documents.forms.fields import DayField
from documents.forms.limits import LongTextField
from evaluation.base.core.drawings import ABSTAINED, INVALID, patterns_of


class SampleForm(forms.Form):
    subject = forms.CharField(
        label=pgettext_lazy("sample", "Subject"),
        help_text=pgettext_lazy("sample", "One topic per line."),
    )
    until = DayField(
        label=pgettext_lazy("sample", "Deadline"),
        required=False,
    )
    channel = forms.ChoiceField(
        label=pgettext_lazy("sample", "How to reply"),
        choices=[("paper", pgettext_lazy("sample", "in writing")), ("talk", pgettext_lazy("sample", "in person"))],
        widget=forms.RadioSelect,
    )
    agreed = forms.BooleanField(label=pgettext_lazy("sample", "I have read the notice."), required=False)
    words = LongTextField(
        label=pgettext_lazy("sample", "Report"), required=False, widget=forms.Textarea(attrs={"rows": 6})
    )


class SampleRefusal(Refusal):
    code = "sample.over_limit"
    status = 422
    what = pgettext_lazy("sample", "The report was not submitted.")
    why = pgettext_lazy("sample", "It has 2,611 words. This year's plan allows 2,500.")
    now = pgettext_lazy("sample", "Cut 111 words and submit it again. Your draft is saved.")


def everything() -> dict[str, Any]:
    return {
        "form": SampleForm(),
        "wrong_form": SampleForm({"subject": "", "channel": "fax"}, auto_id="wrong_%s"),
        "sample_refusal": SampleRefusal(),
        "page": Paginator(range(240), 20).page(2),
        "grade_options": _grades(),
        "colours": _colours(),
        "scales": _scales(),
        **_moments(),
        "charts": _charts(),
    }


def _grades() -> list[tuple[str, str]]:
    return [
        ("a", pgettext("sample", "Satisfied")),
        ("b", pgettext("sample", "Basically satisfied")),
        ("c", pgettext("sample", "Not satisfied")),
        ("", pgettext("sample", "No evaluation")),
    ]


def _colours() -> list[tuple[str, str, str]]:
    return [
        ("ink", pgettext("sample", "Ink"), pgettext("sample", "text, and work in progress")),
        ("soft", pgettext("sample", "Soft ink"), pgettext("sample", "help text")),
        ("red", pgettext("sample", "Red"), pgettext("sample", "once per page: the next action")),
        ("red-hall", pgettext("sample", "Hall red"), pgettext("sample", "hall screen, poster, sign-in")),
        ("gold", pgettext("sample", "Gold"), pgettext("sample", "lines only")),
        ("wait", pgettext("sample", "Ochre"), pgettext("sample", "unfinished, waiting for someone")),
        ("done", pgettext("sample", "Pine"), pgettext("sample", "finished")),
        ("background", pgettext("sample", "Paper"), pgettext("sample", "page background")),
    ]


def _scales() -> list[list[tuple[str, str, float]]]:
    """(pattern, grade, where it begins in per cent) of scales with three to seven grades."""
    best, good, fair = pgettext("sample", "Excellent"), pgettext("sample", "Good"), pgettext("sample", "Fairly good")
    enough, barely = pgettext("sample", "Competent"), pgettext("sample", "Basically competent")
    poor, worst = pgettext("sample", "Poor"), pgettext("sample", "Not competent")
    scales = (
        [enough, barely, worst],
        [best, enough, barely, worst],
        [best, good, enough, barely, worst],
        [best, good, fair, enough, barely, worst],
        [best, good, fair, enough, barely, poor, worst],
    )
    return [_scale(grades) for grades in scales]


def _scale(grades: list[str]) -> list[tuple[str, str, float]]:
    words = [*grades, pgettext("sample", "Abstained"), pgettext("sample", "Invalid")]
    patterns = [*patterns_of(len(grades)), ABSTAINED, INVALID]
    return [
        (pattern, word, 100 * i / len(words)) for i, (pattern, word) in enumerate(zip(patterns, words, strict=True))
    ]


def _moments() -> dict[str, Any]:
    now = timezone.localtime()
    return {
        "soon": now + timedelta(days=3),
        "past": now - timedelta(days=2),
        "stages": [
            {"label": pgettext("sample", "Launch"), "state": "done"},
            {"label": pgettext("sample", "Writing"), "state": "done"},
            {"label": pgettext("sample", "Review"), "state": "late"},
            {"label": pgettext("sample", "Opinions"), "state": "now"},
            {"label": pgettext("sample", "Meeting"), "state": "next", "when": now.date() + timedelta(days=9)},
            {"label": pgettext("sample", "Rectification"), "state": "next"},
        ],
        "pairs": [
            (pgettext("sample", "Deputy"), pgettext("sample", "Deputy A")),
            (pgettext("sample", "Group"), pgettext("sample", "Group 1")),
            (pgettext("sample", "Constituency"), pgettext("sample", "No. 3")),
        ],
        "numbers": [
            {"label": pgettext("sample", "Deputies"), "value": 12},
            {"label": pgettext("sample", "Reports"), "value": "9 / 12"},
            {"label": pgettext("sample", "Overdue"), "value": 1, "late": True},
        ],
        "events": [
            {
                "at": now - timedelta(days=6),
                "what": pgettext("sample", "Problem raised"),
                "who": pgettext("sample", "Group meeting"),
            },
            {
                "at": now - timedelta(days=1),
                "what": pgettext("sample", "Replied"),
                "who": pgettext("sample", "Deputy A"),
                "note": pgettext("sample", "The street lights work again."),
            },
        ],
        "people": [
            (pgettext("sample", "Deputy A"), pgettext("sample", "approved"), 18, now.date() + timedelta(days=3)),
            (pgettext("sample", "Deputy B"), pgettext("sample", "returned"), 9, now.date() - timedelta(days=1)),
        ],
        "job": SimpleNamespace(state="claimed", done=7, of=12, error=""),
    }


def _charts() -> list[dict[str, Any]]:
    grades = [words for value, words in _grades() if value]
    return [
        {
            "title": pgettext("sample", "Every deputy has more than half of the votes"),
            "head": pgettext("sample", "Deputy"),
            "series": grades,
            "patterns": patterns_of(len(grades)),
            "rows": [
                (pgettext("sample", "Deputy A"), [24, 4, 1]),
                (pgettext("sample", "Deputy B"), [17, 9, 3]),
                (pgettext("sample", "Deputy C"), [28, 1, 0]),
            ],
            "note": pgettext("sample", "In agenda order."),
        },
        {
            "title": pgettext("sample", "Roads and water come up most often"),
            "head": pgettext("sample", "Topic"),
            "rows": [
                (pgettext("sample", "Roads and water"), 41),
                (pgettext("sample", "Schools"), 27),
                (pgettext("sample", "Contact with voters"), 12),
            ],
        },
        {
            "title": pgettext("sample", "18 of 33 deputies have reported this term"),
            "head": pgettext("sample", "Group"),
            "series": [pgettext("sample", "Reported"), pgettext("sample", "Not yet")],
            "patterns": ("ink", "g0"),
            "whole": True,
            "rows": [(pgettext("sample", "Group 1"), [12, 3]), (pgettext("sample", "Group 2"), [6, 12])],
        },
    ]
