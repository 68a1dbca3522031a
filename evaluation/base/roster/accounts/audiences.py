"""Sets of roles that several menu entries, links and pages share."""

from evaluation.base.roster.states import Role

EVERYBODY = frozenset(Role) - {Role.SYSTEM}
OFFICE = frozenset({Role.ADMINISTRATOR, Role.ORGANISER})
LEADERS = frozenset({Role.ORGANISER, Role.GROUP_LEADER, Role.PRESIDIUM})
MAKE_PAPERS = frozenset({Role.ORGANISER, Role.GROUP_LEADER})
READ_APPRAISALS = frozenset({Role.ORGANISER, Role.PRESIDIUM})
READ_DUTY_FILES = LEADERS | {Role.DEPUTY}
