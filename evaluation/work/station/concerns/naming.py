"""Whether a voter's text names somebody: in full, by given name, or by surname and title (方代表), spaced or not.

A surname with a title fits everybody of that surname. Keeping a concern from one too many is the smaller harm.
"""

import re
from functools import lru_cache

from documents.spelling import any_spelling, comparable

OF_DEPUTY = ("代表", "同志", "组长")
OF_STAFF = ("主任", "站长", "联络员", "同志")
SURNAME_LENGTHS = (1, 2)  # 方, 欧阳
GIVEN_LENGTH = 2  # a given name of one character would fit almost any text
# Given names that are everyday words count only before 同志 or 代表.
EVERYDAY = (
    "建设", "建立", "建成", "国庆", "和平", "平安", "安全", "文明", "文化", "光明", "卫生", "学生", "民生", "发展",
    "健康", "永久", "长久", "胜利", "成功", "团结", "希望", "向上", "向东", "向前", "新建", "新村", "小学", "中学",
    "振兴", "国家",
)  # fmt: skip
AFTER_EVERYDAY = ("同志", "代表")
_POST = re.compile(r"书记|主任|主席|经理|会计|医生|律师|委员|[\u4e00-\u9fff]长")
_ALSO_CALLED = {
    "书记": "支书",
    "村委会主任": "村长",
    "村主任": "村长",
    "教师": "老师",
    "医": "大夫",
    "经理": "总",
    "董事长": "总",
}


def titles_of_deputy(post: str) -> tuple[str, ...]:
    """What a deputy with this employer and job title is called after the surname."""
    own = [*_POST.findall(post), *(title for word, title in _ALSO_CALLED.items() if word in post)]
    return (*OF_DEPUTY, *own, *(f"副{title}" for title in own if "副" in post))


@lru_cache(maxsize=1024)
def pattern_of(name: str, titles: tuple[str, ...]) -> str:
    """A regular expression for the ways of naming one person, which Python and the databases read alike."""
    name = comparable(name)
    forms = [name, *(name[:length] + title for length in SURNAME_LENGTHS for title in titles)]
    if len(name) > GIVEN_LENGTH:
        given = name[-GIVEN_LENGTH:]
        forms += [given + title for title in AFTER_EVERYDAY] if given in EVERYDAY else [given]
    return "|".join(map(any_spelling, forms))


def is_named(text: str, name: str, titles: tuple[str, ...]) -> bool:
    return bool(name.strip() and re.search(pattern_of(name, titles), text))
