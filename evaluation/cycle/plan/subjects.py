"""Defines `assessment.subject`, the person or thing that is assessed, with one class for each kind of subject.

To add a kind, add a value to `SubjectKind`, a class here, and a branch to the constraint `assessment_subject`. Forms,
stages and papers that differ by kind check `plan.subjects` or `plan.is_about_deputies`.

The functions at the end build query expressions. Their `path` is the lookup prefix that leads to the assessment, such
as "result__assessment__".
"""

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
    """The base for all subjects. It takes the name from the assessment; a linked deputy answers for the subject."""

    is_person = True

    def __init__(self, assessment: Assessment) -> None:
        self.assessment = assessment

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        """Return the name for pages, ballots and papers, with a mark if there is a namesake."""
        return self.assessment.name

    @property
    def plain_name(self) -> str:
        """Return the name without a namesake's mark, for running text."""
        return self.name.partition("（")[0]

    @property
    def public_name(self) -> str:
        """Return the name for public pages and posters."""
        return self.name

    @property
    def public_post(self) -> str:
        """Return the post to show beside `public_name`."""
        return self.post_beside_name

    @property
    def mark(self) -> str:
        return self.name.removeprefix(self.plain_name)[1:-1]

    @property
    def post(self) -> str:
        """Return the employer and job title, which may be empty."""
        return self.assessment.post

    @property
    def post_beside_name(self) -> str:
        """Return the post to show after `name`, or "" if the name's mark already shows it."""
        return "" if self.mark and self.post.startswith(self.mark) else self.post

    @property
    def category(self) -> str:
        return ""

    @property
    def level(self) -> str:
        """Return the level of the congress to which the subject was elected, or "" if it is unknown."""
        return ""

    @property
    def marks(self) -> tuple[str, ...]:
        """Return the details that can tell the subject from a namesake in a text. Some may be empty."""
        return self.mark, self.post

    @property
    def roster_entry(self) -> Deputy | None:
        """Return the `Deputy` row that holds the subject's name, or None if the assessment holds it."""
        return None

    @property
    def deputy(self) -> Deputy | None:
        """Return the deputy who writes and answers for the subject, and so has a conflict of interest.

        If this is None, the office records on the subject's behalf.
        """
        return mandate.deputy if (mandate := self.assessment.mandate) else None

    @property
    def deputy_id(self) -> int | None:
        return mandate.deputy_id if (mandate := self.assessment.mandate) else None

    @property
    def unit_name(self) -> str:
        """Return the name of the unit that answers for the subject, or "". Its staff have a conflict of interest."""
        return ""

    @property
    def attends(self) -> bool:
        """Return whether the subject is on its meeting's list of attendees."""
        return True

    @property
    def constituency_id(self) -> int | None:
        return mandate.constituency_id if (mandate := self.assessment.mandate) else None

    @property
    def owner(self) -> Owner:
        """Return the person or unit on whose behalf the office records this subject's actions."""
        return Owner(self.name, deputy_id=self.deputy_id)

    @property
    def accounts(self) -> QuerySet[Membership]:
        """Return the memberships of those who answer for the subject, including ended ones."""
        return Membership.objects.filter(deputy=self.deputy_id) if self.deputy_id else Membership.objects.none()

    def is_reader(self, member: Membership) -> bool:
        """Return whether the membership is one of `accounts`."""
        return self.deputy_id is not None and self.deputy_id == member.deputy_id

    def has_left(self, day: date | None = None) -> bool:
        """Return whether the subject's mandate has ended by that day, which is today by default."""
        return (mandate := self.assessment.mandate) is not None and has_ended(mandate, day)


class _Elected(Subject):
    """The base for deputies. Public pages hide their post and any mark that reveals it, as those need consent."""

    @property
    def public_name(self) -> str:
        mandate = self.assessment.mandate
        is_of_roster = self.roster_entry or (mandate and mandate.deputy.name == self.plain_name)
        return public_name_of(mandate) if mandate and is_of_roster else self.plain_name

    @property
    def public_post(self) -> str:
        return ""


class BareName(_Elected):
    """A person entered by name only. Tying the name to a mandate later does not change any page or paper."""


