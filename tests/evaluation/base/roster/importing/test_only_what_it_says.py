"""Every importer gets its own sample again, without one column or with its cells emptied, and changes nothing."""

from contextlib import contextmanager
from dataclasses import dataclass, field
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.conf import settings
from django.db import transaction
from django.utils.module_loading import autodiscover_modules

from evaluation.base.roster.actions.importing import import_roster
from evaluation.base.roster.actions.table_imports import keep_upload, save_upload
from evaluation.base.roster.hooks import IMPORTERS
from evaluation.base.roster.importing.read_for import read_for
from evaluation.base.roster.importing.replacing import ReplacingImporter
from evaluation.base.roster.presenters.table_import import ImportPage
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.work.suggestion.intake.files import keep_intake
from tests.evaluation.outcomes.points.office import adopt
from tests.factories import make_activity, make_assessment, make_plan
from tests.tables import csv_of

pytestmark = [pytest.mark.slow, pytest.mark.sweep]
ANSWERS = ("以台账为准", "另一次活动", "未邀请", "主任会议或者主席团")
OVERWRITE_NOTHING = {
    "replies": "each row is a new reply",
    "paper_replies": "as replies",
    "survey": "it only adds the answers that are new",
    "tally": "it only fills in a form",
    "ledger": "it is only tried",
    "group-ledger": "it is only tried",
}
# What every import writes, whatever it changes.
TRAIL = {"TableImport", "KnownAnswer", "AuditEvent", "Intake", "Job", "LedgerImport", "DutyYear"}


@dataclass
class Sample:
    """`needed` are the columns without which the file may be refused."""

    kind: str
    text: str
    needed: str = "姓名"
    rows: list = field(init=False)

    def __post_init__(self):
        self.rows = [[cell.strip("_") for cell in line.split()] for line in self.text.strip().splitlines()]

    def without(self, place):
        return [[*row[:place], *row[place + 1 :]] for row in self.rows]

    def emptied(self, place):
        return [self.rows[0], *([*row[:place], "", *row[place + 1 :]] for row in self.rows[1:])]


SAMPLES = {
    "ledger": Sample(
        "kept-ledger",
        """
        姓名 日期 项目 数量 角色 说明 自评分 核定分 审核意见
        唐小溪 2026-03-02 走访选民 3 _ 石桥村 9 7 _
        苏映荷 2026-03-03 议案 1 附议 路灯 5 1 _
        温向阳 2026-03-04 进站接待 1 _ 值班 5 0 没有佐证
        """,
        "姓名 日期 项目",
    ),
    "balances": Sample("balances", "姓名 积分 \n 唐小溪 55.5 \n 苏映荷 80", "姓名 积分"),
    "attendance in words": Sample("attendance", "姓名 考勤 发言 \n 唐小溪 出席 是 \n 苏映荷 请假 _ \n 温向阳 迟到 否"),
    "attendance in ticks": Sample("attendance", "姓名 签到 请假 发言 \n 唐小溪 √ _ √ \n 苏映荷 _ √ _ \n 温向阳 √ _ _"),
    "grid": Sample("attendance-grid", "姓名 1月20日人代会 5月12日视察 \n 唐小溪 发言 请假 \n 苏映荷 迟到 出席"),
    "ratings": Sample("ratings", "姓名 主席团打分 互评 \n 唐小溪 90 70 \n 苏映荷 86.25 80"),
    "results": Sample(
        "earlier-results", "姓名 年度 总分 考核等次 \n 唐小溪 2024 88 不称职 \n 苏映荷 2025 40 优秀", "姓名 年度"
    ),
    "results by year": Sample("earlier-results", "姓名 2024年 2025年 \n 唐小溪 优秀 称职 \n 苏映荷 称职 不称职"),
    "reports": Sample(
        "reported",
        """
        姓名 年度 述职日期 参评人数 满意 不满意 评议结果 存在问题 整改情况
        唐小溪 2024 2024-11-05 30 27 3 满意 走访不够 已完成
        苏映荷 2025 2025-11-06 28 20 8 基本满意 反馈不及时 未完成
        """,
    ),
    "reports by year": Sample("reported", "姓名 2024年 2025年 \n 唐小溪 满意 基本满意 \n 苏映荷 基本满意 满意"),
    "opinions": Sample(
        "opinions",
        """
        姓名 日期 方式 意见 地点 是否问题
        唐小溪 2026-11-02 走访 路灯坏了 石桥村 是
        苏映荷 2026-11-03 座谈 联系很勤 东山村 否
        """,
        "姓名 日期 意见",
    ),
    "suggestions": Sample(
        "suggestions",
        """
        编号 案由 领衔代表 联名代表 提出日期 承办单位 会办单位 类别 交办日期 办理期限 建议内容 是否重点建议 督办领导
        1 关于路灯的建议 唐小溪 苏映荷 2026-03-02 城管局 供电所 城建 2026-03-09 2026-05-09 请修路灯 是 何主任
        2 关于校车的建议 苏映荷 温向阳 2026-03-03 教育局 交通局 教育 2026-03-10 2026-05-10 请加校车 否 _
        """,
        "编号",
    ),
    "handling": Sample(
        "suggestions",
        """
        编号 案由 代表 日期 承办单位 交办日期 答复日期 答复类别 答复内容 文号 承办人 承诺事项 完成时限 代表评价 评价日期
        1 修路灯 唐小溪 2026-03-02 城管局 2026-03-09 2026-04-01 B 列入计划 城3号 小何 装灯 2026-12-01 满意 2026-04-08
        """,
        "编号",
    ),
}


