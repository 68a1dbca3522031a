"""What is there before the first year: the office, its roster and the accounts. All else goes through the pages."""

from dataclasses import dataclass, field
from datetime import date

from django.test import Client

from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.models import Congress, Deputy, Membership, Term
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.states import GroupRole, Level, Role
from tests.people import PASSWORD, join, make_deputy, make_user, sign_in
from tests.simulation import model
from tests.simulation.page import Page

CLERK, REVIEWER = "何清", "祝溪"
DISTRICTS_TERM = {"level": Level.DISTRICT, "place": "云岚区", "number": 11, "started_on": date(model.FIRST_YEAR, 1, 10)}


@dataclass(eq=False)
class Person:
    """Somebody with an account. `deputy` is the model's, if they are one."""

    name: str
    membership: Membership
    deputy: model.Deputy | None = None
    password: str = PASSWORD
    _browser: Client | None = field(default=None, repr=False)

    @property
    def browser(self):
        if self._browser is None:
            self.membership.user.refresh_from_db()
            self._browser = sign_in(self.membership)
        return self._browser

    def opens(self, address):
        return Page(self.browser, address)

    def goes_home(self):
        self._browser = None


def install(office):
    """Return the people who have an account, the clerk first."""
    congress = Congress.objects.create(code="qinghe", name="青禾镇人大", level=Level.TOWN)
    term = Term.objects.create(congress=congress, number=15, started_on=date(model.FIRST_YEAR - 1, 11, 1))
    groups = {name: congress.groups.create(name=name, order=order) for order, name in enumerate(model.GROUPS)}
    areas = {name: congress.constituencies.create(name=name) for name in model.CONSTITUENCIES}
    people = [Person(CLERK, join(make_user("heqing", CLERK), congress, Role.ORGANISER))]
    has_accounts = office.story.accounts == "yes"
    other_level = office.story.other_level
    if other_level != "no":
        record_other_term(congress=congress, by=people[0].membership, **DISTRICTS_TERM)
    for deputy in office.deputies:
        is_districts = other_level == "outlasts" or (other_level == "some" and deputy.number % 3 == 0)
        group, role = groups[deputy.group], GroupRole.LEADER if deputy.leads else GroupRole.MEMBER
        seat = make_deputy(
            congress,
            term,
            deputy.name,
            group=group,
            constituency=areas[deputy.constituency],
            group_role=role,
            level=Level.DISTRICT if is_districts else Level.TOWN,
        )
        Deputy.objects.filter(pk=seat.deputy_id).update(employer_title=deputy.unit)
        if has_accounts:
            user = make_user(f"daibiao{deputy.number}", deputy.name)
            people.append(Person(repr(deputy), join(user, congress, Role.DEPUTY, seat, group=group), deputy))
            if deputy.leads:
                join(user, congress, Role.GROUP_LEADER, seat, group=group)
    if has_accounts and office.story.reviewed_by == "person":
        people.append(Person(REVIEWER, join(make_user("zhuxi", REVIEWER), congress, Role.PRESIDIUM)))
    mark_namesakes(congress)
    return people
