"""All the files that were dropped at once: for the preview and for `read_table returns` alike."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from typing import Any

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.extraction import unpack
from documents.forms.limits import MAX_REQUEST
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.findings import Finding, Findings, Severity
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import MOST_LINES, Sheet, UnreadableFile, open_files
from evaluation.cycle.archive.errors import OwnReturnedResult
from evaluation.cycle.result.sheets.questions import ask
from evaluation.outcomes.figures.returns.adding import added, in_words, lacking_in, may_be_another_meeting, parts_of
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.completing import (
    completed,
    giving_way,
    lacking,
    left_the_list,
    respelt,
    without_rows,
)
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.errors import TooManyReturns
from evaluation.outcomes.figures.returns.reading.assembling import ReadFile, ReadReturn, read_returns
from evaluation.outcomes.figures.returns.reading.enclosures import enclosed, may_be_enclosure
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.reading.parts import row_in_words

MOST_FILES = 500
_ADD, _JOIN, _KEEP, _REPLACE = "另一次评议会，两份相加", "两份合并", "保留原来的", "以这一份替换"
CHOSEN = "value:counts:"  # and an office: among a file's answers, the row of the return that counts, or nothing
ALL_ADDED = "+"  # in the place of that row: each is of another meeting
IN_TURN = ">"  # likewise: the totals are saved first, and the list is then held against them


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
    may_be_read: bool = True  # in full, by the clerk; else only a colleague replaces it
    roster_names: Mapping[NamedResult, str] = field(default_factory=dict)  # of its confirmed rows
    at_true_levels: Callable[[Contents], Contents] = replace  # for a further list of the office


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
    `waiting`: the files that are added to one which cannot be saved yet.
    `enclosures`: a file that is no return, or is added to another → the office with whose return it is kept.
    `stored`: by office.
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
        self.waiting: set[int] = set()
        by_office: dict[tuple[str, int], list[Candidate]] = defaultdict(list)
        for number, reading in enumerate(self.readings):
            for read in reading.returns:
                if earlier := self._stored.get(read.contents.office):
                    read.contents = earlier.at_true_levels(read.contents)
                if earlier and not earlier.may_be_read:
                    read.contents = Contents(read.contents.office, read.contents.year)
                    reason = str(OwnReturnedResult())
                    read.findings.append(Finding(Severity.ERROR, "refused", read.row, facts={"reason": reason}))
                else:
                    by_office[read.contents.office, read.contents.year].append(Candidate(number, read))
        for (office, _year), candidates in by_office.items():
            standing = self._choose(office, candidates, is_known=office in offices or not offices.names)
            for each in candidates:
                if each not in standing:
                    self.readings[each.file].returns.remove(each.read)

    def _choose(self, office: str, candidates: Sequence[Candidate], *, is_known: bool) -> list[Candidate]:
        """Sort an office's returns into `good` and `rivals`, and return those that the preview still shows."""
        standing = [
            each for each in candidates if self._answer(each, office) in {None, ALL_ADDED, IN_TURN, str(each.read.row)}
        ]
        best_last = sorted(standing, key=lambda each: (self._is_good(each), -each.file))
        differing = [
            each
            for place, each in enumerate(best_last)
            if lacking_in([better.read.contents for better in best_last[place + 1 :]], [each.read.contents])
        ]
        differing.sort(key=standing.index)
        others: list[Candidate] = []
        if whole := self._sum_of(differing):
            self.sums[office] = whole.contents
            if all(self._answer(each, office) == ALL_ADDED for each in differing):
                *others, last = differing
                last.read.contents, last.read.reasons = whole.contents, whole.reasons
                standing = differing = [last]
        if len(differing) > 1 and all(self._answer(each, office) == IN_TURN for each in differing):
            first, *later = sorted(differing, key=lambda each: len(each.read.contents.named))
            self.waiting |= {each.file for each in later}
            standing = differing = [first]
        if len(differing) > 1 and office and is_known:
            self.rivals[office] = differing
            self._name_rivals(office, differing)
            return standing
        for each in differing:
            if self._is_kept_out(each):
                standing = [other for other in standing if other != each]
            else:
                self.good += [each] * self._is_good(each)
                self._go_with(each, others)
        return standing

    def _is_good(self, candidate: Candidate) -> bool:
        return self.readings[candidate.file].is_good(candidate.read)

    def _sum_of(self, rivals: Sequence[Candidate]) -> ReadReturn | None:
        if len(rivals) <= 1 or not all(map(self._is_good, rivals)):
            return None
        reasons = {key: reason for each in rivals for key, reason in each.read.reasons.items()}
        return _explained(rivals[-1].read, added(*(each.read.contents for each in rivals)), reasons)

    def _go_with(self, holder: Candidate, parts: Sequence[Candidate]) -> None:
        """The files of the other meetings wait as long as the one that holds their sum, and are then kept with it."""
        office = holder.read.contents.office
        for each in (each for each in parts if each.file != holder.file):
            reading = self.readings[each.file]
            said = _("Its figures are added to those of %s.") % self.files[holder.file].name
            reading.general.append(Finding(Severity.WARNING, "refused", 0, facts={"reason": said}))
            if not self._is_good(holder):
                self.waiting.add(each.file)
            elif all(read.contents.office == office for read in reading.returns):
                self.enclosures[each.file] = office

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
        if stored is None or _counts_already(read, stored):
            return False
        older = _why_older(read, stored)
        lost = lacking(read.contents, stored.contents) if reading.is_good(read) else []
        by_meeting = _by_meeting(read, stored) if reading.is_good(read) else {}
        is_part = by_meeting and (read.contents.parts or may_be_another_meeting(read.contents, stored.contents))
        if not (older or lost or is_part):
            return False
        is_sum = by_meeting and stored.contents.parts  # joining would put one meeting's figures for all
        joined, of_joining = _joined(read, stored) if lost and not is_sum else (None, "")
        if (
            joined
            and not (older or by_meeting or of_joining)
            and self._answer(candidate, read.contents.office) == IN_TURN
        ):
            read.contents, read.reasons = joined.contents, joined.reasons
            return False
        loses = _("Replacing loses what only the earlier return has: %s.") % "、".join(lost)
        if summed := by_meeting.get(_ADD):
            words = _("If this is another meeting than the one saved, the two add up to: %s.")
            reason = older + words % in_words(summed.contents)
            reason += (_("If it corrects figures, join the two.") + of_joining + loses) * bool(joined)
        elif by_meeting:
            reason = older + _("The return that counts now is the sum of several meetings.")
        else:
            reason = older + loses * bool(lost) + of_joining
        reason += _("If it corrects one meeting, choose that one.") * bool(by_meeting.keys() - {_ADD})
        reason += _("If you replace, nothing that was saved before counts.") * bool(by_meeting)
        ways = {**by_meeting, _JOIN: joined, **(_joined_by_list(read, stored) if lost and not by_meeting else {})}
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
            reason = _("%(office)s has another return; choose which to take: %(place)s.")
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


