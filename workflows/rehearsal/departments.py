"""A review of four departments. One of them fails its first rating, rectifies and is rated again."""

from datetime import datetime, time, timedelta
from typing import TYPE_CHECKING

from evaluation.base.core.calendar import working_days_from
from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.letters.issuing import proposed_number
from evaluation.cycle.meeting.actions.prepare import make_ready
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.papers.scheme import approving_body
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.problems.raised import candidates
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.result.actions import write_letter
from evaluation.cycle.result.grading.poor_results import with_poor_result
from evaluation.cycle.review.actions import rate_again, record_step, start_review
from evaluation.cycle.review.states import ReviewStep
from workflows.rehearsal import meeting_day, paper_work
from workflows.rehearsal.clock import SHANGHAI
from workflows.rehearsal.open_todo import OpenTodo
from workflows.rehearsal.play import plays
from workflows.rehearsal.texts import Spoken
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership
    from evaluation.cycle.archive.actions.issue_letter import Sheet
    from evaluation.cycle.meeting.models import Meeting
    from evaluation.cycle.plan.models import Assessment

SCHEME = "departments"
FAILS = "县水利局"
DAYS_TO_MEETING = 66
# unit → its head, a problem that people raise, and what is done about it
UNITS = {
    "县教育局": ("温知远", "乡村学校音体美教师配备不足", "实行县域内走教，补充专任教师12名"),
    FAILS: ("江晚舟", "部分村供水不稳定，报修后无人处理", "改造7个村的供水管网，公布报修电话，当日办结"),
    "县交通运输局": ("路行简", "村道破损后修复不及时", "建立月巡查制度，修复破损路段9公里"),
    "县卫生健康局": ("安若水", "村卫生室常用药品不全", "统一配送常用药品，每月公布库存"),
}
CONTACTS = ("文小满", "水云间", "车向前", "康乐平")
AGAINST, IN_FAVOUR = (0.06, 0.1, 0.82), (0.8, 0.15, 0.04)
SPOKEN = (
    Spoken("群众反映的问题，打算在什么时候解决？", "已列入今年的工作安排，年底前完成。", problem=False),
    Spoken("有的工作部署多、检查少，希望抓好落实。", "诚恳接受，会后研究改进。", problem=True),
)


def draw_up(world: World) -> None:
    by, names = world.organiser, [TypedName(name, head) for name, (head, *_rest) in UNITS.items()]
    meeting_on = world.clock.today + timedelta(days=DAYS_TO_MEETING)
    meeting_on -= timedelta(days=meeting_on.weekday() - 3)  # a Thursday
    plan = start_review(congress=world.congress, scheme="department", names=names, meeting_on=meeting_on, by=by)
    record_approval(plan=plan, body=approving_body(plan), decided_on=world.clock.today, by=by)
    world.plan = publish_plan(plan=plan, by=by)
    set_the_tone(world)
    contacts = [Contact(name, person, "") for name, person in zip(UNITS, CONTACTS, strict=True)]
    add_departments(congress=world.congress, contacts=contacts, by=by)


def set_the_tone(world: World) -> None:
    world.spoken, world.remarks = SPOKEN, ("希望多到基层听取意见。", "办事效率还要提高。")
    world.chances = {FAILS: AGAINST}


def _unit(about: Assessment) -> Membership:
    return about.subject.accounts.get()


def _record(world: World, todo: OpenTodo, step: ReviewStep, **words: str) -> None:
    record_step(assessment=todo.of_one, step=step, day=world.clock.today, by=world.organiser, **words)


@plays("review.investigate")
def investigate(world: World, todo: OpenTodo) -> None:
    world.clock.go_to(schedule_of(todo.plan)[Stage.INVESTIGATION][0] + timedelta(days=14))
    text = (
        f"按照实施方案，调查组听取了{todo.of_one.name}的情况介绍，查阅了有关资料，走访了6个乡镇。\n"
        f"总体看，该局能够依法履行职责，年度重点工作有序推进。主要问题是{UNITS[todo.of_one.name][1]}。\n"
        "建议该局在工作报告中作出回应，并提出改进措施。"
    )
    _record(world, todo, ReviewStep.INVESTIGATION, people="祝样泉、何经办", text=text)
    _pass_on(world, todo)


