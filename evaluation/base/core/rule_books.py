"""Rules that an office changes over time. A case keeps the version that was in force when its deadline began."""

from abc import ABC, abstractmethod
from datetime import date
from typing import Any

from django.db import models
from django.utils import timezone
from django.utils.functional import cached_property


class RulesVersion(models.Model):
    """An office's rules, in force from `since` until the next version."""

    congress = models.ForeignKey("roster.Congress", models.PROTECT, related_name="%(app_label)s_rules")
    since = models.DateField()
    data = models.JSONField()  # read by `BaseRuleBook.parse`
    by = models.ForeignKey("roster.Membership", models.PROTECT, related_name="+")

    class Meta:
        abstract = True
        ordering = ["since", "pk"]

    def __str__(self) -> str:
        return f"{self.congress_id} {self.since}"


class BaseRuleBook[R](ABC):
    """All versions of one congress's rules, read with one query."""

    model: type[RulesVersion]

    def __init__(self, congress_id: int) -> None:
        self.congress_id = congress_id

    @abstractmethod
    def parse(self, data: dict[str, Any] | None) -> R:
        """Return the rules stored in `data`, or the default rules if `data` is None."""

    @cached_property
    def versions(self) -> list[tuple[date, R]]:
        """Return (start date, rules) for every version, the latest first."""
        versions = self.model._default_manager.filter(congress=self.congress_id).reverse()  # noqa: SLF001 - documented
        return [(since, self.parse(data)) for since, data in versions.values_list("since", "data")]

    def on(self, day: date | None = None) -> R:
        """Return the rules in force on `day`, which defaults to today."""
        wanted = day or timezone.localdate()
        return next((rules for since, rules in self.versions if since <= wanted), None) or self.parse(None)