def _counts_already(read: ReadReturn, stored: Stored) -> bool:
    """Tell whether it is the stored return, or meetings of that; it then stands for the whole."""
    is_part = not lacking_in(parts_of(stored.contents), parts_of(read.contents))
    if lacking_in([stored.contents], [read.contents]) and not is_part:
        return False
    if added(read.contents, read.contents):
        said = _(
            "These figures count already. If they are of another meeting, give the sheet that day and upload it again."
        )
        read.findings.append(Finding(Severity.WARNING, "refused", read.row, facts={"reason": said}))
    if read.contents != stored.contents:
        read.contents, read.reasons = stored.contents, dict(stored.reasons)
    return True


def _why_older(read: ReadReturn, stored: Stored) -> str:
    if read.contents in parts_of(stored.contents):
        return _("The same figures count already, under another day. If it was only sent again, keep what is saved.")
    facts = {"office": read.contents.office, "stored": date_format(stored.day)}
    if read.filled_on and read.filled_on < stored.day:
        reason = _("This return is dated %(day)s, but the one of %(office)s that counts now is of %(stored)s.")
        return reason % {**facts, "day": date_format(read.filled_on)}
    reason = _("%(office)s sent these very figures before, and its return of %(stored)s has replaced them.")
    return reason % facts if read.contents in map(stored.at_true_levels, stored.replaced) else ""


def _by_meeting(read: ReadReturn, stored: Stored) -> dict[str, ReadReturn]:
    """Return the answers that take it as a further meeting, or as the correction of one, and what each gives."""
    saved, sent = parts_of(stored.contents), parts_of(read.contents)
    new = lacking_in(saved, sent)
    if not lacking_in(sent, saved):
        return {}
    if len(saved) == 1 and read.contents != stored.contents == completed(read.contents, stored.contents):
        return {}
    ways = {_ADD: [*saved, *new]}
    for place, part in enumerate(saved if len(saved) > 1 and len(new) == 1 else ()):
        day = f"{part.filled_on.month}月{part.filled_on.day}日填报，" if part.filled_on else ""
        ways[f"更正第{place + 1}份（{day}原为{in_words(part)}）"] = [*saved[:place], *new, *saved[place + 1 :]]
    sums = {way: _explained(read, added(*parts), stored.reasons) for way, parts in ways.items()}
    return {way: whole for way, whole in sums.items() if whole}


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
    earlier = without_rows(stored.contents, gone, read.contents.named) if gone else stored.contents
    earlier = respelt(earlier, read.contents, stored.roster_names)
    if (whole := completed(read.contents, earlier)) is None:
        return None, _("Only one counts by level. Keep that one, compare the totals and type in what it lacks.")
    if whole == stored.contents:
        return None, _("All that this one says is saved already.")
    if (joined := _explained(read, whole, stored.reasons)) is None:
        conflict = next(each for each in conflicts_in(whole) if each.key not in {*stored.reasons, *read.reasons})
        return None, _("The two do not agree: %s A return gives the whole year so far.") % conflict.sentence
    if (loser := giving_way(read.contents, stored.contents)) is read.contents:
        return joined, _("If both are joined, the earlier results count.")
    if loser:
        return joined, _("If both are joined, the results in this one count.")
    count, *apart = (sum(row.reported or 0 for row in each.levels) for each in (whole, read.contents, earlier))
    words = _("Joined, %s have reported, more than either says. If a total holds two levels, correct it afterwards.")
    return joined, words % count * (count > max(apart) and not (read.contents.named and earlier.named))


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
