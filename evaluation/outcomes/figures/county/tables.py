"""The tables of the sum, for its page and for the 汇总表 in Excel. An empty cell is a figure that nobody stated."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.form_sheets import Part, RuledTable, form_as_xlsx
from documents.speaking import in_chinese
from documents.tables import Sheet, Value
from evaluation.base.core.rounding import figure_text, percent_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.models import Congress
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.ballots.words import share_words
from evaluation.cycle.plan.parties import level_label
from evaluation.outcomes.figures.county.account import Account, OfficeRow
from evaluation.outcomes.figures.county.adding import (
    LEVEL_FIELDS,
    PERSONS,
    SETTLED,
    STATED,
    LevelRows,
    Rate,
    better_grades,
    better_share,
    is_term_open,
    least_in_term,
    level_figure,
    levels_unknown,
    office_figures,
    rate_of,
    results_by_scale,
    rows_for,
    share_of_all,
    stated_sum,
    withheld_in,
)
from evaluation.outcomes.figures.county.disclosure import without_false_zeros
from evaluation.outcomes.figures.county.left_out import withheld_note
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, Scale, UnnamedTotal
from evaluation.outcomes.figures.returns.own_deputies import offices_in_doubt

_OF_TERM = frozenset({"in_term", "coverage"})


@dataclass(frozen=True, slots=True)
class Figures:
    """Of one office, or of several together."""

    meetings: int | None
    voters: int | None
    deputies: int | None
    reported: int | None
    orally: int | None
    in_writing: int | None
    in_term: int | None
    coverage: Rate | None
    raised: int | None
    solved: int | None
    solved_rate: Rate | None
    partial: frozenset[str] = frozenset()  # those of the above to which not every office or level gave its figure
    year_share: Rate | None = None  # of the deputies, who reported this year
    is_least: bool = False  # more may have reported in the term
    deputies_of: str = ""  # the only level that `deputies` counts, where those of others have reported too

    def marked(self, name: str, shown: Value = None) -> Value:
        """The figure, or `shown` in its place, as a rate needs; with * if it is partial."""
        figure = getattr(self, name)
        value = shown if isinstance(figure, Rate) or shown is not None else figure
        if value is not None and self.is_least and name in _OF_TERM:
            value = _at_least(value)
        if value is not None and name == "deputies" and self.deputies_of:
            value = f"{columns.LEVEL_WORDS[self.deputies_of]}{value}"
        return f"{value}*" if value is not None and name in self.partial else value


def _at_least(figure: Value) -> str:
    return _("at least %(figure)s") % {"figure": figure}


def figures_of(returns: Sequence[Contents], own: str = "") -> Figures:
    """Add the returns up. `own`: the congress whose own meetings are among them."""
    return _figures(returns, [row for contents in returns for row in contents.levels or (LevelFigures(""),)], own)


def figures_of_row(account: Account, row: OfficeRow) -> Figures:
    """The congress's own meetings have no deputies of their own: those belong to the towns."""
    figures = figures_of([row.contents] if row.contents else [])
    figures = _with_share_asked(account, figures, row.contents.levels if row.contents else ())
    figures = _with_heard_here(account, row, figures)
    if absent := sum(account.absent_from(row).values()):
        figures = replace(figures, in_term=(figures.in_term or 0) + absent, is_least=True)
    is_own = bool(account.lower) and row.office == account.congress
    return replace(figures, deputies=None, in_term=None, coverage=None, year_share=None) if is_own else figures


def _with_heard_here(account: Account, row: OfficeRow, figures: Figures) -> Figures:
    """Count the office's deputies whom the congress heard. There is no share where it turns on who they were."""
    if further := len(row.heard_here_in_term):
        in_term = (figures.in_term or 0) + further
        figures = replace(
            figures, in_term=in_term, coverage=figures.coverage and rate_of([(in_term, figures.deputies)])
        )
    if not ((share := figures.year_share) and _is_share_of_own_level(account)):
        return figures
    part = min(share.part + row.heard_here, share.whole)
    is_open = part < (account.least_share or 0) * share.whole <= part + row.perhaps_here
    return replace(figures, year_share=None if is_open else Rate(part, share.whole))


