"""For whom the office records what happened to a concern. Only the concern's readers see the scans."""

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from evaluation.base.cases.taking_back import standing_steps
from evaluation.base.core.recording import THE_OFFICE, Owner, Recordable, check_not_before
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.work.station.concerns.naming import is_named, titles_of_deputy
from evaluation.work.station.models import Concern, Station
from evaluation.work.station.queries import concerns_visible_to
from evaluation.work.station.states import State
from evaluation.work.station.wording import STEPS


def check_order(concern: Concern, by: Membership) -> None:
    """Raise DayTooEarly if the recorded day lies before the concern's last step."""
    step = standing_steps().filter(case=concern.pk).last()
    name = STEPS[step.action] if step else _("Received by station")
    earliest = step.at if step else concern.made_on
    check_not_before(by, earliest, _("That is the day of the step “%(step)s”.") % {"step": name})


def _station(row: Station | Concern) -> Station:
    return row if isinstance(row, Station) else row.station


def _desk(row: Station | Concern) -> list[Owner]:
    keeper = _station(row).keeper
    return [THE_OFFICE, Owner.of_member(keeper)] if keeper and keeper.ended_at is None else [THE_OFFICE]


def _handlers(concern: Concern) -> list[Owner]:
    if concern.state != State.PASSED_ON:
        return _desk(concern)
    return [
        *_desk(concern),
        Owner.of_department(concern.department) if concern.department else Owner(concern.passed_to),
    ]


def _deputies(row: Station | Concern, by: Membership) -> Sequence[Owner]:
    serving = _station(row).deputies.filter(not_ended()).exclude(deputy__in=deputies_behind(by.user))
    deputies = [mandate.deputy for mandate in serving.select_related("deputy").order_by("pk")]
    if isinstance(row, Concern):  # as `relations.kept_from`
        to = row.addressed_to
        deputies = [
            deputy
            for deputy in deputies
            if (
                deputy.pk == to.deputy_id
                if to
                else not is_named(row.text, deputy.name, titles_of_deputy(deputy.employer_title))
            )
        ]
    return [Owner.of_deputy(deputy) for deputy in deputies]


def _voter(_concern: Concern) -> list[Owner]:
    return [Owner(_("The voter who raised it"))]


def clerk(by: Membership) -> Q:
    return Q(congress=by.congress_id) if by.role == Role.ORGANISER else NOBODY


def _clerk_of_deputies(by: Membership) -> Q:
    """The office, where the station has a deputy other than the recorder."""
    if by.role != Role.ORGANISER:
        return NOBODY
    serving = Mandate.objects.filter(not_ended(), stations=OuterRef("station"))
    return clerk(by) & Q(Exists(serving.exclude(deputy__in=deputies_behind(by.user))))


FOR_DESK = Recordable(clerk, _desk, concerns_visible_to, deputies=_deputies, private=True)
FOR_HANDLER = Recordable(clerk, _handlers, concerns_visible_to, deputies=_deputies, private=True)
FOR_DEPUTY = Recordable(_clerk_of_deputies, lambda _concern: [], concerns_visible_to, deputies=_deputies, private=True)
FOR_VOTER = Recordable(clerk, _voter, concerns_visible_to, private=True)
