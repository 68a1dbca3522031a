"""Two years of a town across a change of term, lived through the product's actions and noted in a plain diary.

`live_two_years(seed)` gives a `TwoYears`. A test counts its `seats` and `deeds` again in its own simple way and
compares. To add an area, add a step to `TwoYears.live_month`, and note what it did in a list of its own.
"""

from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from random import Random
from zoneinfo import ZoneInfo

import time_machine
from django.utils import timezone

from evaluation.base.roster.actions.congress import close_term, open_term
from evaluation.base.roster.actions.table_imports import keep_upload, save_upload, undo_table_import
from evaluation.base.roster.models import Congress, Mandate, TableImport, Term
from evaluation.base.roster.states import Level, Role
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal, reopen_appraisal
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.points.actions import adopt_table, choose_sources, draw_up_table
from evaluation.outcomes.points.importers import LedgerImporter
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.ledger.questions import questions_of
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.states import Source
from evaluation.work.duty.actions.activities import plan_activity
from evaluation.work.duty.actions.attendance import record_attendance
from evaluation.work.duty.actions.records import add_record, strike_record
from evaluation.work.duty.attendance.text import ABSENT, PRESENT, Mark
from evaluation.work.duty.models import Record
from tests.people import join, make_deputy, make_user

YEARS = (2025, 2026)
NAMES = ("安若素", "白见秋", "曹望山", "丁听雨", "方知夏", "高怀远", "何映雪", "金问渠", "孔思齐", "林向晚", "孟初晴")
SEATS = 6
ENTERED = {"station_duty": "进站接待", "volunteering": "志愿服务", "donation": "捐款", "visit_needy": "慰问"}
TABLE = replace(presets()["shigu"], base=20)


@dataclass
class Seat:
    """Somebody's service in one term, from its first to its last day."""

    name: str
    term: int
    first: date
    last: date
    mandate: Mandate


@dataclass
class Deed:
    """What happened, by kind of duty record. `stands` is false once it was struck or its import undone."""

    name: str
    kind: str
    day: date
    stands: bool = True
    record: Record | None = None
    from_ledger: bool = False


