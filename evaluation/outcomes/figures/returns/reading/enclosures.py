"""Files that come with a return and are none, such as a 活动总结 or a scan: they are kept, not read."""

import re
from collections.abc import Mapping, Sequence

from django.utils.translation import gettext as _

from evaluation.base.core.forms.scans import is_document, is_picture_or_pdf
from evaluation.base.table_reader.findings import Findings
from evaluation.cycle.result.sheets.questions import LEFT_OUT, ask
from evaluation.outcomes.figures.returns.reading.assembling import ReadFile
from evaluation.outcomes.figures.returns.reading.offices import Offices

_SUMMARY = re.compile(r"(?!.*表\W*\.\w+$).*(?:总结|小结|报告|简报|信息)")


def may_be_enclosure(name: str, data: bytes, reading: ReadFile) -> bool:
    """Whether it is a document or a picture in which no return was found, or one whose name says that it is a text."""
    if not (is_document(name, data) or is_picture_or_pdf(data)):
        return False
    return not reading.returns or _SUMMARY.match(name.rpartition("/")[2]) is not None


def enclosed(
    name: str, title: str, returns: Sequence[tuple[str, str]], offices: Offices, answers: Mapping[str, str]
) -> tuple[str, ReadFile] | None:
    """Return the office with whose return the file is kept, empty while that is open, and what is said about the file.

    `returns`: the file and the office of each return that was dropped, and no file for one that is stored.
    None if there is no return to keep it with.
    """
    folder, _slash, base = name.rpartition("/")
    senders = list(dict.fromkeys(office for _file, office in returns if office))
    own_words = {
        office for text in (base.rpartition(".")[0], title) if offices.could_send(office := offices.in_title(text))
    }
    beside = {office for file, office in returns if file and file.rpartition("/")[0] == folder}
    named = own_words or {*filter(offices.could_send, [offices.in_title(folder)])} or beside
    if not returns or (named and named.isdisjoint(senders) and all(office for _file, office in returns)):
        return None
    findings = Findings()
    findings.answers = dict(answers)
    if len(named) == 1 and named <= {*senders}:
        office = named.pop()
    else:
        reason = _("No figures are read from this file. With whose return is it to be kept?")
        choices = list(dict.fromkeys([*senders, *offices.names, LEFT_OUT]))
        office = ask(findings, "enclosure", "", choices, at=(0, ""), reason=reason) or ""
    if office := "" if office == LEFT_OUT else office:
        findings.warn(
            "refused", 0, reason=_("No figures are read from this file. It is kept with the return of %s.") % office
        )
    return office, ReadFile(findings, [], findings.all)
