"""A county's true figures, written in offices' habits and partly spoiled: the sum is true, or a finding names the cell.

RETURN_RUNS=500 RETURN_SEED=7 pytest tests/evaluation/outcomes/figures/returns/test_any_county.py
"""

import os
from dataclasses import dataclass, field, replace
from random import Random

import pytest

from evaluation.base.table_reader import sheets
from evaluation.base.table_reader.findings import Severity
from evaluation.outcomes.figures.county.adding import Row, figures_added, results_by_scale, sums_by_level
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.reading.files import Batch, Dropped, findings_of
from evaluation.outcomes.figures.returns.reading.offices import Offices
from tests.table_habits import delimited, opened_here, web_page, xlsx

RUNS, SEED = int(os.environ.get("RETURN_RUNS", "25")), os.environ.get("RETURN_SEED", "1")
TOWNS = {"青禾镇人大": "青禾镇", "白石乡人大": "白石乡人大主席团", "溪口街道人大工委": "县人大常委会溪口街道工作委员会"}
NAMES = ("唐小溪", "柳承安", "石晚晴", "霍知远", "邵文清")
SCALE = ("满意", "基本满意", "不满意")
OF_OFFICE = {column.words[0]: column.field for column in columns.OFFICE_FIGURES}
OF_LEVEL = {column.words[0]: column.field for column in columns.LEVEL_FIGURES}
LEVELS = {"county": "县级", "town": "乡镇级"}
ZEROS = (0, "无", "暂无", "零", "/", "—")
HABITS = ("{0}{1}", "{0}{1}人", "{0}：{1}名", "{0}（{1}人）", "{0} {1}", "{1}人{0}")
UNREADABLE = (
    "均为满意",
    "满意2基本满意",
    "满意1 2",
    "满意约2人",
    "满意2人，其余基本满意",
    "满意1满意2",
    "满意2票",
    "满意60%",
)


@pytest.fixture(autouse=True)
def _without_a_process(monkeypatch):
    monkeypatch.setattr(sheets, "_opened", opened_here)
    monkeypatch.setattr(sheets, "_opened_together", lambda *_files: {})


def true_return(random, office):
    def votes(deputies):
        worst, middle = random.choice((0, 0, 2)), random.choice((0, 5))
        return tuple(zip(SCALE, (random.randint(15, 22) * deputies, middle, worst), strict=True))

    def level(name, reported):
        written, in_term = random.choice((0, 0, 1)), reported + random.randint(0, 3)
        return LevelFigures(name, in_term + random.randint(1, 9), reported, reported - written, written, in_term)

    names, others, raised = random.sample(NAMES, random.randint(1, 5)), random.randint(3, 9), random.randint(0, 9)
    best = random.randint(1, others - 1)
    grades = (("满意", best), ("基本满意", others - best))
    return Contents(
        office,
        2026,
        random.randint(1, 4),
        random.randint(40, 99),
        (level("county", len(names)), level("town", others)),
        named=tuple(
            NamedResult(office, name, "county", votes=votes(1), abstained=random.randint(0, 1)) for name in names
        ),
        unnamed=(UnnamedTotal(office, "town", others, votes(others), random.randint(0, 2), grades),),
        problems_raised=raised,
        problems_solved=random.choice((0, random.randint(0, raised))),
    )


@dataclass
class Written:
    """The tables of one file, each a list of rows by heading. `spoiled`: the table, row and heading to be named."""

    tables: list[list[dict]]
    is_merged: bool
    spoiled: tuple[int, int, str] | None = None
    lines: list[list] = field(default_factory=list)
    at: dict = field(default_factory=dict)  # (table, row, heading) → (line, place), both from 0


def in_words(random, grades):
    habit = random.choice(HABITS)
    return random.choice((" ", "", "，", "、", "；", "/")).join(habit.format(*each) for each in grades)


def tables_of(random, truth, *, is_merged):
    office = {word: getattr(truth, name) for word, name in OF_OFFICE.items()}
    levels = [
        {"代表层级": LEVELS[row.level]} | {word: getattr(row, name) for word, name in OF_LEVEL.items()}
        for row in truth.levels
    ]
    named = [{"姓名": row.name, "代表层级": "县代表", **dict(row.votes), "弃权": row.abstained} for row in truth.named]
    total = {"姓名": "合计", "代表层级": ""} | {word: sum(row[word] for row in named) for word in (*SCALE, "弃权")}
    unnamed = [
        {"代表层级": "乡镇级", "不具名人数": row.deputies, **dict(row.votes), "弃权": row.abstained, "备注": ""}
        | {"各等次人数": in_words(random, row.grades)}
        for row in truth.unnamed
    ]
    figures = [[row | office for row in levels], []] if is_merged else [[office], levels]
    return [*figures, [*named, total], unnamed]


