import json
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from evaluation.cycle.opinion.topics.proposing import topic_list
from tests.evaluation.cycle.opinion.pairs import TUNED_ON, labelled, precision_and_recall


def title_of(text: str, *additions: tuple[str, str]) -> str | None:
    topic = topic_list(tuple((*addition, None) for addition in additions)).topic_of(text)
    return topic.title if topic else None


@pytest.mark.parametrize("path", TUNED_ON, ids=lambda path: path.stem)
def test_most_proposed_pairs_are_right_and_most_true_pairs_are_found(path: Path) -> None:
    precision, recall = precision_and_recall(labelled(path))
    assert precision >= 0.8
    assert recall >= 0.6


@pytest.mark.parametrize(
    ("text", "word_of_title"),
    [
        ("路边的垃圾都烂了", "垃圾"),
        ("学校门口堵车", "学校周边"),
        ("早高峰堵车", "拥堵"),
        ("公厕旁边的路灯坏了", "路灯"),
        ("建设路路灯坏了没人修", "路灯"),
        ("人行道井盖破了", "排水"),
        ("电动车进电梯", "电动自行车"),
        ("路灯修好了，感谢代表", "肯定"),
        ("感谢代表，但路灯还是不亮", "路灯"),
        ("对物业服务不满意", "物业"),
    ],
)
def test_the_matter_counts_and_not_its_place_or_circumstance(text: str, word_of_title: str) -> None:
    assert word_of_title in (title_of(text) or "")


@pytest.mark.parametrize("text", ["", "！！！", "老人很多", "思路要再宽一些", pytest.param("好" * 40_000, id="long")])
def test_what_names_no_topic_gets_none(text: str) -> None:
    assert title_of(text) is None


def test_the_words_of_an_office_win_and_extend_a_usual_topic() -> None:
    assert title_of("渔港码头的垃圾", ("渔港管理问题", "渔港 码头")) == "渔港管理问题"
    usual = title_of("停水")
    assert title_of("水窝子干了", (str(usual), "水窝子")) == title_of("停水", (str(usual), "水窝子")) == usual


@pytest.mark.parametrize(
    ("head", "before", "after"), [("代表,方式,日期,意见", "唐小溪,走访,2026-11-08,", ""), ("意见,同一件事", "", ",1")]
)
def test_read_table_gives_each_row_its_topic(tmp_path: Path, head: str, before: str, after: str) -> None:
    file, printed = tmp_path / "意见.csv", StringIO()
    lines = [f"{before}{text}{after}" for text in ("路灯不亮", "晚上出门要打手电", "多办讲座")]
    file.write_text("\n".join([head, *lines]), encoding="utf-8")
    call_command("read_table", "opinions", str(file), "--json", stdout=printed)
    rows = json.loads(printed.getvalue())["rows"]
    lamps = title_of("路灯")
    assert [(row["row"], row["topic"]) for row in rows] == [(2, lamps), (3, lamps), (4, None)]
    assert rows[2]["text"] == "多办讲座"


@pytest.mark.parametrize(
    "text",
    [
        "王代表人实在，机耕路修得好", "机耕路修得好", "医保报销讲得清楚", "看病态度好", "工作认真", "办事公道",
        "服务好", "路灯装上以后亮堂多了", "吃水难的问题解决了", "水渠修好了", "以前路灯不亮，现在好多了",
        "路灯坏了，反映后很快就解决了", "自来水通了，再也不用挑水", "垃圾清运很及时",
        "热心帮助困难户，大家很满意", "热心照顾低保户和困难群众",
        "看病耐心，没什么意见", "比去年强多了，下水道不冒水了", "讲得清楚，没有意见", "屋顶不漏雨了",
    ],
)  # fmt: skip
def test_praise_of_a_matter_is_praise(text: str) -> None:
    assert "肯定" in (title_of(text) or "")


@pytest.mark.parametrize(
    "text",
    [
        "机耕路修得不好", "看病态度不好", "垃圾比以前多了", "路灯还没修好", "机耕路修得好，但是路灯不亮",
        "机耕路修得好，路灯不亮", "希望医保报销讲得清楚", "停水的事只解决了一半", "停水的事说得好听", "路灯修好了吗",
        "路灯修好了又坏", "卫生室的服务不是很好", "代表很热心，自来水发浑", "路灯不亮，水渠修好了", "把路灯修好了才行",
        "垃圾清运不及时", "路面坏得快", "看病得好几个小时", "路灯坏了，没解决",
    ],
)  # fmt: skip
def test_a_complaint_with_a_kind_word_is_about_its_matter(text: str) -> None:
    assert "问题" in (title_of(text) or "")


@pytest.mark.parametrize(
    "text",
    [
        "以前路很好，现在全是坑",
        "以前态度很好现在看病态度差",
        "路修得好，晚上太黑",
        "路修好了，一下雨又积水",
        "服务态度好，排队太久",
        "路灯都装上了，就等通电",
        "很热心，困难户的补助拖了半年",
        "很热心，困难户看病难",
        "路灯不亮了",
        "村里没有意见箱",
        "没什么意见，就是路不好走",
        "村里看病不容易",
    ],
)
def test_no_complaint_hides_behind_praise(text: str) -> None:
    assert "肯定" not in (title_of(text) or "")


def test_a_room_for_children_is_about_the_room() -> None:
    assert title_of("留守儿童活动室常年锁门") == title_of("儿童活动室不开门")