def _is_share_of_own_level(account: Account) -> bool:
    return not account.share_levels or account.congress.level in account.share_levels


def _with_share_asked(account: Account, figures: Figures, rows: Sequence[LevelFigures]) -> Figures:
    """Count this year's share among the deputies whom the plan is about."""
    if not (levels := account.share_levels):
        return figures
    pairs = [(level_figure(row, "reported"), row.deputies) for row in rows if row.level in levels]
    return replace(figures, year_share=share_of_all(pairs) if all(row.level for row in rows) else None)


def _of_share_levels(account: Account, words: str) -> str:
    levels = "、".join(str(Level(level).label) for level in account.share_levels)
    deputies = _("Deputy (%(level)s)") % {"level": levels}
    return f"{deputies}：{words}" if levels else words


def _counts_without_level(account: Account) -> bool:
    """Whether an office's deputies include some of the roster's, without saying how many."""
    rows = [each for row in account.lower if row.contents for each in row.contents.levels]
    return any((each.deputies or least_in_term(each)) and not each.level for each in rows)


def total_of(account: Account) -> Figures:
    """Return the 合计, which is the same in every table and paper."""
    of_levels = 0
    if _counts_without_level(account):
        of_levels = sum(row.deputies or 0 for same in account.by_level.values() for row in same.counted)
        account = replace(account, seats=0, seats_above={}, heard={})
    levels = account.by_level.values()
    figures = _of_levels(account.returns, levels, account.congress.name)
    if "deputies" in figures.partial:  # no fewer than its levels have
        figures = replace(figures, deputies=max(figures.deputies or 0, of_levels) or None)
    return _with_share_asked(account, figures, [row for same in levels for row in same.counted])


def _of_levels(returns: Sequence[Contents], levels: Collection[LevelRows], own: str = "") -> Figures:
    figures = _figures(returns, [row for same in levels for row in same.counted], own)
    partial = figures.partial | _OF_TERM if any(same.has_blank for same in levels) else figures.partial
    return replace(figures, partial=partial, is_least=figures.is_least or any(same.is_least for same in levels))


def _figures(returns: Sequence[Contents], rows: Sequence[LevelFigures], own: str = "") -> Figures:
    counts: dict[str, list[int | None]] = {
        "meetings": office_figures(returns, "meetings", own),
        "voters": office_figures(returns, "voters", own),
        **{name.removeprefix("reported_"): [level_figure(row, name) for row in rows] for name in LEVEL_FIELDS},
        "raised": office_figures(returns, "problems_raised", own),
        "solved": office_figures(returns, "problems_solved", own),
    }
    with_problems = [each for each in returns if office_figures([each], "problems_raised", own)]
    solved = [(each.problems_solved, each.problems_raised) for each in with_problems]
    partial = {name for name, figures in counts.items() if None in figures}
    if "in_term" in partial:
        partial.add("coverage")
    if is_least := any(map(is_term_open, rows)):
        counts["in_term"] = [
            least_in_term(row) if is_term_open(row) else stated
            for row, stated in zip(rows, counts["in_term"], strict=True)
        ]
    if any(None in pair for pair in solved):
        partial.add("solved_rate")
    sums = {name: stated_sum(figures) for name, figures in counts.items()}
    if sums["reported"] and not (sums["orally"] or sums["in_writing"]):  # known only of levels where nobody reported
        sums |= {"orally": None, "in_writing": None}
    sized = {row.level for row in rows if row.deputies}
    is_of_one = len(sized) == 1 and any(row.reported and row.deputies is None for row in rows if row.level not in sized)
    return Figures(
        **sums,
        deputies_of=min(sized) if is_of_one else "",
        coverage=None if "deputies" in partial else rate_of([(sums["in_term"], sums["deputies"])]),
        solved_rate=rate_of(solved),
        year_share=share_of_all(list(zip(counts["reported"], counts["deputies"], strict=True))),
        partial=frozenset(partial),
        is_least=is_least,
    )


