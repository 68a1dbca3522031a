"""Base classes of the facts. The annotation of a field names its placeholder in templates.

`Annotated[str, P("组织单位", "short name of the organiser")]` gives the type, the placeholder `{{组织单位}}` and its
meaning. The templates and the page that explains the placeholders use these annotations.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import date
from functools import cache
from typing import Annotated, Any, ClassVar, get_args, get_origin, get_type_hints

from documents.facts.forms import Form
from documents.facts.parties import Electorate, Voters, is_working_committee
from documents.facts.sections import Section
from documents.facts.words import Words, words_of
from documents.placeholder import P
from documents.statements.ballot import ONE_GRADE, BallotForm, on_the_ballot
from documents.statements.proceedings import discussing, hall_words
from documents.statements.scores import ScoresBehind, scores_explained
from documents.statements.substance import NO_SUBSTANCE, Substance
from documents.vocabulary import DECISION, DEPUTY, MATTER, PEOPLE


@dataclass(frozen=True, slots=True)
class Slot:
    """One placeholder of a class of facts.

    `path`: attribute path ("round.year"). `rows`: for a list the type of its items (a dataclass or `str`), else None.
    `flag`: a yes/no value, for conditions only.
    """

    name: str
    meaning: str
    path: str
    rows: type | None
    flag: bool


@dataclass(frozen=True, kw_only=True, slots=True)
class Office:
    """Whose paper it is, and of which year."""

    congress: Annotated[str, P("人大名称", "congress name")]
    organiser: Annotated[str, P("组织单位", "organiser's name in body text (县人大常委会)")]
    issuer: Annotated[str, P("发文机关", "organiser's full name, for the signature")]
    work_office: Annotated[str, P("承办机构", "office responsible for the work")]
    year: Annotated[int, P("年度", "plan year")]
    sealed: Annotated[bool, P("加盖印章", "letters carry the official seal (affects signature position)")] = True
    contact: Annotated[str, P("联系人", "contact person; may be empty")] = ""
    phone: Annotated[str, P("联系电话", "office phone number; may be empty")] = ""

    @property
    def how_to_reach(self) -> Annotated[str, P("联系人和电话", "contact person and phone, as far as they are known")]:
        phone = f"{'电话' if self.contact else '联系电话'}：{self.phone}" * bool(self.phone)
        return "，".join(filter(None, (f"联系人：{self.contact}" * bool(self.contact), phone)))


@dataclass(frozen=True, kw_only=True, slots=True)
class Round(Office):
    """What all papers of one yearly evaluation have in common."""

    deputies: Annotated[str, P("代表称谓", "which deputies report (市人大代表 / 区、镇人大代表)")]
    audience: Annotated[str, P("评议主体", "who evaluates (县人大常委会组成人员 / 选民代表)")]
    by_committee: Annotated[bool, P("常委会评议", "a standing committee or a presidium evaluates")]
    announced: Annotated[bool, P("当场宣布", "announced on the spot; otherwise fed back afterwards")]
    notified_by: Annotated[str, P("反馈人", "who gives the deputy the result (代表工作机构 / 代表小组组长)")]
    grades: Annotated[tuple[str, ...], P("测评等次", "grades, best first")]
    word_limit: Annotated[int, P("字数上限", "report length limit in characters; 0 = none")] = 0
    minutes: Annotated[int, P("述职时限", "speaking time in minutes; 0 = none")] = 0
    collects: Annotated[bool, P("征求意见", "opinions are collected beforehand")] = False
    rectifies: Annotated[bool, P("开展整改", "the plan has a rectification stage")] = False
    signs_off: Annotated[bool, P("逐项销号", "each measure has a deadline and is signed off")] = True
    leader_remarks: Annotated[bool, P("领导点评", "the leadership comments at the end")] = False
    blank_abstains: Annotated[bool, P("空白为弃权", "a blank row counts as an abstention, not as invalid")] = True
    void_ballot: Annotated[bool, P("错填整票无效", "one spoilt row invalidates the whole ballot")] = False
    meeting_name: Annotated[str, P("评议会名称", "what the plan calls its meeting (述职评议大会 / 代表述职大会)")] = (
        "述职评议会"
    )
    has_plan: Annotated[bool, P("有实施方案", "there is a plan for the year; otherwise it is a single meeting")] = True
    channels: Annotated[str, P("征求意见方式", "how opinions are collected (走访、座谈)")] = "走访、座谈"
    subjects: str = DEPUTY  # chooses the vocabulary
    other_ballot: Annotated[bool, P("其他票种", "the ballot has criteria, scores, ranks, seats or several halls")] = (
        False
    )
    marking: Annotated[str, P("填写办法", "how such a ballot is marked; otherwise empty")] = ""
    ballot_form: BallotForm = ONE_GRADE
    is_part: Annotated[bool, P("合并计票", "this meeting's votes are counted with those of another")] = False
    rates_again: Annotated[bool, P("再次测评", "a further rating, after rectification")] = False
    decides: Annotated[bool, P("票决", "projects are chosen or voted for, not rated")] = False
    in_groups: bool = True  # those who report belong to deputies' groups
    named_voters: Voters | None = None  # None: a committee or voters, by `by_committee`
    joint_voters: Voters | None = None  # of all weighted groups, in the papers of one group's meeting
    groups_left_out: tuple[str, ...] = ()  # halls or groups without which the result was made
    projects: str = ""  # what the office calls those of a 票决 (2027年度民生实事项目)
    own_name: str = ""  # what the office calls the evaluation
    meeting_title: str = ""  # of a paper about one meeting
    groups_meet: bool = True  # the deputies' groups, if there are any, hold the meetings
    holding_group: str = ""  # who holds the paper's meetings, if not the organiser alone (松溪镇人大第一代表小组)
    at_session: bool = False  # that meeting is a session of the congress, and its presidium signs
    published_later: bool = False  # the plan has results published after the meeting, however they are told
    office_takes_plans: bool = False  # whoever tells the results
    is_corrected: bool = False  # the paper's results follow from a corrected tally
    scores: tuple[ScoresBehind, ...] = ()  # of the paper's results, where they are trimmed or weighted

    @property
    def words(self) -> Words:
        return words_of(self.vocabulary, self.own_name)

    @property
    def about_deputies(self) -> Annotated[bool, P("评议代表", "deputies are evaluated, not units or other subjects")]:
        return self.subjects == DEPUTY

    @property
    def scope(self) -> Annotated[str, P("评议全称", "the evaluation in a title (市人大代表述职评议 / 部门工作评议)")]:
        return self.deputies + self.words.review if self.about_deputies and not self.own_name else self.words.scope

    @property
    def voters(self) -> Voters:
        """Who votes at the paper's meeting, or in the whole plan if the paper is about no meeting."""
        usual = Electorate.PRESIDIUM if self.by_presidium else Electorate.COMMITTEE
        return self.named_voters or Voters(usual if self.by_committee else Electorate.VOTERS, self.audience)

    @property
    def all_voters(self) -> Voters:
        """Whose votes are to make the result."""
        return self.joint_voters or self.voters

    @property
    def counted_voters(self) -> Voters:
        """Whose votes made it."""
        voters = self.all_voters
        if voters.kind != Electorate.GROUPS:
            return voters
        counted = "、".join(name for name in voters.name.split("、") if name not in self.groups_left_out)
        return replace(voters, name=counted)

    @property
    def counted_halls(self) -> str:
        """Before a number of people that lacks those of a hall."""
        return "计入结果的会场中，" if self.groups_left_out and self.counted_voters == self.all_voters else ""

    @property
    def voters_called(self) -> Annotated[str, P("参评人员", "who votes, in short (组成人员 / 选民代表 / 人大代表)")]:
        return self.voters.called

    @property
    def by_voters(self) -> Annotated[bool, P("选民评议", "the constituency's voters evaluate")]:
        return self.voters.kind == Electorate.VOTERS

    def occasion(self, title: str) -> str:
        """A meeting's name, after that of its body unless it names one. Deputies meet as the congress."""
        if title.startswith(self.organiser[:2]) or re.search("人大(?!代表)|人民代表大会|常委会|主席团", title):
            return title
        body = "(常务委员会|常委会|主席团)$" if self.voters.kind == Electorate.DEPUTIES else "主席团$"
        return re.sub(body, "", self.organiser) + title

    @property
    def vocabulary(self) -> str:
        return DECISION if self.decides else self.subjects

    @property
    def by_presidium(self) -> Annotated[bool, P("主席团评议", "the committee is a town's presidium")]:
        return self.by_committee and self.organiser.endswith("主席团")

    @property
    def run_by_groups(self) -> Annotated[bool, P("小组承办", "deputies' groups keep the papers; otherwise the office")]:
        return self.in_groups and self.by_voters

    @property
    def handled_by(self) -> Annotated[str, P("经办方", "who keeps the papers: the groups or the office")]:
        return "代表小组" if self.run_by_groups else self.work_office

    @property
    def received_by(self) -> Annotated[str, P("收件方", "who receives records and rectification plans")]:
        return self.voters.receiver_of_plans(self.notified_by, self.work_office, is_office=self.office_takes_plans)

    @property
    def approver(self) -> Annotated[str, P("审批机关", "the organiser in short (常委会 / 主席团)")]:
        if is_working_committee(self.organiser):
            return "工委"
        return "主席团" if self.organiser.endswith("主席团") else "常委会"

    @property
    def work(self) -> Annotated[str, P("评议工作", "the evaluation as a task (市人大代表述职评议工作)")]:
        return self.scope if "工作" in self.scope else f"{self.scope}工作"

    @property
    def grades_text(self) -> Annotated[str, P("等次列举", "the grades in a sentence: “满意”“基本满意”“不满意”")]:
        return "".join(f"“{grade}”" for grade in self.grades)

    @property
    def asked(self) -> Annotated[str, P("票面内容", "what the ballot asks, as a clause")]:
        return on_the_ballot(self)

    @property
    def discussion(self) -> Annotated[str, P("评议用语", "what voters do before the vote (评议 / 审议)")]:
        return discussing(self)

    @property
    def hearing(self) -> Annotated[str, P("述职环节", "the item at which reports are heard (代表述职)")]:
        return hall_words(self).hearing

    @property
    def reporting_word(self) -> Annotated[str, P("汇报用语", "reporting, in short (述职 / 汇报)")]:
        return self.words.oral

    @property
    def score_note(self) -> Annotated[str, P("得分说明", "how a trimmed or weighted score came about; may be empty")]:
        return scores_explained(self.scores)

    @property
    def grade_count(self) -> Annotated[int, P("等次数", "number of grades")]:
        return len(self.grades)


