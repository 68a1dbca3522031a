"""Reads a list of opinions or a survey's export without a database, for the command `read_table`."""

from collections.abc import Mapping
from dataclasses import replace

from evaluation.base.table_reader.findings import Severity
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading, Record, records_of
from evaluation.base.table_reader.sheets import open_file
from evaluation.cycle.opinion.sheets.columns import OPINIONS
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.opinion.survey.columns import SURVEY
from evaluation.cycle.opinion.survey.exports import answers_in
from evaluation.cycle.opinion.topics.proposing import topic_list

TEXTS_ALONE = Layout("opinions", (replace(OPINIONS.by_key["text"], apart=False),), people=False)


def read_with_topics(data: bytes, answers: Mapping[str, str]) -> Reading:
    """Return the file as the import reads it. A record that states no `topic` has the proposed one, or None.

    Of a table that lacks other columns the texts are read. If it names no deputy, that is no error here.
    Raises UnreadableFile.
    """
    sheets = open_file(data)
    exported = answers_in(sheets)
    reading = records_of(exported, SURVEY, answers) if exported else records_of(sheets, OPINIONS, answers)
    if not reading.records and not exported and (texts := records_of(sheets, TEXTS_ALONE, {})).records:
        unknown = {column.field: column.empty for column in OPINIONS.columns} | {"nature": ""}
        reading.records.extend(Record(record.row, unknown | record.values) for record in texts.records)
        reading.findings.all[:] = [
            replace(finding, severity=Severity.WARNING) if finding.code == "columns_missing" else finding
            for finding in reading.findings.all
        ]
    for record in reading.records:
        record.values.pop("fingerprint", None)
        topic = topic_list().topic_of(str(record.values["text"] or ""))
        if topic and record.values["nature"] in {Nature.OTHER, Nature.PRAISE}:
            topic = topic.without_problem()
        record.values["topic"] = record.values["topic"] or (topic.title if topic else None)
    return reading