def figures_by_level(account: Account) -> dict[str, Figures]:
    """The highest level first, and those without a level last."""
    by_level = account.by_level
    figures = {level: _of_levels([], [by_level[level]]) for level in (*Level.values, "") if level in by_level}
    if _counts_without_level(account):  # any of those may be of any level
        figures |= {key: replace(each, partial=each.partial | {"reported"}) for key, each in figures.items() if key}
    return figures


def term_note(level: str, same: LevelRows, congress: Congress | None = None) -> str:
    """Say how one level's term is counted, and why it is only a least figure."""
    words = {
        PERSONS: _("%(level)s: %(seats)s on the roster; %(heard)s reported this term, counted by name."),
        STATED: _("%(level)s: %(seats)s on the roster; %(heard)s reported this term, as the offices state."),
        SETTLED: _("%(level)s: %(seats)s on the roster; %(heard)s reported this term, as this congress states."),
    }.get(same.basis, _("%(level)s: %(seats)s on the roster; %(heard)s reported this year alone."))
    if not same.seats:
        words = _("%(level)s: %(heard)s reported this term.")
    heard = _at_least(same.in_term) if same.is_least else same.in_term
    said = words % {
        "level": level_label(level, congress) if congress else Level(level).label,
        "seats": same.seats,
        "heard": heard,
    }
    said += _("That includes %s who reported to this congress alone.") % same.apart * bool(same.apart)
    said += _("Those whom this congress heard may not all be among them.") * same.may_overlap
    return said + _("Of an office that left the term blank, only known reports are counted.") * (
        same.has_blank and bool(same.seats)
    )


def _seat_notes(account: Account) -> Iterator[str]:
    """Say where the roster's number of deputies is not the one that a reader would expect."""
    if account.own_records and (roster := account.own_records.roster).left:
        said = _("The deputies include %s who left after reporting this year.") % roster.left
        yield said + _("Successors who have not reported, and are left out: %s.") % roster.waiting * bool(
            roster.waiting
        )
    if names := "、".join(office_name(account, row) for row in account.lower if row.office.name in account.recounted):
        yield _("Deputies of %s have left, so their figures follow the roster.") % names
    if (over := -_beyond_rows(account)["deputies"]) > 0:
        yield _("The offices state %s more deputies than the total has: it follows the roster.") % over


def coverage_notes(account: Account) -> Iterator[str]:
    """Say how the term is counted where the roster counts, and why the rows may not add up to their total."""
    for level, same in account.by_level.items():
        if (same.seats or same.is_least) and account.lower:
            yield term_note(level, same, account.congress)
    if account.lower:
        yield from _seat_notes(account)
    if _counts_without_level(account) and account.seats:
        yield _("Some offices state no levels. Who has none is in no level's year; the total adds up the offices.")
    if count := sum(each.problems_solved or 0 for each in account.returns if each.problems_raised is None):
        yield _("Of those resolved, %s are from offices that state no total of problems. No rate counts them.") % count
    if any(row.heard_here or row.heard_here_in_term for row in account.lower):
        yield _("An office's term and share include its deputies who are known to have reported here instead.")
    if account.own and account.heard_twice:
        yield _("A deputy who reported at an own meeting and is also in a return counts once among those who reported.")
    if count := account.rated_here_too:
        yield _("Deputies who were also rated at this congress, and whose results from below are left out: %s.") % count


