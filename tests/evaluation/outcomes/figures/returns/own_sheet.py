"""Helpers that upload a town's own sheet and save its preview."""

from datetime import timedelta

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from tests.table_habits import xlsx

VOTES = (("满意", 17), ("基本满意", 2), ("不满意", 0))
HEADINGS = [
    "单位",
    "召开述职会（场）",
    "参加选民（人次）",
    "区代表总数",
    "区代表述职人数",
    "镇代表总数",
    "镇代表述职人数",
]


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def preview(county, *labels, meetings=3):
    title = [f"青禾镇{days_ago(0).year}年代表述职工作统计"]
    data = xlsx([title, list(labels), HEADINGS, ["青禾镇", meetings, 92, 6, 2, 48, 16]])
    return county.post(reverse("returns_in"), {"returns": [SimpleUploadedFile("青禾.xlsx", data)]}, follow=True)


def save(county, shown, **typed):
    return county.post(reverse("returns_preview"), {"save": shown.context["shown"], **typed})
