"""Made-up people. The middle character of each name says “example”."""

import csv
import io
from collections.abc import Sequence
from random import Random

FAMILY = "沈卓程苏温唐何卢纪祝关尚林叶江夏秦许顾方白石田柳云"
GIVEN = "清和远舟映荷望舒采风向阳小溪知行若谷景明书白一鸣修竹听雨长青怀瑾"
DEPUTY, VOTER, MEMBER = "示例样"  # one for each table, so that two tables share no name
RIGHT_SPELLINGS = "玮珺昕堃"  # what offices tend to get wrong
TRADES = ("教师", "个体户", "村干部", "农民", "医生", "社区干部", "企业职工", "退休干部")
VILLAGES = ("柳湾村", "青石村", "南坪村", "杏林社区", "河口村")
POSTS = {
    "某局局长": "公务员",
    "某有限公司董事长": "企业负责人",
    "某合作社理事长": "企业负责人",
    "某中学校长": "事业单位负责人",
    "某村村民": "农民",
    "某医院医师": "专业技术人员",
}
CHAIR = "县人大常委会主任"
GROUPS = ("第一代表小组", "第二代表小组", "第三代表小组")
DEPUTIES_A_GROUP, VOTERS_A_GROUP = 9, 30
COUNTY_DEPUTIES, MEMBERS, GUESTS = 12, 31, 15

Row = tuple[str, ...]


class Names:
    """Names that do not repeat. There are 800."""

    def __init__(self, chance: Random, middle: str) -> None:
        self._left = [f"{family}{middle}{given}" for family in FAMILY for given in GIVEN]
        chance.shuffle(self._left)

    def new(self) -> str:
        return self._left.pop()


def respelt(name: str, taken: Sequence[str]) -> str:
    """The name with another last character, so that it is nobody else's and no part of anybody's."""
    spellings = (name[:-1] + last for last in RIGHT_SPELLINGS + GIVEN)
    return next(new for new in spellings if not any(new in other for other in (name, *taken)))


def _phone(chance: Random) -> str:
    """Return a number with the area code 0000, which no network has."""
    return "0000" + "".join(str(chance.randrange(10)) for _ in range(8))


def county_deputies(chance: Random, year: int, *, size: int = 0, reported: int = 0) -> bytes:
    """City deputies as an office's table: CSV in UTF-8. The first `reported` of them reported the year before."""
    names = Names(chance, DEPUTY)
    head = ("序号", "姓名", "性别", "代表层级", "政治面貌", "工作单位及职务", "类别", "联系电话", "已述职年度")
    rows = [
        (
            str(number),
            names.new(),
            chance.choice("男女"),
            "市人大代表",
            chance.choice(("中共党员", "群众")),
            *chance.choice(list(POSTS.items())),
            _phone(chance),
            str(year - 1) if number <= reported else "",
        )
        for number in range(1, (size or COUNTY_DEPUTIES) + 1)
    ]
    return _csv(head, rows)


def county_attendance(chance: Random, _year: int, *, leaders: Sequence[tuple[str, str]] = ()) -> bytes:
    """The committee and its guests, who do not vote. `leaders`: the name and post of the members who head the list."""
    names = Names(chance, MEMBER)
    heads = [(name, post, "") for name, post in leaders]
    members = [(names.new(), "县人大常委会委员", "") for _ in range(MEMBERS)]
    guests = [(names.new(), "乡镇人大主席", "列席") for _ in range(GUESTS)]
    rows = [(str(number), *person) for number, person in enumerate([*heads, *members, *guests], 1)]
    return _csv(("序号", "姓名", "职务", "备注"), rows)


def town_deputies(chance: Random, year: int, *, groups: Sequence[str] = ()) -> bytes:
    """Town and district deputies in their groups, the first of each its leader; two thirds reported before."""
    names = Names(chance, DEPUTY)
    head = ("序号", "姓名", "性别", "代表小组", "选区", "代表层级", "小组职务", "联系电话", "已述职年度")
    rows: list[Row] = []
    for group in groups or GROUPS:
        for place in range(DEPUTIES_A_GROUP):
            level = "区人大代表" if place % 5 == 4 else "镇人大代表"  # noqa: PLR2004 - every fifth
            office = "组长" if place == 0 else ""
            zone, before = f"第{chance.randint(1, 12)}选区", str(year - place % 3) if place % 3 else ""
            rows.append(
                (
                    str(len(rows) + 1),
                    names.new(),
                    chance.choice("男女"),
                    group,
                    zone,
                    level,
                    office,
                    _phone(chance),
                    before,
                )
            )
    return _csv(head, rows)


def town_voters(chance: Random, _year: int, *, groups: Sequence[str] = ()) -> bytes:
    names = Names(chance, VOTER)
    rows = [
        (
            str(n),
            names.new(),
            group,
            chance.choice(TRADES),
            chance.choice(VILLAGES),
            chance.choice("男女"),
            _phone(chance),
        )
        for group in groups or GROUPS
        for n in range(1, VOTERS_A_GROUP + 1)
    ]
    return _csv(("序号", "姓名", "所属小组", "身份", "村", "性别", "电话"), rows)


def _csv(head: Row, rows: Sequence[Row]) -> bytes:
    text = io.StringIO()
    csv.writer(text).writerows([head, *rows])
    return text.getvalue().encode("utf-8-sig")