def solved_note(account: Account) -> str:
    """Give the base of the total's rate of solved problems, as the report does, if it is not all that were raised."""
    total = total_of(account)
    if (rate := total.solved_rate) is None or rate.whole == total.raised:
        return ""
    words = _("Of the %(whole)s problems whose progress was stated, %(part)s are resolved: %(share)s.")
    return words % {"whole": rate.whole, "part": rate.part, "share": percent_text(rate.part, rate.whole)}


def doubt_note(account: Account) -> str:
    """Say in a paper that figures by level depend on names that still wait."""
    has_names = any(row.received and row.received.contents.named for row in account.lower)
    offices = offices_in_doubt(account.congress, account.year) if has_names else ()
    names = "、".join(office_name(account, row) for row in account.lower if row.office.name in offices)
    return names and _("The lists of %s are not matched with the roster yet: figures by level are provisional.") % names


def gaps_in(account: Account) -> list[str]:
    """Name each office with the figures that it left out, and that the sum therefore lacks."""
    by_level = account.by_level
    offices: dict[str, list[str]] = defaultdict(list)
    for row in account.lower:
        if row.contents and (left_out := "、".join(_left_out(row.contents, by_level))):
            offices[left_out].append(office_name(account, row))
    words = _("%(office)s did not state: %(figures)s.")
    return [words % {"office": "、".join(names), "figures": left_out} for left_out, names in offices.items()]


def _left_out(contents: Contents, by_level: Mapping[str, LevelRows]) -> Iterator[str]:
    """Name each blank figure once, with its levels unless it is blank at all of them."""
    yield from (column.words[0] for column in columns.OFFICE_FIGURES if getattr(contents, column.field) is None)
    unknown = levels_unknown(contents)
    rows = [row for level in by_level if level not in unknown for row in rows_for(contents, level)]
    for column in (columns.DEPUTIES, columns.REPORTED, columns.IN_TERM):
        blank = [row.level for row in rows if level_figure(row, column.field) is None]
        if any(level_figure(row, column.field) is None for level in blank for row in by_level[level].rows):
            yield column.words[0] + _levels_named(blank) * (len(blank) < len(rows))
    if unknown:
        yield f"各项数字{_levels_named(unknown)}"


def _levels_named(levels: Sequence[str]) -> str:
    return f"（{'、'.join(columns.LEVEL_WORDS[level] for level in levels)}）"


def known_parts(account: Account) -> Iterator[str]:
    """Give what is known of the figures that a return leaves blank."""
    own = account.congress.name
    parts = {"": {each.words[0]: office_figures(account.returns, each.field, own) for each in columns.OFFICE_FIGURES}}
    for level, same in account.by_level.items():
        parts[columns.LEVEL_WORDS[level]] = {
            each.words[0]: [level_figure(row, each.field) for row in same.counted] for each in columns.LEVEL_FIGURES
        }
    for level, part in parts.items():
        known = [f"{word}{stated_sum(figures)}" for word, figures in part.items() if None in figures and any(figures)]
        if known and account.lower:
            words = _("%(level)s, of the offices that stated them: %(figures)s.")
            yield (words % {"level": level, "figures": "，".join(known)}).lstrip(", ")


def _year_share(account: Account, row: OfficeRow) -> Rate | None:
    """Return the office's share of this year. Where nobody reported it is 0, of however many deputies."""
    levels = account.share_levels
    rows = [each for each in row.levels if each.deputies != 0 and (not levels or each.level in {*levels, ""})]
    if (row.heard_here or row.perhaps_here) and _is_share_of_own_level(account):
        return figures_of_row(account, row).year_share
    return Rate(0, 1) if {each.reported for each in rows} == {0} else figures_of_row(account, row).year_share


def offices_under_share(account: Account) -> list[str]:
    """Return the offices in which fewer reported this year than the plan asks for, each with its share."""
    least, under = account.least_share or 0, []
    for row in account.lower:
        if (rate := _year_share(account, row)) and Fraction(rate.part, rate.whole) < least:
            base = f"{rate.part}÷{rate.whole}＝" * bool(rate.part and _has_other_base(figures_of_row(account, row)))
            under.append(f"{office_name(account, row)}（{base}{percent_text(rate.part, rate.whole)}）")
    return under


