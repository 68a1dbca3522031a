"""The forms in which a paper goes out with a number. Each has its masthead and its own series of numbers."""

from enum import StrEnum


class Form(StrEnum):
    DOCUMENT = "document"
    LETTER = "letter"
    MINUTES = "minutes"
    ANNOUNCEMENT = "announcement"
    BRIEFING = "briefing"  # carries a 信息


NAMES = {
    Form.DOCUMENT: "文件",
    Form.LETTER: "函",
    Form.MINUTES: "纪要",
    Form.ANNOUNCEMENT: "公告",
    Form.BRIEFING: "简报",
}
WITH_A_CODE = frozenset({Form.DOCUMENT, Form.LETTER})  # the others may be counted without one
