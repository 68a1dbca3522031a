"""A paper that was sent and is outdated asks the office for a correction, or for a reason why there is none."""

from collections.abc import Iterator, Sequence

from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.comparing.outdated import watched
from evaluation.cycle.archive.models import Bundle, KeptCopy
from evaluation.cycle.archive.queries import OF_FIGURES, SEALED
from evaluation.cycle.archive.transitions import ACCEPT_OUTDATED, CORRECT, CORRECT_COPY, CORRECT_REPORT, ISSUE
from evaluation.cycle.plan.models import Plan

CORRECT_SENT = TodoKind(
    "archive.correct_sent",
    _("Correct a document that was sent, or keep it"),
    "kept_copy",
    (ISSUE.name, CORRECT_REPORT.name, CORRECT_COPY.name, ACCEPT_OUTDATED.name),
)
SEAL_CORRECTION = TodoKind(
    "archive.seal_correction", _("Seal a correction: results have changed"), "archive", (CORRECT.name,)
)


def corrections_of(plan: Plan) -> Q:
    """Selects the to-dos of both kinds. They outlast their year, so they have no period."""
    sent = Q(kind=CORRECT_SENT.name, subject_id__in=plan.copies_kept.values("pk"))
    return sent | Q(kind=SEAL_CORRECTION.name, subject_id__in=plan.bundles.values("pk"))


def _read(rows: QuerySet[KeptCopy]) -> QuerySet[KeptCopy]:
    return (
        (rows & watched())
        .filter(is_sent=True, plan__isnull=False)
        .exclude(outdated_digest="")
        .select_related("plan")
        .defer("lines")
    )


def _rule(copies: Sequence[KeptCopy]) -> Iterator[Todo]:
    for copy in copies:
        if copy.plan and not copy.is_accepted:
            yield CORRECT_SENT.ask(Who(Role.ORGANISER), copy, congress_id=copy.plan.congress_id)


todos.derive(KeptCopy, Subject(KeptCopy.objects.all, _rule, _read))


def _of_bundles(bundles: Sequence[Bundle]) -> Iterator[Todo]:
    for bundle in bundles:
        if OF_FIGURES.intersection(bundle.changed_by):
            yield SEAL_CORRECTION.ask(Who(Role.ORGANISER), bundle, congress_id=bundle.plan.congress_id)


def _standing(rows: QuerySet[Bundle]) -> QuerySet[Bundle]:
    return rows.filter(corrected_by=None, plan__state__in=SEALED).select_related("plan")


todos.derive(Bundle, Subject(Bundle.objects.all, _of_bundles, _standing, shown=("plan__code", "plan__title")))