def shares_unknown(account: Account) -> str:
    """Name the offices of which nobody can tell whether they reach the plan's share."""
    levels, names = account.share_levels, []
    for row in account.lower if account.least_share else ():
        asked = [each.deputies for each in row.levels if not levels or each.level in {*levels, ""}]
        if any(count != 0 for count in asked) and not _year_share(account, row):
            names.append(office_name(account, row))
    return _("The figures of %s are not enough to give a share.") % "、".join(names) if names else ""


def under_least_share(account: Account) -> str:
    """Name the offices in which fewer reported this year than the plan asks for."""
    least, under = account.least_share, offices_under_share(account)
    words = _("The plan asks for at least %(share)s of the deputies each year. Under it: %(offices)s.")
    said = words % {"share": share_words(least), "offices": "、".join(under)} if least and under else ""
    said += shares_unknown(account)
    return said and _of_share_levels(account, said)


def office_name(account: Account, row: OfficeRow) -> str:
    """青禾镇 for 青禾镇人大."""
    if row.office == account.congress:
        return pgettext("the congress itself, among its lower offices", "Own meetings")
    return place_of(row.office.name, account.congress) or row.office.name


def status_of(account: Account, row: OfficeRow, *, on_paper: bool = False) -> str:
    if row.first_on:
        is_late = row.is_dated and account.due_on is not None and row.first_on > account.due_on
        in_time = _("Received on %(day)s") if row.is_dated else _("Received, entered on %(day)s")
        words = _("%(day)s, after the day due") if is_late else in_time
        return words % {"day": date_format(row.first_on, "MONTH_DAY_FORMAT")}
    if row.contents:
        return ""
    if not on_paper and (days := account.days_late):  # a paper would differ from its sealed copy every day
        return ngettext("No return, %(days)s day late", "No return, %(days)s days late", days) % {"days": days}
    return _("No return yet")


def partial_note(*sheets: Sheet) -> str:
    """What * means, if these tables have one."""
    is_marked = any(str(cell).endswith("*") for sheet in sheets for row in sheet.rows for cell in row)
    return _("A figure with * holds only what is known: some offices or levels did not state it.") if is_marked else ""


def _percent(rate: Rate | None) -> Value:
    if rate is None:
        return None
    text = figure_text(100 * rate.part / rate.whole)
    return float(text) if "." in text else int(text)


def _deputy_heading() -> list[str]:
    return [_("Deputies in office"), _("Reported this year"), _("Reported this term"), _("Coverage (%)")]


def _deputy_cells(figures: Figures) -> list[Value]:
    counts = map(figures.marked, ("deputies", "reported", "in_term"))
    return [*counts, figures.marked("coverage", _percent(figures.coverage))]


def _beyond_rows(account: Account) -> dict[str, int]:
    """Return the total less its rows, of deputies and of those heard in the term."""
    total, rows = total_of(account), [figures_of_row(account, row) for row in account.rows]
    return {
        key: (getattr(total, key) or 0) - sum(getattr(figures, key) or 0 for figures in rows)
        for key in ("deputies", "in_term")
    }


def rest_of_roster(account: Account) -> dict[str, int]:
    """Return the deputies, and those of them heard in the term, whom the total has from the roster and no row has."""
    rest = _beyond_rows(account)
    if 0 < rest["deputies"] < rest["in_term"]:  # some of those heard are the offices' deputies, and nobody knows which
        del rest["in_term"]
    return {key: count for key, count in rest.items() if count > 0}


