"""What a county's report says of the returns of its lower offices."""

from dataclasses import astuple, dataclass
from typing import TYPE_CHECKING

from documents.statements.parts import NUMERALS, PartRow, numbered, paragraphs

if TYPE_CHECKING:
    from documents.facts.county import CountyReport

Counts = tuple[tuple[str, int], ...]
_NAMED_OFFICES = 8  # more are counted, and stand in the annex


@dataclass(frozen=True, slots=True)
class Figure:
    """A sum. `stated_by`: the number of offices behind it, where some that have reported left it blank."""

    value: int = 0
    stated_by: int = 0


@dataclass(frozen=True, slots=True)
class Share:
    """`part` of `whole`, over the offices that stated both."""

    part: int
    whole: int
    percent: str
    stated_by: int = 0
    by_roster: bool = False  # the roster counts some of `whole`, also in offices that have not reported
    all_by_roster: bool = False


@dataclass(frozen=True, kw_only=True, slots=True)
class ScaleSum:
    """The results on one scale. `share`: that of the votes for `better`; `deputies`: 0 if not known."""

    votes: Counts = ()
    grades: Counts = ()
    abstained: int = 0
    deputies: int = 0
    better: tuple[str, ...] = ()
    share: str = ""
    of_voters: bool = False  # `share` is of those present, not of the valid votes


@dataclass(frozen=True, kw_only=True, slots=True)
class YearSum:
    received: int  # lower offices that have reported
    idle: int = 0  # of `received`: those that say that they held no meeting or heard nobody
    missing: tuple[str, ...] = ()
    own_level: str = ""  # 县本级, if the congress heard deputies itself
    meetings: Figure = Figure()
    voters: Figure = Figure()
    reported: Figure = Figure()
    levels: Counts = ()  # of those who reported
    orally: int = 0
    in_writing: int = 0
    coverage: Share | None = None
    complete: tuple[str, ...] = ()  # offices all of whose deputies have reported in this term
    scales: tuple[ScaleSum, ...] = ()
    withheld: int = 0  # deputies
    raised: Figure = Figure()
    solved: Share | None = None
    solved_in_all: Figure = Figure()  # with those of offices that did not say how many were raised
    grades_left_out: int = 0  # deputies whose votes are counted and whose grades are not: withheld, or unknown
    year_share: Share | None = None  # of the deputies, who reported this year
    least_share: str = ""  # that the plan asks for each year, in words
    coverage_note: str = ""  # how the term is counted
    is_least: bool = False  # more than `in_term` may have reported, so there is no `coverage`
    by_roster: bool = False  # the roster counts some of the deputies, whatever their offices left blank
    unit: str = "名"  # of the results: 人次 where a deputy may be in them twice
    share_of: str = "代表"  # the deputies of whom `year_share` and `least_share` are
    schemes: tuple[str, ...] = ()  # the plans that were carried out, in title marks
    under_share: tuple[str, ...] = ()  # the offices under `least_share`, each with its own
    levels_missing: tuple[tuple[str, str], ...] = ()  # an office, and the deputies of whom it gave no figure
    term_of: str = "代表"  # the deputies of whom `coverage` and `complete` are
    in_term: int = 0  # have reported in the term; `coverage` says so too, unless an office left its deputies blank
    deputies: int = 0  # as far as the offices state them
    has_rest: bool = False  # at some level, fewer are known to have reported in the term than there are
    without_result: int = 0  # of `reported`: neither in `scales` nor `withheld`; 0 if that is not known
    shares_unknown: str = ""  # a sentence on the offices that cannot be held against `least_share`


def _basis(figure: Figure | Share) -> str:
    return f"（据{figure.stated_by}个单位统计）" if figure.stated_by else ""


def _counted(figures: YearSum, share: Share) -> str:
    """Before a base that may lack the deputies of an office."""
    return "纳入统计的" * bool(figures.missing and not share.all_by_roster)


def _least(figures: YearSum, share: Share) -> str:
    """Before a share whose base holds deputies of an office that has not reported."""
    return "至少" * bool(figures.missing and share.by_roster and share.part < share.whole)


def _listed(names: tuple[str, ...], units: str) -> str:
    return "、".join(names) if len(names) <= _NAMED_OFFICES else f"{'、'.join(names[:3])}等{len(names)}个{units}"


