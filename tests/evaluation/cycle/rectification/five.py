"""Five problems that voters raised about one deputy, each with a look-up code."""

from datetime import timedelta

from django.utils import timezone

from evaluation.base.core.codes import private_code_digest
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item

ROAD, LAMPS, CLINIC, WATER, EXIT = FIVE = (
    "进村的路一下雨就积水",
    "小广场的灯坏了",
    "卫生室下午没有人",
    "自来水上不了二楼",
    "高速没有留出口",
)
CODES = {text: letter * 16 for text, letter in zip(FIVE, "ABCDE", strict=True)}


def raise_five(about):
    """Released, by their words."""
    common = {"channel": "web", "heard_on": timezone.localdate(), "is_problem": True, "state": "kept"}
    return {
        text: Opinion.objects.create(
            assessment=about, text=text, code_digest=private_code_digest(CODES[text]), **common
        )
        for text in FIVE
    }


def listed(opinion, by):
    return add_item(assessment=opinion.assessment, problem=opinion.text, raised=opinion, by=by)


def planned(item, by, days=20):
    due_on = timezone.localdate() + timedelta(days=days)
    item.refresh_from_db()
    return plan_item(
        item=item, measure="联系办理", responsible="唐小溪", due_on=due_on, lock_version=item.lock_version, by=by
    )


def handed_in(item, by, text="已办好", **evidence):
    return hand_in_item(item=planned(item, by), text=text, by=by, **evidence)


def solved(opinion, by):
    return sign_off_item(item=handed_in(listed(opinion, by), by), by=by)
