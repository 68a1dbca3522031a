"""Writes the archive bundle of a plan: one zip file with a manifest. The same content always gives the same bytes.

Start with `write_bundle`. A bundle has these folders:

    00-归档目录/      the index (DA/T 22-2015) as a table, and as a paper where the caller gives one
    01-方案与通知/    实施方案, 动员部署通知, 会议通知, 延期/缓述审批, 邀请函
    02-述职报告/      one for each deputy
    03-征求意见/      征求意见表, 征求意见汇总表, 走访/座谈会记录
    04-评议会议/      会议议程, 主持词, 签到册, 会议记录, 会议纪要, 评议意见汇总
    05-民主测评/      民主测评票 (the form), 零票证明, 计票统计表, 测评结果报告单, 测评结果通报
    06-票册/          the ballot books, as the scrutineers signed them
    07-反馈意见/      反馈意见书, 异议核查答复书
    08-整改/          整改通知, 整改方案, 整改情况报告, 整改台账
    08-交办事项/      交办函
    09-上报/          报主席团(常委会)报告
    10-数据表/        tables as CSV, with the byte order mark that Excel asks for
    manifest.json     size and SHA-256 of every file; what this bundle corrects or supplements; where a PDF is missing

This package uses only the standard library, so that bundles can be checked in thirty years on any computer.
"""

from documents.bundle.content import BundleEntry, BundleMeta, Folder, safe_name
from documents.bundle.index import IndexRow, archive_code, table
from documents.bundle.retention import RETAINED, RetentionClass
from documents.bundle.writer import Sealed, read_index, write_bundle, write_successor

__all__ = [
    "RETAINED",
    "BundleEntry",
    "BundleMeta",
    "Folder",
    "IndexRow",
    "RetentionClass",
    "Sealed",
    "archive_code",
    "read_index",
    "safe_name",
    "table",
    "write_bundle",
    "write_successor",
]