@dataclass
class TwoYears:
    chance: Random
    traveller: object
    seats: list[Seat] = field(default_factory=list)
    deeds: list[Deed] = field(default_factory=list)
    appraisals: list[Appraisal] = field(default_factory=list)

    def begin(self):
        self.congress = Congress.objects.create(code="liangnian", name="两年镇人大", level=Level.TOWN)
        self.clerk = join(make_user("jingban", "经小办"), self.congress, Role.ORGANISER)
        self.term = Term.objects.create(congress=self.congress, number=6, started_on=date(2021, 11, 1))
        self.unelected = list(NAMES)
        for _ in range(SEATS):
            self.elect(self.term.started_on)
        draft = draw_up_table(congress=self.congress, rules=TABLE, by=self.clerk)
        adopt_table(table=draft, year=YEARS[0], basis="主席团通过", by=self.clerk)
        self.by_elections = {(year, self.chance.randint(2, 11)) for year in YEARS}
        self.change_of_term = (YEARS[1], self.chance.choice([4, 7, 10, 12]))

    def go_to(self, day):
        self.traveller.move_to(datetime.combine(day, time(18), ZoneInfo("Asia/Shanghai")))

    def serving(self, day):
        return [seat for seat in self.seats if seat.first <= day <= seat.last]

    def elect(self, day, again=None):
        if again:
            mandate = Mandate.objects.create(deputy=again.mandate.deputy, term=self.term, level=Level.TOWN)
        else:
            mandate = make_deputy(self.congress, self.term, self.unelected.pop(0))
        if day != self.term.started_on:
            mandate.started_on = day
            mandate.save()
        self.seats.append(Seat(mandate.deputy.name, self.term.number, day, date.max, mandate))

    def live_month(self, year, month):
        self.hold_activity(date(year, month, 10))
        today = date(year, month, 20)
        self.go_to(today)
        if (year, month) in self.by_elections:
            self.replace_somebody(today)
        self.go_to(today := today + timedelta(days=5))
        if (year, month) == self.change_of_term:
            self.change_term(today)
        self.go_to(today := today + timedelta(days=2))
        for _ in range(3):
            self.enter_late(today)
        if self.chance.random() < 0.4:
            self.correct()
        if month % 4 == 0:
            self.import_ledger(today, is_undone=month == 8)
            count_year(self.congress, year)

    def hold_activity(self, day):
        self.go_to(day)
        kind, begins = "session" if day.month == 3 else "research", timezone.now() - timedelta(hours=8)
        activity = plan_activity(
            congress=self.congress,
            by=self.clerk,
            kind=kind,
            title="活动",
            place="代表之家",
            notes="",
            in_plan=True,
            begins_at=begins,
            ends_at=begins + timedelta(hours=2),
            groups=[],
        )
        marks = {}
        for seat in self.serving(day):
            what = self.chance.choices([kind, "leave", "absent"], [7, 2, 1])[0]
            marks[seat.mandate.pk] = Mark(PRESENT) if what == kind else Mark(ABSENT, excused=what == "leave")
            self.deeds.append(Deed(seat.name, what, day))
        record_attendance(activity=activity, by=self.clerk, marks=marks)

    def replace_somebody(self, day):
        leaving = self.chance.choice(self.serving(day))
        leaving.last = day
        Mandate.objects.filter(pk=leaving.mandate.pk).update(ended_on=day, end_reason="调离")
        self.elect(day + timedelta(days=1))

    def change_term(self, day):
        old = self.serving(day)
        close_term(term=self.term, ended_on=day, by=self.clerk)
        for seat in old:
            seat.last = day
        self.go_to(day := day + timedelta(days=1))
        self.term = open_term(congress=self.congress, number=7, started_on=day, by=self.clerk)
        for again in (*self.chance.sample(old, SEATS - 2), None, None):
            self.elect(day, again)

    def earlier_deed(self, today, kinds):
        """Something of the last four months that is not yet known, perhaps of a former deputy or term."""
        while True:
            day = max(today - timedelta(days=self.chance.randint(0, 120)), date(YEARS[0], 1, 1))
            deed = Deed(self.chance.choice(self.serving(day)).name, self.chance.choice(kinds), day)
            if all((known.name, known.kind, known.day) != (deed.name, deed.kind, day) for known in self.deeds):
                self.deeds.append(deed)
                return deed

    def enter_late(self, today):
        """The clerk picks the deputy's latest mandate, whatever the day."""
        deed = self.earlier_deed(today, [*ENTERED] * 4 + ["breach", "other"])
        latest = [seat for seat in self.seats if seat.name == deed.name][-1]
        deed.record = add_record(mandate=latest.mandate, by=self.clerk, kind=deed.kind, day=deed.day, title="补录")

    def correct(self):
        deed = self.chance.choice([deed for deed in self.deeds if deed.record and deed.stands])
        strike_record(record=deed.record, by=self.clerk, reason="no_evidence")
        deed.stands = False

    def import_ledger(self, today, *, is_undone):
        deeds = [self.earlier_deed(today, [*ENTERED]) for _ in range(5)]
        data = "\n".join(
            ["姓名,日期,项目", *(f"{deed.name},{deed.day},{ENTERED[deed.kind]}" for deed in deeds)]
        ).encode()
        importer = LedgerImporter(self.clerk, str(today.year))
        upload, reading = keep_upload(importer, "台账.csv", data), importer.read(data)
        assert not reading.errors
        save_upload(importer, upload, reading)
        if is_undone:
            undo_table_import(done=TableImport.objects.get(pk=upload.pk), by=self.clerk)
        for deed in deeds:
            deed.from_ledger, deed.stands = True, not is_undone

    def count_both(self, year):
        """The ledgers hold only what was not entered, so the clerk has both added."""
        sources = {sides.choice.pk: Source.BOTH for sides in questions_of(self.congress, year)}
        choose_sources(congress=self.congress, year=year, sources=sources, claims={}, by=self.clerk)

    def appraise(self, year):
        for term in self.congress.terms.filter(started_on__year__lte=year).order_by("number"):
            begun = begin_appraisal(congress=self.congress, year=year, term=term, scheme="rongchang", by=self.clerk)
            self.appraisals.append(finalise_appraisal(appraisal=begun, by=self.clerk))


def live_two_years(seed):
    """The first year is appraised in time, then reopened for what was entered late."""
    with time_machine.travel(datetime(YEARS[0], 1, 2, 9, tzinfo=ZoneInfo("Asia/Shanghai"))) as traveller:
        world = TwoYears(Random(seed), traveller)  # noqa: S311 - made-up deeds
        world.begin()
        for year in YEARS:
            for month in range(1, 13):
                world.live_month(year, month)
            world.go_to(date(year + 1, 1, 5))
            for counted in YEARS:
                world.count_both(counted)
            for appraisal in world.appraisals:
                reopen_appraisal(appraisal=appraisal, reason="补录", by=world.clerk)
                finalise_appraisal(appraisal=appraisal, by=world.clerk)
            world.appraise(year)
    return world
