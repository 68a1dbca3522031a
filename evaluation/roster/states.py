"""Closed lists of the roster."""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Level(TextChoices):
    """The level of a people's congress, and so of a mandate (代表层级)."""

    PROVINCE = "province", _("Province")
    CITY = "city", _("City")
    DISTRICT = "district", _("District")
    COUNTY = "county", _("County")
    TOWN = "town", _("Town")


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
    COLLECTOR = "collector", _("Collecting voter representative")
    DEPUTY = "deputy", _("Deputy")
    TELLER = "teller", _("Teller or scrutineer")
    PRESIDIUM = "presidium", _("Presidium member")
    DEPARTMENT = "department", _("Department that answers suggestions")
    KEEPER = "keeper", _("Keeper of a deputies' station")
    AUDITOR = "auditor", _("Auditor")
    SYSTEM = "system", _("The system itself")


OFFICE_ROLES = (Role.ADMINISTRATOR, Role.ORGANISER)
GUARDED_ROLES = (*OFFICE_ROLES, Role.AUDITOR)  # given and ended by administrators alone, never opened by a card
HANDED_OVER = (*OFFICE_ROLES, Role.GROUP_LEADER)  # work that somebody else can go on with

# what a clerk reads beside each role
ROLE_SENTENCES = {
    Role.ADMINISTRATOR: _("Makes accounts, gives and ends roles, sets up terms and congresses, takes rosters over."),
    Role.ORGANISER: _("Leads the year: plan, deputies, meetings, results, archive; keeps the roster, prints cards."),
    Role.GROUP_LEADER: _("Leads the round of one group: chooses deputies, receives drafts, tells results, archives."),
    Role.COLLECTOR: _(
        "Enters the opinions that voters gave; sees the deputies of their own group (or all), not their drafts."
    ),
    Role.DEPUTY: _("Writes their own duty report, reads their own result, carries out their own rectification."),
    Role.TELLER: _("Counts and certifies the ballots at a meeting; sees nothing else."),
    Role.PRESIDIUM: _("Reads everything of the congress, changes nothing."),
    Role.DEPARTMENT: _("Answers the suggestions handed over to their own department; sees nothing else."),
    Role.KEEPER: _("Writes down what voters say at the station, and sees to it that they are answered."),
    Role.AUDITOR: _("Reads the record of who did what, changes nothing, sees nothing else."),
    Role.SYSTEM: _("What is due by the clock is done in this role; nobody signs in with it."),
}


class Sex(TextChoices):
    MALE = "male", _("Male")
    FEMALE = "female", _("Female")


class GroupRole(TextChoices):
    LEADER = "leader", _("Group leader")
    DEPUTY_LEADER = "deputy_leader", _("Deputy group leader")
    MEMBER = "member", _("Member")
