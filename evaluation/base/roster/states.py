"""Choice enums for the roster."""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Level(TextChoices):
    """The level of a people's congress, and so of a mandate (代表层级)."""

    PROVINCE = "province", _("Province")
    CITY = "city", _("City")
    DISTRICT = "district", _("District")
    COUNTY = "county", _("County")
    TOWN = "town", _("Town")


# where somebody says of which level a congress or a deputy is: a city may be of either
EXPLAINED_LEVELS = list(
    (
        dict(Level.choices) | {Level.CITY: _("City with districts"), Level.COUNTY: _("County or county-level city")}
    ).items()
)


class SigningBody(TextChoices):
    """The body of a congress in whose name letters go out."""

    COMMITTEE = "committee", _("Standing committee")
    PRESIDIUM = "presidium", _("Presidium")
    OFFICE = "office", _("General office")


class Role(TextChoices):
    """What a person does in one congress. A person may hold several."""

    ADMINISTRATOR = "administrator", _("Administrator")
    ORGANISER = "organiser", _("Organiser")
    GROUP_LEADER = "group_leader", _("Group leader")
    COLLECTOR = "collector", _("Opinion collector")
    DEPUTY = "deputy", _("Deputy")
    TELLER = "teller", _("Teller or scrutineer")
    PRESIDIUM = "presidium", _("Presidium member")
    DEPARTMENT = "department", _("Suggestion handling unit")
    KEEPER = "keeper", _("Station liaison officer")
    AUDITOR = "auditor", _("Auditor")
    SYSTEM = "system", _("System (automatic)")


OFFICE_ROLES = (Role.ADMINISTRATOR, Role.ORGANISER)
SUBJECT_ROLES = (Role.DEPUTY, Role.DEPARTMENT)  # write and answer for what is evaluated
GUARDED_ROLES = (*OFFICE_ROLES, Role.AUDITOR)  # given and ended by administrators alone, never opened by a card
HANDED_OVER = (*OFFICE_ROLES, Role.GROUP_LEADER)  # work that somebody else can go on with

# what a clerk reads beside each role
ROLE_SENTENCES = {
    Role.ADMINISTRATOR: _(
        "Creates accounts, grants and ends roles, sets up terms and congresses, and imports rosters."
    ),
    Role.ORGANISER: _(
        "Runs the year's work: plan, deputies, meetings, results and archive. Manages the roster and prints cards."
    ),
    Role.GROUP_LEADER: _(
        "Runs one group's evaluation. Chooses deputies, receives reports, feeds back results and archives records."
    ),
    Role.COLLECTOR: _(
        "Enters voters' opinions. Can see their group's reporting deputies (all, if not in a group) but not draft "
        "reports."
    ),
    Role.DEPUTY: _("Writes their own duty report, views their result and carries out their rectification."),
    Role.TELLER: _("Helps at meetings until they are over, and sees the results of a vote that they count."),
    Role.PRESIDIUM: _("Follows the congress's work and reads its results, but not draft reports. Cannot make changes."),
    Role.DEPARTMENT: _("Handles and replies to the suggestions and voters' concerns assigned to their unit."),
    Role.KEEPER: _("Records voters' concerns at the station and makes sure they get a reply."),
    Role.AUDITOR: _("Can view the audit log. Cannot make changes or see anything else."),
    Role.SYSTEM: _("Used for scheduled automatic tasks. No one can sign in with this role."),
}


class Sex(TextChoices):
    MALE = "male", _("Male")
    FEMALE = "female", _("Female")


class GroupRole(TextChoices):
    LEADER = "leader", _("Group leader")
    DEPUTY_LEADER = "deputy_leader", _("Assistant group leader")
    MEMBER = "member", _("Member")


LEFT_EARLY = "届内离任"  # the `end_reason` of a seat whose end was entered without a reason
LEFT_THAT_YEAR = "已离任，具体日期不详"  # as a mandate's `end_reason`: of `ended_on`, only the year is known
