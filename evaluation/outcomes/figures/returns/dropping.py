"""Files between being dropped and being saved, and their preview."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property, partial

from django.db import transaction
from django.db.models import Q, QuerySet
from django.http import QueryDict
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from documents.characters import one_line, printable
from evaluation.base.roster.actions.table_imports import RETENTION
from evaluation.base.roster.forms.table_answers import displaced_columns
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.office import level_word
from evaluation.base.roster.presenters.account import Question
from evaluation.base.roster.presenters.columns import ColumnTables
from evaluation.base.roster.states import Level
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.findings import UNDECIDED, Finding, Severity
from evaluation.base.table_reader.rows import SHEET
from evaluation.cycle.plan.from_above import plan_sent_down
from evaluation.cycle.plan.queries import rules_of
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.adding import in_words
from evaluation.outcomes.figures.returns.checks import grades_against, with_reasons
from evaluation.outcomes.figures.returns.completing import at_levels_of
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.meanings import meanings_of
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnFile
from evaluation.outcomes.figures.returns.own_deputies import (
    read_as_confirmed,
    roster_names,
    rows_about,
    sorted_by_roster,
)
from evaluation.outcomes.figures.returns.presenters import ShownPart, shown_parts
from evaluation.outcomes.figures.returns.queries import lower_offices
from evaluation.outcomes.figures.returns.reading.assembling import ReadFile
from evaluation.outcomes.figures.returns.reading.files import (
    ALL_ADDED,
    CHOSEN,
    IN_TURN,
    Batch,
    Candidate,
    Dropped,
    Stored,
    findings_of,
    unpacked,
)
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.reading.parts import row_in_words
from evaluation.outcomes.figures.returns.reading.tables import VOTES

_LONGEST_NAME = 120
_RECURRING = (VOTES, "abstained")  # several columns of a table may hold these
_MOST_SHOWN = 50  # findings of one kind about one file


def keep_files(*, uploads: Sequence[tuple[str, bytes]], year: int, by: Membership) -> None:
    """In place of this person's earlier files, and of those a day old. Raises TooManyReturns."""
    files = unpacked(uploads)
    with transaction.atomic():
        forget_files(ReturnFile.objects.filter(Q(waits_for=by) | Q(made_at__lt=timezone.now() - RETENTION)))
        ReturnFile.objects.bulk_create(
            ReturnFile(
                congress_id=by.congress_id,
                name=one_line(file.name)[-_LONGEST_NAME:],
                data=file.data,
                refusal=file.refusal,
                year=year,
                waits_for=by,
            )
            for file in files
        )


def forget_files(files: QuerySet[ReturnFile]) -> None:
    """A file from which a return was saved stays with that return, and so does one that is kept with it."""
    files.filter(returns=None, kept_for=None).only("pk").delete()
    files.exclude(waits_for=None).update(waits_for=None, answers={})


def _is_list_and_totals(rivals: Sequence[Candidate]) -> bool:
    return sorted(bool(rival.read.contents.named) for rival in rivals) == [False, True]


def _is_asked(finding: Finding) -> bool:
    """The preview shows it as a question."""
    return "question" in finding.facts


def _choices(finding: Finding) -> list[tuple[str, str]]:
    return [(choice, choice) for choice in str(finding.facts.get("choices", "")).splitlines()]


@dataclass(frozen=True, slots=True)
class PreviewRow:
    """A return as it was read. `replaces`: the day on which the one that counts now was received."""

    file: str
    contents: Contents
    replaces: date | None
    is_stored: bool
    received_on: date  # proposed: the day on the sheet, else today
    is_good: bool = True
    is_held: bool = False  # by an error or a question. One that is neither this nor good repeats another file
    accepted: Sequence[str] = ()
    is_dated: bool = True  # the sheet has a day
    if_joined: Contents | None = None

    @property
    def joined_parts(self) -> list[ShownPart]:
        return shown_parts(self.if_joined) if self.if_joined else []

    @property
    def parts(self) -> list[ShownPart]:
        return shown_parts(self.contents)

    @property
    def reported(self) -> int | None:
        stated = [row.reported for row in self.contents.levels if row.reported is not None]
        return sum(stated) if stated else None

    @property
    def votes(self) -> list[str]:
        """A line for each scale."""
        rows = [row.votes for row in self.contents.named] + [row.votes for row in self.contents.unnamed]
        return [
            "、".join(
                f"{grade} {sum(votes[place][1] for votes in rows if tuple(dict(votes)) == scale)}"
                for place, grade in enumerate(scale)
            )
            for scale in self.contents.scales
        ]


