"""From the problems raised to the closed list. Five about one deputy are followed by their voters' codes.

The deputy leaves one of them out, the office does not take up another, and a voter disputes a third.
"""

from datetime import timedelta
from itertools import cycle
from typing import TYPE_CHECKING

from evaluation.base.core.codes import private_code_digest
from evaluation.base.roster.accounts.demo_accounts import LOOK_UP_CODE
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.opinion.queries import last_look_up_day, opinions
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import approve_item, decide_problem
from evaluation.cycle.rectification.actions.disputes import uphold_item
from evaluation.cycle.rectification.actions.items import (
    hand_in_item,
    plan_item,
    report_progress,
    return_item,
    sign_off_item,
)
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.actions.mistakes import correct_item
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.rectification.problems.raised import Candidate, is_followed, key_of
from workflows.rehearsal import incidents, texts
from workflows.rehearsal.mishaps import Mishap
from workflows.rehearsal.open_todo import OpenTodo
from workflows.rehearsal.play import plays
from workflows.rehearsal.world import World

if TYPE_CHECKING:
    from evaluation.cycle.plan.models import Assessment
    from evaluation.cycle.rectification.models import Item

DISPUTED, LEFT_OUT, NOT_TAKEN_UP = "群众反映的事未及时答复", "未到偏远村民小组走访", "缺席上年度人代会"
MENDED = "接待日无人值守"
# what the voter wrote → the office's wording
FIVE = {
    "开春跟他反映的事，到现在也没个回话。": DISPUTED,
    "接待日去了两回，门都锁着，白跑一趟。": MENDED,
    "他提的建议年年一个样，没有一条说到点子上。": "所提建议针对性不强",
    "一年到头没见他来我们山上这个组走一走。": LEFT_OUT,
    "听人讲去年开人代会，他一天也没去。": NOT_TAKEN_UP,
}
_ON_DUTY = "每周三在代表联络站值班，有事请人代班并提前告知。"
_USUAL_MEASURE = "列出清单，逐月落实，结果告知提意见的群众。"
WHY_NOT = "经查会议签到册，该代表全程出席"
_HAS_LEFT = "代表资格已终止，已转有关部门办理"


def raise_five(world: World, about: Assessment) -> None:
    """About the first deputy of a year that has rectification and the anonymous form."""
    if world.voters or not has_step(about.plan, Stage.RECTIFICATION) or "web" not in rules_of(about.plan).channels:
        return
    poster, system = (
        make_poster(plan=about.plan, assessment=about, by=world.organiser),
        system_membership(world.congress),
    )
    for text, wording in FIVE.items():
        world.voters[wording] = post_opinion(poster=poster, assessment=about, text=text, is_problem=True, by=system)


def _wording(world: World, opinion_id: int | None, otherwise: str) -> str:
    return next((words for words, voter in world.voters.items() if voter.opinion.pk == opinion_id), otherwise)


def _worded(world: World, raised: Candidate) -> str:
    followed = (words for words, voter in world.voters.items() if key_of(voter.opinion) in raised.keys)
    return next(followed, texts.AS_A_PROBLEM.get(raised.problem, raised.problem))


@plays("rectification.list_problems")
def list_problems(world: World, todo: OpenTodo) -> None:
    add_item(assessment=todo.of_one, problem=world.chance.choice(texts.PROBLEMS), by=world.organiser)


@plays("rectification.plan_items")
def plan_items(world: World, todo: OpenTodo) -> None:
    """The deputy proposes what was raised and one finding of their own, each with a measure, a person and a date."""
    about, by = todo.of_one, world.as_deputy(todo.of_one)
    account = account_of(about)
    if not any(item.measure for item in account.items):
        for raised in account.undecided:
            if _worded(world, raised) != LEFT_OUT:
                add_item(assessment=about, problem=raised.problem, raised=raised.origin, by=by)
        add_item(assessment=about, source="self", problem=world.chance.choice(texts.PROBLEMS), by=by)
    late = world.mishaps.meets(Mishap.RECTIFICATION_NEXT_YEAR, about)
    for item in about.items.filter(state="open"):
        soon = world.clock.today + timedelta(days=world.chance.randint(5, 9))
        plan_item(
            item=item,
            measure=_ON_DUTY if _is_about_reception(item) else _USUAL_MEASURE,
            responsible=about.subject.name,
            due_on=incidents.next_spring(world) if late else soon,
            lock_version=item.lock_version,
            by=by,
        )


@plays("rectification.decide_for_leaver")
def decide_for_leaver(world: World, todo: OpenTodo) -> None:
    """The problems of a deputy who left the round cannot become items, so the office says what became of each."""
    about = todo.of_one
    for raised in account_of(about).undecided:
        problem = _worded(world, raised)
        decide_problem(assessment=about, raised=raised.origin, problem=problem, reason=_HAS_LEFT, by=world.organiser)


