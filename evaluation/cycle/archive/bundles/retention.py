"""What may be destroyed when: every year's material by its retention class."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from documents.bundle import Folder
from documents.bundle.retention import RetentionClass, classes, may_be_destroyed_from
from documents.facts import KINDS
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.bundles.attachments import count_files
from evaluation.cycle.archive.filing.register import count_papers
from evaluation.cycle.archive.models import Destruction, Supplement
from evaluation.cycle.archive.queries import plans_visible_to
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Source

ATTENDANCE_TABLE, ITEMS_TABLE = "参会人员.csv", "整改事项.csv"
MATTERS_TABLE, GENERAL_OPINIONS_TABLE = "交办事项.csv", "不针对个人的意见.csv"
_CLASS_OF_TABLE = {  # the others are about results
    ATTENDANCE_TABLE: "notice",
    ITEMS_TABLE: "rectification",
    MATTERS_TABLE: "rectification",
    GENERAL_OPINIONS_TABLE: "opinion",
}


def is_destroyed(plan: Plan, path: str, gone: set[str]) -> bool:
    """Return whether its place in a bundle shows that a file belongs to one of the classes that are `gone`."""
    folder, _slash, name = path.partition("/")
    if folder == Folder.TABLES.value:
        return _CLASS_OF_TABLE.get(name, "result") in gone
    if folder == Folder.BALLOT_BOOK.value:
        return "ballot_book" in gone
    filed_there = {kind.retention for kind in KINDS.values() if kind.folder.name_for(plan.subjects) == folder}
    return bool(filed_there) and filed_there <= gone


def destroyed_classes(plan: Plan) -> set[str]:
    return set(plan.destructions.values_list("retention_class", flat=True))


def classes_of(plan: Plan) -> dict[str, RetentionClass]:
    """How long each class of this year's papers is kept: the rule that the plan states."""
    return classes(rules_of(plan).retention)


@dataclass(frozen=True, slots=True)
class RetainedMaterial:
    """The material of one class and year. `first`: the first year in which it may be destroyed; None: never."""

    plan: Plan
    retention: RetentionClass
    files: int
    first: int | None
    destroyed: Destruction | None
    today: date

    @property
    def basis(self) -> str:
        """The office's own table where the plan names it, else where the plan has its years from."""
        rule = self.plan.parameters["retention"]
        return str(rule.get("basis") or Source(rule["source"]).label)

    @property
    def due(self) -> bool:
        """Whether it may be destroyed now."""
        return not self.destroyed and self.first is not None and self.first <= self.today.year


def retained_material(by: Membership) -> Iterator[RetainedMaterial]:
    """Every class of every year that a person may look into, the oldest year first."""
    today = timezone.localdate()
    plans = list(plans_visible_to(by).prefetch_related("destructions__by__user", "destructions__witnessed_by__user"))
    files = Counter[tuple[int, str]]()
    for (number, kind), count in (Counter(count_papers(plans)) + count_files(plans)).items():
        files[number, KINDS[kind].retention] += count
    supplements = Supplement.objects.filter(bundle__plan__in=plans).exclude(file="")
    for number, held in supplements.values_list("bundle__plan", "retention_classes"):
        files.update((number, key) for key in held)
    for plan in plans:
        destroyed = {record.retention_class: record for record in plan.destructions.all()}
        for key, retention in classes_of(plan).items():
            first = may_be_destroyed_from(retention, plan.year)
            yield RetainedMaterial(plan, retention, files[plan.pk, key], first, destroyed.get(key), today)
