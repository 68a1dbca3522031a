import json
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from evaluation.opinion.topic_list import topic_list
from tests.evaluation.opinion.pairs import TUNED_ON, labelled, precision_and_recall


def title_of(text: str, *additions: tuple[str, str]) -> str | None:
    topic = topic_list(additions).topic_of(text)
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
