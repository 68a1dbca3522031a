"""The made-up accounts that the demonstration's sign-in page offers."""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.installation.demonstration import made_up
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.states import Role

PASSWORD = "Qingfeng-2026-yu"  # noqa: S105 - of made-up people, printed for everybody who tries the product
LOOK_UP_CODE = "BAISHI2345LAMP67"  # of the made-up opinion that is followed from the poster to its end
# in the order of the page; the first takes the tour
SEES = {
    ("qinghe", Role.ORGANISER): _(
        "A town's clerk after the meeting, with results, voters' topics, public matters and a late measure."
    ),
    ("yunlan", Role.ORGANISER): _(
        "A county's clerk, with a meeting to hold, a review of departments and its towns' sum."
        " Here the tour also shows last year's appraisal, outstanding deputies and documents."
    ),
    ("baishi", Role.ORGANISER): _("A town's clerk before the meeting, with reports to review."),
    ("qinghe", Role.DEPUTY): _("A deputy after the meeting, with a result and problems to rectify."),
    ("yunlan", Role.DEPUTY): _("A deputy before the meeting, with an accepted report and a year's duty records."),
    ("baishi", Role.DEPUTY): _("A group leader, with their own duty report and those of the group."),
}


@dataclass(frozen=True, slots=True)
class DemoAccount:
    user: User
    congress: Congress
    sees: Promise

    @property
    def look_up_code(self) -> str:
        """Return the code of the opinion to follow, beside the account of the clerk who dealt with it."""
        return LOOK_UP_CODE if self.sees is SEES["qinghe", Role.ORGANISER] else ""


def office_entry(congress: Congress) -> tuple[str, ...]:
    """With the name: an office that somebody has renamed may be theirs now."""
    return "office", congress.code, congress.name


def account_entry(user: User) -> tuple[str, ...]:
    return "account", user.username


def may_take_tour(by: Membership) -> bool:
    return by.role == Role.ORGANISER and office_entry(by.congress) in made_up()


def demo_accounts() -> list[DemoAccount]:
    """Those that are ready. None if the data has an office or an account that the demonstration did not make."""
    if not made_up():
        return []
    # the rows first: the demonstration lists each before it is committed
    offices, users = list(Congress.objects.all()), list(User.objects.all())
    if not {*map(office_entry, offices), *map(account_entry, users)} <= made_up():
        return []
    if any(len(user.former_passwords) > 1 for user in users):  # somebody has made it theirs by a new password
        return []
    ready = [user for user in users if user.is_active and user.has_usable_password() and not user.must_change_password]
    members = Membership.objects.filter(user__in=ready, ended_at=None).select_related("user", "congress")
    by_post = {(member.congress.code, Role(member.role)): member for member in members}
    return [DemoAccount(by_post[post].user, by_post[post].congress, SEES[post]) for post in SEES if post in by_post]
