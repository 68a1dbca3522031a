"""A case's steps for the tag `timeline`."""

from evaluation.base.cases.models import Step

WITH_RECORDING = ("recording__entered_by__user", "recording__deputy")  # for `select_related`


def public_step(step: Step, what: object, note: str) -> dict[str, object]:
    """A step as a voter reads it: it says that the office recorded it, but names nobody and links to nothing."""
    return {"at": step.at, "what": what, "who": "", "note": note, "by_office": step.recording_id is not None}
