"""Reads rosters of deputies and lists of voters with `evaluation.base.table_reader`: no database, no clock."""

from evaluation.base.roster.parsing.table import ParsedTable, ReadOptions, read_table
from evaluation.base.table_reader.findings import Finding, Severity
from evaluation.base.table_reader.headers import KINDS, Kind
from evaluation.base.table_reader.rows import AttendanceRow, DeputyRow, Entitlement, VoterRow

__all__ = [
    "KINDS",
    "AttendanceRow",
    "DeputyRow",
    "Entitlement",
    "Finding",
    "Kind",
    "ParsedTable",
    "ReadOptions",
    "Severity",
    "VoterRow",
    "read_table",
]
