"""What is kept of each release, in `releases/NAME/`.

write.py            fills data folders with that release's own code
migrations.json     the digest of each migration that it shipped
FOLDER.tar.xz       data/ as it left it, the same rows as postgresql.sql, and known.json: what write.py printed;
                    stick/ is the second place of the automatic copies, if the office had one
backup-DATABASE.age  what its `back_up` made of BACKED_UP, and in backup.txt the key
offered.txt         the commands, flags, settings, addresses and placeholders that it offered to users: offered.py
"""

from pathlib import Path

RELEASES = Path(__file__).parent / "releases"
FIRST = "23196a0"  # its data is converted (config/format_one), that of later releases migrated
FOLDERS = {
    FIRST: ("years", "vote_left_open"),
    "bc00de12": ("demonstration", "sealed_year", "vote_left_open"),
    "0.3.0": ("meetings", "sealed_year", "vote_left_open"),
    "0.4.0": ("running_year", "corrected_year", "vote_left_open"),
    "0.5.0": ("running_measures", "sealed_measures", "county_returns", "vote_left_open"),
    "0.6.0": ("county_ledgers", "published_year", "vote_left_open"),
    "0.7.0": ("running_groups", "sealed_groups", "vote_left_open"),
}
BACKED_UP = "vote_left_open"
PACKED = ".tar.xz"
