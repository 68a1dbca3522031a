"""An organiser adopts a table of points and publishes a quarter; the deputy checks the own line on the phone first."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from evaluation.outcomes.points.models import Quarter
from evaluation.work.duty.records.adding import record
from tests.e2e.conftest import Opens
from tests.people import People
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)


def test_points_from_the_first_table_to_the_sheet_on_the_wall(people: People, desk: Opens, phone: Opens) -> None:
    last_year = timezone.localdate().year - 1
    for month in (2, 11):
        day = date(last_year, month, 6)
        record(mandate=people.deputy_mandate, kind="station_duty", day=day, title="接待群众", source=f"test:{month}")

    clerk = desk(people.insider).opens("/points/").presses("选定积分表").presses("以此为底稿")
    clerk.page.locator("summary", has_text="进站接待群众").click()
    clerk.page.locator("#id_station_duty-points").fill("6")
    clerk.presses("保存，用去年的情况试算").sees("唐小溪").sees("12分")
    clerk.presses("通过并执行").writes("从哪一年起执行", str(last_year)).writes("由谁、什么时候通过", "主席团通过")
    clerk.presses("通过并执行").sees("每位代表都能查看")

    run_due()
    clerk.opens(f"/points/?year={last_year}").sees("唐小溪").presses("公布积分")
    clerk.writes("年度", str(last_year)).chooses("季度", "4").presses("请代表核对").sees("代表核对本人积分")
    quarter = Quarter.objects.get()

    deputy = phone(people.deputy).opens(f"/points/?year={last_year}").sees("待改进").sees("有遗漏或者差错吗")
    deputy.page.locator("summary", has_text="进站接待群众").click()
    deputy.presses("接待群众").sees("接待群众")
    assert phone(people.other_deputy).opens("/points/quarters/").sees_not(str(last_year))

    Quarter.objects.update(check_until=timezone.localdate() - timedelta(days=1))
    clerk.opens(f"/points/quarters/{quarter.code}/").presses("公布积分")
    run_due()
    reader = phone(people.other_deputy).opens("/points/quarters/").presses(f"{last_year}年第4季度积分")
    reader.sees("唐小溪").sees("12").sees("台账校验码")
