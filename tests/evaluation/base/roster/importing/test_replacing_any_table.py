"""Whatever an office changes in its file, replacing the import gives what the new file alone would give.

REPLACE_RUNS=50 .venv/bin/pytest tests/evaluation/base/roster/importing/test_replacing_any_table.py
"""

import os
from contextlib import contextmanager
from dataclasses import dataclass
from random import Random
from types import SimpleNamespace

import pytest
import time_machine
from django.db import transaction
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.module_loading import autodiscover_modules

from evaluation.base.roster.hooks import IMPORTERS
from evaluation.base.roster.importing.replacing import ReplacingImporter
from evaluation.base.roster.models import PriorReport
from evaluation.base.roster.templatetags.imports import recent_imports
from evaluation.cycle.opinion.models import Opinion
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.models import Rating, YearOutcome
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from evaluation.work.duty.models import Activity, Attendance, DutyYear, Record
from evaluation.work.suggestion.models import Handling, Reply, Signer, Suggestion
from tests.evaluation.outcomes.points.office import adopt
from tests.factories import make_activity, make_assessment, make_plan
from tests.people import sign_in
from tests.replacing import Preview, undo

pytestmark = pytest.mark.slow
NAMES = ("唐小溪", "苏映荷", "温向阳", "阿依古丽·买买提")
MARKS = ("出席", "出席", "请假", "缺席", "迟到")
ANSWERS = ("以台账为准", "另一次活动", "未邀请", "主任会议或者主席团", "大会期间")
NOT_REPLACING = {
    "roster": "it is compared with the lists",
    "replies": "they are sent as they are saved",
    "paper_replies": "as replies",
    "survey": "a later export only adds its new answers",
    "tally": "it only fills in a form",
    "ledger": "it is only tried",
    "group-ledger": "it is only tried",
}


@dataclass
class Kind:
    """`cells`: the choices for each column. The first `unique` columns tell the rows apart, if any do."""

    address: str
    head: tuple
    cells: tuple
    unique: int = 0
    field: str = "table"
    sent: tuple = ()

    def versions(self, chance, count):
        rows = [list(map(chance.choice, self.cells)) for _ in range(10)]
        for _ in range(count):
            rows = list({tuple(row[: self.unique]) or id(row): row for row in rows}.values())
            yield [self.head, *rows]
            rows = [list(row) for row in rows[:1] + [row for row in rows[1:] if chance.random() < 0.7]]
            for row in chance.choices(rows, k=3):
                place = chance.randrange(len(row))
                row[place] = chance.choice(self.cells[place])
            rows += [list(map(chance.choice, self.cells)) for _ in range(chance.randrange(3))]
            chance.shuffle(rows)


def kind_of(name, people):  # noqa: PLR0911 - one for each importer
    days = ("2026-03-02", "2026-03-03", "2026-07-01")
    if name == "kept-ledger":
        cells = NAMES[:2], days, ("进站接待", "走访选民", "捐款"), (1, 1, 2), (5, 5, 3, 0), ("", "石桥村")
        return Kind(reverse("import_ledger"), ("姓名", "日期", "项目", "数量", "核定分", "说明"), cells)
    if name == "balances":
        return Kind(reverse("import_balances"), ("姓名", "积分"), (NAMES, (10, 55.5, 80)), 1)
    if name == "attendance":
        address = reverse("import_attendance", args=[make_activity(people.insider, days=-1).code])
        return Kind(address, ("姓名", "考勤"), (NAMES, MARKS), 1)
    if name == "attendance-grid":
        head, marks = ("姓名", "1月20日人代会", "5月12日视察", "9月9日培训"), (*MARKS, "未邀请", "未邀请")
        return Kind(reverse("import_attendance_grid"), head, (NAMES, MARKS, marks, marks), 1, sent=(("year", 2026),))
    if name == "ratings":
        appraisal = begin_appraisal(congress=people.town, year=2026, scheme="tianhuangping", by=people.insider)
        cells = NAMES, (60, 86.25, 90), (70, 80)
        return Kind(reverse("take_ratings", args=[appraisal.code]), ("姓名", "主席团打分", "互评"), cells, 1)
    if name == "earlier-results":
        cells = NAMES, (2024, 2025), (40, 88), ("优秀", "不称职")
        return Kind(reverse("take_earlier_years"), ("姓名", "年度", "总分", "考核等次"), cells, 2, "earlier-table")
    if name == "reported":
        cells = NAMES, (2024, 2025), ("满意", "基本满意"), (20, 28)
        return Kind(reverse("import_reports"), ("姓名", "年度", "评议结果", "满意"), cells, 2)
    if name == "opinions":
        plan = make_plan(people.town)
        for mandate in people.term.mandates.filter(deputy__name__in=NAMES[:2]):
            make_assessment(plan, mandate)
        cells = NAMES[:2], ("2026-11-02", "2026-11-03"), ("路灯坏了", "水渠堵了", "联系很勤"), ("走访", "座谈")
        return Kind(reverse("import_opinions"), ("姓名", "日期", "意见", "方式"), cells, 3, "file")
    assert name == "suggestions"
    head = ("编号", "案由", "领衔代表", "提出日期", "承办单位", "是否重点建议")
    cells = range(1, 9), ("关于路灯的建议", "关于校车的建议"), NAMES, days, ("教育局", "水利局"), ("是", "否")
    sent = ("series", "三次会议"), ("handed_over_on", "2026-08-01")
    return Kind(reverse("import_suggestions"), head, cells, 1, "file", sent)


