"""What the office reads before it approves a suggestion for the public pages."""

from collections.abc import Collection, Iterator

from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.cases.promises import with_standing
from evaluation.base.cases.states import Standing
from evaluation.base.core.free_text import personal_details as privacy
from evaluation.outcomes.public.models import Approval
from evaluation.work.station.models import Concern
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.privacy import marker_of

Runs = list[tuple[str, bool]]


def version_of(suggestion: Suggestion) -> str:
    """Changes whenever there is new text that could become public."""
    return f"{suggestion.lock_version}.{suggestion.turn}"


class Preview:
    def __init__(self, suggestion: Suggestion) -> None:
        self.suggestion, self.version = suggestion, version_of(suggestion)
        self.approval = Approval.objects.select_related("by__user").filter(suggestion=suggestion).first()
        self.replies = list(suggestion.replies.all())
        self.promises = list(with_standing(suggestion.promises.all()).exclude(standing=Standing.DROPPED))
        self.hidden_before = self.approval.hidden.splitlines() if self.approval else []

    @property
    def has_new_replies(self) -> bool:
        return any(reply.turn > (self.approval.turn if self.approval else 0) for reply in self.replies)

    @cached_property
    def texts(self) -> list[tuple[str, str]]:
        """Every typed text that the public page can show, with its heading."""
        return [
            (_("Title"), self.suggestion.title),
            (_("Background and problem"), self.suggestion.situation),
            (_("Suggested action"), self.suggestion.proposal),
            *((_("Answer"), reply.text) for reply in self.replies),
            *((_("Promised action"), text) for text in dict.fromkeys(promise.text for promise in self.promises)),
        ]

    def contains(self, passage: str) -> bool:
        return any(passage in text for _heading, text in self.texts)

    @cached_property
    def passages(self) -> dict[str, str]:
        """Passage → why it is marked. Numbers that are always masked are no choice, and are left out."""
        voters = Concern.objects.filter(taken_up_as=self.suggestion).values_list("text", flat=True)
        marker = marker_of(self.suggestion)
        kinds = {"name": _("Name"), "description": _("Name"), "address": _("Address")}
        kinds |= {"number": _("Number"), "health": _("Health")}
        marked: dict[str, str] = {}
        for _heading, text in self.texts:
            passages = {text[mark.start : mark.end]: kinds[mark.kind] for mark in marker(text)}
            numbers = {text[start:end] for start, end in privacy.likely_numbers_in(text)}
            marked |= {
                passage: kind for passage, kind in passages.items() if not any(passage in number for number in numbers)
            }
            for words in voters:
                marked |= dict.fromkeys(privacy.echoed(text, words), _("A voter's own words"))
        return marked | {passage: _("Masked earlier") for passage in self.hidden_before if passage not in marked}

    @property
    def proposed(self) -> list[str]:
        """What to mask: everything marked, unless somebody has already decided about the text that it stands in."""
        if not (self.approval and self.approval.is_public and self.approval.by):
            return list(self.passages)
        if self.approval.version != self.suggestion.lock_version:
            return list(self.passages)
        new = [reply.text for reply in self.replies if reply.turn > self.approval.turn]
        new += [promise.text for promise in self.promises if promise.pk > self.approval.last_promise]
        return [words for words in self.passages if words in self.hidden_before or any(words in text for text in new)]

    def parts(self, hidden: Collection[str]) -> Iterator[tuple[str, Runs, str]]:
        """Each text's heading, its runs with the marked ones flagged, and the public's version if that differs."""
        for heading, text in self.texts:
            spans = [*privacy.likely_numbers_in(text), *privacy.places_of(text, {*self.passages, *hidden})]
            public = privacy.masked(text, hidden)
            yield heading, list(privacy.pieces(text, spans)), public if public != text else ""