def opening(report: CountyReport) -> str:
    year, figures = report.round.year, report.figures
    count = figures.received - figures.idle * bool(figures.meetings.value or figures.reported.value)
    of_received = f"已报送情况的{figures.received}个{report.units}" + f"中的{count}个" * (count < figures.received)
    offices = [of_received if figures.missing else f"{count}个{report.units}"] * bool(count)
    who = "和".join([*offices, *[figures.own_level] * bool(figures.own_level)])
    deeds = [f"召开代表述职会议{figures.meetings.value}场"] * bool(
        figures.meetings.value and not figures.meetings.stated_by
    )
    deeds += [f"组织{figures.reported.value}名人大代表述职{_basis(figures.reported)}"] * bool(figures.reported.value)
    if not who:
        return f"各{report.units}{year}年代表述职评议情况尚未报送。"
    basis = f"按照{'和'.join(figures.schemes)}，" * bool(figures.schemes)
    return f"{year}年，{basis}{report.area}{who}{'共' + '，'.join(deeds) if deeds else '报送了代表述职评议情况'}。"


def parts(report: CountyReport) -> tuple[PartRow, ...]:
    figures = report.figures
    scales = [_on_one_scale(scale, figures.unit) for scale in figures.scales]
    return numbered(
        (
            ("基本情况", paragraphs(_this_year(figures) + _so_far(report), _not_in(report))),
            ("测评结果", paragraphs(*scales, _withheld(figures))),
            ("问题整改情况", _problems(figures)),
            ("下一步打算", _next_steps(report)),
        )
    )


def _this_year(figures: YearSum) -> str:
    """A division is given only where it adds up to all who reported."""
    count, divisions = figures.reported.value, []
    if figures.levels and sum(number for _level, number in figures.levels) == count:
        divisions.append("、".join(f"{level}{number}名" for level, number in figures.levels))
    if figures.orally and figures.in_writing and figures.orally + figures.in_writing == count:
        divisions.append(f"口头述职{figures.orally}名、书面述职{figures.in_writing}名")
    said = f"本年度述职的代表中，{'；'.join(divisions)}。" if divisions else ""
    if figures.least_share and (share := figures.year_share):
        said += f"本年度述职的{figures.share_of}{_least(figures, share)}占{_counted(figures, share)}"
        said += f"{figures.share_of}总数的{share.percent}{_basis(share)}，"
    if figures.least_share and (figures.year_share or figures.under_share or figures.shares_unknown):
        whom = "" if figures.year_share else f"述职的{figures.share_of}"
        said += f"方案要求每年{whom}不少于{figures.least_share}。"
    said += f"低于这一比例的有：{'、'.join(figures.under_share)}。" * bool(figures.under_share) + figures.shares_unknown
    voters, meetings = figures.voters, figures.meetings
    if meetings.value and meetings.stated_by:
        said += f"有场次统计的{meetings.stated_by}个单位召开代表述职会议{meetings.value}场。"
    return said + (f"参加评议的选民共{voters.value}人次{_basis(voters)}。" if voters.value else "")


def _so_far(report: CountyReport) -> str:
    figures = report.figures
    coverage, least, deputies = figures.coverage, "至少" * figures.is_least, figures.term_of
    if coverage and coverage.part:
        least = _least(figures, coverage)
        said = f"本届以来，{_counted(figures, coverage)}{coverage.whole}名{deputies}中"
        said += f"累计已有{least}{coverage.part}名述职，{least}占{coverage.percent}{_basis(coverage)}。"
    elif figures.in_term > figures.reported.value:
        said = f"本届以来，累计已有{least}{figures.in_term}名{deputies}述职。"
    else:
        return ""
    is_news = figures.complete and not (coverage and coverage.part == coverage.whole)
    return said + (f"{_listed(figures.complete, report.units)}的{deputies}已全部述职。" if is_news else "")


def _not_in(report: CountyReport) -> str:
    missing, levels = report.figures.missing, report.figures.levels_missing
    lacks = [f"{_listed(missing, report.units)}尚未报送"] * bool(missing and report.figures.received)
    for deputies in dict.fromkeys(deputies for _office, deputies in levels):
        offices = tuple(office for office, of in levels if of == deputies)
        lacks.append(f"{_listed(offices, report.units)}未报送{deputies}的情况")
    apart = "除按名册统计的人数外，" * bool(missing and report.figures.by_roster)
    return f"{'，'.join(lacks)}，{apart}{'未报送的部分' * bool(levels)}未计入本报告。" if lacks else ""


