"""Comments from paper ballots join those from phones, and nothing stored tells the two apart."""

from collections.abc import Sequence
from copy import copy
from typing import Any

from django.db.models import QuerySet

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.errors import NoBallotComments
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.transitions import SORT_REMARKS
from voting.box.contents import discard_remarks


def takes_comments(about: Assessment, rules: Rules | None = None) -> bool:
    """Return whether the vote is counted, its ballots had room for comments, and enough people voted to hide each."""
    result, rules = getattr(about, "result", None), rules or rules_of(about.plan)
    return result is not None and rules.ballot_remarks and result.returned >= rules.smallest_group


@action(SORT_REMARKS)
def add_comments(*, result: Result, comments: Sequence[VoterRemark], by: Membership) -> Logged[Result]:  # noqa: ARG001
    """Store these unsaved comments. All about the subject are written anew, sorted by their words.

    The log has the same line as when comments are read, so it tells neither that any was typed nor by whom.
    Raises NoBallotComments.
    """
    about = result.assessment
    if not takes_comments(about):
        raise NoBallotComments(least=rules_of(about.plan).smallest_group)
    stored = list(about.voter_remarks.all())
    for comment in sorted([*stored, *comments], key=lambda comment: comment.own_words):
        rewritten = copy(comment)
        rewritten.pk, rewritten.assessment = None, about
        rewritten.save(force_insert=True)
        if comment.pk:
            _refer_to(rewritten, instead_of=comment)
    VoterRemark.objects.filter(pk__in=[comment.pk for comment in stored]).delete()
    discard_remarks(result.poll_code)
    return Logged(result)


def _refer_to(comment: VoterRemark, *, instead_of: VoterRemark) -> None:
    """Rectification names comments by foreign key."""
    links: list[Any] = list(VoterRemark._meta.get_fields(include_hidden=True))  # noqa: SLF001 - Django documents it
    for link in links:
        if link.auto_created and not link.concrete:
            citing: QuerySet[Any] = QuerySet(link.related_model).filter(**{link.field.name: instead_of})
            citing.update(**{link.field.name: comment})
