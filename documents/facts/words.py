"""The words that differ with what is evaluated. Their values stand in `wording/vocabulary.toml`."""

from dataclasses import dataclass, fields, replace
from functools import lru_cache
from typing import Annotated

from documents.placeholder import P
from documents.vocabulary import word_for


@dataclass(frozen=True, kw_only=True, slots=True)
class Words:
    subject: Annotated[str, P("对象称谓", "what is evaluated (述职代表 / 被评议单位)")]
    noun: Annotated[str, P("对象简称", "the same in short (代表 / 单位)")]
    measure: Annotated[str, P("对象量词", "their measure word (名 / 个)")]
    it: Annotated[str, P("该对象", "the one that was named (该代表 / 该单位)")]
    party: Annotated[str, P("责任方", "who reports and answers (述职代表 / 责任单位)")]
    you: Annotated[str, P("对方称呼", "how a letter addresses them (您 / 你单位)")]
    we: Annotated[str, P("本方自称", "how they speak of themselves (我 / 我单位)")]
    name: Annotated[str, P("姓名栏名", "heading for their names (姓名 / 单位名称)")]
    post: Annotated[str, P("职务栏名", "heading for their posts (单位及职务 / 负责人)")]
    mandate: Annotated[str, P("类别栏名", "heading for their office (代表职务 / 评议类别)")]
    review: Annotated[str, P("评议名称", "what the evaluation is called (述职评议 / 工作评议)")]
    speak: Annotated[str, P("述职用语", "what they do at the meeting (述职 / 报告工作)")]
    report: Annotated[str, P("报告名称", "what they write (述职报告 / 工作报告)")]
    duty: Annotated[str, P("履职用语", "what they report on (履职 / 工作)")]
    vote: Annotated[str, P("测评用语", "what the vote is called (测评 / 票决)")]
    ballot: Annotated[str, P("测评票用语", "what a ballot is called (测评票 / 表决票)")]
    secret_vote: Annotated[str, P("民主测评用语", "the vote in full (民主测评 / 票决)")]
    scope: str  # 部门工作评议: the evaluation with its subjects, for titles
    counted: str  # after a number that stands alone: 3人, 3个
    each: Annotated[str, P("每个对象", "each of them (每人 / 每个单位)")]
    title: str  # after a name: 代表, 同志
    debate: str  # 评议; projects that are yet to be chosen get 审议
    signer: str  # before a signature
    hearing: str  # the item of an agenda: 代表述职
    oral: Annotated[str, P("汇报用语", "their speech, in a word (述职 / 汇报)")]


@lru_cache(maxsize=256)
def words_of(vocabulary: str, own_name: str = "") -> Words:
    """`own_name`: what the office calls the evaluation."""
    usual = Words(**{field.name: word_for(field.name, vocabulary) for field in fields(Words)})
    return replace(usual, review=own_name, scope=own_name) if own_name else usual
