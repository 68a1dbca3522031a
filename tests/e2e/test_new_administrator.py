"""A new administrator sets a congress up from nothing, by pages alone."""

import pytest

from evaluation.base.roster.models import Membership, User
from evaluation.cycle.plan.models import Plan
from tests.e2e.conftest import Opens
from tests.e2e.test_organisers_year import takes_over
from tests.people import PASSWORD
from tests.tables import TOWN_ROSTER, workbook

pytestmark = pytest.mark.django_db(transaction=True)

OFFICE = {
    "全称": "青禾镇人民代表大会",
    "本届届数": "15",
    "本届开始日期": "2026-01-10",
    "您的姓名": "何清",
    "您的用户名": "heqing",
    "密码": PASSWORD,
}


def test_from_the_first_sign_in_to_the_first_plan(desk: Opens) -> None:
    newcomer = desk().opens("/").sees("设置本单位")
    for label, words in OFFICE.items():
        newcomer.writes(label, words)
    newcomer.chooses("层级", "乡镇").presses("完成设置")

    newcomer.sees("从这里开始一年的工作").presses("去办理")
    takes_over(newcomer, "名册.xlsx", workbook(*TOWN_ROSTER)).sees("新增3")
    newcomer.opens("/").sees("已完成")
    newcomer.opens("/people/").presses("为全部代表开设账号").sees("已为代表和小组组长授予")

    newcomer.opens("/people/").presses("以管理员身份继续")
    newcomer.page.get_by_role("link", name="开设账号", exact=True).click()
    newcomer.writes("用户名", "jipiao").writes("姓名", "纪漂").chooses("计票").presses("开设此账号")
    newcomer.sees("纪漂").sees("初始密码")

    newcomer.opens("/people/").page.locator("summary", has_text="何清").click()
    newcomer.presses("经办人").opens("/").presses("去办理 制定并发布方案")
    newcomer.chooses("区、镇人大代表向选民述职").presses("开始制定")
    newcomer.presses("采用这条规则").presses("保存，下一步安排日程").presses("保存，下一步确定代表").presses("保存名单")
    assert Plan.objects.get().assessments.exists()
    assert {role.role for role in Membership.objects.filter(user__name="纪漂")} == {"teller"}
    assert User.objects.get(username="heqing").check_password(PASSWORD)
