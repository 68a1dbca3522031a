"""Publishing the annual deputy work plan (代表法 art. 43)."""

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.notices import announce
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.work.duty.errors import NothingPlanned
from evaluation.work.duty.models import WorkPlan
from evaluation.work.duty.queries import planned_in
from evaluation.work.duty.transitions import PUBLISH

PUBLISHED = gettext_noop("The %(year)s deputy work plan has been published. Activities: %(count)s")


@action(PUBLISH)
def publish_work_plan(*, congress: Congress, year: int, by: Membership) -> Logged[WorkPlan]:
    """Publish the year's activities to all deputies. Republishing updates the publication date.

    Raises NothingPlanned.
    """
    count = planned_in(congress, year).count()
    if not count:
        raise NothingPlanned(year=year)
    plan, _new = WorkPlan.objects.update_or_create(
        congress=congress, year=year, defaults={"published_at": timezone.now(), "published_by": by}
    )
    announce(
        congress_id=congress.pk, to=(), key=f"work_plan:{plan.pk}:{timezone.localdate()}", text=PUBLISHED,
        facts={"year": year, "count": count}, link=reverse("work_plan", args=[year]), in_group=True,
    )  # fmt: skip
    return Logged(plan, {"year": year, "activities": count}, plan)
