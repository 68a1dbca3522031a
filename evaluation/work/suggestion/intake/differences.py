"""Where an overview says something else than the latest reply and rating that are recorded."""

from collections.abc import Collection, Iterator
from datetime import date
from typing import Any

from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import labelled
from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.records import Reading, Record
from evaluation.work.suggestion.models import Rating, Reply, Suggestion
from evaluation.work.suggestion.rules import AnswerClass
from evaluation.work.suggestion.states import Satisfaction, State

MOST_QUOTED = 30
_FURTHER, _REDATED = "再次答复", "更正答复日期"


class Differences:
    """Two queries for all rows."""

    def __init__(self, reading: Reading, suggestions: Collection[Suggestion], classes: Collection[AnswerClass]) -> None:
        self.reading = reading
        self.classes = {each.key: each.letter or each.words for each in classes}
        replies = Reply.objects.filter(suggestion__in=suggestions).order_by("turn")
        self.replies = {reply.suggestion_id: reply for reply in replies}
        ratings = Rating.objects.filter(signer__suggestion__in=suggestions, signer__leads=True).order_by("turn")
        self.ratings = {rating.signer.suggestion_id: rating for rating in ratings.select_related("signer")}

    def is_further_reply(self, suggestion: Suggestion, day: object, ratings: Collection[object]) -> bool:
        """Return whether a row's reply follows one that left the deputies unsatisfied. Asks if they still are."""
        since, rating = suggestion.clock_from, self.ratings.get(suggestion.pk)
        if not (since and isinstance(day, date) and suggestion.turn):
            return False
        if suggestion.state == State.HANDLING:  # it was sent back on `since`
            return since <= day and day > timezone.localdate(self.replies[suggestion.pk].made_at)
        is_later = day > since and not (rating and day < timezone.localdate(rating.made_at))
        if suggestion.state != State.NOT_SATISFIED or not is_later:
            return False
        if Satisfaction.NOT not in ratings:
            return True
        return self._ask(suggestion, day)

    def has_further_reply(self, record: Record, suggestion: Suggestion) -> bool:
        """Return whether the row's reply follows one that left the deputies unsatisfied, or the matter unresolved.

        In the second case, a rating that is dated before it belongs to the earlier reply, and is taken off the row.
        """
        values: dict[str, Any] = record.values
        day, reply = values["replied_on"], self.replies.get(suggestion.pk)
        if suggestion.state not in {State.ANSWERED, State.PROMISED, State.CLOSED}:
            return self.is_further_reply(suggestion, day, (values["process"], values["result"]))
        if not (day and reply and reply.answer_class and reply.turn == suggestion.turn) or reply.is_done:
            return False
        if day <= timezone.localdate(reply.made_at) or not self._ask(suggestion, day):
            return False
        if values["rated_on"] and values["rated_on"] < day:
            values.update(process="", result="", reason="", rated_on=None)
        due_on = values["due_on"]  # so does its promise, unless that still runs in the same category
        if due_on and due_on == reply.promised_on and (due_on < day or values["answer_class"] != reply.answer_class):
            values.update(promise="", due_on=None)
        return True

    def _ask(self, suggestion: Suggestion, day: date) -> bool:
        findings, question = self.reading.findings, f"value:further:{suggestion.code} {day}:"
        if question not in findings.answers:
            reason = _("The reply to no. %(number)s is now dated %(day)s. Is it a further reply, or a corrected date?")
            reason %= {"number": suggestion.number, "day": date_format(day)}
            findings.warn("refused", 0, reason=reason, question=question, choices=f"{_FURTHER}\n{_REDATED}", doubt=1)
        return findings.answers.get(question) == _FURTHER

    def of(self, record: Record, suggestion: Suggestion, *, rating_added: bool) -> Iterator[str]:
        yield from self.by_column(record, suggestion, rating_added=rating_added).values()

    def by_column(self, record: Record, suggestion: Suggestion, *, rating_added: bool = False) -> dict[str, str]:
        """Return each difference in words. An empty cell says nothing."""
        reply, rating = self.replies.get(suggestion.pk), self.ratings.get(suggestion.pk)
        recorded: dict[str, Any] = dict.fromkeys(("replied_on", "answer_class", "reply"))
        if reply:
            recorded = cells_of_reply(reply)
            if reply.is_done and not reply.promised_on:  # then the column has the day by which it was done
                del recorded["due_on"]
        if not rating_added:
            recorded |= cells_of_rating(rating) if rating else {"process": "", "result": ""}
        differing = {}
        for key, ours in recorded.items():
            if (theirs := record.values.get(key)) and squeezed(theirs) != squeezed(ours):
                about = {"theirs": _shown(key, theirs), "ours": _shown(key, ours)}
                if key == "answer_class":
                    about["theirs"] = self.classes.get(str(theirs), about["theirs"])
                    about["ours"] = (reply and (reply.letter or reply.class_words)) or _shown(key, "")
                differing[key] = labelled(self.reading.word(key), _("%(theirs)s in the table, %(ours)s here") % about)
        return differing


def cells_of_reply(reply: Reply) -> dict[str, Any]:
    return {
        "replied_on": timezone.localdate(reply.made_at),
        "answer_class": reply.answer_class,
        "reply": reply.text,
        "document_number": reply.document_number,
        "contact": reply.contact,
        "promise": reply.promise,
        "due_on": reply.promised_on,
    }


def cells_of_rating(rating: Rating) -> dict[str, Any]:
    rated_on = timezone.localdate(rating.made_at)
    return {"process": rating.process, "result": rating.result, "reason": rating.reason, "rated_on": rated_on}


def _shown(key: str, value: object) -> str:
    if not value:
        return _("nothing on record")
    if isinstance(value, date):
        return date_format(value)
    text = str(Satisfaction(str(value)).label if key in {"process", "result"} else value)
    return text[:MOST_QUOTED] + "…" * (len(text) > MOST_QUOTED)