@dataclass(frozen=True, slots=True)
class FileQuestion(Question):
    """Without `choices` it asks for a reason. `answer`: the one given for the same figures in the earlier return."""

    answer: str = ""


@dataclass(frozen=True, slots=True)
class FilePreview:
    """All that the preview says of one file. `errors` and `warnings` are (place, column, reason)."""

    name: str
    errors: list[tuple[str, str, str]]
    warnings: list[tuple[str, str, str]]
    questions: list[FileQuestion]
    rows: list[PreviewRow]
    as_read: ColumnTables


def _at_true_levels(
    stored: OfficeReturn, confirmed: Iterable[NamedResult], sent: Sequence[Contents], later: Contents
) -> Contents:
    """Who was confirmed at another level than the office had sent keeps that level."""
    moved = [row for row in confirmed if any(at_levels_of(contents, [row]) != contents for contents in sent)]
    return at_levels_of(sorted_by_roster(stored, later), moved)


class Preview:
    """The files that wait for one person. There is at least one."""

    def __init__(self, files: Sequence[ReturnFile], by: Membership) -> None:
        self.files, self.by, self.year = files, by, files[0].year
        self._senders = {office.name: office for office in lower_offices(by.congress)}
        every = OfficeReturn.objects.filter(congress=by.congress_id, year=self.year, sender__withdrawn_at=None)
        self._counting: dict[str, OfficeReturn] = {}
        sent: dict[int, list[Contents]] = defaultdict(list)  # the last one counts
        for each in every.select_related("sender"):
            sent[each.sender_id].append(each.contents)
            if not each.replaced_at:
                self._counting[each.sender.name] = each
        read_as_confirmed(*self._counting.values())
        own = rows_about(by, [*self._counting.values()])
        names = roster_names([*self._counting.values()])
        stored = {
            office: Stored(
                replace(each.contents, filled_on=each.filled_on),
                each.filled_on or each.received_on,
                sent[each.sender_id][:-1],
                each.reasons,
                may_be_read=not own[each.pk],
                roster_names=names[each.pk],
                at_true_levels=partial(_at_true_levels, each, names[each.pk], sent[each.sender_id]),
            )
            for office, each in self._counting.items()
        }
        dropped = [Dropped(file.name, bytes(file.data), file.refusal, file.answers) for file in files]
        levels = (by.congress.level, *(office.level for office in self._senders.values()), Level.TOWN)
        is_city = by.congress.level == Level.COUNTY and level_word(Level.COUNTY, by.congress) == "市"
        self._batch = Batch(dropped, Offices(self._senders, levels, is_city=is_city), self.year, stored)
        plan = plan_sent_down(by.congress, self.year)
        if grading := plan and rules_of(plan).grading:
            for read in (read for reading in self._batch.readings for read in reading.returns):
                for reason in grades_against(grading, read.contents):
                    read.findings.append(Finding(Severity.WARNING, "refused", read.row, facts={"reason": reason}))

    @cached_property
    def rows(self) -> list[PreviewRow]:
        """The returns that can be saved."""
        return [self._row(candidate, is_good=True) for candidate in self._batch.good]

    def _row(self, candidate: Candidate, *, is_good: bool) -> PreviewRow:
        read, today = candidate.read, timezone.localdate()
        earlier = self._counting.get(read.contents.office)
        is_held = not self._batch.readings[candidate.file].is_good(read)
        is_same = earlier is not None and (earlier.contents, earlier.reasons) == (read.contents, read.reasons)
        return PreviewRow(
            self.files[candidate.file].name,
            read.contents,
            replaces=earlier.received_on if earlier else None,
            is_stored=is_same and not is_held,
            received_on=min(read.filled_on or today, today),
            is_good=is_good,
            is_held=is_held,
            accepted=() if is_held else with_reasons(read.contents, read.reasons),
            is_dated=read.filled_on is not None,
            if_joined=read.if_joined,
        )

    @cached_property
    def by_file(self) -> list[FilePreview]:
        """The files that need the clerk come first."""
        good = {id(candidate.read): row for candidate, row in zip(self._batch.good, self.rows, strict=True)}
        previews = [
            FilePreview(
                file.name,
                errors=list(self._lines(number, Severity.ERROR)),
                warnings=list(self._lines(number, Severity.WARNING)),
                questions=self._questions_about(number),
                rows=[
                    good.get(id(read)) or self._row(Candidate(number, read), is_good=False) for read in reading.returns
                ],
                as_read=self._as_read[number],
            )
            for number, (file, reading) in enumerate(zip(self.files, self._batch.readings, strict=True))
        ]
        return sorted(previews, key=lambda file: not (file.errors or file.questions))

    @cached_property
    def _as_read(self) -> list[ColumnTables]:
        """Return the tables of each file, under its own headings."""
        return [
            ColumnTables(reading.findings, meanings_of, prefix=f"{file.pk}/")
            for file, reading in zip(self.files, self._batch.readings, strict=True)
        ]

    @property
    def to_save(self) -> int:
        return sum(not row.is_stored for row in self.rows)

    @property
    def to_keep(self) -> dict[int, str]:
        """The files that are kept with a return: their places, each with its office."""
        return {number: office for number, office in self._batch.enclosures.items() if office in self._senders}

    @transaction.atomic
    def save(self, days: Mapping[str, date] | None = None) -> int:
        """Store the good returns that are new, and return how many. Files with a fault go on waiting.

        `days`: office → the day on which its return was received, where the clerk has said.
        """
        for candidate, row in zip(self._batch.good, self.rows, strict=True):
            if not row.is_stored:
                sender, read = self._senders[row.contents.office], candidate.read
                store_return(
                    sender=sender,
                    contents=read.contents,
                    file=self.files[candidate.file],
                    received_on=(days or {}).get(sender.name, row.received_on),
                    filled_on=read.filled_on or (days or {}).get(sender.name),
                    reasons=read.reasons,
                    by=self.by,
                )
        for number, office in self.to_keep.items():
            self._keep(self.files[number], self._senders[office])
        faulty = [
            file.pk
            for number, (file, reading) in enumerate(zip(self.files, self._batch.readings, strict=True))
            if number in self._batch.waiting or any(each.severity is Severity.ERROR for each in findings_of(reading))
        ]
        forget_files(ReturnFile.objects.filter(waits_for=self.by).exclude(pk__in=faulty))
        return self.to_save

    def _keep(self, file: ReturnFile, sender: Congress) -> None:
        """The same file is kept once, however often it is sent."""
        kept = ReturnFile.objects.filter(congress=file.congress_id, kept_for=sender, year=self.year)
        if all(bytes(data) != bytes(file.data) for data in kept.values_list("data", flat=True)):
            ReturnFile.objects.filter(pk=file.pk).update(kept_for=sender)

    @cached_property
    def errors(self) -> list[tuple[str, str, str]]:
        """(file, sheet and row; column; reason)."""
        return [line for file in self.by_file for line in file.errors]

    @cached_property
    def warnings(self) -> list[tuple[str, str, str]]:
        return [line for file in self.by_file for line in file.warnings]

    def _lines(self, number: int, severity: Severity) -> Iterator[tuple[str, str, str]]:
        every = findings_of(self._batch.readings[number])
        findings = [each for each in every if each.severity is severity and not _is_asked(each)]
        for finding in findings[:_MOST_SHOWN]:
            yield self._batch.place(number, finding.row), finding.column, reason_of(finding)
        if more := len(findings[_MOST_SHOWN:]):
            yield self.files[number].name, "", _("Not shown here: %(number)s.") % {"number": more}

    @cached_property
    def questions(self) -> list[Question]:
        """Each key begins with its file's; that of a choice between returns with `counts`."""
        return [*(question for file in self.by_file for question in file.questions), *self.choices_between_returns]

    def _questions_about(self, number: int) -> list[FileQuestion]:
        """A question that several rows raise is asked once, with the words of each."""
        reading = self._batch.readings[number]
        raised: dict[str, list[Finding]] = defaultdict(list)
        for finding in findings_of(reading):
            if finding.severity is Severity.ERROR and _is_asked(finding):
                raised[str(finding.facts["question"])].append(finding)
        questions = []
        for question, findings in raised.items():
            first, key = findings[0], f"{self.files[number].pk}/{question}"
            label = (
                f"{row_in_words(first.row, reading.findings)}：{reason_of(first)}" if first.row else reason_of(first)
            )
            if further := "、".join(dict.fromkeys(str(each.row % SHEET) for each in findings[1:])):
                label = _("%(question)s The answer also holds for row %(rows)s.") % {"question": label, "rows": further}
            too_long = self.files[number].answers.get(question) if "conflict" in first.facts else ""
            questions.append(
                FileQuestion(key, label, _choices(first), answer=too_long or self._earlier_reason(reading, first))
            )
        return questions

    def _earlier_reason(self, reading: ReadFile, finding: Finding) -> str:
        office = next((read.contents.office for read in reading.returns if finding in read.findings), "")
        reasons = self._counting[office].reasons if office in self._counting else {}
        return str(reasons.get(finding.facts.get("conflict"), ""))

    @cached_property
    def choices_between_returns(self) -> list[FileQuestion]:
        how_to_correct = _("Upload a correction of one meeting alone, not with the others.")
        return [
            FileQuestion(
                f"counts/{office}",
                _("Which return of %s counts?") % office + how_to_correct * (office in self._batch.sums),
                [*((self._key(rival), self._with_day(rival)) for rival in rivals), *self._as_sum(office)],
                answer=IN_TURN * (office not in self._batch.sums and _is_list_and_totals(rivals)),
            )
            for office, rivals in self._batch.rivals.items()
        ]

    def _as_sum(self, office: str) -> list[tuple[str, str]]:
        whole = self._batch.sums.get(office)
        if whole:
            return [(ALL_ADDED, _("One for each meeting: add them up (%s)") % in_words(whole))]
        files = [rival.file for rival in self._batch.rivals[office]]
        return [(IN_TURN, _("All of them: take them one by one, to join them"))] * (len({*files}) == len(files))

    def _with_day(self, candidate: Candidate) -> str:
        place, day = self._batch.place(candidate.file, candidate.read.row), candidate.read.filled_on
        return f"{place}（{date_format(day)}）" if day else place

    def _key(self, candidate: Candidate) -> str:
        return f"{self.files[candidate.file].pk}/{candidate.read.row}"

    def keep_columns(self, posted: QueryDict) -> bool:
        """Keep the changed meanings of columns, and return whether there are any. The files must then be read again."""
        changed = []
        for file, reading, tables in zip(self.files, self._batch.readings, self._as_read, strict=True):
            answers = {
                column.question.partition("/")[2]: answer
                for column in tables.columns
                for answer in posted.getlist(column.question)
                if answer != UNDECIDED and answer in dict(column.choices)
            }
            if answers:
                file.answers |= displaced_columns(answers, reading.findings, file.answers, _RECURRING) | answers
                changed.append(file)
        ReturnFile.objects.bulk_update(changed, ["answers"])
        return bool(changed)

    def keep_answers(self, posted: Mapping[str, str]) -> bool:
        """Whether any question was answered. The files must then be read again."""
        answers: dict[str, dict[str, str]] = {str(file.pk): {} for file in self.files}
        for question in self.questions:
            answer = posted.get(question.key, "-" if question.choices else "").strip()
            if not (answer in dict(question.choices) if question.choices else answer):
                continue
            owner, _slash, about = question.key.partition("/")
            if owner == "counts":
                chosen, _slash, row = answer.partition("/")
                for key, own in answers.items():
                    own[CHOSEN + about] = row if key == chosen else answer * (answer in {ALL_ADDED, IN_TURN})
            else:
                answers[owner][about] = printable(answer)
        changed = [file for file in self.files if answers[str(file.pk)]]
        for file in changed:
            file.answers |= answers[str(file.pk)]
        ReturnFile.objects.bulk_update(changed, ["answers"])
        return bool(changed)