def name_of_rest(account: Account) -> str:
    """Name the row of `rest_of_roster`, with the level of its deputies if they are all of one."""
    stated = [each for row in account.lower for each in row.levels]
    levels = []
    for level, total in figures_by_level(account).items():
        below = _figures([], [each for each in stated if each.level == level])
        if (total.deputies or 0) > (below.deputies or 0) or (total.in_term or 0) > (below.in_term or 0):
            levels.append(level)
    if len(levels) == 1 and levels[0]:
        return _("Deputies (%s) counted under no office") % level_label(levels[0], account.congress)
    return _("Deputies counted under no office")


def _has_other_base(figures: Figures) -> bool:
    """Whether this year's share differs from the row's figures: it is of one level, or holds those heard above."""
    share = figures.year_share
    return share is not None and (share.part, share.whole) != (figures.reported, figures.deputies)


def offices_table(account: Account, *, on_paper: bool = False) -> Sheet:
    """A row for each of `account.rows`, one for `rest_of_roster`, then their sum."""
    of_rows, in_all = [figures_of_row(account, row) for row in account.rows], total_of(account)
    shows_base = bool(account.least_share) and any(map(_has_other_base, (*of_rows, in_all)))

    def cells(figures: Figures) -> list[Value]:
        before, after = map(figures.marked, ("meetings", "voters")), map(figures.marked, ("raised", "solved"))
        share = [figures.marked("year_share", _percent(figures.year_share))] * bool(account.least_share)
        share += [f"{rate.part}÷{rate.whole}" if (rate := figures.year_share) else None] * shows_base
        solved = figures.marked("solved_rate", _percent(figures.solved_rate))
        return [*before, *_deputy_cells(figures), *share, *after, solved]

    heading = [
        _("Reporting office"),
        _("Annual return"),
        _("Meetings held"),
        _("Voters at meetings"),
        *_deputy_heading(),
        *[_of_share_levels(account, _("Share this year (%)"))] * bool(account.least_share),
        *[_of_share_levels(account, _("Reported ÷ in office"))] * shows_base,
    ]
    heading += [_("Problems raised"), _("Of these, resolved"), _("Resolved (%)")]
    rows: list[list[Value]] = [
        [office_name(account, row), status_of(account, row, on_paper=on_paper), *cells(figures)]
        for row, figures in zip(account.rows, of_rows, strict=True)
    ]
    if rest := rest_of_roster(account):
        rows.append([name_of_rest(account), "", *cells(replace(figures_of([]), **rest))])  # type: ignore[arg-type]  # counts
    counts = {"received": len(account.lower) - len(account.missing), "of": len(account.lower)}
    total: list[Value] = [_("Total"), _("%(received)s of %(of)s received") % counts, *cells(in_all)]
    return Sheet(_("By office"), heading, [*rows, total])


def levels_table(account: Account) -> Sheet:
    by_level = figures_by_level(account)
    names = [str(Level(level).label) if level else _("Level not stated") for level in by_level]
    heading = [_("Level"), *_deputy_heading(), _("Reported orally"), _("Reported in writing")]
    rows: list[list[Value]] = [
        [name, *_deputy_cells(figures), figures.marked("orally"), figures.marked("in_writing")]
        for name, figures in zip([*names, _("Total")], [*by_level.values(), total_of(account)], strict=True)
    ]
    return Sheet(_("By level of deputies"), heading, rows)


def _leaving_by_office(account: Account) -> list[tuple[str, Contents]]:
    """Return the name of each office with those of its results that may leave."""
    leaving = account.leaving()
    return [(office_name(account, row), leaving.of_office(row.office.name)) for row in account.rows]


def results_by_office(account: Account) -> dict[Scale, list[UnnamedTotal]]:
    """For each scale the offices that used it, then their sum. What is withheld is in none of them."""
    rows: dict[Scale, list[UnnamedTotal]] = {}
    offices = _leaving_by_office(account)
    parts = [(name, [contents]) for name, contents in offices]
    for name, returns in (*parts, (_("Total"), [contents for _name, contents in offices])):
        for scale, total in results_by_scale(name, returns).items():
            beside = [other for contents in returns for other in contents.unnamed]
            rows.setdefault(scale, []).append(without_false_zeros(total, beside))
    return rows


