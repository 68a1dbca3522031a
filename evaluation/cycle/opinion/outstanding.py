"""What whoever closes a list or a year is told about opinions: one sentence with the names, or none."""

from collections.abc import Collection, Iterable
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words, labelled
from evaluation.cycle.opinion.models import OpinionPoster
from evaluation.cycle.opinion.queries import about_or_in, not_closed, waiting
from evaluation.cycle.opinion.states import NOBODY_IN_PARTICULAR
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.subjects import subject_name


def outstanding(assessments: Collection[Assessment]) -> list[str]:
    return [*still_waiting(assessments), *still_collecting(assessments)]


def still_waiting(assessments: Iterable[Assessment], nobody_in: Collection[Plan] = ()) -> list[str]:
    """`nobody_in`: the plans whose opinions about nobody count too."""
    unread = waiting().filter(about_or_in(assessments, nobody_in))
    rows = list(unread.values_list("pk", "joint_code", "in_plan", subject_name("assessment__")))
    names = [str(NOBODY_IN_PARTICULAR) if in_plan else name for _pk, _joint, in_plan, name in rows]
    count = len({joint_code or pk for pk, joint_code, _plan, _name in rows})
    return _naming(_("Opinions waiting: %(count)s") % {"count": count}, names)


def still_collecting(assessments: Iterable[Assessment]) -> list[str]:
    """Only a poster brings in opinions that the office does not know of."""
    keys: Iterable[Any] = (
        assessments.values("pk") if isinstance(assessments, QuerySet) else [about.pk for about in assessments]
    )
    collecting = with_open_poster(Assessment.objects.filter(pk__in=keys))
    names = list(collecting.values_list(subject_name(), flat=True))
    return _naming(_("The collection was not closed, and its poster still takes opinions"), names)


def with_open_poster(assessments: QuerySet[Assessment]) -> QuerySet[Assessment]:
    of_area = Q(constituency=None) | Q(constituency=OuterRef("mandate__constituency"))
    posters = OpinionPoster.objects.filter(
        Q(assessment=OuterRef("pk")) | Q(assessment=None) & of_area, plan=OuterRef("plan"), closed_at=None
    )
    return not_closed(assessments.filter(Exists(posters), plan__state=PlanState.RUNNING))


def _naming(what: str, names: list[str]) -> list[str]:
    return [labelled(what, join_words(list(dict.fromkeys(names))))] if names else []
