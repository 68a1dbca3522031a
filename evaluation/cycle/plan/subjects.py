"""What an assessment is about: `assessment.subject`. It has one class for each kind.

One more kind is a value of `SubjectKind`, a class here and a branch of the constraint `assessment_subject`.
Forms, stages and papers that differ by kind ask `plan.subjects` or `plan.is_about_deputies`.
Queries use the functions at the end; their `path` leads to the assessment, as in "result__assessment__".
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import BigIntegerField, Case, CharField, F, Q, QuerySet, Value, When
from django.db.models.functions import Concat
from django.db.models.lookups import GreaterThan

from evaluation.base.core.lists.name_order import NameOrder
from evaluation.base.core.recording import Owner
from evaluation.base.roster.models import Membership
from evaluation.base.roster.models.deputy import mark_in_term
from evaluation.base.roster.public_names import public_name_of
from evaluation.base.roster.seats.holding import has_ended
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.states import SubjectKind

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import date

    from evaluation.base.roster.models import Deputy, Mandate
    from evaluation.cycle.plan.models import Assessment

RULES_FOR_DEPUTIES = frozenset(
    {"reporting_level", "coverage", "voters_about", "voters_minimum", "voters_share", "own_constituency_only"}
    | {"by_constituency", "own_line", "peers_review", "leader_collects", "stages", "rectify_within"}
    | {"office_takes_plans", "demanded", "offers_letters", "measures_by", "commends"}
)


class Subject:
    """A subject that the assessment names itself. If it has a mandate too, that deputy answers for it."""

    is_person = True

    def __init__(self, assessment: Assessment) -> None:
        self.assessment = assessment

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        """As pages, ballots and papers show it: namesakes carry a mark."""
        return self.assessment.name

    @property
    def plain_name(self) -> str:
        """Without that mark, as it stands in running text."""
        return self.name.partition("（")[0]

    @property
    def public_name(self) -> str:
        """For pages and posters that anybody reads."""
        return self.name

    @property
    def public_post(self) -> str:
        """The post beside `public_name`."""
        return self.post_beside_name

    @property
    def mark(self) -> str:
        return self.name.removeprefix(self.plain_name)[1:-1]

    @property
    def post(self) -> str:
        """Employer and job title; may be empty."""
        return self.assessment.post

    @property
    def post_beside_name(self) -> str:
        """The post for a line that begins with the name; empty where the name says it already."""
        return "" if self.mark and self.post.startswith(self.mark) else self.post

    @property
    def category(self) -> str:
        return ""

    @property
    def level(self) -> str:
        """Of the congress to which the subject was elected; empty if that is not known."""
        return ""

    @property
    def marks(self) -> tuple[str, ...]:
        """What tells it from a namesake in a text; some may be empty."""
        return self.mark, self.post

    @property
    def roster_entry(self) -> Deputy | None:
        """Where the name is kept and corrected, and by which a meeting's list knows it. None: on the assessment."""
        return None

    @property
    def deputy(self) -> Deputy | None:
        """The deputy on the roster who writes and answers for it, and is conflicted. None: the office records."""
        return mandate.deputy if (mandate := self.assessment.mandate) else None

    @property
    def deputy_id(self) -> int | None:
        return mandate.deputy_id if (mandate := self.assessment.mandate) else None

    @property
    def unit_name(self) -> str:
        """The name of the unit that writes and answers for it, and whose people are conflicted; empty if none does."""
        return ""

    @property
    def attends(self) -> bool:
        """Whether it has a line on the list of its meeting."""
        return True

    @property
    def constituency_id(self) -> int | None:
        return mandate.constituency_id if (mandate := self.assessment.mandate) else None

    @property
    def owner(self) -> Owner:
        """For whom the office records."""
        return Owner(self.name, deputy_id=self.deputy_id)

    @property
    def accounts(self) -> QuerySet[Membership]:
        """The memberships of whoever answers for it, ended ones too."""
        return Membership.objects.filter(deputy=self.deputy_id) if self.deputy_id else Membership.objects.none()

    def is_reader(self, member: Membership) -> bool:
        """Whether this is one of `accounts`."""
        return self.deputy_id is not None and self.deputy_id == member.deputy_id

    def has_left(self, day: date | None = None) -> bool:
        """Whether its seat has ended by that day (today by default)."""
        return (mandate := self.assessment.mandate) is not None and has_ended(mandate, day)


class _Elected(Subject):
    """A deputy's employer and post are public only by consent, and a namesake's mark may be just that."""

    @property
    def public_name(self) -> str:
        mandate = self.assessment.mandate
        is_of_roster = self.roster_entry or (mandate and mandate.deputy.name == self.plain_name)
        return public_name_of(mandate) if mandate and is_of_roster else self.plain_name

    @property
    def public_post(self) -> str:
        return ""


class BareName(_Elected):
    """A person who is on no roster. Tying the name to a mandate changes no word on a page or paper."""


class SeatedDeputy(_Elected):
    """A deputy's mandate: the words come from the roster."""

    @property
    def _mandate(self) -> Mandate:
        if self.assessment.mandate is None:
            message = "The constraint assessment_subject allows no deputy without a mandate."
            raise ValueError(message)
        return self.assessment.mandate

    @property
    def name(self) -> str:
        return self._mandate.distinct_name

    @property
    def plain_name(self) -> str:
        return self._mandate.deputy.name

    @property
    def post(self) -> str:
        return self._mandate.post

    @property
    def category(self) -> str:
        return self._mandate.deputy.category

    @property
    def level(self) -> str:
        return self._mandate.level

    @property
    def marks(self) -> tuple[str, ...]:
        deputy, constituency = self._mandate.deputy, self._mandate.constituency
        return deputy.mark, deputy.employer_title, deputy.township, constituency.name if constituency else ""

    @property
    def roster_entry(self) -> Deputy:
        return self._mandate.deputy


