"""Queries for memberships, personal links and terms."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from functools import lru_cache

from django.db.models import Q, QuerySet
from django.utils import timezone

from documents.names import distinct_names
from evaluation.base.core.pages.per_page import is_page, once_per_page
from evaluation.base.core.wording import join_words
from evaluation.base.roster.accounts.credentials import digest_of
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.errors import LinkUnknown, NoTerm
from evaluation.base.roster.models import Congress, Deputy, Membership, NameCorrection, PersonalLink, Term, User
from evaluation.base.roster.states import GUARDED_ROLES, Role

SYSTEM_USERNAME = "system"


def system_membership(congress: Congress) -> Membership:
    """The membership that performs scheduled and automatic actions in this congress.

    Made when it is first asked for. Its user is inactive and has no password, so that nobody signs in as it.
    """
    known = Membership.objects.filter(congress=congress, role=Role.SYSTEM).select_related("user", "congress").first()
    if known is not None:
        return known
    user, _made = User.objects.get_or_create(
        username=SYSTEM_USERNAME,
        defaults={"name": str(Role.SYSTEM.label), "is_active": False, "password": "!"},
    )
    return Membership.objects.create(user=user, congress=congress, role=Role.SYSTEM)


def memberships_of(user: User | int) -> QuerySet[Membership]:
    """The roles in which a person may act now, the oldest first."""
    return in_force().filter(user=user).select_related("congress", "group", "user")


@once_per_page
def deputies_behind(user: User) -> list[int] | QuerySet[Deputy, int]:
    """The IDs of the deputies who are this person, for conflict-of-interest checks.

    Linked by any role that the account ever had. A second account of the same name is taken for the same person, too,
    until the telephone numbers on both sides say that these are two people. Namesakes in the rest of a city are not.
    A name that was corrected on the roster still counts.
    """
    deputies = deputies_behind_within_query(user)
    if is_page() and hasattr(user, "roles_now"):  # the reader
        return list(deputies)
    return deputies  # about others, and in an action, it is a part of the query that checks


def deputies_behind_within_query(user: User) -> QuerySet[Deputy, int]:
    """`deputies_behind` as a subquery, for a page that would otherwise not ask at all."""
    return _same_person(user.pk, user.name, user.phone).all()


@lru_cache(maxsize=256)  # the query, never its answer: it is slow to build, and every action needs it
def _same_person(user_id: int, name: str, phone: str) -> QuerySet[Deputy, int]:
    roles = Membership.objects.filter(user=user_id)
    linked = Q(pk__in=roles.values("deputy")) | Q(pk__in=roles.values("voter_rep__deputy"))
    named = Q(name=name) | Q(pk__in=NameCorrection.objects.filter(was=name, deputy__isnull=False).values("deputy"))
    same_name = named & Q(phone__in=("", phone)) if phone else named
    same = Deputy.objects.filter(linked | same_name, congress__in=roles.values("congress"))
    return same.order_by().values_list("pk", flat=True)


# a user with several roles starts in the one with the most daily work
DAILY = (
    Role.ORGANISER,
    Role.GROUP_LEADER,
    Role.ADMINISTRATOR,
    Role.PRESIDIUM,
    Role.DEPUTY,
    Role.COLLECTOR,
    Role.TELLER,
    Role.DEPARTMENT,
    Role.KEEPER,
    Role.AUDITOR,
    Role.SYSTEM,
)


def usual_role(mine: Iterable[Membership]) -> Membership | None:
    """The role in which a person begins."""
    return min(mine, key=lambda membership: DAILY.index(Role(membership.role)), default=None)


def valid_links() -> QuerySet[PersonalLink]:
    """Currently valid personal links, excluding those of users who have since joined the office."""
    running = PersonalLink.objects.filter(revoked_at=None, expires_at__gt=timezone.now(), user__is_active=True)
    return running.exclude(user__memberships__in=never_by_link())


def link_behind(secret: str) -> tuple[PersonalLink, Membership]:
    """The valid personal link behind a secret and the role it opens. Raises LinkUnknown."""
    link = valid_links().filter(digest=digest_of(secret)).select_related("user", "congress").first()
    mine = usual_role(memberships_of(link.user).filter(congress=link.congress)) if link else None
    if link is None or mine is None:
        raise LinkUnknown
    return link, mine


def running_term(congress: Congress) -> Term:
    """The term that runs now. Raises NoTerm."""
    term = Term.objects.filter(congress=congress, ended_on=None).order_by("-number").first()
    if term is None:
        raise NoTerm(congress=congress.name)
    return term


# office accounts are too privileged for a card that can be lost
NEVER_BY_LINK = frozenset({*GUARDED_ROLES, Role.SYSTEM})


def never_by_link() -> QuerySet[Membership]:
    """Active memberships, in any congress, whose users may not sign in by card."""
    return Membership.objects.filter(role__in=NEVER_BY_LINK, ended_at=None)


def roles_by_user(congress: Congress, people: Collection[User]) -> dict[int, str]:
    """Every role that each of these people has here, in words: one card opens them all."""
    found: dict[int, dict[str, None]] = defaultdict(dict)
    for role in in_force().filter(congress=congress, user__in=people).order_by("pk"):
        found[role.user_id][role.get_role_display()] = None
    return {user_id: join_words(roles) for user_id, roles in found.items()}


def names_of_users(congress: Congress) -> dict[int, str]:
    """Everybody who signs in here, by name; namesakes with their unit, village or group: 张伟（石桥村）."""
    marks: dict[int, list[str]] = {}
    columns = "user", "user__name", "deputy__mark", "deputy__employer_title", "voter_rep__village", "group__name"
    roles = Membership.objects.filter(congress=congress).order_by("pk").values_list(*columns)
    for user, name, mark, unit, village, group in roles:
        marks.setdefault(user, [name]).extend([mark or unit or "", village or "", group or ""])
    return dict(zip(marks, distinct_names(list(marks.values())), strict=True))
