"""Digests of migrations, by app label and name. A released migration may change only in the modules that it names."""

import re
from hashlib import sha256
from pathlib import Path

PATTERNS = ("*/migrations", "evaluation/*/migrations", "evaluation/*/*/migrations")
WING = re.compile(r"\bevaluation\.(?:base|work|cycle|outcomes|administration)\.")
# For each migration that names a module which has moved: today's text, and the released one.
MOVED = {
    "public.0003_keep_public_suggestions": {"station.migrations._released_patterns": "public.privacy"},
    "rectification.0007_earlier_wordings": {"station.migrations._released_patterns": "core.personal_details"},
    "result.0006_remark_wording": {"station.migrations._released_patterns": "core.personal_details"},
    "station.0005_titles_without_numbers": {"station.migrations._released_patterns": "station.titles"},
    "station.0006_voters_words_stay_in_concerns": {
        "from evaluation.station.migrations import _released_patterns as details\n": "",
        "core.free_text.search": "core import personal_details as details\nfrom evaluation.core.search",
    },
}


def texts_of_migrations(source: Path) -> dict[str, str]:
    """Return each migration as text, since a checkout on Windows may have other line ends."""
    files = (file for pattern in PATTERNS for file in source.glob(f"{pattern}/[0-9]*.py"))
    return {f"{file.parents[1].name}.{file.stem}": file.read_text("utf-8") for file in files}


def digest(name: str, text: str) -> str:
    """Return the digest of a migration's text, with each module under the path that it had at the release."""
    text = WING.sub("evaluation.", text)
    for today, released in MOVED.get(name, {}).items():
        text = text.replace(today, released)
    return sha256(text.encode()).hexdigest()


def digests_of_migrations(source: Path) -> dict[str, str]:
    return {name: digest(name, text) for name, text in sorted(texts_of_migrations(source).items())}
