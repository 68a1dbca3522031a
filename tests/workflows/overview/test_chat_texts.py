"""Beside each list of people to call stands a reminder to paste into a chat."""

import html
import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Call, Notice, Todo
from evaluation.cycle.plan.todos import period_of
from workflows.kinds import kinds
from workflows.overview.chat_texts import ChatTexts

pytestmark = pytest.mark.slow


def texts_on(browser, address):
    return [html.unescape(text) for text in re.findall("<textarea readonly[^>]*>([^<]*)", browser.get(address).text)]


def due_in(days):
    due = timezone.localdate() + timedelta(days=days)
    Todo.objects.filter(kind="report.draft").update(due_on=due)
    Todo.objects.exclude(kind="report.draft").delete()
    return f"{due.month}月{due.day}日"


def test_the_group_and_each_person_are_told_what_is_due_by_when_and_to_whom(town_plan, people, signed_in):
    day, clerk = due_in(3), signed_in(people.insider)
    group, *each = texts_on(clerk, reverse("remind_people", args=[town_plan.code]))
    request = f"请于{day}前撰写并提交述职报告，交代表小组组长"
    assert (group.splitlines()[0], group.count(request)) == ("各位代表：", 1)
    assert any(text.startswith(f"唐小溪代表，您好！\n{request}") for text in each)
    assert [words for words in ("唐小溪", "13900000000") if words in group] == []
    assert texts_on(clerk, reverse("my_todos")) == [group]


def test_a_day_that_has_passed_is_named_as_such_in_chinese_whoever_reads(town_plan, people, signed_in, settings):
    day, clerk = due_in(-2), signed_in(people.insider)
    clerk.post(reverse("set_language"), {"language": "en"})
    group = texts_on(clerk, reverse("remind_people", args=[town_plan.code]))[0]
    assert ("请尽快撰写并提交述职报告" in group, f"（原定{day}前完成）" in group) == (True, True)


def test_the_call_list_has_the_same_texts(town_plan, people, signed_in):
    day, clerk = due_in(3), signed_in(people.insider)
    todo = Todo.objects.get(deputy=people.deputy.deputy)
    Call.objects.all().delete()
    for about, who in ((f"{todo.key}:{todo.due_on}:x", people.deputy), ("other", people.other_deputy)):
        Call.objects.create(notice=Notice.objects.create(congress=people.town, user=who.user, about=about, text="秘密"))
    group, *each = texts_on(clerk, reverse("list_calls"))
    assert [f"请于{day}前撰写" in text for text in (group, *each)] == [True, True, False]
    assert ("请登录查看" in each[1], "秘密" in "".join(each)) == (True, False)


def test_no_text_tells_of_a_poor_result_an_objection_or_a_complaint(town_plan, people):
    todos = [Todo(kind=kind, period=period_of(town_plan)) for kind in kinds()]
    text = ChatTexts(people.town, [town_plan]).for_group(todos)
    assert [words for words in ("较差", "约谈", "答复", "未通过", "群众反映", "任期") if words in text] == []
