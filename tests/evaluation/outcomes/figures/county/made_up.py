"""Returns of made-up towns as files, for whoever needs many."""

from evaluation.outcomes.figures.returns.contents import ORAL, Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.workbook import filled_workbook

SCALE = ("优秀", "称职", "基本称职", "不称职")


def town_name(number: int) -> str:
    return f"{'青白松柳竹梅石云枫桃杏荷桂兰芦'[number % 15]}{'禾溪岸桥岭湾坪泉川浦'[number // 15]}镇"


def deputy_names(number: int) -> list[str]:
    """The county's deputies who report in that town."""
    return [f"{surname}{town_name(number)[:2]}" for surname in "闻温岑邵霍"]


def return_file(number: int, year: int, meetings: int = 4) -> bytes:
    """Five of the county's deputies by name, and eighteen of the town's as a total."""
    town, best = town_name(number), 14 + number % 9
    votes = tuple(zip(SCALE, (best, 27 - best, 2, 1), strict=True))
    contents = Contents(
        town,
        year,
        meetings=meetings,
        voters=124,
        levels=(LevelFigures("county", 15, 5, 5, 0, 15), LevelFigures("town", 55, 18, 15, 3, 55 - number % 7)),
        named=tuple(NamedResult(town, name, "county", "", ORAL, None, 31, votes, 0) for name in deputy_names(number)),
        unnamed=(UnnamedTotal(town, "town", 18, tuple((grade, 18 * count) for grade, count in votes), 0),),
        problems_raised=12 + number % 5,
        problems_solved=10,
    )
    return filled_workbook(contents)
