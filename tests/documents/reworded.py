"""All that `documents.vocabulary.reword` is given, and what becomes of it."""

import ast
from functools import cache

from config.catalogues import LAYERS, ROOT, catalogues, messages_about_subjects
from documents.facts import KINDS
from documents.vocabulary import DECISION, MATTER, NAME_OF_PAPER, _phrases, _tables, other_subjects, reword


@cache
def shown():
    return messages_about_subjects(catalogues())


@cache
def messages(language):
    plain = (message.id if language == "en" else message.string for message in shown())
    return sorted({form for forms in plain for form in ((forms,) if isinstance(forms, str) else forms)})


@cache
def texts():
    """With the kind of paper: the messages, the names of papers, and the texts in modules that reword."""
    sources = (path.read_text(encoding="utf-8") for layer in LAYERS for path in (ROOT / layer).rglob("*.py"))
    nodes = (node for source in sources if "reword(" in source for node in ast.walk(ast.parse(source)))
    literals = [node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)]
    chinese = [text for text in literals if not text.isascii() and "\n" not in text]
    plain = [*messages("zh"), *messages("en"), *chinese]
    return [*((text, "") for text in plain), *((kind.name, NAME_OF_PAPER) for kind in KINDS.values())]


def dead_phrases():
    """As (table, phrase). One that a longer phrase or another table always beats is dead too."""
    tables, live = _tables(), set()
    named = {"all": tables["all"], DECISION: tables[DECISION]}
    named |= {f"{part}.{key}": table for part in ("only", "papers") for key, table in tables[part].items()}
    for subjects in set(other_subjects()) - {DECISION}:
        for text, paper in texts():
            for phrase in _phrases(subjects, paper)[0].findall(text):
                known = {phrase, phrase[:1].lower() + phrase[1:]}
                order = (f"papers.{paper}", f"only.{subjects}", "all")
                live.add(next(((name, key) for name in order for key in known if key in named.get(name, ())), None))
    said = [words for text, paper in texts() for words in (text, reword(text, MATTER, paper))]
    live |= {(DECISION, phrase) for phrase in named[DECISION] if any(phrase in words for words in said)}
    return [(name, phrase) for name, table in named.items() for phrase in table if (name, phrase) not in live]


def as_golden_text(language):
    """Each message that changes, and below it what it becomes for which subjects."""
    lines = []
    for text in messages(language):
        becomes = {}
        for subjects in (subjects for subjects in other_subjects() if subjects != DECISION):
            becomes.setdefault(reword(text, subjects), []).append(subjects)
        becomes.pop(text, None)
        lines += [text, *(f"    {words}  [{' '.join(kinds)}]" for words, kinds in becomes.items())] if becomes else []
    return "\n".join(lines) + "\n"
