"""Known counts, written as sheets with offices' habits drawn at random. `may_ask`: whether a question is right too.

A sheet with a correction in a remark has an empty count: only a question is right.
"""

from fractions import Fraction

from tests.table_habits import delimited, xlsx

NAMES = ["柳承安", "石晚晴", "霍知远", "邵文清", "水利局", "垃圾回收站建设"]
SCALES = [
    ["满意", "基本满意", "不满意"],
    ["优秀", "称职", "基本称职", "不称职"],
    ["赞成", "反对"],
    ["好", "较好", "一般", "差"],
]
CRITERIA = [{"德": 20, "能": 30, "绩": 50}, {"履职": 100}, {"工作态度": 40, "群众满意度": 60}]
# criteria whose headings could be those of names, groups, sums or notes
LOOKALIKES = ["述职", "评议", "项目", "单位", "时间", "联系选区", "出席场次", "测评得分", "平均出席"]
CORRECTIONS = ["复核后{0}为17", "{0}17", "实为十七", "应是{0}", "另有2人", "17"]
STATED = ["发出{0}张，收回{0}张", "发放测评票{0}张，回收{0}张", "共收回选票 {0} 张", "参加测评{0}人", "收回票数：{0}"]


def _around(random, table, ballots):
    """With titles above and the tellers' lines below."""
    above = [["青禾县2026年度述职测评计票单"], []][: random.randrange(3)]
    below = [[], ["监票人：乔立本", "计票人：苏映荷"]][: random.randrange(3)]
    if random.random() < 0.6:
        stated = random.choice(
            [[[random.choice(STATED).format(ballots)]], [["收回", ballots]], [["发出", "收回"], [ballots] * 2]]
        )
        random.choice([above, below]).extend(stated)
    return [*above, *table, *below]


def _written(random, sheets):
    return delimited(sheets[0]) if len(sheets) == 1 and random.random() < 0.8 else xlsx(*sheets)


