"""A year's points equal those of a plain model of the manual's rule on ledgers and records."""

import os
from dataclasses import dataclass, field
from datetime import date
from random import Random

import pytest
from django.urls import reverse

from evaluation.outcomes.points.importing.twins import DIFFERENT
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import SourceChoice, YearScore
from evaluation.work.duty.actions.records import add_record
from tests.evaluation.outcomes.points.importing.files import open_questions
from tests.evaluation.outcomes.points.office import adopt
from tests.replacing import Preview, undo

pytestmark = pytest.mark.slow
YEAR = 2025
NAMES = "唐小溪", "苏映荷", "温向阳"
# Items of the table “shigu” that have no limit, each with its kind and its points.
ITEMS = {"参加调研": ("research", 4), "走访选民": ("visit_voters", 3), "提出代表建议": ("suggestion", 5)}
ANSWERS = {"ledger": "只计台账", "records": "只计系统记录", "both": "两者相加"}


@dataclass(frozen=True)
class Work:
    name: str
    item: str
    day: date
    quantity: int = 1


@dataclass
class Ledger:
    rows: list[Work]
    answers: dict[str, str] = field(default_factory=dict)  # by item

    def covers(self, work):
        quarters = [(row.day.month - 1) // 3 for row in self.rows]
        return (
            work.name in {row.name for row in self.rows}
            and work.item in {row.item for row in self.rows}
            and min(quarters) <= (work.day.month - 1) // 3 <= max(quarters)
        )


def expected_points(ledgers, records):
    """The latest ledger that covers a piece of work decides. Without an answer, its rows count and records wait."""

    def answer_for(work):
        covering = [ledger for ledger in ledgers if ledger.covers(work)]
        return covering[-1].answers.get(work.item, "ledger") if covering else "both"

    counting = [row for ledger in ledgers for row in ledger.rows if answer_for(row) != "records"]
    counting += [record for record in records if answer_for(record) != "ledger"]
    return {name: sum(ITEMS[work.item][1] * work.quantity for work in counting if work.name == name) for name in NAMES}


class Office:
    """Takes each step in the product, and notes it for the model."""

    def __init__(self, people, clerk, chance):
        self.people, self.clerk, self.chance = people, clerk, chance
        self.ledgers, self.imports, self.records = [], [], []

    def draw(self, months, quantity=1):
        """The days are few, so that rows and records often fall on the same day or the next."""
        day = date(YEAR, self.chance.choice(months), self.chance.randint(1, 2))
        return Work(self.chance.choice(NAMES), self.chance.choice(list(ITEMS)), day, quantity)

    def record(self):
        for _number in range(4):
            work = self.draw((2, 5, 8, 11))
            mandate, kind = self.people.term.mandates.get(deputy__name=work.name), ITEMS[work.item][0]
            title = f"第{len(self.records)}项"
            add_record(mandate=mandate, by=self.people.insider, kind=kind, day=work.day, title=title)
            self.records.append(work)

    def import_ledger(self):
        months = self.chance.sample((2, 5, 8, 11), self.chance.randint(1, 3))
        rows = [self.draw(months, self.chance.randint(1, 3)) for _number in range(self.chance.randint(2, 6))]
        ledger, note = Ledger(rows), f"台账{self.chance.getrandbits(32):x}"
        cells = [(row.name, row.day, row.item, row.quantity, note) for row in rows]
        address = reverse("import_ledger", query={"year": YEAR})
        preview = Preview(self.clerk, address, [("姓名", "日期", "项目", "数量", "说明"), *cells])
        preview.answer(DIFFERENT)

        asked = {question.label.partition("，")[0]: question.key for question in open_questions(preview.page)}
        assert asked.keys() == {record.item for record in self.records if ledger.covers(record)}
        ledger.answers = {item: self.chance.choice(list(ANSWERS)) for item in asked}
        self.imports.append(preview.post(**{asked[item]: ANSWERS[ledger.answers[item]] for item in asked}).add())
        self.ledgers.append(ledger)

    def change_answers(self):
        address, sent = reverse("points_sources", args=[YEAR]), {}
        ledgers = {done.undo["import"]: ledger for done, ledger in zip(self.imports, self.ledgers, strict=True)}
        for name, question in self.clerk.get(address).context["form"].fields.items():
            owner = SourceChoice.objects.get(pk=name.removeprefix("source_")).ledger_id
            sent[name] = ledgers[owner].answers[question.label.partition("，")[0]] = self.chance.choice(list(ANSWERS))
        if sent:
            assert self.clerk.post(address, sent).status_code == 302

    def undo_ledger(self):
        self.ledgers.pop()
        assert undo(self.clerk, self.imports.pop()) == 302

    def points(self):
        count_year(self.people.town, YEAR)
        scores = YearScore.objects.filter(year=YEAR, mandate__deputy__name__in=NAMES)
        return dict(scores.values_list("mandate__deputy__name", "points"))


@pytest.mark.parametrize("number", range(4))
def test_the_points_follow_the_answers_whatever_comes_first(people, signed_in, number):
    chance = Random(f"{os.environ['TEST_SEED']} {number}")  # noqa: S311 - no secret
    adopt(people, "shigu", YEAR)
    office = Office(people, signed_in(people.insider), chance)
    steps = [office.record] * 3 + [office.import_ledger] * 3 + [office.change_answers]
    chance.shuffle(steps)
    for step in (*steps, office.change_answers, office.undo_ledger):
        step()
        assert office.points() == expected_points(office.ledgers, office.records), step.__name__
        assert count_year(people.town, YEAR) == 0, "a recount has decided something anew"
