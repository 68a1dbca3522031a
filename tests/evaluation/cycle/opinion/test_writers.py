"""An opinion in which the writer says who they are gets a look by itself, and a wording without that clause."""

import pytest

from evaluation.base.core.free_text.personal_details import marks_in
from evaluation.base.core.free_text.writers import anonymous_wording, tells_of_writer
from evaluation.cycle.opinion.queries import summary, waiting
from tests.evaluation.cycle.opinion.collation.test_collation import arrive
from tests.evaluation.cycle.opinion.screen import Screen
from tests.evaluation.cycle.result.raised.test_entry_sheet import TANG, about, filled  # noqa: F401 - fixtures


@pytest.mark.parametrize(
    ("text", "wording", "tells"),
    [
        ("我也叫王样例，住机械厂家属院2栋301。厂里夜里噪音大！！", "厂里夜里噪音大！！", True),
        ("我是人民路3栋的张桂兰，电话13812345678，垃圾桶太少，臭得很", "垃圾桶太少，臭得很", True),
        ("我儿子马小军在三年级二班，课后服务收费不清楚", "课后服务收费不清楚", True),
        ("排队太久。——8栋 罗美华", "排队太久。", True),
        ("路太窄——刘国强", "路太窄", True),
        ("上周三我带婆婆王招娣看病排了三小时", "上周三我带婆婆×××看病排了三小时", False),
        ("垃圾桶太少。冯玉兰 留", "垃圾桶太少。", True),
        ("俺家二闺女小芳在卫生室买不到药", "俺家二闺女×××在卫生室买不到药", False),
        ("我孙子小学在镇上，我外甥女田甜骑车摔了", "我孙子小学在镇上，我外甥女×××骑车摔了", True),
        ("这事问过选民许金宝、许银宝", "这事问过选民×××、×××", False),
        ("我侄子欧阳明在工地", "我侄子×××在工地", True),
        ("校车太挤了。陈永贵 11月2日", "校车太挤了。", True),
        ("快递点太远了\n\n欧阳春", "快递点太远了", True),
        ("水管漏水。林海波 2026.12.1", "水管漏水。", True),
        ("水渠淤塞。张国强 李桂花", "水渠淤塞。", True),
        ("经常看望老人，自来水经常停水（夏天）", "经常看望老人，自来水经常停水（夏天）", False),
        ("何代表亲戚承包了鱼塘", "何代表亲戚承包了鱼塘", False),
        ("卫生室药不全（上官小兰）", "卫生室药不全", True),
        ("卫生室药不全（张桂兰）。", "卫生室药不全。", True),
        ("路不平。欧阳春 二〇二六年十月二十日", "路不平。", True),
        ("快递不进村。李红 陈永贵", "快递不进村。", True),
        ("堵车（高峰期）", "堵车（高峰期）", False),
        ("路太窄——高峰时堵，方便面都送不进来", "路太窄——高峰时堵，方便面都送不进来", False),
        ("排队太久——8栋一位老住户", "排队太久", True),
        ("施工太吵（反映人：陈国平 13973412345）", "施工太吵", True),
        ("路不平，我是去年搬来那户，没人管", "路不平，没人管", True),
        ("我住3栋502楼下垃圾太多", "楼下垃圾太多", True),
        ("帮我孙子解决了入学", "帮我孙子解决了入学", True),
        ("降压药老缺货，我老伴赵铁柱跑了三趟，住东岗村5组18号", "降压药老缺货，我老伴×××跑了三趟", True),
        ("家住东岗村五组十八号，村东头路灯坏了", "村东头路灯坏了", True),
        ("水压太低，住东岗村东头", "水压太低", True),
        ("水压太低。地址：幸福小区B区3号楼2单元501", "水压太低。", True),
        ("我是东岗村五组的，水压太低", "水压太低", True),
        ("水压太低——东岗村5组18号", "水压太低", True),
        ("我妈住在幸福小区3-2-501没人管", "我妈住在×××没人管", True),
        ("东岗村5组的路灯坏了，垃圾堵住了村口", "东岗村5组的路灯坏了，垃圾堵住了村口", False),
        ("住在河边村的老人看病难，住院要等到十五号", "住在河边村的老人看病难，住院要等到十五号", False),
        ("我叫张桂兰", "我叫×××", True),
        ("5栋的李秀英说：晚上没有路灯", "有人说：晚上没有路灯", False),
        ("楼上老孙头天天半夜剁肉，物业不管", "有人天天半夜剁肉，物业不管", False),
        ("村民张有福（五保户）说养老金太少", "有人说养老金太少", False),
        ("路不平，电话13912345678", "路不平", False),
        ("热线13912345678总打不通", "热线×××总打不通", False),
        ("我叫他来修一下，他不来——等了三天", "我叫他来修一下，他不来——等了三天", False),
        ("我是觉得路灯太少，住户都有意见", "我是觉得路灯太少，住户都有意见", False),
    ],
)
def test_the_proposal_drops_who_speaks_and_keeps_what_is_said(text, wording, tells):
    marks = marks_in(text, spare=["王样例"])
    assert (anonymous_wording(text, marks), tells_of_writer(text, marks)) == (wording, tells)


@pytest.mark.pages
@pytest.mark.slow
def test_no_button_confirms_a_masked_text_as_it_was_proposed(about, people, signed_in):  # noqa: F811
    held = arrive(about, f"我也叫{TANG}，住家属院2栋301。夜里噪音大", "隔壁刘大勇家养狗不拴绳", "帮我孙子解决了入学")
    first, second = arrive(about, "路不平，电话13912345678", "水压低，电话13912345679")
    screen = Screen(signed_in(people.insider), about)
    for opinion in (held[0], first):
        assert "只是系统的建议" in screen.press(f"reword:{opinion.pk}").answer.text
    screen.press("release_all")
    assert list(waiting()) == [*held, first, second]
    screen.press("release_all", typed={f"stands-{held[0].pk}": "on"})
    assert ("夜里噪音大", 1) in summary(about)


@pytest.mark.pages
@pytest.mark.slow
def test_the_sheet_releases_an_introduction_only_with_its_own_tick_or_wording(about, filled):  # noqa: F811
    texts = ("我儿子马小军在三年级二班，收费不清楚", "排队太久。——8栋 罗美华", "我住3栋502，常停水")
    asked = filled(*((TANG, text, "问题") for text in texts)).press()
    asked.enter("new0-looked", "on").enter("new2-wording", "小区常停水").press()
    assert summary(about) == [("收费不清楚", 1), ("小区常停水", 1)]
    assert [opinion.text for opinion in waiting()] == [texts[1]]


@pytest.mark.parametrize(
    "who",
    ["俺家老头子", "我家那口子", "俺当家的", "我爹", "俺二舅", "我的闺女", "我公公", "咱表姐", "我对象", "我们家娃儿"],
)
@pytest.mark.parametrize("rest", ["的医保报不了", "跑了三趟"])
def test_a_relative_is_masked_under_an_everyday_word(who, rest):
    text = f"{who}刘德贵{rest}"
    assert "德贵" not in anonymous_wording(text, marks_in(text))
