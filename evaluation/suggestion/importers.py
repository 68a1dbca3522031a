"""Importing a handling unit's replies."""

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from documents.errors import Refusal
from evaluation.roster.importing import Importer, Saved
from evaluation.roster.models import Membership, TableImport
from evaluation.roster.parsing.layouts import Layout
from evaluation.roster.parsing.records import Reading, Record
from evaluation.suggestion import actions
from evaluation.suggestion.actions.undoing import before_reply, undo_reply
from evaluation.suggestion.forms.moves import AnswerForm
from evaluation.suggestion.queries import RuleBook
from evaluation.suggestion.sheet import replies_layout, typed_in
from evaluation.suggestion.transitions import ANSWER


class RepliesImporter(Importer):
    """The deputies get a reply as it is saved. It can be taken back until somebody has acted on it."""

    kind = "replies"
    button = gettext_lazy("Send replies")
    caution = gettext_lazy("The deputies get these replies at once. You can undo this until one is rated.")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        ANSWER.permit_role(by)

    @property
    def layout(self) -> Layout:
        return replies_layout(RuleBook(self.by.congress_id).on().classes)

    @property
    def back(self) -> str:
        return reverse("answer_several")

    @property
    def memory(self) -> str:
        return f"{self.kind}:{self.by.department_id}"

    def check(self, reading: Reading) -> None:
        """The replies are tried and rolled back, so that the rules have one home: the form and the action."""
        faulty = {error.row for error in reading.errors}
        with transaction.atomic():
            for record in reading.records:
                for key, reason in self._answer(record) if record.row not in faulty else ():
                    about = {"field": key} if key else {"field": "due_on"}
                    reading.findings.error(
                        "refused", record.row, reading.word(key) if key else "", reason=reason, **about
                    )
            transaction.set_rollback(True)

    def save(self, reading: Reading) -> Saved:
        codes = [record.values["code"] for record in reading.records]
        before = [before_reply(each) for each in ANSWER.open_to(self.by).filter(code__in=codes).order_by("pk")]
        for record in reading.records:
            if errors := self._answer(record):
                raise Refusal(what=errors[0][1])
        return Saved(confirmation(len(reading.records)), {"replies": before} if before else None)

    def undo(self, done: TableImport) -> None:
        for before in done.undo["replies"]:
            undo_reply(before, self.by)

    def _answer(self, record: Record) -> list[tuple[str, str]]:
        """Send one reply, or say why not: (column, reason)."""
        suggestion = ANSWER.open_to(self.by).filter(code=record.values["code"]).first()
        if suggestion is None:
            return [("name", _("No suggestion awaiting your reply has this code."))]
        form = AnswerForm(typed_in(record), suggestion=suggestion, by=self.by)
        if not form.is_valid():
            return [
                (name.replace("__all__", ""), str(error)) for name, errors in form.errors.items() for error in errors
            ]
        try:
            actions.answer(suggestion=suggestion, by=self.by, **form.cleaned_data)
        except Refusal as refusal:
            return [("", str(refusal))]
        return []


def confirmation(count: int) -> str:
    return ngettext("Replied to %d suggestion.", "Replied to %d suggestions.", count) % count
