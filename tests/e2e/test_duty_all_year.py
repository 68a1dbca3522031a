"""Around the yearly evaluation: an activity from its plan to its list, an entry from a phone to its check."""

import time
from pathlib import Path

import pytest
from django.utils.timezone import localdate

from evaluation.work.duty.actions.records import add_record
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import Activity, Record
from evaluation.work.duty.states import Answer, RecordState
from tests.documents.test_photographs import photograph
from tests.e2e.conftest import Opens
from tests.factories import make_activity
from tests.people import People


def test_an_activity_from_the_plan_to_the_list(people: People, desk: Opens, phone: Opens) -> None:
    # given an organiser who plans an activity for tomorrow
    clerk = desk(people.insider).opens("/activities/").presses("安排活动")
    clerk.chooses("类别", "视察").writes("标题", "视察河湾水厂").writes("地点", "河湾水厂")
    clerk.writes("开始时间", "2099-05-06T09:00").writes("结束时间", "2099-05-06T11:30")
    clerk.presses("安排并邀请").sees("活动已安排")

    # when a deputy is asked on the first page and cannot come
    deputy = phone(people.deputy).opens("/").sees("我参加").presses("我不能参加").sees("请答复是否参加")
    deputy.page.get_by_text("我不能参加").click()
    deputy.writes("什么原因", "出差在外").presses("申请请假").sees("您已申请请假")

    # then the office grants the leave, and the deputy reads it
    clerk.opens("/").presses("批复请假").sees("出差在外").presses("准假")
    deputy.opens("/my-duty/").sees("准假")
    assert Activity.objects.get().attendances.get(mandate=people.deputy_mandate).answer == Answer.EXCUSED


def test_one_line_says_who_was_there(people: People, desk: Opens) -> None:
    year = localdate(make_activity(people.insider, hours=-5).begins_at).year
    clerk = desk(people.insider).opens("/").presses("去办理")
    clerk.writes("用一句话登记到会情况", "唐小西请假").presses("登记").sees(
        "唐小西"
    )  # a slip of the pen: kept, and named
    assert clerk.page.get_by_label("用一句话登记到会情况").input_value() == "唐小西请假"
    clerk.writes("用一句话登记到会情况", "除唐小溪请假外全部到会；温向阳发言").presses("登记").sees("到会情况已登记")
    clerk.presses("更正到会情况").presses("逐人登记").presses("保存名单")
    clerk.opens(f"/participation/?year={year}").sees("参加率75.0%")


def test_who_arrives_is_found_by_a_few_letters(people: People, desk: Opens) -> None:
    activity = make_activity(people.insider, groups=[people.first_group], hours=0)
    clerk = desk(people.insider).opens(f"/activities/{activity.code}/desk/")
    clerk.writes("姓名、拼音或首字母", "唐小").presses("搜索").presses("唐小溪").sees("唐小溪已签到").sees("已到1人")


@pytest.mark.parametrize("scripted", [True, False])
def test_a_deputy_adds_a_visit_in_under_a_minute(
    people: People, phone: Opens, tmp_path: Path, *, scripted: bool
) -> None:
    picture = tmp_path / "IMG_0042.jpg"
    picture.write_bytes(photograph())
    deputy = phone(people.deputy, scripted=scripted).opens("/my-duty/")
    began = time.monotonic()
    deputy.presses("记一件履职的事").presses("是代表履职")
    deputy.chooses("您做了什么", "走访选民").writes("一句话说明", "走访河湾村十二户")
    deputy.page.get_by_label("照片").set_input_files(picture)
    deputy.presses("保存").sees("已记入您的履职记录").sees("待初审")
    assert time.monotonic() - began < 60
    assert Record.objects.get().photos.count() == 1


def test_what_belongs_to_the_job_is_not_entered(people: People, phone: Opens) -> None:
    phone(people.deputy).opens("/records/add/").presses("是本职工作").sees("不用填报")
    assert not Record.objects.exists()


def test_a_month_is_checked_by_the_leader_and_then_by_the_office(people: People, desk: Opens, phone: Opens) -> None:
    for kind, title in ((DutyKind.VISIT_VOTERS, "走访河湾村十二户"), (DutyKind.THEMED_ACTIVITY, "接待单位参观")):
        add_record(mandate=people.deputy_mandate, by=people.deputy, kind=kind, title=title, day=localdate())

    # the leader passes one and says why the other does not count
    leader = desk(people.colleague).opens("/").presses("初审代表填报").chooses("走访河湾村十二户")
    leader.presses("打勾的通过").sees("1条已通过").presses("接待单位参观")
    leader.page.get_by_text("不计入", exact=True).click()
    leader.chooses("属于本职工作").presses("把原因告诉代表").sees("属于本职工作")

    # the deputy objects once, and the office looks at both
    deputy = phone(people.deputy).opens("/my-duty/").presses("接待单位参观")
    deputy.page.get_by_text("有异议？").click()
    deputy.writes("哪里不对", "当天请了假，以代表身份参加").presses("申请重新审核")
    office = desk(people.insider).opens("/records/").presses("审核").chooses("走访河湾村十二户").chooses("接待单位参观")
    office.presses("打勾的通过").sees("2条已通过")
    assert {record.state for record in Record.objects.all()} == {RecordState.VERIFIED}


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_pages_in_both_languages(people: People, desk: Opens, phone: Opens, language: str) -> None:
    coming, over = make_activity(people.insider, days=2), make_activity(people.insider, hours=-3)
    clerk, deputy = desk(people.insider, language=language), phone(people.deputy, language=language)
    for path in ("plan/", f"{coming.code}/", f"{coming.code}/sign-in-code/", f"{over.code}/attendance/list/"):
        assert clerk.opens(f"/activities/{path}").answer == (200, language)
    for path in (f"/activities/{coming.code}/", f"/here/{over.code}/", "/records/add/", "/records/add/?is=duty"):
        assert deputy.opens(path).answer == (200, language)
    deputy.opens("/calendar/").page.get_by_role("button").last.click()
    deputy.looks()
