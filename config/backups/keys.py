"""A backup key as people handle it: printed in groups, typed again, and told from others by a short number."""

import re
import unicodedata
from contextlib import suppress
from hashlib import sha256

import pyrage

from config.backups import file as backup

PREFIX = "AGE-SECRET-KEY-1"
GROUP = 6
# The key's alphabet (Bech32) has none of these, so they can only be misread.
MISREAD = str.maketrans("OIB1", "0L8L")


def new_key() -> str:
    return str(pyrage.x25519.Identity.generate())


def public_half(key: str) -> str:
    return str(pyrage.x25519.Identity.from_str(key).to_public())


def mark_of(public: str) -> str:
    """Four digits that name a key. They reveal nothing of it."""
    return f"{int(sha256(public.encode()).hexdigest(), 16) % 10_000:04d}"


def key_in_use() -> str:
    """Return its public half; nothing if there is none, or its file is spoilt."""
    with suppress(FileNotFoundError, UnicodeDecodeError, pyrage.RecipientError):
        return str(pyrage.x25519.Recipient.from_str(backup.PUBLIC_KEY.read_text(encoding="ascii").strip()))
    return ""


def is_key_spoilt() -> bool:
    return backup.PUBLIC_KEY.exists() and not key_in_use()


def groups_of(key: str) -> list[str]:
    rest = key.removeprefix(PREFIX)
    return [PREFIX, *(rest[start : start + GROUP] for start in range(0, len(rest), GROUP))]


def key_file(key: str) -> str:
    """In the form that `age --identity` reads."""
    return f"# Backup key / 备份密钥 {mark_of(public_half(key))}\n{key}\n"


def read_key(text: str) -> str | None:
    """The key in a key file, or as typed from paper, with or without its prefix. None if its check digits are wrong."""
    lines = (line for line in unicodedata.normalize("NFKC", text).upper().splitlines() if not line.startswith("#"))
    typed = re.sub(r"[^A-Z0-9]", "", "".join(lines))
    key = PREFIX + re.sub(r"^AGESECRETKEY[1IL]", "", typed).translate(MISREAD)
    try:
        public_half(key)
    except pyrage.IdentityError:
        return None
    return key
