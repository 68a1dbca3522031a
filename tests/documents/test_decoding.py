"""Texts in the encodings of Chinese offices are read, however short they are and however few words they have."""

import pytest

from documents.decoding import decode

TEXTS = {
    "one name": "张伟",
    "a short table": "姓名,性别\r\n柳承安,男\r\n",
    "a rare character": "乔𬭳",
    "a wide grid": "\r\n".join(["柳承安," + ",".join("√√△√×√" * 5)] * 60),
    "signs alone": "√,○,√\n×,√,√",
    "a row whose UTF-8 is valid GBK too": "钟强;×",
    "a page that declares another encoding": '<meta charset="big5"><p>述职报告',
}


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030"])
@pytest.mark.parametrize("name", TEXTS)
def test_a_text_without_a_byte_order_mark_is_read(name: str, encoding: str) -> None:
    assert decode(TEXTS[name].encode(encoding)) == TEXTS[name]


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize("name", TEXTS)
def test_a_byte_order_mark_is_no_part_of_the_text(name: str, encoding: str) -> None:
    assert decode(f"\ufeff{TEXTS[name]}".encode(encoding)) == TEXTS[name]


@pytest.mark.parametrize(
    "data", [b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", bytes(range(256)), "name,group".encode("utf-16-le")]
)
def test_other_bytes_are_no_text(data: bytes) -> None:
    assert decode(data) is None


@pytest.mark.parametrize("text", ["述職報告：一年來的工作。", "姓名,單位\n柳承安,青禾鎮人大"])
def test_big5_is_refused_and_the_same_text_in_gb18030_is_read(text):
    assert (decode(text.encode("big5")), decode(text.encode("gb18030"))) == (None, text)
