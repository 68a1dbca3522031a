"""Lists of the roster."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from django.utils.translation import gettext, pgettext
from django.utils.translation import gettext_lazy as _
from django_tables2 import A

from evaluation.base.core.tables import Column, NumberColumn, Table, TemplateColumn, by_name
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models.deputy import TERM_DETAILS
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.base.roster.states import GroupRole
from evaluation.base.table_reader.rows import DETAIL_NAMES, PERSONAL_COLUMNS

if TYPE_CHECKING:
    from collections.abc import Mapping

    from django.db.models import QuerySet

    from evaluation.base.roster.models import ListedPerson, Mandate, PersonalLink, User


class RosterTable(Table):
    """A list that an office can export to Excel, edit and import again.

    The headings of its file are Chinese in either language: `parsing.headers` knows them.
    """

    excel_language = "zh-hans"
    number = Column("序号", visible=False)

    def value_number(self, bound_row: Any) -> int:
        return int(bound_row.row_counter) + 1

    def value_birth_month(self, value: str) -> str:
        return value.replace("-", ".")


class ListedTable(RosterTable):
    """People with or without a vote: in the file, a remark marks the guests."""

    search = by_name()
    per_page = 25
    looks = "cards brief"

    def render_votes(self, value: bool) -> str:  # noqa: FBT001
        return gettext("votes") if value else gettext("non-voting guest")

    def value_remark(self, record: ListedPerson) -> str | None:
        return None if record.votes else "列席"


class StandingMembersTable(ListedTable):
    list_key = "roster.standing_members"
    title = _("Expected attendees")
    name = Column(_("Name"), order_by="pinyin")
    post = Column(_("Post"), accessor="title")
    votes = Column(_("Vote"), order_by="votes", exclude_from_export=True)
    remark = Column("备注", visible=False)
    change = TemplateColumn(_("Change"), "roster/listed_buttons.html", extra_context={"listed": "committee"})


class VoterRepsTable(ListedTable):
    list_key = "roster.voter_reps"
    title = _("Voter representatives")
    name = Column(_("Name"), order_by="pinyin")
    sex = Column("性别", visible=False)
    birth_month = Column("出生年月", visible=False)
    group = Column(_("Group"), accessor="group__name", order_by="group__order")
    constituency = Column(_("Constituency"), accessor="constituency__name", order_by="constituency__name")
    trade = Column(_("Occupation"), order_by="trade")
    village = Column(_("Village"), order_by="village")
    phone = Column(_("Phone"))
    votes = Column(_("Vote"), order_by="votes", exclude_from_export=True)
    remark = Column("备注", visible=False)
    change = TemplateColumn(_("Change"), "roster/listed_buttons.html", extra_context={"listed": "voters"})


class DeputiesTable(RosterTable):
    list_key = "roster.deputies"
    title = _("Deputies")
    search = by_name("deputy__")
    counted_ahead = 100_000  # the page says how many there are
    years: dict[int, set[int]]  # in which each mandate reported
    further: Mapping[int, list[str]] = MappingProxyType({})  # by deputy, the levels that have no row of their own
    looks = "cards brief"
    name = Column(_("Name"), accessor="distinct_name", order_by="deputy__pinyin", linkify=("deputy", [A("deputy_id")]))
    level = Column(_("Level"), order_by="level")
    group = Column(_("Group"), accessor="group__name", order_by="group__order")
    group_role = Column("小组职务", visible=False)
    constituency = Column(_("Constituency"), accessor="constituency__name", order_by="constituency__name")
    re_elected = Column("是否连任", visible=False, empty_values=())
    started_on = Column("任职起始日期", visible=False)
    reported = NumberColumn(_("Reported"))
    remark = TemplateColumn(_("Remark"), "roster/mandate_remark.html", exclude_from_export=False)

    def __init__(self, rows: QuerySet[Mandate], **options: Any) -> None:
        """The file has every detail. Offices know the places of these columns, so further ones come last."""
        accessors = {name: f"deputy__{name}" for name in DETAIL_NAMES} | {"employer_title": "post"}
        accessors |= {name: f"details__{name}" for name in TERM_DETAILS}
        details = [
            (name, Column(PERSONAL_COLUMNS[name].words[0], accessor=accessors[name], visible=False))
            for name in DETAIL_NAMES
        ]
        person = ("number", "name", "sex", "birth_month", "party", "employer_title", "category", "township")
        seat = ("level", "group", "group_role", "constituency", "re_elected", "started_on")
        options.setdefault("sequence", (*person, *seat, "phone", "reported", "...", "remark"))
        super().__init__(rows, extra_columns=[*details, *(options.pop("extra_columns", None) or ())], **options)

    def value_name(self, record: Mandate) -> str:
        return record.deputy.name

    def render_level(self, record: Mandate, value: str) -> str:
        is_lasting = record.ended_on is None or record.end_reason in TERM_ENDED
        return join_words([value, *self.further.get(record.deputy_id, ())]) if is_lasting else value

    def value_level(self, value: str) -> str:
        return f"{value}人大代表"

    def render_group(self, record: Mandate, value: str | None) -> str | None:
        leads = value and record.group_role != GroupRole.MEMBER
        return f"{value} · {record.get_group_role_display()}" if leads else value

    def value_group(self, value: str | None) -> str | None:
        return value

    def render_constituency(self, record: Mandate, value: str | None) -> str:
        return value or record.details["township"]

    def value_constituency(self, value: str | None) -> str | None:
        return value

    def value_re_elected(self, value: bool | None, record: Mandate | None = None) -> str | None:  # noqa: FBT001
        return {True: "是", False: "否", None: None}[getattr(record, "is_re_elected", value)]

    def render_reported(self, record: Mandate) -> str:
        return join_words(sorted(self.years.get(record.pk, ())))

    def value_remark(self, record: Mandate) -> str | None:
        """Return when the deputy left before the term's end, in words that an import reads."""
        has_left = record.ended_on and record.end_reason not in TERM_ENDED
        return f"{record.end_in_words}代表资格终止" if has_left else None