def spoil(random, written):
    first, second, named, unnamed = written.tables
    table, levels = (1, second) if second else (0, first)
    kind = random.choice(("solved", "reported", "twice", "vague", "slip", "rated", "grades", "grades"))
    if kind == "grades":
        too_many = in_words(random, (("满意", unnamed[0]["不具名人数"]), ("不满意", 1)))
        unnamed[0]["各等次人数"] = random.choice((*UNREADABLE, too_many, too_many, "缺席：1人"))
        written.spoiled = 3, 0, "各等次人数"
    elif kind == "solved":
        for row in first:
            row["已解决问题数"] = row["提出问题数"] + 1
        written.spoiled = 0, 0, "已解决问题数"
    elif kind == "reported":
        levels[1]["代表总数"] = levels[1]["本年述职人数"] - 1
        written.spoiled = table, 1, "本年述职人数"
    elif kind == "rated":
        unnamed[0]["不具名人数"] += 1
        written.spoiled = table, 1, "本年述职人数"
    elif kind == "twice":
        sums = {word: named[-1][word] for word in (*SCALE, "弃权")}
        unnamed.append({"代表层级": "县级", "不具名人数": len(named) - 1, **sums, "备注": "", "各等次人数": ""})
        written.spoiled = table, 0, "本年述职人数"
    elif kind == "vague":
        written.spoiled = table, 0, random.choice(list(OF_LEVEL))
        levels[0][written.spoiled[2]] = random.choice(("十几", "约5", "3-4", 2.5, -1))
    else:
        named[0]["满意"] -= 1
        written.spoiled = 2, len(named) - 1, "满意"


def saved(random, written, sender):
    zero, unit = random.choice(ZEROS), random.choice(("", "", "人"))
    written.lines = [*random.choice(([], [["附件2"]])), ["2026年度述职评议情况统计表"], [f"填报单位（盖章）：{sender}"]]
    for number, rows in enumerate(written.tables):
        if not rows:
            continue
        heading = random.sample(list(rows[0]), len(rows[0])) if random.random() < 0.5 else list(rows[0])
        written.lines += [*random.choice(([], [[]], [[f"{'一二三四'[number]}、有关情况"]])), heading]
        for place, row in enumerate(rows):
            written.at |= {(number, place, word): (len(written.lines), at) for at, word in enumerate(heading)}
            units = {word: f"{row[word]}{unit}" for word in OF_LEVEL if unit and word in row}
            written.lines.append([zero if row[word] == 0 else units.get(word, row[word]) for word in heading])

    def merge(_book, sheet):
        for line, place in (written.at[0, 0, word] for word in OF_OFFICE):
            sheet.merge_range(line, place, line + 1, place, written.lines[line][place])

    if written.is_merged and random.random() < 0.7:
        return xlsx(written.lines, finish=merge)
    return random.choice((xlsx, delimited, web_page, lambda rows: delimited(rows, ";", "gb18030")))(written.lines)


def answered(files):
    """By a clerk who has asked the towns what a dash and a repeated figure mean, and who accepts nothing."""
    batch, truly = Batch(files, Offices(TOWNS), 2026), {"dash": "没有，按0计", "same": "只算一次"}
    asked = [{str(each.facts.get("question", ":")) for each in findings_of(reading)} for reading in batch.readings]
    answers = [{key: truly[kind] for key in keys if (kind := key.split(":")[1]) in truly} for keys in asked]
    return Batch([replace(file, answers=own) for file, own in zip(files, answers, strict=True)], Offices(TOWNS), 2026)


def county_sum(returns):
    by_level = sums_by_level([Row(each.office, row) for each in returns for row in each.levels], {})
    return figures_added("云岚县", 2026, returns, by_level), results_by_scale("云岚县", returns)


@pytest.mark.parametrize("run", range(RUNS))
def test_the_sum_equals_the_truth_or_a_finding_names_the_cell(run):
    random, files, sent = Random(f"{SEED}/{run}"), [], []  # noqa: S311 - seeded
    for office, sender in TOWNS.items():
        truth, is_merged = true_return(random, office), random.random() < 0.4
        written = Written(tables_of(random, truth, is_merged=is_merged), is_merged)
        if random.random() < 0.4:
            spoil(random, written)
        files.append(Dropped(f"统计表{len(files)}.xlsx", saved(random, written, sender)))
        sent.append((truth, written))
    sound = [truth for truth, written in sent if not written.spoiled]
    assert all(each.read.contents in sound for each in Batch(files, Offices(TOWNS), 2026).good)
    batch = answered(files)
    for (_truth, written), reading in zip(sent, batch.readings, strict=True):
        errors = {(each.row, each.column) for each in findings_of(reading) if each.severity is Severity.ERROR}
        if written.spoiled:
            assert (written.at[written.spoiled][0] + 1, written.spoiled[2]) in errors, written.lines
        else:
            assert findings_of(reading) == [], written.lines
    taken = [each.read.contents for each in batch.good]
    assert taken == sound
    assert county_sum(taken) == county_sum(sound)
