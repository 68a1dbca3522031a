"""Facts of the papers of a 票决: its 办法 and its 公告."""

import re
from dataclasses import dataclass
from typing import Annotated

from documents.facts.meeting import OfMeeting
from documents.facts.sections import Section
from documents.placeholder import P
from documents.statements import decisions
from documents.statements.chair import Voting


@dataclass(frozen=True, kw_only=True, slots=True)
class OfProjects(OfMeeting):
    def naming(self) -> Section:
        draft = decisions.projects_called(self.title, self.round.own_name, self.round.projects)
        return Section(
            "projects", "项目的名称和年度（如“2027年度民生实事项目”；不填则只称“项目”）", draft, is_line=True
        )

    @property
    def called(self) -> str:
        return self.text_of("projects").strip("。“” ")


@dataclass(frozen=True, kw_only=True, slots=True)
class DecisionRules(OfProjects):
    """票决办法. It is a draft until the office types who adopted it."""

    projects: Annotated[tuple[str, ...], P("候选项目", "candidate projects in ballot order")]
    voting: Voting = "undecided"
    quorum: int = 0  # 0: no rule of the office or the law sets one
    rule: str = ""  # how the votes decide, in words

    def sections(self) -> tuple[Section, ...]:
        adopted = Section("adopted", "何时经何会议通过（未填写时标为草案）", is_line=True)
        return self.naming(), adopted, Section("further", "其他规定")

    @property
    def heading(self) -> Annotated[str, P("办法标题", "title of the rules")]:
        """A meeting that is named for its 票决 does not say so twice."""
        of_the_vote = r"(?:(?:\d{4}年度?)?民生实事)?" * bool(self.called) + "(?:项目)?票决(?:大?会|会议)?$"
        return f"{re.sub(of_the_vote, '', self.full_title)}{self.called.removesuffix('项目')}项目票决办法"

    @property
    def status(self) -> Annotated[str, P("通过情况", "who adopted it and when, or that it is a draft")]:
        return self.text_of("adopted").strip("（）()") or "草案"

    @property
    def articles(self) -> Annotated[tuple[str, ...], P("各条", "the articles in order")]:
        return decisions.articles(self)


@dataclass(frozen=True, kw_only=True, slots=True)
class DecisionNotice(OfProjects):
    """票决结果公告: the projects that were chosen, without votes and without the others."""

    chosen: Annotated[tuple[str, ...], P("确定项目", "the projects that were chosen")]

    def sections(self) -> tuple[Section, ...]:
        return self.naming(), Section("demands", "有关要求")

    @property
    def heading(self) -> Annotated[str, P("公告标题", "title; with the body's name unless a masthead gives it")]:
        return "公告" if self.letter.masthead else f"{self.round.issuer}公告"

    @property
    def demands(self) -> Annotated[str, P("有关要求", "what the office typed as its demands; may be empty")]:
        return self.text_of("demands")

    @property
    def decided(self) -> Annotated[str, P("票决情况", "which meeting chose the projects")]:
        return decisions.decided(self)