class UsersTable(Table):
    """For the office's review of accounts, too. `names` tells namesakes apart."""

    list_key = "roster.users"
    title = _("People and roles")
    sorts_by_index = False
    search = "name__mentions", "username__istartswith"
    looks = "cards brief"
    name = Column(_("Name"), order_by="username", linkify=("user", [A("pk")]))
    username = Column(_("Username"))
    roles = Column(_("Roles"))
    is_active = Column(_("Can sign in"), visible=False)
    last_login = Column(_("Last sign-in"), order_by="last_login")

    def __init__(self, people: QuerySet[User], names: Mapping[int, str]) -> None:
        super().__init__(people)
        self.names = names

    def render_name(self, record: User) -> str:
        return self.names[record.pk]

    def render_username(self, record: User) -> str:
        return record.username if record.is_active else f"{record.username} · {pgettext('an account', 'closed')}"

    def value_username(self, value: str) -> str:
        return value

    def render_roles(self, record: Any) -> str:
        roles = ((role.get_role_display(), role.group and role.group.name) for role in record.roles_here)
        return join_words(" · ".join(filter(None, words)) for words in roles)

    def value_is_active(self, value: bool) -> str:  # noqa: FBT001
        return gettext("yes") if value else gettext("no")


class PersonalLinksTable(Table):
    """Holders of valid cards. Never shows a card's secret, which would give access to the account."""

    list_key = "roster.personal_links"
    title = _("Sign-in cards")
    search = "user__name__mentions", "user__username__istartswith"
    name = Column(_("Name"), order_by="user__username")
    made_at = Column(_("Date created"), order_by="made_at")
    expires_at = Column(_("Valid until"), order_by="expires_at")
    lost = TemplateColumn(_("Lost?"), "roster/revoke_button.html")

    def __init__(self, links: QuerySet[PersonalLink], names: Mapping[int, str]) -> None:
        super().__init__(links)
        self.names = names

    def render_name(self, record: PersonalLink) -> str:
        return self.names[record.user_id]


class TermsTable(Table):
    list_key = "roster.terms"
    title = _("Terms")
    number = Column(_("Term"))
    started_on = Column(_("Start date"))
    ended_on = Column(_("End date"))
    change = TemplateColumn(_("Change"), "roster/term_links.html")


class CongressesTable(Table):
    list_key = "roster.congresses"
    title = _("Congresses")
    name = Column(_("Congress"), order_by="name")
    code = Column(_("Code"), order_by="code")
    level = Column(_("Level"))
    parent = Column(_("Higher-level congress"), accessor="parent__name", order_by="parent__name")


class DepartmentsTable(Table):
    """Departments with the people who answer for them."""

    list_key = "roster.departments"
    title = _("Handling units")
    search = ("name__mentions",)
    name = Column(_("Handling unit"), order_by="name", linkify=("rename_department", [A("pk")]))
    people = Column(_("People"), accessor="people")

    def render_people(self, record: Any) -> str:
        return join_words(" ".join(filter(None, (one.user.name, one.user.phone))) for one in record.people)
