from evaluation.cycle.report.models.batch import ReportBatch, ReportFile
from evaluation.cycle.report.models.report import DutyReport, PassageRemark, ReportOriginal, ReportReview, ReportVersion

__all__ = [
    "DutyReport",
    "PassageRemark",
    "ReportBatch",
    "ReportFile",
    "ReportOriginal",
    "ReportReview",
    "ReportVersion",
]
