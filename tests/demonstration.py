"""A data folder of the demonstration with its first town, but without the year that takes seconds to play."""

from django.utils import timezone

from evaluation.base.core.installation.demonstration import mark_as_demonstration, note_made_up
from evaluation.base.roster.accounts.demo_accounts import PASSWORD, account_entry, office_entry
from evaluation.base.roster.actions.accounts import change_password
from evaluation.base.roster.actions.setting_up import set_up_congress
from evaluation.base.roster.models import User


def made_up_town(settings, folder):
    """Returns its organiser."""
    settings.DATA_DIR = folder
    mark_as_demonstration()
    user, _new = set_up_congress(
        code="qinghe",
        name="青禾镇人大",
        level="town",
        term=15,
        since=timezone.localdate().replace(month=1, day=1),
        username="qinghe-organiser",
        user_name="何清",
        password=PASSWORD,
    )
    organiser = user.memberships.get(role="organiser")
    change_password(user=user, password=PASSWORD, by=organiser)
    note_made_up(*office_entry(organiser.congress))
    for account in User.objects.all():
        note_made_up(*account_entry(account))
    return organiser
