"""Writes reminders, always in Chinese, for the office to paste into a chat: what is due, by when and to whom.

Many people read a chat and its history is kept, so a text names only its recipient, and never a task's subject.
"""

from collections.abc import Iterable
from functools import cache

from django.utils import timezone

from documents.speaking import in_chinese, speaking_of
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import title_of
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import who_collects, who_receives_plans
from evaluation.cycle.plan.parties import GROUP_LEADER
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Stage, SubjectKind
from evaluation.cycle.plan.todos import period_of
from workflows.kinds import kinds

REPORTS = ("report.draft", "report.revise")  # a returned report counts as missing again
_MEASURES = ("rectification.plan_items", "rectification.carry_out")
# Except for `_ASKED_OF_ALL`, naming a task of these stages would reveal a poor result, an objection or a complaint.
_AFTER_THE_VOTE = (Stage.FEEDBACK, Stage.RECTIFICATION, Stage.RATING_AGAIN)
_ASKED_OF_ALL = (*_MEASURES, "outcome.acknowledge", "outcome.feed_back")


def _who_is_asked(todo: Todo) -> str:
    return "有关代表" if todo.deputy_id else GROUP_LEADER if todo.role == Role.GROUP_LEADER else "有关同志"


class ChatTexts:
    """Writes the chat reminders for one page. `plans` are the plans that its to-dos may belong to."""

    def __init__(self, congress: Congress, plans: Iterable[Plan]) -> None:
        self._office = facts_of_office(congress, timezone.localdate().year)
        self._plans = {period_of(plan): plan for plan in plans}
        for plan in self._plans.values():
            if plan.congress_id == congress.pk:
                plan.congress = congress  # saves a query
        self._task = cache(self._task_of)

    def for_group(self, todos: Iterable[Todo]) -> str:
        todos = list(todos)
        readers = "各位代表" if all(todo.deputy_id for todo in todos) else "各位同志"
        is_mixed = len(set(map(_who_is_asked, todos))) > 1
        requests = [self._request(todo, _who_is_asked(todo) * is_mixed) for todo in todos]
        return self._text(f"{readers}：", requests, "已办理的请忽略。") if todos else ""

    def for_person(self, name: str, todos: Iterable[Todo]) -> str:
        todos = list(todos)
        title = "代表" if todos and all(todo.deputy_id for todo in todos) else "同志"
        requests = [self._request(todo) for todo in todos] or ["系统中有给您的通知，请登录查看。"]
        return self._text(f"{name.partition('（')[0]}{title}，您好！", requests, "谢谢！")

    def _text(self, greeting: str, requests: list[str], closing: str) -> str:
        reach = self._office.how_to_reach
        signature = self._office.work_office + f"（{reach}）" * bool(reach)
        return "\n".join((greeting, *dict.fromkeys(requests), closing, signature))

    def _request(self, todo: Todo, who: str = "") -> str:
        task, due = self._task(todo.period, todo.kind), todo.due_on
        if due is None:
            return f"请{who}{task}。"
        day = f"{due.month}月{due.day}日"
        return f"请{who}尽快{task}（原定{day}前完成）。" if due < timezone.localdate() else f"请{who}于{day}前{task}。"

    def _task_of(self, period: str, kind: str) -> str:
        plan, (_kind, stage) = self._plans.get(period), kinds().get(kind, (None, None))
        if plan and plan.is_second_report:  # any task of it would reveal a poor result
            return "办理系统中的待办事项"
        with in_chinese(), speaking_of(plan.subjects if plan else SubjectKind.DEPUTY):
            if stage in _AFTER_THE_VOTE and kind not in _ASKED_OF_ALL:
                return f"办理“{stage_title(stage)}”环节的待办事项"
            title = title_of(kind)
        if plan and kind in REPORTS:
            return f"{title}，交{who_collects(plan)}"
        return f"{title}，交{who_receives_plans(plan)}" if plan and kind in _MEASURES else title
