"""Which release worded a text. Two texts of one paper tell of changed facts only if one release worded both."""

import hashlib
from functools import cache
from pathlib import Path

import documents
import evaluation

SOURCES = (".py", ".txt", ".toml")


@cache
def edition() -> str:
    """A digest of the code that puts facts into words: nobody has to remember to raise a number."""
    digest = hashlib.sha256()
    for package in (documents, evaluation):
        for path in sorted(path for path in Path(package.__path__[0]).rglob("*") if path.suffix in SOURCES):
            digest.update(path.read_bytes())
    return digest.hexdigest()[:12]
