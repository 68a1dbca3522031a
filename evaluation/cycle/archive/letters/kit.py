"""The kit of a meeting: every paper for the hall in one zip, as Word and as PDF, in the order in which it is used."""

from collections.abc import Callable, Iterator

from documents import zipping
from documents.bundle import safe_name
from documents.conversion.libreoffice import can_make_pdf, to_pdf
from evaluation.cycle.archive.catalogue import deputies_of, of_deputy, of_meeting
from evaluation.cycle.archive.letters.issuing import Draft, hand_out
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.plan.papers.registry import Entry

# the drawn slips are not among them: they belong to the vote and are never stored
FOR_THE_HALL = (
    "meeting_notice",
    "agenda",
    "host_script",
    "decision_rules",
    "sign_in_sheet",
    "name_cards",
    "ballot",
    "run_off_ballot",
    "tally_sheet",
)

Progress = Callable[[int, int], object]  # (done, of)


def entries_of(meeting: Meeting) -> Iterator[Entry]:
    """The papers for the hall, then the accepted reports in the order of speaking."""
    kinds = {entry.kind: entry for entry in of_meeting(meeting)}
    yield from (kinds[kind] for kind in FOR_THE_HALL if kind in kinds)
    for agenda_item in agenda_of(meeting):
        assessment = deputies_of(meeting.plan).get(pk=agenda_item.assessment_id)
        yield from of_deputy(assessment, only=["duty_report"])


def kit_of(meeting: Meeting, progress: Progress) -> tuple[bytes, list[Draft]]:
    """The zip, and the drafts in it. PDFs are left out where LibreOffice is missing. Final versions go in as uploaded.

    Raises ConversionFailed.
    """
    wanted = list(entries_of(meeting))
    printed = can_make_pdf()
    of = len(wanted) * (2 if printed else 1)
    files: list[tuple[str, bytes]] = []
    parts, drafts = [], list[Draft]()
    for number, entry in enumerate(wanted, 1):
        (name, data, uploaded, _copy), made = hand_out(meeting.plan.congress, meeting.plan, entry)
        drafts += made
        stem, _dot, ending = f"{number:02d}-{name}".rpartition(".")
        if uploaded:
            parts.append((f"定稿/{safe_name(stem, ending=ending)}", data))
        else:
            files.append((stem, data))
        progress(number, of)
    parts += [(f"Word/{safe_name(stem, ending='docx')}", data) for stem, data in files]
    if printed:
        pdfs = to_pdf([data for _stem, data in files], on_progress=lambda done: progress(len(wanted) + done, of))
        for (stem, _word), data in zip(files, pdfs, strict=True):
            parts.append((f"PDF/{safe_name(stem, ending='pdf')}", data))
    return zipping.pack(parts, compress=False), drafts