class SeatedDeputy(_Elected):
    """A deputy on the roster, which supplies the name and post."""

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
    """An official whom the congress appointed. The office records on their behalf."""


class OfUnit(Subject):
    """The base for subjects that the staff of `assessment.department` answer for. Without one, the office records."""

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
        """Return the whole name, because brackets in a unit's name are not a namesake's mark."""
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
    """Return a condition for the subjects that have a `roster_entry`."""
    return Q((f"{path}kind", SubjectKind.DEPUTY))


def bears_name(name: str | F) -> Q:
    """Return a condition for the bare names and officials with this name, and the units that such a person heads.

    To exclude a namesake, the office adds a mark to the name or ties it to a mandate.
    """
    heads = Q(kind=SubjectKind.DEPARTMENT, post=name) & ~Q(post="")
    return Q(kind__in=[SubjectKind.NAME, SubjectKind.OFFICIAL], mandate=None, name=name) | heads


def of_units_of(user_id: int, path: str = "") -> Q:
    """Return a condition for the subjects of the units in which this user has a role."""
    units = Membership.objects.filter(user=user_id, role=Role.DEPARTMENT, ended_at=None).exclude(department=None)
    return Q((f"{path}department__isnull", False), (f"{path}department__in", units.values("department")))


def subject_columns(path: str = "") -> tuple[str, ...]:
    """Return the columns that `subject.name` needs, for `only` and `reads`. Also select `mandate__deputy`."""
    of_mandate = ("last_post", "last_mark", "deputy__name", "deputy__mark", "deputy__employer_title")
    return tuple(path + column for column in ("kind", "name", *(f"mandate__{name}" for name in of_mandate)))


def subject_value(column: str, path: str = "") -> Case:
    """Return an expression for the subject's "name" (without a deputy's mark), "pinyin", "initials" or "strokes"."""
    from_roster = When(named_by_roster(path), then=F(f"{path}mandate__deputy__{column}"))
    return Case(from_roster, default=F(path + column), output_field=CharField())


def subject_order(path: str = "") -> Case:
    """Return an expression that sorts people in the office's chosen order of names, and other subjects by pinyin."""
    is_person = Q((f"{path}kind__in", (SubjectKind.DEPUTY, SubjectKind.NAME, SubjectKind.OFFICIAL)))
    by_strokes = is_person & Q((f"{path}plan__congress__name_order", NameOrder.STROKES))
    return Case(When(by_strokes, then=subject_value("strokes", path)), default=subject_value("pinyin", path))


def subject_name(path: str = "") -> Case:
    """Return an expression that equals `subject.name`, for `values_list` and `annotate`."""
    mandate = f"{path}mandate__"
    mark = mark_in_term(mandate)
    has_mark = named_by_roster(path) & Q(GreaterThan(mark, ""))
    marked = Concat(f"{mandate}deputy__name", Value("（"), mark, Value("）"))
    return Case(When(has_mark, then=marked), default=subject_value("name", path), output_field=CharField())


def subject_key() -> Case:
    """Return an expression for a number that identifies a subject in its plan, even after a renaming or a tie."""
    return Case(When(named_by_roster(), then=F("mandate_id")), default=-F("pk"), output_field=BigIntegerField())


def subject_search(path: str = "", *, spelt: bool = True) -> tuple[str, ...]:
    """Return the lookups for a table's `search`: part of the name and, with `spelt`, a pinyin or initials prefix."""
    lookups = ("name__mentions", "pinyin__istartswith", "initials__istartswith") if spelt else ("name__mentions",)
    return tuple(f"{path}{holder}{lookup}" for holder in ("mandate__deputy__", "") for lookup in lookups)


def name_contains(typed: str, path: str = "") -> Q:
    """Return a condition for the subjects whose name contains the typed text."""
    return Q(*((lookup, typed) for lookup in subject_search(path, spelt=False)), _connector=Q.OR)


def applying(rules: Iterable[str], subjects: str) -> tuple[str, ...]:
    """Return those of the rule keys that apply to a plan with this kind of subject."""
    return tuple(key for key in rules if subjects == SubjectKind.DEPUTY or key not in RULES_FOR_DEPUTIES)