def stored(people):
    count_year(people.town, 2026)
    lists = (
        YearScore.objects.values_list("mandate", "year", "points"),
        Record.objects.exclude(state="withdrawn").values_list("mandate", "day", "kind", "title", "quantity", "state"),
        Activity.objects.values_list("title", "state", "invited", "came"),
        Attendance.objects.values_list("activity__title", "mandate", "presence", "answer"),
        DutyYear.objects.exclude(invited=0).values_list("mandate", "invited", "came", "excused", "half_days"),
        Rating.objects.values_list("mandate", "source", "points"),
        YearOutcome.objects.values_list("mandate", "year", "points", "band", "is_poor"),
        PriorReport.objects.values_list("mandate", "year", "grade", "votes"),
        Opinion.objects.values_list("assessment", "heard_on", "text", "channel"),
        Suggestion.objects.values_list("number", "title", "state", "accepted_on", "supervision"),
        Signer.objects.values_list("suggestion__number", "mandate"),
        Handling.objects.values_list("suggestion__number", "department__name"),
        Reply.objects.values_list("suggestion__number", "text"),
    )
    return [sorted(rows) for rows in lists]


@contextmanager
def tried():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def replacing_kinds():
    autodiscover_modules("importers")
    return sorted(kind for kind, importer in IMPORTERS.items() if issubclass(importer, ReplacingImporter))


def test_every_importer_replaces_or_has_a_reason():
    reverse("import_ledger")  # the views declare importers too
    assert IMPORTERS.keys() - set(replacing_kinds()) == NOT_REPLACING.keys()


@pytest.mark.parametrize("seed", range(int(os.environ.get("REPLACE_RUNS", "1"))))
@pytest.mark.parametrize("name", replacing_kinds())
def test_replacing_gives_the_totals_of_the_new_file_alone_and_undoing_those_before(people, name, seed):
    with time_machine.travel("2026-11-20 09:00+08:00"):
        adopt(people, "shigu")
        clerk, kind = sign_in(people.insider), kind_of(name, people)

        def preview(rows):
            return Preview(clerk, kind.address, rows, kind.field, **dict(kind.sent)).answer(*ANSWERS)

        files, alone = list(kind.versions(Random(f"{name}{seed}"), 3)), []  # noqa: S311 - made-up rows
        for rows in files:
            with tried():
                preview(rows).add()
                alone.append(stored(people))
        assert alone[0] != alone[1] or alone[1] != alone[2]
        before, imports = stored(people), [preview(files[0]).add()]
        for rows, expected in zip(files[1:], alone[1:], strict=True):
            imports.append(preview(rows).replace())
            assert stored(people) == expected
        for done, expected in zip(imports[::-1], (alone[1], alone[0], before), strict=True):
            assert not done.has_undo or undo(clerk, done) == 302
            assert stored(people) == expected


@pytest.mark.parametrize("name", replacing_kinds())
def test_an_upload_adds_and_a_repeated_row_is_asked_about_with_nothing_preselected(people, name):
    with time_machine.travel("2026-11-20 09:00+08:00"):
        adopt(people, "shigu")
        clerk, kind = sign_in(people.insider), kind_of(name, people)

        def preview(*rows):
            return Preview(clerk, kind.address, [kind.head, *rows], kind.field, **dict(kind.sent)).answer(*ANSWERS)

        first, second = ([choices[place] for choices in kind.cells] for place in (0, 1))
        with tried():
            preview(first, second).add()
            both = stored(people)
        done = preview(first).add()
        with tried():
            other = preview(second)  # under the same name
            assert (other.page.addition.repeats.count, other.page.replacement) == (0, None)
            other.add()
            assert stored(people) == both
        grown = preview(first, second)
        repeats, form = grown.page.addition.repeats, clerk.get(grown.url).text.partition('id="repeats"')[2]
        assert repeats.count == repeats.others > 0
        assert grown.page.addition.sources == [(done, repeats.count)]
        assert 'name="confirm"' in form
        assert 'class="primary"' not in form
        grown.add()
        assert stored(people) == both
        assert not preview(first, second).add().has_undo


@pytest.mark.parametrize("name", replacing_kinds())
def test_each_import_has_its_own_button_to_replace_it(people, name):
    with time_machine.travel("2026-11-20 09:00+08:00"):
        adopt(people, "shigu")
        clerk, kind = sign_in(people.insider), kind_of(name, people)
        first, second = ([choices[place] for choices in kind.cells] for place in (0, 1))

        def add(*rows):
            preview = Preview(clerk, kind.address, [kind.head, *rows], kind.field, **dict(kind.sent))
            return preview.answer(*ANSWERS).add()

        with tried():
            add(first)
            expected = stored(people)
        done = add(first, second)
        address = reverse("replace_table_import", args=[done.pk])
        listing = render_to_string("roster/recent_imports.html", recent_imports(context_of(people), name, done.target))
        assert address in listing
        preview = Preview(clerk, address, [kind.head, first]).answer(*ANSWERS)
        assert preview.page.replacement.replaced == [done]
        preview.replace()
        assert stored(people) == expected
        assert clerk.get(address).url == reverse("table_import", args=[done.pk]), "it is replaced only once"


def context_of(people):
    return {"request": SimpleNamespace(membership=people.insider)}
