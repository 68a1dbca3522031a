"""What pages show about reports."""

from evaluation.cycle.report.presenters.report import ReportPage

__all__ = ["ReportPage"]
