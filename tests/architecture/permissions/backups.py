"""The pages of backups; `tests/architecture/test_permissions.py` tells how to read this."""

from typing import Any

from tests.people import People

# the administrator is the town's, below a district; tests/config/backups/test_backup_pages.py has the district's
TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
back_up            GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
backup_key         GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
keep_backup_key    POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
check_backup_key   GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
second_place       GET    404     404    404    404    404   404     404    404    404   | 404    404   404    | in
carried_away       POST   404     404    404    404    404   404     404    404    404   | 404    404   404    | in
restore_backup     GET    in
restore_backup     POST   in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    return {}
