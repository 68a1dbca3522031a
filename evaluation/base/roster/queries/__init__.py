"""Roster queries. Every list of other people's data goes through `..._visible_to`."""

from evaluation.base.roster.queries.composition import Composition, composition_of
from evaluation.base.roster.queries.coverage import coverage_candidates, report_years
from evaluation.base.roster.queries.lists import (
    by_person,
    empty_columns,
    latest_term,
    levels_by_person,
    listed_mandates,
)
from evaluation.base.roster.queries.people import (
    NEVER_BY_LINK,
    deputies_behind,
    deputies_behind_within_query,
    link_behind,
    memberships_of,
    names_of_users,
    never_by_link,
    roles_by_user,
    running_term,
    system_membership,
    usual_role,
    valid_links,
)
from evaluation.base.roster.queries.same_person import LISTS, open_pairs, pairs_of, plain
from evaluation.base.roster.queries.totals import Totals
from evaluation.base.roster.queries.visible import (
    SEES_WHOLE_CONGRESS,
    congresses_visible_to,
    deputies_visible_to,
    groups_visible_to,
    mandates_visible_to,
    of_visible_mandates,
    reads_personal_data,
    standing_members_visible_to,
    users_visible_to,
    voter_reps_visible_to,
)
from evaluation.base.roster.queries.voters import voters_for_diversity

__all__ = [
    "LISTS",
    "NEVER_BY_LINK",
    "SEES_WHOLE_CONGRESS",
    "Composition",
    "Totals",
    "by_person",
    "composition_of",
    "congresses_visible_to",
    "coverage_candidates",
    "deputies_behind",
    "deputies_behind_within_query",
    "deputies_visible_to",
    "empty_columns",
    "groups_visible_to",
    "latest_term",
    "levels_by_person",
    "link_behind",
    "listed_mandates",
    "mandates_visible_to",
    "memberships_of",
    "names_of_users",
    "never_by_link",
    "of_visible_mandates",
    "open_pairs",
    "pairs_of",
    "plain",
    "reads_personal_data",
    "report_years",
    "roles_by_user",
    "running_term",
    "standing_members_visible_to",
    "system_membership",
    "users_visible_to",
    "usual_role",
    "valid_links",
    "voter_reps_visible_to",
    "voters_for_diversity",
]
