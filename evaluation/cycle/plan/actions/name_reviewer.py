"""Naming who reviews, informs, answers and signs off for a deputy."""

from django.utils.translation import gettext as _

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.errors import NobodyReviews, UnfitReviewer
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.transitions import NAME_REVIEWER


@action(NAME_REVIEWER)
def name_reviewer(*, assessment: Assessment, reviewer: Membership | None, by: Membership) -> Logged[Assessment]:
    """Hand one deputy to `reviewer`, None: to the office. Raises UnfitReviewer."""
    if reviewer is not None and not Reviewing(assessment.plan).fits(reviewer, assessment):
        raise UnfitReviewer(name=str(reviewer.user))
    before = assessment.reviewer_id
    assessment.reviewer = reviewer
    assessment.save(update_fields=["reviewer"])
    return Logged(assessment, {"before": before, "after": reviewer.pk if reviewer else None})


def assign_reviewers(plan: Plan, new: Assessment | None = None, others: Membership | None = None) -> None:
    """Assign reviewers when the plan is published, or when `new` is added later.

    `others`: who takes those for whom nobody is named yet. Raises UnfitReviewer, NobodyReviews.
    """
    reviewing = Reviewing(plan)
    if others is not None and reviewing.lacking:
        if not all(reviewing.fits(others, about) for about in reviewing.lacking):
            raise UnfitReviewer(name=str(others.user))
        Assessment.objects.filter(pk__in=[about.pk for about in reviewing.lacking]).update(reviewer=others)
        reviewing = Reviewing(plan)
    if reviewing.lacking:
        names = join_words(about.subject.name for about in reviewing.lacking)
        if plan.is_single_meeting:  # it has no page on which to appoint anybody
            raise NobodyReviews(
                names=names,
                what=_("The list was not saved."),
                why=_("Every organiser of the office is on it, and nobody may run their own evaluation."),
                now=_("No one else can do this yet. Give a colleague the organiser role."),
            )
        raise NobodyReviews(names=names)
    reviewing.assign([new.pk] if new else [about.pk for about in reviewing.deputies])
