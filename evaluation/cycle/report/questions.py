"""The plain question that stands under each heading of a started report, until the writer answers it. Pure."""

import re

# the words of a heading → its question; the word that comes first in the heading decides
ASKED: tuple[tuple[tuple[str, ...], str], ...] = (
    (("不足", "存在的问题", "差距"), "哪些地方还做得不够？下一步打算怎么改？"),
    (("下一步", "打算", "今后"), "接下来最要紧的是哪件事？打算什么时候办成？"),
    (("出席",), "开会时{you}关心的是哪件事？说了什么？"),
    (("办理", "回应"), "大家提的意见建议办得怎么样？还有哪些没有办成？"),
    (("议案", "建议"), "{you}替群众提过什么事？后来解决了没有？"),
    (("视察", "调研", "闭会"), "哪一次活动{you}印象最深？看到了什么，提了什么意见？"),
    (("联络站", "联系"), "群众找{you}反映过什么事？{you}是怎么办的？"),
    (("宣传",), "{you}向身边的人讲过哪些法律和政策？自己是怎么照着做的？"),
    (("培训", "学习"), "{you}学了些什么？哪一点用上了？"),
    (("本职", "岗位"), "{you}在自己的岗位上做成了哪件事？"),
    (("廉洁", "廉政", "遵纪", "公德"), "在守规矩、办事公道上，{you}是怎么做的？"),
    (("法律", "法规", "宪法"), "{you}是怎么落实这些规定的？能举一个例子吗？"),
    (("作风", "服务"), "{you}为群众办成了哪件事？"),
    (("进展", "成效", "重点工作"), "最主要的工作完成得怎么样？有哪些数字可以说明？"),
)
ANY_HEADING = "这方面{you}做过什么？结果怎么样？"
MARK = "【请回答："
# whole, or without the closing bracket that a thumb has deleted
QUESTION = re.compile(rf"{MARK}(?:[^【】\n]*】|[^【】\n]*？|)")


def question_under(heading: str, *, you: str = "您") -> str:
    matches = [(heading.index(word), asked) for words, asked in ASKED for word in words if word in heading]
    asked = min(matches, default=(0, ANY_HEADING))[1]
    return f"{MARK}{asked.format(you=you)}】"


def questions_in(text: str) -> list[str]:
    """The questions that are left standing, without their marks."""
    return [question.removeprefix(MARK).removesuffix("】") or MARK for question in QUESTION.findall(text)]


def without_questions(text: str) -> str:
    return QUESTION.sub("", text)