def totals_sheet(random):
    """The file, name → (votes, abstained, invalid), and `may_ask`."""
    scale, ballots, may_ask = random.choice(SCALES), random.randrange(12, 60), False
    others = random.choice([[], ["弃权"], ["弃权", "无效"]])
    votes = {}
    for name in random.sample(NAMES, random.randrange(2, 5)):
        marks = random.choices([*scale, *others], k=ballots)
        votes[name] = {word: marks.count(word) for word in (*scale, *others)}
    suffix = random.choice(["", "票", "票数"])
    columns = [(word + suffix, [own[word] for own in votes.values()]) for word in (*scale, *others)]
    if random.random() < 0.1:
        columns, may_ask = columns[::-1], True
    if random.random() < 0.2:
        share = random.choice(["占", "比例", "%"])
        columns = [each for word, own in columns for each in ((word, own), (share, [100 * n // ballots for n in own]))]
    shares = [100 * own[scale[0]] // ballots for own in votes.values()]
    known = dict.fromkeys(["合计", "投票人数", "参评人数", "应到人数", "收回票数", "总票数"], [ballots] * len(votes))
    known |= {"满意度": shares, "得票率": shares, "得分": shares, "名次": range(1, 9), "年度": [2026] * 8}
    doubtful = {
        "人数": [ballots] * 8,
        "汇总": [ballots] * 8,
        "权重": [2] * 8,
        "不了解": range(8),
        "本次": [ballots] * 8,
        "在场": [ballots] * 8,
    }
    for word in random.sample([*known, *doubtful], random.randrange(3)):
        columns.insert(random.choice([0, len(columns)]), (word, (known | doubtful)[word]))
        may_ask |= word in doubtful
    if is_corrected := random.random() < 0.15:
        correction = random.choice(CORRECTIONS).format(scale[0])
        columns.append((random.choice(["备注", "说明", "复核情况"]), ["", correction, "", ""]))
    columns.insert(0, (random.choice(["姓名", "测评对象"]), list(votes)))
    table = [[word, *own][: len(votes) + 1] for word, own in columns]
    if random.random() < 0.85:  # else the names stand across
        table = [list(row) for row in zip(*table, strict=True)]
        if random.random() < 0.4:
            table = [[number or "序号", *row] for number, row in enumerate(table)]
    sheets = [_around(random, table, ballots)]
    if random.random() < 0.05:
        sheets, may_ask = sheets * 2, True
    truth = {
        name: ([(grade, own[grade]) for grade in scale], own.get("弃权", 0), own.get("无效", 0))
        for name, own in votes.items()
    }
    return _written(random, sheets), {} if is_corrected else truth, may_ask or is_corrected


def score_sheet(random):
    """The file, name → valid totals, the number of void ballots, and `may_ask`."""
    criteria, names = random.choice(CRITERIA), random.sample(NAMES, random.randrange(2, 4))
    form = random.choice(["{0}", "{0}（{1}分）", "{0}{1}分", "{0}（{1}%）", "below"])
    is_lookalike = random.random() < 0.25
    criteria = {"履职": 60, random.choice(LOOKALIKES): 40} if is_lookalike else criteria
    is_weighed, remark = "%" in form, random.choice(["", "", "废票", "作废", "无效", "字迹不清，不算"])
    extras = random.sample(
        ["总分", "综合得分", "扣分", "年度", "评委编号", "小计", "平均分", "权重", "评定分"], random.randrange(3)
    )
    may_ask = bool({"权重", "评定分"} & {*extras}) or "，" in remark
    may_ask |= is_lookalike and not (form != "{0}" and "述职" in criteria)
    if "评定分" in extras and (is_weighed or len(criteria) == 1 or "扣分" in extras):
        extras.remove("评定分")  # nothing tells it from a criterion
    head = [
        "票号",
        "对象",
        *(form.format(*each) if form != "below" else each[0] for each in criteria.items()),
        *extras,
        "备注",
    ]
    heading = [head, *([["", "", *(f"{most}分" for most in criteria.values())]] if form == "below" else [])]
    truth, halls, void = {name: [] for name in names}, [], 0
    for _hall in range(random.randrange(1, 4)):
        rows = []
        for number in range(1, random.randrange(4, 8)):
            is_void = bool(remark) and number == 2
            void += is_void
            for name in names:
                scores = [
                    random.randint(61, 100) if is_weighed else random.randint(6, most) for most in criteria.values()
                ]
                factors = [Fraction(most, 100) if is_weighed else 1 for most in criteria.values()]
                less = random.choice([0, 0, 5]) if "扣分" in extras else 0
                total = sum(score * factor for score, factor in zip(scores, factors, strict=True)) - less
                cells = {"扣分": less, "年度": 2026, "评委编号": number, "小计": sum(scores[:2]), "权重": 1}
                rows.append(
                    [number, name, *scores, *(cells.get(word, float(total)) for word in extras), remark * is_void]
                )
                truth[name] += [] if is_void else [total]
        halls.append(rows)
    may_ask |= is_weighed and len(criteria) == 1
    if random.random() < 0.1:
        halls[0][0][1], may_ask = halls[0][0][1][:-1] + "某", True
    if is_corrected := random.random() < 0.1:
        halls[0][0][-1], may_ask = random.choice(CORRECTIONS).format("满意"), True
    ballots, parted = sum(map(len, halls)) // len(names), random.choice(["sheets", "column", "lines"])
    if parted == "sheets":
        sheets = [_around(random, [*heading, *rows], len(rows) // len(names)) for rows in halls]
    elif parted == "column":
        heading = [["" if at else "会场", *line] for at, line in enumerate(heading)]
        sheets = [
            _around(random, [*heading, *([at, *row] for at, rows in enumerate(halls, 1) for row in rows)], ballots)
        ]
    else:
        lines = (line for at, rows in enumerate(halls, 1) for line in ([f"第{at}会场"], *rows))
        sheets = [_around(random, [*heading, *lines], ballots)]
    if random.random() < 0.05:
        sheets, may_ask = [*sheets, sheets[0]], True
    return _written(random, sheets), {} if is_corrected else truth, void, may_ask