def _on_one_scale(scale: ScaleSum, unit: str) -> str:
    said = ""
    if cast := sum(count for _grade, count in scale.votes) + scale.abstained:
        counts = (*scale.votes, ("弃权", scale.abstained))
        better = [f"{grade}{count}票次" for grade, count in counts if count and grade in scale.better]
        others = "，".join(f"{grade}{count}票次" for grade, count in counts if count and grade not in scale.better)
        share = (
            f"，{'合计' * (len(better) > 1)}占{'参评人数' if scale.of_voters else '有效票（含弃权）'}的{scale.share}"
        )
        top = "、".join(better) + (share if better and others and scale.share else "")
        grades = "、".join(grade for grade, _count in scale.votes)
        whom = f"的代表{scale.deputies}{unit}" if scale.deputies else "的"
        said = f"按{grades}等次测评{whom}，计{cast}票次：{'；'.join(filter(None, (top, others)))}。"
    given = "，".join(f"“{grade}”的{count}{unit}" for grade, count in scale.grades if count)
    whose = "已评定等次" if cast else "只列等次、未列票数"
    return said + (f"{whose}的代表中，{given}。" if given else "")


def _withheld(figures: YearSum) -> str:
    grades, results = figures.grades_left_out, figures.withheld
    said = f"有{grades}{figures.unit}未计等次。" * bool(grades)
    also = "另有" * bool(figures.scales)
    said += f"{also}{results}名代表的测评结果不予公开，未计入。" * bool(results)
    others = "其余" * bool(figures.scales or results)
    least = "至少" * bool(figures.reported.stated_by or figures.unit != "名")
    return said + f"未收到{others}{least}{figures.without_result}名述职代表的测评结果。" * bool(figures.without_result)


def _problems(figures: YearSum) -> str:
    raised, solved = figures.raised, figures.solved
    if not raised.value:
        return ""
    said = f"评议中共提出问题{raised.value}项{_basis(raised)}"
    beyond = figures.solved_in_all.value - (solved.part if solved else 0)
    others = f"未报送问题总数的单位另已解决{beyond}项。" * (beyond > 0)
    if not (solved and solved.part):
        return f"{said}。{others}"
    among = "，" if solved.whole == raised.value else f"。报送了整改进展的{solved.whole}项中，"
    return f"{said}{among}已解决{solved.part}项，占{solved.percent}。{others}"


def _rest(share: Share, unit: str) -> str:
    """No number where it is known of some offices only."""
    return "" if share.stated_by else f"{share.whole - share.part}{unit}"


def _next_steps(report: CountyReport) -> str:
    figures, steps = report.figures, []
    if figures.missing:
        steps.append(f"督促{_listed(figures.missing, report.units)}尽快报送情况")
    if figures.under_share:
        steps.append(f"督促未达到比例的{report.units}按方案组织述职")
    if (solved := figures.solved) and solved.part < solved.whole:
        steps.append(f"跟踪尚未解决的{_rest(solved, '项')}问题")
    coverage = figures.coverage
    if coverage.part < coverage.whole if coverage else figures.has_rest or 0 < figures.in_term < figures.deputies:
        has_others = figures.term_of == "代表" != figures.share_of  # than those of whom the plan asks its share
        rest = _rest(coverage, "名") if coverage and not (figures.missing or has_others) else ""
        steps.append(f"安排其余{rest}代表述职")
    numerals = [f"{numeral}是" for numeral in NUMERALS] if steps[1:] else [""]
    return "".join(f"{numeral}{step}。" for numeral, step in zip(numerals, steps, strict=False))


def table_note(report: CountyReport) -> str:
    cells = {cell for row in report.offices for cell in astuple(row)}
    notes = ["“—”表示未报送、未填报或无法计算。"] * ("—" in cells)
    notes += ["带*的数字有单位或层级未填报，只含已知部分。"] * any(cell.endswith("*") for cell in cells)
    notes += filter(None, [report.figures.coverage_note])
    return f"注：{''.join(notes)}" if notes else ""