def target_of(kind, people):
    if kind == "attendance":
        return make_activity(people.insider, days=-1).code
    if kind == "ratings":
        return begin_appraisal(congress=people.town, year=2026, scheme="tianhuangping", by=people.insider).code
    if kind == "opinions":
        plan = make_plan(people.town)
        for mandate in people.term.mandates.filter(deputy__name__in=("唐小溪", "苏映荷")):
            make_assessment(plan, mandate)
        return plan.code
    return "2026" if kind in {"kept-ledger", "balances", "attendance-grid"} else ""


class Upload:
    """A file, with the answers that an office would give."""

    def __init__(self, kind, by, target, rows):
        if kind == "suggestions":
            keep_intake(by, files=[], series="三次会议", raised_on=None, accepted_on=None, handed_over_on=None)
        self.importer, self.data, self.answers = IMPORTERS[kind](by, target), csv_of(*rows), {}
        self.table = keep_upload(self.importer, "表.csv", self.data)

    def save(self, way):
        """Return the findings that stand in the way, if any do."""
        while True:
            replacement = None
            if way == "replace":
                earlier = [done.pk for done in self.importer.standing()]
                replacement = self.importer.replacement(self.data, self.answers, earlier)
            reading = replacement.reading if replacement else self.importer.read(self.data, self.answers)
            page = ImportPage(reading, {}, {}, replacement)
            offered = {question.key: dict(question.choices) for question in page.value_questions}
            answers = {key: answer for key in offered for answer in ANSWERS if answer in offered[key]}
            if answers.keys() <= self.answers.keys():
                break
            self.answers |= answers
        if not page.reading.is_settled:
            return page.reading.findings.all
        save_upload(self.importer, self.table, reading, replacement)
        return None


def stored():
    """Return every row of the office's own data."""
    models = (model for model in apps.get_models() if model.__module__.startswith("evaluation."))
    return {
        (model.__name__, row["pk"], name, str(value))
        for model in models
        if model.__name__ not in TRAIL
        for row in model.objects.values("pk", *(column.attname for column in model._meta.concrete_fields))
        for name, value in row.items()
    }


@contextmanager
def tried():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


ROSTERS = {
    "deputies": """
        姓名 性别 出生年月 党派 民族 学历 工作单位及职务 联系电话 代表小组 组内职务 选区 是否连任 已述职年份
        岑望舒 女 1980.05 中共党员 汉族 本科 青禾小学教师 13800000001 第九小组 组长 第九选区 是 2024
        谷远山 男 1975.11 群众 畲族 高中 东山村村民 13800000002 第九小组 组员 第十选区 否 2025
    """,
    "voters": """
        姓名 性别 职业 村居 代表小组 选区 联系电话 备注
        冉秋实 女 教师 石桥村 第九小组 第九选区 13800000003 _
        滕子规 男 务农 东山村 第九小组 第十选区 13800000004 列席
    """,
    "attendance": "姓名 职务 备注 \n 桑若水 主任 _ \n 蓟北辰 局长 列席",
}


@pytest.mark.parametrize("kind", ROSTERS)
def test_a_roster_without_a_column_or_with_its_cells_emptied_changes_nothing(people, kind):
    def save(rows):
        import_roster(congress=people.town, parsed=read_for(people.town, csv_of(*rows), kind), by=people.insider)

    sample = Sample(kind, ROSTERS[kind])
    save(sample.rows)
    before = stored()
    for place, heading in enumerate(sample.rows[0][1:], start=1):
        for rows in sample.without(place), sample.emptied(place):
            save(rows)
            assert stored() == before, heading


def test_every_importer_has_a_sample_or_a_reason():
    autodiscover_modules("importers")
    import_module(settings.ROOT_URLCONF)  # the views declare importers too
    assert IMPORTERS.keys() - {sample.kind for sample in SAMPLES.values()} - {"roster"} == OVERWRITE_NOTHING.keys()
    assert not any(issubclass(IMPORTERS[kind], ReplacingImporter) for kind in OVERWRITE_NOTHING)


@pytest.mark.parametrize("name", SAMPLES)
def test_a_missing_column_changes_nothing_and_neither_do_empty_cells_that_are_added(people, name):
    autodiscover_modules("importers")
    sample, faults = SAMPLES[name], {}
    with time_machine.travel("2026-11-20 09:00+08:00", tick=False):
        adopt(people, "shigu")
        where = sample.kind, people.insider, target_of(sample.kind, people)
        assert Upload(*where, sample.rows).save("add") is None
        before = stored()
        for place, heading in enumerate(sample.rows[0]):
            trials = [("without", sample.without(place), way) for way in ("add", "replace")]
            trials.append(("emptied", sample.emptied(place), "add"))
            for how, rows, way in trials:
                with tried():
                    refusal = Upload(*where, rows).save(way)
                    if refusal and heading not in sample.needed.split():
                        faults[how, heading, way] = refusal
                    elif not refusal and (changes := stored() ^ before):
                        faults[how, heading, way] = sorted(changes)[:4]
    assert not faults, "\n".join(f"{trial}: {fault}" for trial, fault in faults.items())
