"""Small rosters, and how a test takes them over."""

from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.comparing.preview import Preview
from evaluation.base.roster.importing.read_for import read_for
from tests.people import People
from tests.tables import DEPUTY_HEADER, Row, workbook


def take(people: People, data: bytes, shown: str = "", **answers: str) -> Preview:
    """`person_3="1"` answers the question about the person in row 3."""
    given = {key.replace("_", ":"): answer for key, answer in answers.items()}
    parsed = read_for(people.town, data)
    return import_roster(congress=people.town, parsed=parsed, by=people.insider, shown=shown, answers=given)


def roster(*persons: Row) -> bytes:
    return workbook(("镇人大代表名册",), DEPUTY_HEADER, *persons)


TANG = ("1", "唐小溪", "女", "第一代表小组", "第1选区", "镇人大代表", None, "13900000000", None)
NEW = ("2", "新来人", "男", "第三代表小组", "第7选区", "镇人大代表", "副组长", "13900000007", "2024")
