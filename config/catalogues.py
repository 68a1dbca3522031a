"""Compiles the translations without gettext installed: `python -m config.catalogues`.

Besides the Chinese it writes, for each kind of subject, the messages that differ from those about deputies.
"""

import os
import sys
from collections.abc import Iterable
from pathlib import Path

from babel.messages.catalog import Catalog, Message
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po

from documents.vocabulary import means_deputies, other_subjects, reword, variant_for

ROOT = Path(__file__).resolve().parent.parent
LAYERS = ("config", "workflows", "evaluation", "voting", "documents")
VOCABULARY = ROOT / "documents" / "wording" / "vocabulary.toml"
ABOUT_PLANS = frozenset(
    {"workflows", "plan", "report", "opinion", "meeting", "result", "rectification", "archive", "single", "review"}
    | {"recording", "core", "voting", "documents"}
)


def catalogues(root: Path = ROOT) -> list[Path]:
    """Every django.po of the product."""
    return sorted(po for layer in LAYERS for po in (root / layer).glob("**/locale/*/LC_MESSAGES/django.po"))


def compile_all(root: Path = ROOT) -> int:
    """Write a .mo beside every .po that is newer than its own; return how many were written."""
    sources = catalogues(root)
    changed = [po for po in sources if _is_stale(po.with_suffix(".mo"), [po])]
    for po in changed:
        _write(_read(po), po.with_suffix(".mo"))
    _compile_variants(sources, root / "documents" / "locale")
    return len(changed)


def _compile_variants(sources: list[Path], folder: Path) -> None:
    """Into the folder of LOCALE_PATHS, under the names that Django's `to_locale` gives the variants."""
    targets = {
        (language, subjects): folder / locale / "LC_MESSAGES" / "django.mo"
        for subjects in other_subjects()
        for language, locale in (
            ("zh_Hans", "zh_Hans" + variant_for(subjects)),
            ("en", "en" + variant_for(subjects).replace("-x", "_X")),
        )
    }
    if not any(_is_stale(mo, [*sources, VOCABULARY]) for mo in targets.values()):
        return
    messages = messages_about_subjects(sources)
    for (language, subjects), mo in targets.items():
        _write(_reworded(messages, language, subjects), mo)


def messages_about_subjects(sources: Iterable[Path]) -> list[Message]:
    """Those that a page about units or projects may show. The others mean deputies wherever they stand."""
    shown = (message for po in sources if po.parents[3].name in ABOUT_PLANS for message in _read(po))
    return [
        message
        for message in shown
        if message.id and message.context != "placeholder" and not means_deputies("".join(message.string or ""))
    ]


def _reworded(messages: Iterable[Message], language: str, subjects: str) -> Catalog:
    catalogue = Catalog(locale=language, fuzzy=False)
    for message in messages:
        plain = (message.id if language == "en" else message.string) or ""
        forms = (plain,) if isinstance(plain, str) else tuple(plain)
        worded = tuple(reword(form, subjects) for form in forms)
        if worded != forms:
            catalogue.add(message.id, worded if message.pluralizable else worded[0], context=message.context)
    return catalogue


def _is_stale(mo: Path, sources: Iterable[Path]) -> bool:
    return not mo.exists() or any(mo.stat().st_mtime < source.stat().st_mtime for source in sources)


def _read(po: Path) -> Catalog:
    with po.open("rb") as source:
        return read_po(source, locale=po.parent.parent.name, abort_invalid=True)


def _write(catalogue: Catalog, mo: Path) -> None:
    mo.parent.mkdir(parents=True, exist_ok=True)
    fresh = mo.with_suffix(f".{os.getpid()}.new")  # two programs may compile at once
    with fresh.open("wb") as target:
        write_mo(target, catalogue)
    fresh.replace(mo)  # whole or not at all: a running server may be reading it


if __name__ == "__main__":
    sys.stdout.write(f"translations: {compile_all()} compiled, {len(catalogues())} in all\n")
