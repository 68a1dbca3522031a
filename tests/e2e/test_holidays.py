"""On a laptop the one clerk enters next year's holidays."""

import pytest
import time_machine

from evaluation.base.roster.states import Role
from tests.people import join, make_user

pytestmark = pytest.mark.django_db(transaction=True)


@time_machine.travel("2039-01-10 10:00 +0800")
def test_the_clerk_pastes_the_notice_checks_it_and_saves(people, desk, phone) -> None:
    user = make_user("one-clerk", "经办人")
    organiser = join(user, people.district, Role.ORGANISER)
    join(user, people.district, Role.ADMINISTRATOR)
    clerk = desk(organiser).opens("/settings/").presses("放假安排").sees("尚未录入").presses("以管理员身份继续")
    clerk.writes("放假通知正文", "国庆节：10月1日至8日放假调休，共8天。10月9日（周日）上班。\n2038年11月4日")
    clerk.presses("预览日期").sees("调休上班").presses("保存放假安排").sees("放假安排已保存").sees_not("尚未录入")
    phone(organiser).opens("/holidays/").sees("10月9日")
