"""A voter's words leave the suggestions into which they were copied, and their numbers leave the search index.

The concern keeps them whole. Papers that were issued or filed are files of their own, and stay as they are.
"""

import re
from typing import Any

from django.db import migrations
from django.db.models import OuterRef, Q, Subquery, Value
from django.db.models.functions import Coalesce

from evaluation.base.core.free_text.search import pairs_of
from evaluation.work.station.migrations import _released_patterns as details

GAP = "……"
STOPS = "，。；！？,;!?"
CLAUSE = re.compile(rf"[^\s{STOPS}]+")
TITLE, PROPOSED_TITLE = 100, 40  # characters


def _personal(words: str) -> list[str]:
    patterns = (*details.NUMBERS, *details.NAMES, *details.ADDRESSES)
    return [words[start:end] for start, end in details.spans_of(words, patterns)]


def _replaced(text: str, spans: list[tuple[int, int]], mark: str) -> str:
    return "".join(mark if is_inside else run for run, is_inside in details.pieces(text, spans))


def situation_without(situation: str, words: str, concern: str) -> str:
    """What the deputy wrote, with a gap wherever the voter's clauses, name or address stood."""
    clauses = set(CLAUSE.findall(words))
    spans = [clause.span() for clause in CLAUSE.finditer(situation) if clause[0] in clauses]
    spans += details.places_of(situation, [*details.quoted(situation, words), *_personal(words)])
    reference = f"见{concern}。"
    if not spans or situation == reference:
        return situation
    own = re.sub(rf"{GAP}(?:[\s{STOPS}]*{GAP})*[{STOPS}]*", GAP, _replaced(situation, spans, GAP))
    return f"{own}\n{reference}" if CLAUSE.search(own.replace(GAP, "")) else reference


def title_without(title: str, words: str, concern: str) -> str:
    """The form proposed 关于…的建议 around the voter's first sentence."""
    first = re.split(r"[。！？!?\n]", words, maxsplit=1)[0].strip() or words
    proposed = first if len(first) <= PROPOSED_TITLE else f"{first[: PROPOSED_TITLE - 1]}…"
    if f"关于{proposed}" in title:
        return title.replace(f"关于{proposed}", f"关于{concern}")[:TITLE]
    return _replaced(title, list(details.places_of(title, _personal(words))), details.MASK)[:TITLE]


def _rows(apps: Any, editor: Any, label: str) -> Any:
    return apps.get_model(label).objects.using(editor.connection.alias)


def _index_suggestion(apps: Any, editor: Any, suggestion: Any) -> None:
    """Without those who signed only a confidential suggestion that was merged into this one."""
    merged = _rows(apps, editor, "suggestion.Signer").filter(
        suggestion__merged_into=suggestion.pk, suggestion__is_confidential=True
    )
    unnamed = set(merged.values_list("mandate", "signed_at"))
    signers = suggestion.signers.values_list("mandate", "signed_at", "leads", "mandate__deputy__name")
    pairs = pairs_of(
        suggestion.title, suggestion.situation, suggestion.proposal,
        str(suggestion.number or ""), f"raised{suggestion.congress_id}",
        *(name for mandate, signed_at, leads, name in signers if leads or (mandate, signed_at) not in unnamed),
        *suggestion.handlings.values_list("department__name", flat=True),
        *suggestion.replies.values_list("text", flat=True),
    )  # fmt: skip
    _rows(apps, editor, "cases.CaseText").filter(case=suggestion.pk).update(pairs=pairs)


def clean_suggestions(apps: Any, editor: Any) -> None:
    suggestions = _rows(apps, editor, "suggestion.Suggestion")
    for concern in _rows(apps, editor, "station.Concern").exclude(taken_up_as=None).select_related("station"):
        suggestion, name = suggestions.get(pk=concern.taken_up_as_id), f"{concern.station.name}第{concern.number}号群众意见"
        title, situation = suggestion.title, suggestion.situation
        suggestion.title = title_without(title, concern.text, name)
        suggestion.situation = situation_without(situation, concern.text, name)
        if (title, situation) != (suggestion.title, suggestion.situation):
            suggestion.save(update_fields=["title", "situation"])
            _index_suggestion(apps, editor, suggestion)
        if title != suggestion.title:
            records = _rows(apps, editor, "duty.Record").filter(mandate__in=suggestion.signers.values("mandate"))
            records.filter(source__startswith=f"suggestion:{suggestion.pk}:", title=title).update(title=suggestion.title)
    confidential = suggestions.filter(is_confidential=True).exclude(merged_into=None)
    for suggestion in suggestions.filter(pk__in=confidential.values("merged_into")):
        _index_suggestion(apps, editor, suggestion)


def release_units(apps: Any, editor: Any) -> None:
    """A unit no longer reads what a deputy took up, unless it was forwarded again since."""
    steps = _rows(apps, editor, "cases.Step").filter(
        case=OuterRef("pk"), action__in=("station.pass_on", "station.take_up")
    )
    last = Coalesce(Subquery(steps.order_by("-pk").values("action")[:1]), Value(""))
    concerns = _rows(apps, editor, "station.Concern")
    taken_up = concerns.exclude(taken_up_as=None).alias(last=last).filter(~Q(last="station.pass_on"))
    taken_up.update(department=None, passed_to="")


def mask_index(apps: Any, editor: Any) -> None:
    concerns = _rows(apps, editor, "station.Concern").filter(text__regex="[0-9０-９]{4}|[@＠]")
    for pk, text, congress, station in concerns.values_list("pk", "text", "congress", "station").iterator():
        if (masked := details.without_numbers(text)) != text:
            pairs = pairs_of(masked, f"heard{congress}", f"station{station}")
            _rows(apps, editor, "cases.CaseText").filter(case=pk).update(pairs=pairs)


class Migration(migrations.Migration):
    dependencies = [("station", "0005_titles_without_numbers")]
    operations = [
        migrations.RunPython(clean_suggestions, migrations.RunPython.noop),
        migrations.RunPython(release_units, migrations.RunPython.noop),
        migrations.RunPython(mask_index, migrations.RunPython.noop),
    ]
