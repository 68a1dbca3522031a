import pytest

from evaluation.core.personal_details import without_details
from evaluation.core.templatetags.marks import marked


@pytest.mark.parametrize(
    ("text", "left"),
    [
        (
            "我是三组的王桂兰，电话13912345678，程小和的侄子占了我家地",
            "我是三组的×××，电话×××，程小和的侄子占了我家地",
        ),
        ("张有福（五保户）说屋顶漏雨", "×××说屋顶漏雨"),
        ("我叫卞采莲，想问问低保", "我叫×××，想问问低保"),
        ("我住幸福小区3栋502，电梯总坏", "我住幸福小区×××，电梯总坏"),
        ("家住建设路18号，门口积水", "家住建设路×××，门口积水"),
        ("隔壁李大勇家的狗不拴绳", "隔壁×××家的狗不拴绳"),
        ("村主任刘长贵把补贴扣了", "村主任×××把补贴扣了"),
        ("五组赵德明反映水渠漏水", "五组×××反映水渠漏水"),
        ("路灯不亮。周秀英", "路灯不亮。×××"),
        ("王大爷说路不好走，老李家也这么说", "×××说路不好走，×××家也这么说"),
        ("有事打１３９ １２３４ ５６７８", "有事打×××"),
        ("有事打一三九八七六五四三二一一直有人", "有事打×××一直有人"),
        ("幺三九 八七六五 4321", "×××"),
        ("座机零五七一八六五五四三二一，或电话八六五五四三二一", "座机×××，或电话×××"),
        ("13912345678一直打不通", "×××一直打不通"),
        ("我家就在小卖部隔壁，我男人是村里电工，路灯不亮", "×××，×××，路灯不亮"),
        ("我是开理发店的，门口积水。我住桥头", "×××，门口积水。×××"),
        ("我是高峰13700002009", "我是×××"),
        ("我叫方向，路灯不亮", "我叫×××，路灯不亮"),
        ("孩子得了白血病，报销太慢", "孩子得了×××，报销太慢"),
    ],
)
def test_what_tells_who_somebody_is_is_masked(text: str, left: str) -> None:
    assert without_details(text, spare=["程小和"]) == left


@pytest.mark.parametrize(
    "text",
    [
        "3号楼的电梯坏了半个月",
        "三组到村委的路坑坑洼洼，5组的也一样",
        "居民常年吃水难，群众方便不了",
        "邻居高空抛物，马路边的孩子危险",
        "白天说好来修，孩子上学没有校车",
        "向村主任反映过，周边都是垃圾。谢谢了",
        "程小和代表工作认真，程代表常来，程主任热心",
        "我是很满意的，我是上周去看的，我住院花了不少钱",
        "二〇二五年一二三组都停水，早高峰堵车",
        "补贴3000元，2026年还没发",
    ],
)
def test_everyday_words_and_the_deputy_are_not_marked(text: str) -> None:
    assert without_details(text, spare=["程小和", "程主任"]) == text


def test_a_known_name_is_marked_wherever_it_stands() -> None:
    assert without_details("卞采莲也知道，王明不管", ["卞采莲", "王明"], spare=["王明"]) == "×××也知道，王明不管"
    assert without_details("王明华知道", ["王明华"], spare=["王明"]) == "×××知道"


def test_highlighting_escapes_the_text() -> None:
    assert marked("<b>电话13912345678") == "&lt;b&gt;电话<mark>13912345678</mark>"
