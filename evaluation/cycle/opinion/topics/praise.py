"""Whether an opinion only praises. Pure; it only proposes a topic."""

import re
from collections.abc import Collection

from evaluation.base.core.free_text.personal_details import Span

_CLAUSE = re.compile(r"[^，。；！？,;!?\n](?:(?!现在|如今)[^，。；！？,;!?\n])*")
_GOOD = (
    "好(?![几久多些好长听像半大远])|不错|清楚|明白|到位|及时|周到|细致|耐心|干净|整洁|扎实|结实|漂亮|平整|宽敞|亮堂|"
    "方便|顺畅|热情|和气"
)
_VERY = "(?:很|真|挺|蛮|非常|特别|十分|相当|都|也)"
_SOLVED = re.compile(
    "(?:解决|[修办装治弄建改铺]好|[修接疏]通|装上|落实|办成|改善|清走|清理干净)了(?!一[半点部]|部分|没)|得到了?(?:解决|改善)|已经?解决|"
    "(?:好|方便|干净|整洁|亮堂?|平坦?|宽敞|顺畅|安静|漂亮|舒服|省[事心]|安全|暖和|放心|好走|强)多了|再也不[用怕愁]|不用再|有了?(?:很大|明显)?改[善进]|"
    "不再?(?:[冒积漏停断][水电雨]|[堵臭脏吵漏])了"
)
_KIND = re.compile(
    f"[修建办做干讲说答释管扫搞抓理护传调务]得(?:{_VERY}?(?:{_GOOD})|{_VERY}?快)|(?:态度|服务|质量|效果|作风|人品?|医术|环境){_VERY}?(?:{_GOOD})|"
    f"(?:很|真|挺|蛮|非常|特别|十分)(?:{_GOOD})|(?:工作|办事|做事|为人|处事|待人|人){_VERY}?(?:认真|负责|公道|公正|实在|正派|麻利|勤快|厚道)|"
    "没有?(?:什么|啥)?意见(?![箱簿本])"
)
_DENIED = re.compile("(?:[不没未].{0,2}|只|哪.{0,3}|[啥么何]时候?.{0,3})$")
_UNMEANT = re.compile(".{0,2}[吗么？?]|[才再又就]|的话")  # 修好了吗, 修好了又坏
_WISH = re.compile(
    "希望(?!继续|再接)|建议(?!办|都|提得)|(?<![申邀])请(?!继续)|但|不过|可是|就是|却|能不能|能否|要是|如果|应该|应当|盼|还是[没不]|"
    "[啥么何]时候?才?能"
)
_COMPLAINT = re.compile("没人|坏了|太(?![好棒感谢辛方热不])|不了了之|全是|[就还]在?等|[还仍]然?[没不]|不[够行]|只顾")
_TROUBLE = re.compile(
    "不(?![错少用再怕愁辞]|容易)|没(?![有得话]?(?:架子|说))|(?<!解)难(?!户|群众|家庭|老人|学生|职工|党员)|"
    "[坏差缺慢脏乱堵臭浑漏烂贵吵坑拖欠又]|[还仍][是有]"
)
_PAST = re.compile("(?<![比和跟])(?:以前|过去|原来|原先|从前|之前)")


def only_praises(text: str, kind_words: Collection[Span], matters: Collection[Span]) -> bool:
    """One complaint outweighs any praise, unless the text goes on to say that it was settled.

    kind_words  where the text has the listed words of praise
    matters     where it has the words of other topics
    """
    solved = _meant(text, [match.span() for match in _SOLVED.finditer(text)])
    signs = [*solved, *_meant(text, [*kind_words, *(match.span() for match in _KIND.finditer(text))])]
    if not signs or _WISH.search(text):
        return False
    complains = praises = False
    for clause in _CLAUSE.finditer(text):
        inside = range(*clause.span())
        has_matter = any(start in inside for start, _end in matters)
        settled = max((end for start, end in solved if start in inside), default=inside.start)
        praised = max((end for start, end in signs if start in inside), default=inside.start)
        if settled > inside.start and not has_matter:
            complains = False
        is_past = _PAST.search(clause[0])
        praises |= settled > inside.start or (praised > inside.start and not is_past)
        if not is_past:
            complains |= bool(_COMPLAINT.search(text, settled, inside.stop))
            complains |= has_matter and bool(_TROUBLE.search(text, praised, inside.stop))
    return praises and not complains


def _meant(text: str, spans: Collection[Span]) -> list[Span]:
    """Without those that are denied, asked about or only supposed."""
    return [
        (start, end)
        for start, end in spans
        if not _DENIED.search(re.split(r"\W", text[max(start - 6, 0) : start])[-1]) and not _UNMEANT.match(text, end)
    ]
