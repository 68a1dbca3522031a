"""Actions on reports."""

from evaluation.cycle.report.actions.batches import read_files, store_files
from evaluation.cycle.report.actions.opening import extend_report, open_reports
from evaluation.cycle.report.actions.originals import add_original, remove_original
from evaluation.cycle.report.actions.reviewing import (
    accept_report,
    remark_on_passage,
    remove_remark,
    resolve_remark,
    return_report,
    take_back_submission,
)
from evaluation.cycle.report.actions.taking_back import take_back_extension, take_back_review
from evaluation.cycle.report.actions.writing import (
    freeze_version,
    merge_texts,
    replace_text,
    save_draft,
    save_version,
    submit_report,
    upload_draft,
    withdraw_report,
)

__all__ = [
    "accept_report",
    "add_original",
    "extend_report",
    "freeze_version",
    "merge_texts",
    "open_reports",
    "read_files",
    "remark_on_passage",
    "remove_original",
    "remove_remark",
    "replace_text",
    "resolve_remark",
    "return_report",
    "save_draft",
    "save_version",
    "store_files",
    "submit_report",
    "take_back_extension",
    "take_back_review",
    "take_back_submission",
    "upload_draft",
    "withdraw_report",
]