@plays("rectification.decide_problems")
def decide_problems(world: World, todo: OpenTodo) -> None:
    """The office waits for the deputy's proposals, and lists what they leave out."""
    about = todo.of_one
    if about.mandate and not about.items.exists() and not about.subject.has_left():
        plan_items(world, todo)
    for raised in account_of(about).undecided:
        add_item(assessment=about, problem=_worded(world, raised), raised=raised.origin, by=world.organiser)


@plays("rectification.approve_items")
def approve_items(world: World, todo: OpenTodo) -> None:
    about, by = todo.of_one, world.organiser
    for item in account_of(about).proposals:
        wording = _wording(world, item.opinion_id, texts.AS_A_PROBLEM.get(item.problem, item.problem))
        if wording == NOT_TAKEN_UP:
            decide_problem(assessment=about, raised=item, problem=wording, reason=WHY_NOT, shares_reason=True, by=by)
        else:
            approve_item(item=item, problem=wording, by=by)


@plays("rectification.word_items")
def word_items(world: World, todo: OpenTodo) -> None:
    for item in account_of(todo.of_one).to_word:
        problem = f"群众反映的第{item.pk}项问题尚未解决"
        correct_item(item=item, problem=problem, lock_version=item.lock_version, by=world.organiser)


@plays("rectification.sign_off")
def sign_off(world: World, todo: OpenTodo) -> None:
    for item in todo.of_one.items.filter(state="handed_in"):
        sign_off_item(item=item, by=world.as_reviewer(todo.of_one))
        voter = world.voters[DISPUTED] if world.voters and item.problem == DISPUTED else None
        if voter and is_followed(voter.opinion) and world.clock.today <= last_look_up_day(voter.opinion):
            note, system = "我们坡下这几户还是没人来说过。", system_membership(world.congress)
            confirm_resolved(code=voter.private_code, resolved=False, note=note, by=system)


@plays("rectification.rule_on_disputes")
def rule_on_disputes(world: World, todo: OpenTodo) -> None:
    reason = "经核对走访记录，已向反映问题的群众当面答复；坡下几户另行安排走访。"
    for item in account_of(todo.of_one).awaiting_ruling:
        for dispute in item.disputes.filter(state="waiting"):
            uphold_item(dispute=dispute, reason=reason, passed_on=dispute.note, by=world.organiser)


def spread_over_stages(world: World) -> None:
    """Of the items under way, in turn one stays so, and one each is submitted, returned and signed off.

    The first deputy also gets a problem that is still to be planned, and the last a measure for the next day.
    """
    listed = world.plan.assessments.filter(items__state="under_way").distinct().order_by("order", "pk")
    items = [(about, item) for about in listed for item in about.items.filter(state="under_way").order_by("pk")]
    world.clock.go_to(world.clock.today + timedelta(days=2))
    for (about, item), stage in zip(items, cycle(("handed_in", "returned", "closed", "under_way"))):
        if _is_about_reception(item):
            _mend(world, item)
            continue
        deputy, reviewer = world.as_deputy(about), world.as_reviewer(about)
        report_progress(item=item, text="已召开一次碰头会，明确分工。", by=deputy)
        if stage != "under_way":
            hand_in_item(item=item, text="措施已经落实，走访时群众表示认可。", by=deputy)
        if stage == "returned":
            return_item(item=item, remarks="请补充回访的时间和对象。", by=reviewer)
        if stage == "closed":
            sign_off_item(item=item, by=reviewer)
    add_item(assessment=items[0][0], problem="代表联系方式未在选区公布", by=world.organiser)
    _promise_for_tomorrow(world, items[-1][0])


def _promise_for_tomorrow(world: World, about: Assessment) -> None:
    item = add_item(assessment=about, problem="人代会精神未向选民传达", by=world.organiser)
    plan_item(
        item=item,
        measure="到所联系的两个村各开一次院坝会，传达会议精神。",
        responsible=about.subject.name,
        due_on=world.clock.today + timedelta(days=1),
        lock_version=item.lock_version,
        by=world.as_deputy(about),
    )


def _is_about_reception(item: Item) -> bool:
    """Tell it by the voter's words: a demonstration that was stopped and goes on has forgotten its voters."""
    return item.opinion is not None and FIVE.get(item.opinion.own_words) == MENDED


def _mend(world: World, item: Item) -> None:
    """Carry the item to its end. Its opinion gets the look-up code that the demonstration's first page offers."""
    about = item.assessment
    hand_in_item(item=item, text="已按时值班，接待群众九人，值班表已贴在村口。", by=world.as_deputy(about))
    sign_off_item(item=item, remarks="已到现场查看，属实。", by=world.as_reviewer(about))
    opinions().filter(pk=item.opinion_id or 0).update(code_digest=private_code_digest(LOOK_UP_CODE))
    confirm_resolved(code=LOOK_UP_CODE, resolved=True, by=system_membership(world.congress))