def share_heading(scale: Scale, *, of_voters: bool = False) -> str:
    of_valid = _("%(grades)s as a share of valid votes and abstentions")
    words = _("%(grades)s as a share of those present") if of_voters else of_valid
    return words % {"grades": join_words(better_grades(scale))}


def results_table(
    scale: Scale, totals: Sequence[UnnamedTotal], *, of_ratings: bool = False, of_voters: bool = False
) -> Sheet:
    """`totals` end with their sum, which tells the columns."""
    voted, graded = totals[-1].scale, [grade for grade, count in totals[-1].grades if count]
    heading = [_("Reporting office"), _("Ratings of deputies") if of_ratings else _("Deputies rated")]
    if voted:
        share = f"{share_heading(voted, of_voters=of_voters)} (%)"
        heading += [*(_("Votes: %(grade)s") % {"grade": grade} for grade in voted), _("Abstentions"), share]
    heading += [_("Graded %(grade)s") % {"grade": grade} for grade in graded]
    rows: list[list[Value]] = [
        [
            total.office,
            total.deputies,
            *[*map(dict(total.votes).get, voted), total.abstained] * bool(voted),
            *[_percent(better_share(total, of_voters=of_voters))] * bool(voted),
            *map(dict(total.grades).get, graded),
        ]
        for total in totals
    ]
    return Sheet(join_words(scale) or _("Grades without votes"), heading, rows)


def withheld_table(account: Account) -> Sheet | None:
    """Where an earlier download is the reason, a further column says of how many."""
    now, at_first = (
        [(name, withheld_in([contents])) for name, contents in _leaving_by_office(each)]
        for each in (account, account.afresh())
    )
    counts = [(name, count, max(count - first, 0)) for (name, count), (_name, first) in zip(now, at_first, strict=True)]
    total = (_("Total"), sum(row[1] for row in counts), sum(row[2] for row in counts))
    heading = [_("Reporting office"), _("Deputies whose results are withheld")]
    heading += [_("Of these, because of an earlier download")] * bool(total[2])
    rows: list[list[Value]] = [[*row[: len(heading)]] for row in (*counts, total) if row[1]]
    return Sheet(_("Withheld"), heading, rows) if rows else None


def summary_name(account: Account) -> str:
    return f"{account.congress.name}{account.year}年度述职评议情况汇总表"


def summary_workbook(account: Account) -> bytes:
    """The 汇总表, to be printed. It is a paper, so it is Chinese."""
    with in_chinese():
        by_scale = results_by_office(account).items()
        results = [
            results_table(
                scale, totals, of_ratings=account.counts_ratings, of_voters=account.divides_by_voters(totals[-1])
            )
            for scale, totals in by_scale
        ]
        sums = [offices_table(account, on_paper=True), levels_table(account)]
        withheld = [*filter(None, [withheld_table(account)])]
        notes = [partial_note(*sums), *gaps_in(account), *coverage_notes(account), under_least_share(account)]
        notes += [solved_note(account), doubt_note(account), *account.accepted]
        sections = [(sums, notes), (results or withheld, [withheld_note(account)]), (withheld if results else [], [])]
    parts: list[Part] = []
    for tables, notes in sections:
        parts += [RuledTable(sheet.name, sheet.heading, sheet.rows) for sheet in tables]
        parts += [(f"注：{note}",) for note in notes if tables and note]
    sheets = [*sums, *results, *withheld]
    weights = [1.5, 1.5, *[1] * (max(len(sheet.heading) for sheet in sheets) - 2)]
    return form_as_xlsx("汇总表", summary_name(account), parts, weights, whole_tables=True)