class Official(Subject):
    """Somebody whom the congress appointed. The office records for them."""


class OfUnit(Subject):
    """A subject for which the accounts of `assessment.department` write and answer; without one, the office records."""

    is_person = False

    @property
    def owner(self) -> Owner:
        return Owner(self.unit_name or self.name, department_id=self.assessment.department_id)

    @property
    def accounts(self) -> QuerySet[Membership]:
        return Membership.objects.filter(role=Role.DEPARTMENT, department=self.assessment.department_id or 0)

    def is_reader(self, member: Membership) -> bool:
        unit = self.assessment.department_id
        return unit is not None and (member.role, member.department_id) == (Role.DEPARTMENT, unit)


class Unit(OfUnit):
    """A department or another body. Its `post` is the name of its head."""

    @property
    def unit_name(self) -> str:
        return self.name

    @property
    def plain_name(self) -> str:
        """Brackets are a part of such names."""
        return self.name


class Matter(OfUnit):
    """A report or a project. Its `post` is the name of the responsible unit."""

    @property
    def unit_name(self) -> str:
        return self.post

    @property
    def plain_name(self) -> str:
        return self.name

    @property
    def attends(self) -> bool:
        return False


KINDS: dict[str, type[Subject]] = {
    SubjectKind.DEPUTY: SeatedDeputy,
    SubjectKind.NAME: BareName,
    SubjectKind.DEPARTMENT: Unit,
    SubjectKind.OFFICIAL: Official,
    SubjectKind.MATTER: Matter,
}


def named_by_roster(path: str = "") -> Q:
    """Selects the subjects that have a `roster_entry`."""
    return Q((f"{path}kind", SubjectKind.DEPUTY))


def bears_name(name: str | F) -> Q:
    """Selects the bare names and officials that are this person, and the units that they head.

    A namesake is told apart by a mark, or by tying the name.
    """
    heads = Q(kind=SubjectKind.DEPARTMENT, post=name) & ~Q(post="")
    return Q(kind__in=[SubjectKind.NAME, SubjectKind.OFFICIAL], mandate=None, name=name) | heads


def of_units_of(user_id: int, path: str = "") -> Q:
    """Selects the subjects of the units for which this person has an account."""
    units = Membership.objects.filter(user=user_id, role=Role.DEPARTMENT, ended_at=None).exclude(department=None)
    return Q((f"{path}department__isnull", False), (f"{path}department__in", units.values("department")))


def subject_columns(path: str = "") -> tuple[str, ...]:
    """For `only` and `reads`: what `subject.name` is made of. Select `mandate__deputy` with it."""
    of_mandate = ("last_post", "last_mark", "deputy__name", "deputy__mark", "deputy__employer_title")
    return tuple(path + column for column in ("kind", "name", *(f"mandate__{name}" for name in of_mandate)))


def subject_value(column: str, path: str = "") -> Case:
    """The subject's "name" (without a deputy's mark), "pinyin", "initials" or "strokes"."""
    from_roster = When(named_by_roster(path), then=F(f"{path}mandate__deputy__{column}"))
    return Case(from_roster, default=F(path + column), output_field=CharField())


def subject_order(path: str = "") -> Case:
    """For `order_by`: the subjects' names in the order that the office has chosen. Units and projects by pinyin."""
    is_person = Q((f"{path}kind__in", (SubjectKind.DEPUTY, SubjectKind.NAME, SubjectKind.OFFICIAL)))
    by_strokes = is_person & Q((f"{path}plan__congress__name_order", NameOrder.STROKES))
    return Case(When(by_strokes, then=subject_value("strokes", path)), default=subject_value("pinyin", path))


def subject_name(path: str = "") -> Case:
    """`subject.name`, for `values_list` and `annotate`."""
    mandate = f"{path}mandate__"
    mark = mark_in_term(mandate)
    has_mark = named_by_roster(path) & Q(GreaterThan(mark, ""))
    marked = Concat(f"{mandate}deputy__name", Value("（"), mark, Value("）"))
    return Case(When(has_mark, then=marked), default=subject_value("name", path), output_field=CharField())


def subject_key() -> Case:
    """A number that tells a plan's subjects apart. Neither a corrected spelling nor a tie changes it."""
    return Case(When(named_by_roster(), then=F("mandate_id")), default=-F("pk"), output_field=BigIntegerField())


def subject_search(path: str = "", *, spelt: bool = True) -> tuple[str, ...]:
    """For `search` of a table: a part of the name, or with `spelt` the beginning of its pinyin or initials."""
    lookups = ("name__mentions", "pinyin__istartswith", "initials__istartswith") if spelt else ("name__mentions",)
    return tuple(f"{path}{holder}{lookup}" for holder in ("mandate__deputy__", "") for lookup in lookups)


def name_contains(typed: str, path: str = "") -> Q:
    """Selects the subjects with this in their name."""
    return Q(*((lookup, typed) for lookup in subject_search(path, spelt=False)), _connector=Q.OR)


def applying(rules: Iterable[str], subjects: str) -> tuple[str, ...]:
    """Those of these keys of rules that mean something for a plan with such subjects."""
    return tuple(key for key in rules if subjects == SubjectKind.DEPUTY or key not in RULES_FOR_DEPUTIES)
