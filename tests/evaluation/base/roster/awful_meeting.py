"""Lists of those due at a meeting, made from the habits of offices, with who votes."""

from random import Random

from tests.tables import Row, workbook

NAMES = ("郝桂", "覃永", "李子木", "王河", "苏映荷", "唐小溪", "石兰", "毛强")
# what the column is called, what stands beside those who vote, and beside the guests
COLUMNS = (
    ("备注", None, "列席"),
    ("参会身份", "出席", "列席"),
    ("出席/列席", "出席", "列 席"),
    ("人员类别", "常委会组成人员", "特邀列席人员"),
    ("是否参加测评", "是", "否"),
    ("是否列席", "否", "是"),
    ("参加测评", "√", "×"),
    ("列席", None, "√"),
)
HEADINGS = (
    ("一、出席人员（{}人）", "二、特邀列席人员（{}人）"),
    ("出席人员", "列席人员："),
    ("（一）常委会组成人员", "（二）列席人员"),
    ("参加测评人员", "不参加测评人员"),
)
NOTES = ("注：列席人员不参加测评", "说明：请提前十分钟签到", "本次会议应到{}人，其中列席{}人")


def awful_meeting(seed: int) -> tuple[bytes, list[tuple[str, bool]]]:
    """A table, and each name with whether the person votes."""
    chance = Random(seed)  # noqa: S311 - a table, no secret
    names = chance.sample(NAMES, chance.randint(3, len(NAMES)))
    guests = chance.randint(1, len(names) - 2)
    voters, invited = names[guests:], names[:guests]
    by_heading = chance.random() < 0.4
    word, yes, no = ("备注", None, None) if by_heading else chance.choice(COLUMNS)
    truth = [(name, True) for name in voters] + [(name, False) for name in invited]
    if not by_heading:
        chance.shuffle(truth)
    rows: list[Row] = [
        ("县人大常委会第三十次会议应到人员名单",),
        ("序号", "姓 名", chance.choice(["职务", "单位及职务"]), word),
    ]
    headings = [
        heading.format(len(part)) for heading, part in zip(chance.choice(HEADINGS), (voters, invited), strict=True)
    ]
    for number, (name, votes) in enumerate(truth):
        if by_heading and number in (0, len(voters)):
            rows.append((headings[not votes],))
        rows.append((number + 1, name, chance.choice(["某局局长", "委员", None]), yes if votes else no))
    rows.insert(chance.choice([1, len(rows)]), (chance.choice(NOTES).format(len(names), guests),))
    rows += chance.choice([[], [("合计", f"{len(names)}人")], [(None, "共计", len(names))]])
    return workbook(*rows), truth
