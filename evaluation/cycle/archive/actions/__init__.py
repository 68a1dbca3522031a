from evaluation.cycle.archive.actions.copies import accept_outdated, discard_copy, take_back_acceptance
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_paper, file_papers, store_kit
from evaluation.cycle.archive.actions.final_versions import store_final, upload_final, withdraw_final
from evaluation.cycle.archive.actions.issue_letter import issue_letter, prepare_letter, withdraw_letter
from evaluation.cycle.archive.actions.jobs import ask_for_kit, ask_for_papers, ask_for_sealing
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, correct_upward, report_upward, seal_bundle
from evaluation.cycle.archive.actions.sections import type_sections
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.actions.take_template import give_up_template, take_template

__all__ = [
    "accept_outdated",
    "ask_for_kit",
    "ask_for_papers",
    "ask_for_sealing",
    "correct_bundle",
    "correct_upward",
    "destroy_material",
    "discard_copy",
    "file_paper",
    "file_papers",
    "file_supplement",
    "give_up_template",
    "issue_letter",
    "prepare_letter",
    "report_upward",
    "seal_bundle",
    "store_final",
    "store_kit",
    "take_back_acceptance",
    "take_template",
    "type_sections",
    "upload_final",
    "withdraw_final",
    "withdraw_letter",
]
