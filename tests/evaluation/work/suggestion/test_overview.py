"""A year's overview of suggestions goes in with one upload, and joint suggestions do not wait for ever."""

from dataclasses import replace
from datetime import date

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.cases.models import Promise
from evaluation.base.core.errors import DayTooEarly
from evaluation.base.core.models import Notice
from evaluation.base.roster.models import Deputy, TableImport
from evaluation.base.roster.wording import reason_of
from evaluation.base.table_reader.records import read_records
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.work.suggestion.actions.office import set_rules
from evaluation.work.suggestion.actions.promises import keep_promise
from evaluation.work.suggestion.actions.raisers import rate
from evaluation.work.suggestion.actions.taking_back import take_back_step
from evaluation.work.suggestion.deadlines import reply_due
from evaluation.work.suggestion.figures.units import sum_of, unit_figures
from evaluation.work.suggestion.figures.yearly import Figures
from evaluation.work.suggestion.intake.columns import SUGGESTIONS
from evaluation.work.suggestion.models import Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.papers.yearly_report import handling_report
from evaluation.work.suggestion.queries import rules_of
from evaluation.work.suggestion.schemes import presets
from tests.evaluation.work.suggestion.test_intake import SERIES, confirm
from tests.factories import make_department
from tests.people import make_deputy, sign_in
from tests.tables import workbook
from workflows.jobs.run import run_due
from workflows.jobs.runners.suggestions import close_ratings_every_day

HEAD = (
    "编号",
    "案由",
    "代表团",
    "领衔代表",
    "附议代表",
    "承办单位",
    "交办日期",
    "答复日期",
    "类别",
    "完成时限",
    "代表满意度",
)
ROWS = (
    (1, "关于路灯的建议", "第一组", "唐小溪", "苏映荷", "交通运输局", "2月2日", "4月1日", "A", None, "满意"),
    (2, "关于校车的建议", "第一组", "苏映荷", None, "教育局", "2月2日", "6月1日", "B", "2027-03-01", "基本满意"),
    (3, "关于水渠的建议", "第二组", "温向阳", None, "水利局", "2月2日", "4月1日", "C", None, "不满意"),
    (4, "关于公厕的建议", "第二组", "温向阳", "唐小溪", "交通运输局", "2月2日", "4月1日", "A类", None, None),
    (5, "关于集市的建议", "第二组", "温向阳", None, "水利局", "2月2日"),
)
STATES = ["solved", "promised", "not_satisfied", "answered", "handed_over"]  # counted by hand


@pytest.fixture(autouse=True)
def clock():
    with time_machine.travel("2026-12-01 09:00+08:00") as traveller:
        yield traveller


@pytest.fixture
def clerk(people):
    return sign_in(people.insider)


def upload(clerk, rows, head=HEAD):
    file = SimpleUploadedFile("一览表.xlsx", workbook(("2026年代表建议办理情况一览表",), head, *rows))
    sent = {"file": file, "series": SERIES, "raised_on": "2026-01-12"}
    return clerk.post(reverse("import_suggestions"), sent, follow=True)


def states():
    return list(Suggestion.objects.order_by("number").values_list("state", flat=True))


def test_a_row_far_from_the_session_is_questioned_and_categories_are_read_by_their_gist(clerk):
    head = "编号", "案由", "领衔代表", "提出日期", "承办单位", "交办日期", "答复日期", "办理结果"
    said = ("1月12日", "已解决"), ("1月12日", "正在解决"), ("1月13日", "列入计划"), ("11月15日", "留作参考")
    rows = [
        (number, f"关于第{number}条路的建议", "唐小溪", day, "水利局", "11月16日", "11月20日", outcome)
        for number, (day, outcome) in enumerate(said, 1)
    ]
    reading = upload(clerk, rows, head).context["page"].reading
    assert reading.errors == []
    first, second, third, last = (record.values["answer_class"] for record in reading.records)
    assert (second, len({first, second, last})) == (third, 3)
    assert [warning.row for warning in reading.warnings if "相距较远" in reason_of(warning)] == [6]


def test_a_row_from_between_sessions_is_filed_there_once_and_a_lists_deadline_holds(clerk):
    head = "编号", "案由", "领衔代表", "提出日期", "承办单位", "交办日期", "办理期限"
    said = ("1月12日", "2月2日", "3月20日"), ("1月13日", "2月2日", "3个月"), ("11月15日", "11月16日", None)
    rows = [(n, f"关于第{n}条路的建议", "唐小溪", day, "水利局", *days) for n, (day, *days) in enumerate(said, 1)]
    preview = upload(clerk, rows, head)
    assert not preview.context["page"].reading.is_settled
    (question,) = preview.context["page"].value_questions
    confirm(clerk, clerk.post(preview.request["PATH_INFO"], {question.key: "闭会期间"}, follow=True))
    confirm(clerk, upload(clerk, rows, head))
    saved = Suggestion.objects.order_by("number")
    assert [(each.series, reply_due(each, rules_of(each))) for each in saved] == [
        (SERIES, date(2026, 3, 20)),
        (SERIES, date(2026, 5, 2)),
        (f"{SERIES}闭会期间", date(2027, 2, 16)),
    ]


