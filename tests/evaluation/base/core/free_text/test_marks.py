import pytest

from evaluation.base.core.free_text.marks import marks_in
from evaluation.base.core.templatetags.marks import marked
from tests.evaluation.base.core.free_text.marked_names import measure
from tests.factories import without_marks


def without_details(text, names=(), spare=()):
    return without_marks(text, marks_in(text, names, spare))


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("村民栾桂芳反映低保没发", "村民×××反映低保没发"),
        ("路灯不亮。周秀英", "路灯不亮。×××"),
        ("我是三2班学生的奶奶，作业太多", "×××，作业太多"),
        ("我叫方向，路灯不亮", "×××，路灯不亮"),
        ("我家就在小卖部隔壁，路灯不亮", "×××，路灯不亮"),
        ("家住桥头，门口积水", "×××，门口积水"),
        ("3栋502的电梯总坏", "×××的电梯总坏"),
        ("建设路18号门口积水", "建设路×××门口积水"),
        ("孩子得了白血病，报销太慢", "孩子得了×××，报销太慢"),
        ("有事打１３９ １２３４ ５６７８", "有事打×××"),
        ("有事打一三九八七六五四三二一一直有人", "有事打×××一直有人"),
        ("幺三九 八七六五 4321", "×××"),
        ("座机零五七一八六五五四三二一，或电话八六五五四三二一", "座机×××，或电话×××"),
        ("13912345678一直打不通", "×××一直打不通"),
        ("摊位费乱涨 微信zdy_8866", "摊位费乱涨 微信×××"),
        ("加我VX：Lan-2020x，QQ号是876543，或wxid_a1b2c3d4", "加我VX：×××，QQ号是×××，或×××"),
    ],
)
def test_what_tells_who_somebody_is_is_marked(text, left):
    assert without_details(text) == left


@pytest.mark.parametrize(
    "text",
    [
        "3号楼的电梯坏了半个月",
        "三组到村委的路坑坑洼洼，5组的也一样",
        "我住院花了不少钱",
        "二〇二五年一二三组都停水",
        "微信群里说过，微信转了100000元，微信100000元没退，微信12345小程序也没用",
        "补贴3000元，2026年还没发",
    ],
)
def test_a_building_a_sum_and_a_year_are_not_marked(text):
    assert without_details(text) == text


def test_the_deputy_is_not_marked_by_the_name_or_a_part_of_it():
    text = "陈国梁代表工作认真，国梁常来"
    assert (without_details(text, spare=["陈国梁"]), "陈国梁" in without_details(text)) == (text, False)


def test_a_name_on_the_offices_lists_is_marked_wherever_it_stands():
    assert without_details("方向也知道，王明不管", ["方向", "王明"], spare=["王明"]) == "×××也知道，王明不管"
    assert without_details("王明华知道", ["王明华"], spare=["王明"]) == "×××知道"


def test_marks_keep_their_place_behind_line_ends_and_rare_characters():
    assert without_details("😀𠮷\r\n 村民栾桂芳反映") == "😀𠮷\r\n 村民×××反映"


def test_highlighting_escapes_the_text():
    assert marked("<b>电话13912345678") == "&lt;b&gt;电话<mark>13912345678</mark>"


def test_the_figures_in_the_manual_still_hold():
    counted = measure()
    assert [counted[outcome] for outcome in ("name marked whole", "name missed", "no name, marked")] == [24, 5, 1]
