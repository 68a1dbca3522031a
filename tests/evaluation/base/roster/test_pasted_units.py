"""Handling units are pasted as the office has them."""

import pytest

from evaluation.base.roster.actions.enrol import Contact, add_departments
from evaluation.base.roster.forms.departments import DepartmentsForm
from evaluation.base.roster.states import Role
from tests.people import join


@pytest.mark.parametrize(
    ("pasted", "read"),
    [
        ("序号\t承办单位\t联系人\t电话\n1\t县交通局\t冯假甲\t5550101", [("县交通局", "冯假甲", "5550101")]),
        ("承办单位名单\n3. 县水利局\n5、县林业局\n（六）县残联", [("县水利局",), ("县林业局",), ("县残联",)]),
        ("县民政局、县发改委、县残联。", [("县民政局",), ("县发改委",), ("县残联",)]),
        ("县住建局 陈 假 138 0000 0000", [("县住建局", "陈假", "138 0000 0000")]),
        ("教育局：文晓，", [("教育局", "文晓")]),
        ("一、镇属单位\n镇林业站　联系人：假甲　电话：5550101\n二、村（社区）", [("镇林业站", "假甲", "5550101")]),
        ("2、镇财政所（假乙，0571-5550102）", [("镇财政所", "假乙", "0571-5550102")]),
        ("县民政局（县老龄办） 假丙", [("县民政局（县老龄办）", "假丙")]),
        ("镇文化站、镇司法所、镇卫生院", [("镇文化站",), ("镇司法所",), ("镇卫生院",)]),
        ('2\t"镇便民\r\n服务中心"\t假己', [("镇便民服务中心", "假己")]),
        ("公安部门\n驻镇单位 假丁\n承办单位：县水利局", [("公安部门",), ("驻镇单位", "假丁"), ("县水利局",)]),
        ("县12345热线 文晓 5550101 周一值班", [("县12345热线", "文晓", "5550101")]),
        ("单位 联系人 电话1\n教育局 文晓2 5550101", [("教育局", "文晓2", "5550101")]),
        ("教育局 甲 1", [("教育局", "甲", "1")]),
        ("120急救中心、文晓", [("120急救中心", "文晓")]),
    ],
)
def test_headings_and_numbers_are_no_units(pasted, read):
    form = DepartmentsForm({"lines": pasted})
    assert form.is_valid()
    assert form.cleaned_data["lines"] == [Contact(*cells) for cells in read]


@pytest.mark.parametrize(
    "phone", ["无", "暂无", "待定", "同上", "—", "0", "110", "5550101（办）", "内线8001", "555.0101"]
)
@pytest.mark.parametrize("line", ["教育局 文晓 {}", "1\t教育局\t文　晓\t{}\t周一值班"])
def test_the_number_is_kept_as_written(line, phone):
    form = DepartmentsForm({"lines": line.format(phone)})
    assert form.is_valid()
    assert form.cleaned_data["lines"] == [Contact("教育局", "文晓", phone)]


@pytest.mark.parametrize("line", ["教育局\t文晓\t科长\t5550101", "教育局\t\t5550101", "2\t\t文晓", "\t文晓\t5550101"])
def test_a_line_in_doubt_is_named(line):
    assert "第2行" in DepartmentsForm({"lines": f"水利局\n{line}"}).errors["lines"][0]


def test_a_contact_with_another_role_keeps_their_number(people):
    def paste(phone):
        return add_departments(congress=people.town, contacts=[Contact("教育局", "文晓", phone)], by=people.insider)

    (contact,) = paste("5550101")
    join(contact.user, people.town, Role.PRESIDIUM)
    paste("5550199")
    contact.user.refresh_from_db()
    assert contact.user.phone == "5550101"