def undo(clerk):
    return clerk.post(reverse("undo_table_import", args=[TableImport.objects.first().pk]))


@pytest.mark.slow
def test_hand_over_reply_and_rating_come_in_together_and_go_together(people, clerk):
    confirm(clerk, upload(clerk, ROWS))
    assert states() == STATES
    late = [reply.suggestion.number for reply in Reply.objects.all() if reply.made_at.date() > reply.due_on]
    assert (late, Promise.objects.get().due_on) == ([2], date(2027, 3, 1))
    assert Rating.objects.get(signer__suggestion__number=1).signer.mandate == people.deputy_mandate
    assert not Notice.objects.filter(about__contains="answered").exists()
    assert clerk.get(reverse("suggestion", args=[Suggestion.objects.get(number=1).code])).status_code == 200
    undo(clerk)
    assert states() == []


@pytest.mark.slow
def test_an_overview_adds_to_the_list_of_the_spring_and_each_step_can_be_taken_back(people, clerk):
    confirm(clerk, upload(clerk, [row[:7] for row in ROWS]))
    confirm(clerk, upload(clerk, ROWS))
    assert states() == STATES
    undo(clerk)
    assert (states(), Reply.objects.count(), Rating.objects.count()) == (["handed_over"] * 5, 0, 0)
    confirm(clerk, upload(clerk, ROWS))
    confirm(clerk, upload(clerk, [*ROWS[:3], (*ROWS[3][:-1], "满意")]))
    assert (states()[3], Reply.objects.count(), Rating.objects.count()) == ("solved", 4, 4)
    take_back_step(suggestion=Suggestion.objects.get(number=3), by=people.insider, reason="看错了行")
    assert (states()[2], Rating.objects.count()) == ("answered", 3)


def test_days_out_of_order_and_unknown_ratings_are_all_named(clerk):
    rows = [
        (*ROWS[0][:7], "1月20日", "A"),
        (*ROWS[1][:-1], "还行"),
        (*ROWS[2][:7], None, "C"),
        (*ROWS[3][:6], None, "4月1日"),
    ]
    errors = upload(clerk, rows).context["page"].reading.errors
    assert [(error.row, error.column) for error in errors] == [
        (3, "答复日期"),
        (4, "代表满意度"),
        (5, "答复日期"),
        (6, "交办日期"),
    ]


@pytest.mark.slow
def test_a_row_s_group_tells_its_lead_deputy_but_not_a_co_signer(people, clerk):
    for mark, group in (("甲", people.first_group), ("乙", people.second_group)):
        Deputy.objects.filter(pk=make_deputy(people.town, people.term, "张伟", group=group).deputy_id).update(mark=mark)
    preview = upload(clerk, [(1, "修路", "第二组", "张伟"), (2, "架桥", "第二组", "温向阳", "张伟")])
    (question,) = preview.context["page"].value_questions
    confirm(clerk, clerk.post(preview.request["PATH_INFO"], {question.key: "张伟（甲）"}, follow=True))
    signers = Signer.objects.filter(mandate__deputy__name="张伟").order_by("suggestion__number")
    assert [signer.mandate.deputy.mark for signer in signers] == ["乙", "甲"]


@pytest.mark.parametrize("above", [(1, "修路"), (None, None)])
def test_further_raisers_in_rows_of_their_own_join_the_suggestion_above(above):
    rows = [
        ("编号", "标题", "提出代表"),
        (1, "修路", "柳承安"),
        (*above, "石晚晴"),
        (*above, "乔立本"),
        (None, "架桥", "邵文清"),
    ]
    reading = read_records(workbook(*rows), SUGGESTIONS)
    assert [record.values["raisers"] for record in reading.records] == [("柳承安", "石晚晴", "乔立本")]
    assert [(error.row, reason_of(error)) for error in reading.errors] == [(5, "此行没有编号。")]


@pytest.mark.slow
@pytest.mark.parametrize("lead_decides", [True, False])
def test_the_lead_s_rating_closes_a_joint_suggestion_at_once_or_after_a_day(people, clerk, clock, lead_decides):
    rules = replace(presets()["plain"], lead_decides=lead_decides)
    set_rules(congress=people.town, by=people.insider, rules=rules, since=date(2026, 1, 1))
    confirm(clerk, upload(clerk, [ROWS[0][:-1]]))
    rated = rate(suggestion=Suggestion.objects.get(), by=people.deputy, process="satisfied", result="satisfied")
    assert ("2026年12月22日" in clerk.get(reverse("suggestion", args=[rated.code])).text) != lead_decides
    for day, state in ((22, "solved" if lead_decides else "answered"), (23, "solved")):
        clock.move_to(f"2026-12-{day} 09:00+08:00")
        close_ratings_every_day()
        run_due()
        assert states() == [state]


