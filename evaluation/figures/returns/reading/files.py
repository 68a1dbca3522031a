"""All the files that were dropped at once: for the preview and for `read_table returns` alike."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.extraction import unpack
from documents.forms.limits import MAX_REQUEST
from evaluation.figures.returns.adding import added, in_words, may_be_another_meeting
from evaluation.figures.returns.checks import conflicts_in
from evaluation.figures.returns.completing import completed, giving_way, lacking, left_the_list, without_rows
from evaluation.figures.returns.contents import Contents, NamedResult
from evaluation.figures.returns.errors import TooManyReturns
from evaluation.figures.returns.reading.assembling import ReadFile, ReadReturn, read_returns
from evaluation.figures.returns.reading.enclosures import enclosed, may_be_enclosure
from evaluation.figures.returns.reading.offices import Offices
from evaluation.figures.returns.reading.parts import row_in_words
from evaluation.result.sheets.questions import ask
from evaluation.roster.errors import UnreadableTable
from evaluation.roster.wording import reason_of
from evaluation.table_reader.cells import text_of
from evaluation.table_reader.findings import Finding, Findings, Severity
from evaluation.table_reader.rows import SHEET
from evaluation.table_reader.sheets import MOST_LINES, Sheet, UnreadableFile, open_files

MOST_FILES = 500
_ADD, _JOIN, _KEEP, _REPLACE = "另一次评议会，两份相加", "两份合并", "保留原来的", "以这一份替换"
CHOSEN = "value:counts:"  # and an office: among a file's answers, the row of the return that counts, or nothing
ALL_ADDED = "+"  # in the place of that row: each is of another meeting


@dataclass(frozen=True, slots=True)
class Dropped:
    """One file. `refusal`: why a zip could not be opened."""

    name: str
    data: bytes
    refusal: str = ""
    answers: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Candidate:
    """One return of one of the files, which is given by its place among them."""

    file: int
    read: ReadReturn


@dataclass(frozen=True, slots=True)
class Stored:
    """The return of an office that counts now: the day of its figures, and the returns that it has replaced."""

    contents: Contents
    day: date
    replaced: Sequence[Contents] = ()
    reasons: Mapping[str, str] = field(default_factory=dict)
    may_be_read: bool = True  # in full, by the clerk, who will read all of a return that it completes


def unpacked(uploads: Sequence[tuple[str, bytes]]) -> list[Dropped]:
    """With each zip replaced by its files, in a folder of its name unless they have one. Raises TooManyReturns."""
    files: list[Dropped] = []
    for name, data in uploads:
        try:
            inside = unpack(data, name)
        except Refusal as refusal:
            files.append(Dropped(name, b"", str(refusal)))
        else:
            folder = name.rpartition(".")[0] or name
            packed = [Dropped(inner if "/" in inner else f"{folder}/{inner}", part) for inner, part in inside or ()]
            files += packed or [Dropped(name, data)]
        if len(files) > MOST_FILES or sum(len(file.data) for file in files) > MAX_REQUEST:
            raise TooManyReturns(files=MOST_FILES, megabytes=MAX_REQUEST >> 20)
    return files


class Batch:
    """`good` are the returns that can be saved. `rivals`: office → its differing returns, until one is chosen.

    `sums`: office → its rivals added up, where each may be of another meeting.
    `enclosures`: a file that is no return → the office with whose return it is kept. `stored`: by office.
    """

    def __init__(
        self, files: Sequence[Dropped], offices: Offices, year: int | None, stored: Mapping[str, Stored] | None = None
    ) -> None:
        self.files, self._stored = files, stored or {}
        opened = list(open_files([file.data for file in files], MOST_LINES))
        self.readings = [_reading(file, sheets, offices, year) for file, sheets in zip(files, opened, strict=True)]
        self.enclosures: dict[int, str] = {}
        self._find_enclosures(opened, offices)
        self.good: list[Candidate] = []
        self.rivals: dict[str, list[Candidate]] = {}
        self.sums: dict[str, Contents] = {}
        by_office: dict[tuple[str, int], list[Candidate]] = defaultdict(list)
        for number, reading in enumerate(self.readings):
            for read in reading.returns:
                by_office[read.contents.office, read.contents.year].append(Candidate(number, read))
        for (office, _year), candidates in by_office.items():
            standing = [
                each for each in candidates if self._answer(each, office) in {None, ALL_ADDED, str(each.read.row)}
            ]
            best_last = sorted(standing, key=lambda each: (self.readings[each.file].is_good(each.read), -each.file))
            differing = sorted({each.read.contents: each for each in best_last}.values(), key=standing.index)
            if whole := self._sum_of(differing):
                self.sums[office] = whole.contents
                if all(self._answer(each, office) == ALL_ADDED for each in differing):
                    standing = differing = [self._holding(whole, differing)]
            if len(differing) > 1 and office and (office in offices or not offices.names):
                self.rivals[office] = differing
                self._name_rivals(office, differing)
            else:
                kept_out = [each for each in differing if self._is_kept_out(each)]
                standing = [each for each in standing if each not in kept_out]
                self.good += [
                    each for each in differing if each in standing and self.readings[each.file].is_good(each.read)
                ]
            for each in candidates:
                if each not in standing:
                    self.readings[each.file].returns.remove(each.read)

    def _sum_of(self, rivals: Sequence[Candidate]) -> ReadReturn | None:
        if len(rivals) <= 1 or not all(self.readings[each.file].is_good(each.read) for each in rivals):
            return None
        whole: ReadReturn | None = rivals[0].read
        for each in rivals[1:]:
            whole = whole and _explained(each.read, added(whole.contents, each.read.contents), whole.reasons)
        return whole

    def _holding(self, whole: ReadReturn, parts: Sequence[Candidate]) -> Candidate:
        """Return the last part, now with the figures of all. The files of the others are kept with it."""
        *others, last = parts
        last.read.contents, last.read.reasons, office = whole.contents, whole.reasons, whole.contents.office
        for each in others:
            if each.file != last.file and all(
                read.contents.office == office for read in self.readings[each.file].returns
            ):
                self.enclosures[each.file] = office
        return last

    def _find_enclosures(self, opened: Sequence[list[Sheet] | UnreadableFile], offices: Offices) -> None:
        """A summary with figures is a return as long as no other file has one of its office."""
        titles = {
            number: _title(sheets)
            for number, (file, sheets) in enumerate(zip(self.files, opened, strict=True))
            if may_be_enclosure(file.name, file.data, self.readings[number])
            and not (isinstance(sheets, UnreadableFile) and sheets.limit == "file")
        }
        dropped = [
            (file.name, read.contents.office)
            for number, file in enumerate(self.files)
            if number not in titles
            for read in self.readings[number].returns
        ]
        senders = {"", *(office for _file, office in dropped)}
        for number in list(titles):
            file, own = self.files[number], {read.contents.office for read in self.readings[number].returns}
            if not own <= senders:
                dropped += [(file.name, office) for office in own]
                del titles[number]
        returns = [*dropped, *(("", office) for office in self._stored)]
        for number, title in titles.items():
            if kept := enclosed(self.files[number].name, title, returns, offices, self.files[number].answers):
                self.enclosures[number], self.readings[number] = kept

    def _is_kept_out(self, candidate: Candidate) -> bool:
        """Whether the return that counts is to stay, if it is newer or says more. Until that is said, an error.

        Where the answer is to join or add the two, the candidate then holds both.
        """
        read, reading = candidate.read, self.readings[candidate.file]
        stored = self._stored.get(read.contents.office)
        if stored is None or stored.contents == read.contents:
            return False
        older = _why_older(read, stored)
        lost = lacking(read.contents, stored.contents) if reading.is_good(read) else []
        summed = _added(read, stored) if reading.is_good(read) else None
        if not (older or lost or (summed and may_be_another_meeting(read.contents, stored.contents))):
            return False
        joined, of_joining = _joined(read, stored) if lost else (None, "")
        loses = _("Replacing loses what only the earlier return has: %s.") % "、".join(lost)
        reason = older + loses * bool(lost) + of_joining * bool(joined or not summed)
        if summed:
            reason += _("If this is another meeting than the one saved, the two add up to: %s.") % in_words(
                summed.contents
            )
        ways = {_ADD: summed, _JOIN: joined, **(_joined_by_list(read, stored) if lost and not summed else {})}
        before, choices = len(reading.findings.all), [*(way for way in ways if ways[way]), _KEEP, _REPLACE]
        answer = ask(reading.findings, "older", read.contents.office, choices, at=(read.row, ""), reason=reason)
        read.findings += reading.findings.all[before:]
        read.if_joined = joined.contents if joined and answer is None else None
        if chosen := ways.get(answer or ""):
            read.contents, read.reasons = chosen.contents, chosen.reasons
        return answer == _KEEP

    def _answer(self, candidate: Candidate, office: str) -> str | None:
        return self.files[candidate.file].answers.get(CHOSEN + office)

    def _name_rivals(self, office: str, rivals: Sequence[Candidate]) -> None:
        for rival in rivals:
            other = rivals[1] if rival is rivals[0] else rivals[0]
            reason = _("%(office)s has another return, with other figures: %(place)s.")
            reason %= {"office": office, "place": self.place(other.file, other.read.row)}
            rival.read.findings.append(Finding(Severity.ERROR, "refused", rival.read.row, facts={"reason": reason}))

    def place(self, file: int, row: int) -> str:
        """The file, the sheet and the row."""
        name = self.files[file].name
        return f"{name}，{row_in_words(row, self.readings[file].findings)}" if row else name

    def as_data(self) -> dict[str, Any]:
        """For programs. Findings about a whole file are reported at row 1."""
        data: dict[str, Any] = {"rows": [], "returns": [], "findings": []}
        for number, (file, reading) in enumerate(zip(self.files, self.readings, strict=True)):
            for read in reading.returns:
                contents = read.contents.as_json()
                data["rows"] += [
                    {"row": row % SHEET, **_plain(named), "votes": dict(named["votes"])}
                    for row, named in zip(read.named_rows, contents.pop("named"), strict=True)
                ]
                unnamed = [
                    _plain(asdict(total)) | {"votes": dict(total.votes), "grades": dict(total.grades)}
                    for total in read.contents.unnamed
                ]
                levels = [_plain(level) for level in contents["levels"]]
                figures = _plain(contents) | {"year": read.contents.year or None, "levels": levels, "unnamed": unnamed}
                data["returns"].append({"file": file.name, **figures})
            data["findings"] += [
                {
                    "row": finding.row % SHEET or 1,
                    "column": finding.column or None,
                    "severity": finding.severity.value,
                    "text": f"{self.place(number, finding.row)}：{reason_of(finding)}",
                }
                for finding in findings_of(reading)
            ]
        return data


def _why_older(read: ReadReturn, stored: Stored) -> str:
    facts = {"office": read.contents.office, "stored": date_format(stored.day)}
    if read.filled_on and read.filled_on < stored.day:
        reason = _("This return is dated %(day)s, but the one of %(office)s that counts now is of %(stored)s.")
        return reason % {**facts, "day": date_format(read.filled_on)}
    reason = _("%(office)s sent these very figures before, and its return of %(stored)s has replaced them.")
    return reason % facts if read.contents in stored.replaced else ""


def _added(read: ReadReturn, stored: Stored) -> ReadReturn | None:
    """Return the sum of the two, unless the stored one holds this meeting already."""
    saved = [*stored.replaced, stored.contents]
    was_first = read.contents in saved and (stored.contents.meetings or 0) > (read.contents.meetings or 0)
    was_added = any(added(before, read.contents) in saved for before in saved)
    if was_first or was_added or not stored.may_be_read or completed(read.contents, stored.contents) == stored.contents:
        return None
    return _explained(read, added(stored.contents, read.contents), stored.reasons)


def _explained(read: ReadReturn, whole: Contents | None, earlier_reasons: Mapping[str, str]) -> ReadReturn | None:
    """Return `read` with these contents, if each of their conflicts has a reason."""
    reasons, keys = {**earlier_reasons, **read.reasons}, [each.key for each in conflicts_in(whole)] if whole else []
    if whole is None or not reasons.keys() >= set(keys):
        return None
    return replace(read, contents=whole, reasons={key: reasons[key] for key in keys})


def _joined_by_list(read: ReadReturn, stored: Stored) -> dict[str, ReadReturn | None]:
    """Return the answer that joins the two without those whom the new list lacks, and what it gives."""
    gone = left_the_list(read.contents, stored.contents)
    names = "、".join(dict.fromkeys(row.name for row in gone))
    return {f"{_JOIN}，删去{names}": _joined(read, stored, gone)[0]} if gone else {}


def _joined(read: ReadReturn, stored: Stored, gone: Sequence[NamedResult] = ()) -> tuple[ReadReturn | None, str]:
    """Return the two as one if they can be joined, and what the clerk should know of that."""
    earlier = without_rows(stored.contents, gone) if gone else stored.contents
    if not stored.may_be_read or (whole := completed(read.contents, earlier)) is None:
        return None, ""
    if whole == stored.contents:
        return None, _("All that this one says is saved already.")
    if (joined := _explained(read, whole, stored.reasons)) is None:
        conflict = next(each for each in conflicts_in(whole) if each.key not in {*stored.reasons, *read.reasons})
        return None, _("The two do not agree: %s A return gives the whole year so far.") % conflict.sentence
    if (loser := giving_way(read.contents, stored.contents)) is read.contents:
        return joined, _("If both are joined, the earlier results count.")
    return joined, _("If both are joined, the results in this one count.") if loser else ""


def findings_of(reading: ReadFile) -> list[Finding]:
    """The errors first, each once."""
    every = [*reading.general, *(finding for read in reading.returns for finding in read.findings)]
    once = {(each.code, each.row, each.column, *each.facts.items()): each for each in every}
    return sorted(once.values(), key=lambda each: (each.severity is not Severity.ERROR, each.row))


def _plain(values: Mapping[str, Any]) -> dict[str, Any]:
    return {key: None if value == "" else value for key, value in values.items()}


def _reading(file: Dropped, opened: list[Sheet] | UnreadableFile, offices: Offices, year: int | None) -> ReadFile:
    if not isinstance(opened, UnreadableFile):
        return read_returns(opened, offices, year, file.answers, file.name)
    findings = Findings()
    findings.error("refused", 0, reason=file.refusal or " ".join(UnreadableTable.of(opened).sentences()[1:]))
    return ReadFile(findings, [], findings.all)


def _title(opened: list[Sheet] | UnreadableFile) -> str:
    """The first line of a document, or the next one below 附件1."""
    lines = () if isinstance(opened, UnreadableFile) else ("".join(map(text_of, line)) for line in opened[0].cells)
    return next((line[:60] for line in lines if len(line) > len("附件1：")), "")
