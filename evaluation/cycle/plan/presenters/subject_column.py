"""The column or cell that names the subject of an assessment."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.html import format_html
from django.utils.safestring import SafeString

from evaluation.base.core.tables import Column
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.subjects import subject_order


def link_to_subject(about: Assessment) -> SafeString:
    """Return the subject's name as a link to the page that tells their year."""
    return format_html('<a href="{}">{}</a>', reverse("assessment", args=[about.code]), about.subject.name)


class SubjectColumn(Column):
    """Sorts deputies and other subjects into one alphabet. `path` leads to the assessment, with its "__"."""

    def __init__(self, verbose_name: str | Promise, path: str = "", **options: Any) -> None:
        super().__init__(verbose_name, accessor=f"{path}subject__name", order_by=f"{path}pinyin", **options)
        self.path = path

    def order(self, queryset: QuerySet[Any], is_descending: bool) -> tuple[QuerySet[Any], bool]:  # noqa: FBT001
        key = subject_order(self.path)
        return queryset.order_by(key.desc() if is_descending else key, *queryset.query.order_by, "pk"), True
