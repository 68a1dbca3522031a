"""Notifications about an appraisal. They name no score: each deputy reads their own behind the link."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_noop

from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.outcomes.appraisal.models import Appraisal

CHECK = gettext_noop("Check your appraisal for %(year)s by %(date)s.")
CHECK_ENDED = gettext_noop(
    "The office recorded that all have checked the appraisal for %(year)s. You can still object."
)
FINAL = gettext_noop("Your appraisal for %(year)s is final.")
REOPENED = gettext_noop("The appraisal for %(year)s was reopened for a correction. You will be told the new result.")
REPLIED = gettext_noop("The office has replied to your objection to the appraisal for %(year)s.")


def tell_deputies(
    appraisal: Appraisal,
    text: str,
    key: str,
    *,
    deputies: Iterable[int] | None = None,
    until: date | None = None,
    reason: str = "",
) -> None:
    """All who are in the appraisal, unless `deputies` are given. Only a request to check is worth a telephone call.

    `reason`: why something was taken back. Such a notification has no link, as the page may be gone.
    """
    whom: Iterable[Any] = deputies or appraisal.deputy_appraisals.values("mandate__deputy")
    accounts = Membership.objects.filter(
        congress=appraisal.congress_id, role=Role.DEPUTY, deputy__in=whom, ended_at=None
    )
    announce(
        congress_id=appraisal.congress_id,
        to=accounts.values_list("user", flat=True),
        key=f"appraisal:{appraisal.pk}:{key}",
        text=text,
        due_on=until,
        link="" if reason else reverse("own_appraisal", args=[appraisal.code]),
        facts={"year": appraisal.year, **({"date": until} if until else {}), **({"reason": reason} if reason else {})},
        outward=text in {CHECK, REPLIED},
    )