@dataclass(frozen=True, kw_only=True, slots=True)
class Letter:
    """What makes a paper an issued letter: 红头, number and 版记."""

    number: Annotated[str, P("发文字号", "letter reference number; empty until issued")] = ""
    masthead: Annotated[str, P("发文机关标志", "red letterhead text (县人大常委会文件)")] = ""
    signer: Annotated[str, P("签发人", "who signed the letter for issue; empty until signed")] = ""
    copied_to: Annotated[str, P("抄送", "copy recipients; may be empty")] = ""
    printed_by: Annotated[str, P("印发机关", "issuing office")] = ""
    printed_on: Annotated[date | None, P("印发日期", "date of issue")] = None
    mark: Annotated[str, P("首页标注", "text at the top right of the first page (B类); may be empty")] = ""
    upward: Annotated[bool, P("上行文", "a report to a higher body, showing the signatory")] = False
    form: Form = Form.DOCUMENT


NOT_ISSUED = Letter()
BLANK_NAME = "＿" * 10
BLANK_DATE = "　　　　年　　月　　日"


@dataclass(frozen=True, kw_only=True, slots=True)
class Paper:
    """Facts of one paper. `made_on`: the day of the event that the paper is about; None if it is unknown."""

    round: Office
    made_on: date | None
    letter: Letter = NOT_ISSUED
    typed_sections: tuple[tuple[str, str], ...] = ()  # key and text
    substance: Substance = NO_SUBSTANCE
    tells_substance: ClassVar[bool] = False  # only then is it given

    def sections(self) -> tuple[Section, ...]:
        """What the office may type in this paper."""
        return ()

    def text_of(self, key: str) -> str:
        """What was typed in a section, even if that is nothing; otherwise its draft."""
        drafts = {section.key: section.draft for section in self.sections()}
        return (drafts | dict(self.typed_sections)).get(key, "")

    def names_barred_in(self, _text: str) -> tuple[str, ...]:
        """Those of whom a typed text says what this paper must not."""
        return ()

    @property
    def dated(
        self,
    ) -> Annotated[date | str, P("成文日期", "document date; if unknown, left blank to fill in by hand")]:
        return self.made_on or BLANK_DATE

    def without_progress(self) -> Paper:
        """Without what moves on after its day and does not make it false. Copies are compared in this form."""
        return self

    def as_signed_on(self, _day: date) -> Paper:
        """With the deadlines that a letter of that day can name."""
        return self

    @property
    def about(self) -> str:
        """The deputy, for the file name; empty for papers about the whole round."""
        return ""

    @property
    def subjects(self) -> str:
        """What is evaluated."""
        return self.round.subjects if isinstance(self.round, Round) else DEPUTY

    @property
    def vocabulary(self) -> str:
        """The words of its fixed text (`documents.vocabulary`)."""
        return self.round.vocabulary if isinstance(self.round, Round) else DEPUTY

    @property
    def letterhead(self) -> str:
        """The red words above it when it is issued: those of the body that signs it."""
        return f"{self.round.issuer}文件"

    @property
    def lists_people(self) -> bool:
        """Whether the names in its tables are those of people, which are set to one width."""
        return self.subjects in PEOPLE

    @property
    def under_seal(self) -> bool:
        """Whether the signature gets a seal, which changes its position."""
        return self.round.sealed


