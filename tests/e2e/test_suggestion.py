"""A suggestion on two deputies' telephones, in the office, and in a department that has only a card."""

from datetime import timedelta

from django.utils.timezone import localdate, now

from evaluation.base.roster.actions.accounts import make_personal_link
from evaluation.work.suggestion.actions.office import accept
from evaluation.work.suggestion.actions.office import hand_over as hand_over_one
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.models import Suggestion
from tests.e2e.conftest import Opens
from tests.factories import department_of, make_department, make_suggestion
from tests.people import People


def test_a_suggestion_is_followed_until_it_is_solved(people: People, phone: Opens, desk: Opens) -> None:
    # given a department whose contact person has a card and no password
    roads = make_department(people.insider)
    _link, secret = make_personal_link(
        congress=people.town, user=roads.user, expires_at=now() + timedelta(days=90), by=people.insider
    )

    # when a deputy writes on the phone and another one signs
    writer = phone(people.deputy).opens("/suggestions/").presses("写建议")
    writer.writes("标题", "关于修复柳湾村路灯的建议").writes("情况和问题", "主路十二盏路灯坏了七盏。")
    writer.writes("具体建议", "请在冬季来临前更换。").writes("联名代表", "阿依古丽·买买提").presses("保存并查看")
    other = phone(people.other_deputy).opens("/").presses("阅读并确认联名建议").presses("确认联名")
    other.sees("确认联名")
    writer.opens(writer.page.url).presses("提交建议").sees("人大机关审核中")

    # and the office accepts it and hands it over
    office = desk(people.insider).opens("/").presses("审核代表建议").presses("受理并编号")
    office.writes("会次", "十五届人大三次会议").presses("受理并编号").presses("交办")
    office.chooses("主办单位", "交通运输局").presses("交办").sees("已交办")

    # then the department answers and promises something for a day
    department = phone().opens(f"/enter/#{secret}").presses("登录")
    department.presses("签收代表建议").presses("签收").opens("/suggestions/answers/")
    department.sees("关于修复柳湾村路灯的建议").presses("查看建议全文").presses("答复代表")
    department.writes("答复", "已列入本月维修计划。").chooses("B　所提问题正在解决或者列入计划解决")
    department.writes("承诺事项", "更换七盏路灯").writes("完成时限", str(localdate() + timedelta(days=30)))
    department.presses("答复代表").sees("已答复")

    # and it is not over before the promise is kept and both deputies say that it is solved
    for one in (writer, other):
        one.opens("/").presses("评价办理情况").presses("评价办理情况")
        one.page.get_by_label("满意", exact=True).first.check(force=True)
        one.page.get_by_label("满意", exact=True).last.check(force=True)
        one.presses("评价办理情况")
    assert Suggestion.objects.get().state == "promised"
    department.opens("/").presses("落实承诺事项").presses("尚未办成").writes("理由", "灯具未到货。")
    department.writes("新的完成日期", str(localdate() + timedelta(days=60))).presses("尚未办成").sees("灯具未到货")
    department.opens("/").presses("落实承诺事项").presses("承诺事项已办成").writes("内容", "七盏路灯已更换。")
    department.presses("承诺事项已办成").sees("已落实")


def test_the_hand_over_meeting_settles_a_table(people: People, desk: Opens, phone: Opens) -> None:
    # given two accepted suggestions, and an earlier one about the same matter
    roads = make_department(people.insider)
    titles = ("关于修复柳湾村路灯的建议", "关于修复河湾村路灯的建议", "关于保护古树名木的建议")
    earlier, *_others = (
        accept(
            suggestion=submit(suggestion=make_suggestion(people.deputy, title=title), by=people.deputy),
            series="十五届人大三次会议",
            number=number,
            by=people.insider,
        )
        for number, title in enumerate(titles, 1)
    )
    hand_over_one(suggestion=earlier, lead=department_of(roads), by=people.insider)

    # when the organiser opens the table, the department is proposed with the reason
    office = desk(people.insider).opens("/suggestions/").presses("集中交办").sees("参照“关于修复柳湾村路灯的建议”")
    office.presses("全部交办", within=office.page.locator("main form")).sees("已交办1件建议").sees("古树").sees_not(
        "河湾村"
    )

    # then everybody can look up the rules and the promises, also on a phone
    office.opens("/suggestions/rules/").presses("上海市").sees("第十五条").presses("修改规则")
    phone(people.deputy).opens("/suggestions/?show=open").opens("/suggestions/promises/").opens("/suggestions/rules/")