@pytest.mark.slow
def test_a_unit_says_when_it_kept_its_promise(people, clerk):
    unit = make_department(people.insider, "教育局")
    confirm(clerk, upload(clerk, [(*ROWS[1][:9], "11月25日", "满意")]))
    kept = {"suggestion": Suggestion.objects.get(), "by": unit, "text": "已完工"}
    with pytest.raises(DayTooEarly):
        keep_promise(**kept, done_on=date(2026, 5, 1))
    keep_promise(**kept, done_on=date(2026, 11, 20))
    assert Promise.objects.get().settled_on == date(2026, 11, 20)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("heading", "given", "unknown"), [("代表满意度", "result", "process"), ("办理态度", "process", "result")]
)
def test_a_rating_that_nobody_gave_stays_unknown(people, clerk, heading, given, unknown):
    confirm(clerk, upload(clerk, ROWS, (*HEAD[:-1], heading)))
    assert (states(), set(Rating.objects.values_list(unknown, flat=True))) == (STATES, {""})
    figures, label = Figures(people.town, 2026), Rating._meta.get_field(given).verbose_name
    lines = [line for block in figures.blocks("satisfaction") for line in block.lines]
    assert {(line.words.partition("：")[0], line.count, line.of) for line in lines} == {(str(label), 1, 3)}
    assert len(figures.final_ratings()) == (3 if given == "result" else 0)
    assert "未评价" in clerk.get(reverse("suggestion", args=[Suggestion.objects.get(number=1).code])).text


@pytest.mark.slow
def test_an_overview_names_what_differs_from_the_record(clerk):
    confirm(clerk, upload(clerk, ROWS))
    changed = [(*ROWS[0][:-1], "基本满意"), ROWS[1], (*ROWS[2][:7], "3月1日", "A", None, "满意")]
    page = upload(clerk, changed).context["page"]
    corrected, left_out = str(page.overwritten), str(page.addition.differing)
    assert "代表满意度：表中为基本满意，系统中为满意" in corrected
    assert "第2号" not in corrected + left_out
    assert all(text in corrected for text in ("2026年3月1日", "2026年4月1日", "表中为A，系统中为C", "不满意"))


@pytest.mark.slow
def test_a_reply_that_plans_without_a_day_is_not_reported_as_unsolved_and_is_handed_over(people, clerk):
    planned, refused = (*ROWS[1][:-2], None, "基本满意"), (*ROWS[2][:-1], "满意")
    confirm(clerk, upload(clerk, [ROWS[0], planned, refused]))
    report = handling_report(people.town, 2026)
    assert report.promised == ("目前没有登记限期办理的承诺事项。",)
    assert "已经解决1件，答复正在解决或者列入计划但未登记完成时限1件，已办结、未登记为已解决1件。" in report.handled[-1]
    counts = {row.words: row.count for row in report.figures}
    assert (counts["已办结、未登记为已解决"], counts["正在解决或列入计划，未登记完成时限"]) == (1, 1)
    handover = TermChange(people.insider)
    assert (handover.counts["suggestions"], handover.counts["planned"]) == (0, 1)
    state = "正在解决或列入计划，未登记完成时限"
    assert [row[2:5] for row in handover.sheet()[1]] == [["关于校车的建议", state, None]]


@pytest.mark.slow
def test_a_reply_that_plans_without_a_day_is_open_wherever_it_is_shown(people, clerk):
    confirm(clerk, upload(clerk, [ROWS[0], (*ROWS[1][:-2], None, "基本满意"), (*ROWS[2][:-1], "满意")]))
    planned, state = Suggestion.objects.get(title="关于校车的建议"), "正在解决或列入计划"
    under_way, over = (clerk.get(reverse("suggestions"), {"show": show}).text for show in ("", "over"))
    assert (planned.title in under_way, state in under_way) == (True, True)
    assert (planned.title in over, "已办结" in over) == (False, True)
    assert f'now">{state}<' in clerk.get(reverse("suggestion", args=[planned.code])).text
    years = DutyFile(planned.signers.get(leads=True).mandate, people.insider).years
    assert [year.handled[planned.title] for year in years if year.handled] == [state]


@pytest.mark.slow
def test_a_list_without_categories_gives_no_number_of_solved_suggestions(people, clerk):
    confirm(clerk, upload(clerk, [(*row[:8], None, None, "满意") for row in ROWS[:3]]))
    report = handling_report(people.town, 2026)
    assert {(unit.solved, unit.solved_on_record) for unit in report.units} == {(0, None)}
    units = unit_figures(Figures(people.town, 2026))
    assert {(unit.counts[4], unit.cells[4][1]) for unit in (*units, sum_of(units, ""))} == {(0, "—")}
    assert report.handled[-1].endswith("目前，已办结3件。答复类别未作登记，解决情况未作统计。")
    lines = [line.words for block in Figures(people.town, 2026).blocks("handling") for line in block.lines]
    assert [words for words in lines if "解决" in words] == []
