"""The office answers an opinion that came in late, and takes a suggested name in a list with one click."""

from pathlib import Path

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from tests.e2e.conftest import Opens
from tests.e2e.opinions import arrive
from tests.evaluation.base.roster.parsing.test_office_tables import rows
from tests.people import People
from tests.table_habits import xlsx


def test_an_opinion_of_a_sealed_year_is_referred(people: People, desk: Opens, phone: Opens) -> None:
    about = arrive(people, ["河道里有死猪没人管", "路灯不亮"])
    for device in (phone, desk):
        device(people.insider).opens(f"/rectification/about/{about.code}/").sees("待审核意见2条")
    Plan.objects.update(state="sealed")
    phone(people.insider).opens("/").presses("处理已归档年度的待审核意见").sees("本年度已归档")
    clerk = desk(people.insider).opens(f"/opinions/about/{about.code}/").presses("审核整理群众意见")
    row = clerk.page.get_by_role("row").filter(has_text="死猪")
    row.locator("[name$='-outcome']").fill("转交")
    row.locator("[name$='-reason']").fill("镇河长办")
    clerk.presses("保存").sees("已保存")
    assert Opinion.objects.get(state="referred").referred_to == "镇河长办"


def test_a_suggested_name_mends_every_row(people: People, desk: Opens, phone: Opens, tmp_path: Path) -> None:
    name, file = arrive(people, []).subject.name, tmp_path / "意见.xlsx"
    lines = [f"{name[:-1]}|走访|2026-01-05|{words}" for words in ("路灯不亮", "常停水")]
    file.write_bytes(xlsx(rows(";".join(["代表|方式|日期|意见", *lines]))))
    for device in (phone, desk):
        clerk = device(people.insider).opens("/opinions/import/")
        clerk.page.locator("input[type=file]").set_input_files(file)
        clerk.page.locator("main button.primary").click()
        clerk.sees(f"改为{name}")
    clerk.page.get_by_role("button", name=f"改为{name}").first.click()
    clerk.page.locator("button[name=confirm]").click()
    clerk.page.wait_for_url("**/opinions/of/**")
    assert Opinion.objects.count() == 2
