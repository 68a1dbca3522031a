"""Parses rosters of deputies and lists of voters, without using the database or the clock.

Start with `read_table`. It builds on `evaluation.base.table_reader`.
"""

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
