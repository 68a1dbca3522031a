"""Imports a table of totals or of scored ballots. The import only fills in the tally form, and saves nothing itself."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.speaking import speak_of
from evaluation.base.roster.importing.importer import Importer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading
from evaluation.cycle.meeting.queries import agenda_of, visible_to
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.result.tally.actions import may_be_rated
from evaluation.cycle.result.tally.transitions import CORRECT_TALLY, RECORD_TALLY
from evaluation.cycle.result.tally.upload import TallyReading, ballot_of, layout_of, read_tally

READ = "read"  # the query parameter, and the suffix of the session key that holds the figures


class TallyImporter(Importer):
    """The importer for a meeting's tally. Its `target` is the meeting's code."""

    kind = "tally"
    button = _("Fill in the tally sheet")
    caution = _("The figures go into the tally sheet, where you check and record them.")

    def __init__(self, by: Membership, target: str = "") -> None:
        super().__init__(by, target)
        self.meeting = meeting = get_object_or_404(visible_to(by, practice=True), code=target)
        tally = tally_of(meeting)
        self._route = "correct_tally" if tally else "record_tally"
        (CORRECT_TALLY if tally else RECORD_TALLY).permit(by, meeting)
        speak_of(meeting.plan.subjects)
        self._rules = rules = rules_at(meeting)
        self._group = meeting.voter_group or next((group.name for group in rules.voter_groups), "")
        listed = {item.assessment_id for item in agenda_of(meeting)}
        listed |= set(tally.rows.values_list("assessment", flat=True)) if tally else set()
        self._names = {
            about.code: about.subject.name
            for about in may_be_rated(meeting).filter(pk__in=listed - {None}).order_by("order", "pk")
            if about.delivery != Delivery.WRITTEN or rules.written_on_ballot
        }
        if not self._names:
            raise Http404

    @property
    def layout(self) -> Layout:
        return layout_of(ballot_of(list(self._names.values()), self._rules, self._group))

    @property
    def back(self) -> str:
        return reverse(self._route, args=[self.meeting.code])

    @property
    def memory(self) -> str:
        """Return the key for remembered answers. It includes the plan, because plans have different ballots."""
        return f"{self.kind}:{self.meeting.plan.code}"

    def read(
        self,
        data: bytes,
        answers: dict[str, str] | None = None,
        *,
        checked: bool = True,  # noqa: ARG002 - nothing is asked of the database
        replacing: bool = False,  # noqa: ARG002 - nothing is stored
    ) -> Reading:
        return read_tally(data, self._names, self._rules, self._group, self.remembered() | (answers or {}))

    def show(self, request: MemberRequest, reading: Reading) -> HttpResponse:
        cells = reading.cells if isinstance(reading, TallyReading) else {}
        request.session[f"tally-{READ}"] = {"meeting": self.meeting.code, "cells": cells}
        messages.info(request, gettext("The spreadsheet's figures are filled in. Nothing is recorded until you save."))
        return redirect(f"{self.back}?{READ}=1")


def figures_read(request: MemberRequest, code: str) -> dict[str, Any]:
    """Return the figures that the import's preview left in the session for this meeting, by form field."""
    kept = request.session.get(f"tally-{READ}", {}) if READ in request.GET else {}
    cells = kept["cells"] if kept.get("meeting") == code else {}
    return {name: tuple(figure) if isinstance(figure, list) else figure for name, figure in cells.items()}


def forget_figures(request: MemberRequest) -> None:
    request.session.pop(f"tally-{READ}", None)