def _pass_on(world: World, todo: OpenTodo) -> None:
    about, today = todo.of_one, world.clock.today
    for channel, text, is_problem in (("visit", UNITS[about.name][1], True), ("forum", "窗口服务有改进", False)):
        add_opinion(
            assessment=about, channel=channel, heard_on=today, text=text, is_problem=is_problem, by=world.organiser
        )
    release_opinions(assessment=about, opinions=list(about.opinions.all()), by=world.organiser)
    _record(world, todo, ReviewStep.OPINIONS)


@plays("report.draft", scheme=SCHEME)
@plays("report.revise", scheme=SCHEME)
def write_report(_world: World, todo: OpenTodo) -> None:
    by, report, items = _unit(todo.of_one), todo.of_one.report, list(todo.plan.content_items.all())
    _head, problem, measure = UNITS[todo.of_one.name]
    done = "我局对照年度任务逐项落实，定期检查进度，有关情况已向社会公开。"
    parts = [*[done] * (len(items) - 1), f"征求意见中反映，{problem}。我局将{measure}。"]
    headed = zip("一二三四五六七八九", items, parts, strict=False)
    text = "\n".join(f"{number}、{item.text}\n{part}" for number, item, part in headed)
    report = save_draft(report=report, text=text, lock_version=report.lock_version, by=by)
    submit_report(report=report, by=by, covered=[item.order for item in items])


@plays("review.circulate")
def circulate(world: World, todo: OpenTodo) -> None:
    _record(world, todo, ReviewStep.CIRCULATION)


plays("review.ready")(meeting_day.prepare)
plays("review.count")(meeting_day.hold_meeting)
plays("review.archive")(paper_work.archive)
plays("review.report_upward")(paper_work.upward)


@plays("review.deliver")
def deliver(world: World, todo: OpenTodo) -> None:
    about, by, today = todo.of_one, world.organiser, world.clock.today
    text = f"会议认为，{about.name}做了大量工作，但与群众的期望还有差距。会议要求，对照问题逐项整改，按期报告。"
    write_letter(result=about.result, text=text, by=by)
    code, number = proposed_number(world.congress, today.year)
    sheet: Sheet = {"drafted_by": by.user.name, "drafted_on": today, "signed_by": "祝样泉", "signed_on": today}
    issue_letter(
        congress=world.congress,
        plan=todo.plan,
        key=f"feedback_letter-{about.code}",
        sheet=sheet,
        code=code or "云人常发",
        year=today.year,
        number=number,
        by=by,
    )
    _record(world, todo, ReviewStep.LETTER)


@plays("rectification.list_problems", scheme=SCHEME)
@plays("rectification.plan_items", scheme=SCHEME)
def plan_items(world: World, todo: OpenTodo) -> None:
    about = todo.of_one
    head, problem, measure = UNITS[about.name]
    for raised in candidates(about, about.items.all()):
        if raised.is_problem:
            add_item(assessment=about, problem=raised.problem, raised=raised.origin, by=world.organiser)
    for item in about.items.filter(state="open"):
        plan_item(
            item=item,
            measure=measure if item.problem == problem else "建立工作台账，每月检查一次",
            responsible=head,
            due_on=schedule_of(todo.plan)[Stage.RECTIFICATION][1],
            lock_version=item.lock_version,
            by=_unit(about),
        )


@plays("rectification.carry_out", scheme=SCHEME)
def carry_out(world: World, todo: OpenTodo) -> None:
    world.clock.go_to(schedule_of(todo.plan)[Stage.RECTIFICATION][1] - timedelta(days=10))
    for item in todo.of_one.items.filter(state__in=["under_way", "returned"]):
        hand_in_item(item=item, text="措施已经落实，回访时群众表示认可。", by=_unit(todo.of_one))


@plays("review.rate_again")
def rate_once_more(world: World, todo: OpenTodo) -> None:
    """The further meeting is held at once: its to-dos belong to a plan of its own."""
    day = working_days_from(world.clock.today, 10)
    meeting: Meeting = rate_again(
        plan=todo.plan,
        subjects=with_poor_result([todo.of_one]),
        starts_at=datetime.combine(day, time(9), SHANGHAI),
        place="会议中心一楼",
        host_name=world.organiser.user.name,
        by=world.organiser,
    )
    meeting = make_ready(meeting=meeting, by=world.organiser)
    world.chances = {FAILS: IN_FAVOUR}
    world.clock.go_to(day)
    meeting_day.Hall(world, meeting).run()