@dataclass(frozen=True, kw_only=True, slots=True)
class OfRound(Paper):
    """A paper of the yearly evaluation."""

    round: Round


@dataclass(frozen=True, kw_only=True, slots=True)
class DeputyRow:
    """One deputy in a list."""

    name: Annotated[str, P("姓名", "name")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")] = ""
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""
    category: Annotated[str, P("类别", "category (公务员, 企业负责人, …); may be empty")] = ""

    @property
    def introduced(self) -> Annotated[str, P("姓名和职务", "name (employer and job title), given once for namesakes")]:
        has_post = not self.post or (self.name.endswith("）") and self.post.startswith(self.name[:-1].split("（")[-1]))
        return self.name if has_post else f"{self.name}（{self.post}）"


class ReportingDeputies:
    """Placeholders that follow from the field `reporting`."""

    __slots__ = ()
    reporting: tuple[DeputyRow, ...]

    @property
    def deputy_count(self) -> Annotated[int, P("代表人数", "number of reporting deputies")]:
        return len(self.reporting)

    @property
    def lone(self) -> Annotated[bool, P("仅一名代表", "only one deputy reports")]:
        return len(self.reporting) == 1


@dataclass(frozen=True, kw_only=True, slots=True)
class OfDeputy(OfRound):
    """A paper about one deputy."""

    deputy: Annotated[str, P("姓名", "deputy's name")]
    post: Annotated[str, P("单位职务", "employer and job title; may be empty")] = ""
    mandate: Annotated[str, P("代表职务", "deputy's elected office (临江市第五届人大代表); may be empty")] = ""
    group: Annotated[str, P("代表小组", "group or constituency; may be empty")] = ""

    @property
    def about(self) -> str:
        return self.deputy

    @property
    def group_heading(self) -> Annotated[str, P("小组栏名", "heading for the group (代表小组 / 所在代表团)")]:
        return ("代表小组" if self.round.by_voters else "所在代表团") if self.group else "备注"

    @property
    def titled(self) -> Annotated[str, P("姓名称谓", "name with its title (沈望舒代表 / 镇水利站)")]:
        return self.deputy + self.round.words.title

    @property
    def salutation(self) -> Annotated[str, P("受文人", "to whom a letter about this subject goes")]:
        return (self.post or BLANK_NAME) if self.round.subjects == MATTER else self.titled

    @property
    def signature(self) -> Annotated[str, P("本人署名", "signature of who answers for this subject (述职人：沈望舒)")]:
        name = self.salutation if self.round.subjects == MATTER else self.deputy
        return f"{self.round.words.signer}：{name}" if self.lists_people or name == BLANK_NAME else name


@dataclass(frozen=True, kw_only=True, slots=True)
class ByDeputy(OfDeputy):
    """A paper that the deputy signs, without a seal."""

    @property
    def under_seal(self) -> bool:
        return False


def _annotated(kind: type) -> Iterator[tuple[str, Any, P]]:
    hints = get_type_hints(kind, include_extras=True)
    for field in fields(kind):
        hint = hints[field.name]
        if get_origin(hint) is Annotated:
            yield field.name, get_args(hint)[0], get_args(hint)[1]
    for name in dir(kind):
        getter = getattr(getattr(kind, name), "fget", None)
        hint = get_type_hints(getter, include_extras=True).get("return") if getter else None
        if hint is not None and get_origin(hint) is Annotated:
            yield name, get_args(hint)[0], get_args(hint)[1]


@cache
def slots_of(kind: type) -> dict[str, Slot]:
    """All placeholders of a class of facts by name, including those of nested facts such as the round."""
    slots: dict[str, Slot] = {}
    hints = get_type_hints(kind, include_extras=True)
    for field in fields(kind):
        if is_dataclass(hints[field.name]):
            for slot in slots_of(hints[field.name]).values():
                slots.setdefault(slot.name, replace(slot, path=f"{field.name}.{slot.path}"))  # its own come first
    for path, hint, marker in _annotated(kind):
        rows = get_args(hint)[0] if get_origin(hint) is tuple else None
        slots[marker.name] = Slot(marker.name, marker.meaning, path, rows, hint is bool)
    if issubclass(kind, Round):
        slots |= {name: replace(slot, path=f"words.{slot.path}") for name, slot in slots_of(Words).items()}
    return slots


def is_row(kind: type | None) -> bool:
    """Whether the items of a list are dataclasses, not strings."""
    return kind is not None and is_dataclass(kind)
