"""Lists where a return disagrees with another source. These questions change no figure and stand in no paper."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _

from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.county.account import Account
from evaluation.outcomes.figures.county.adding import Row, stated_sum
from evaluation.outcomes.figures.county.rows import ConfirmedReturn, rows_of
from evaluation.outcomes.figures.county.tables import deputies_of_level
from evaluation.outcomes.figures.returns.checks import persons_in
from evaluation.outcomes.figures.returns.reading.offices import short_name


@dataclass(frozen=True, slots=True)
class Question:
    """Something to ask an office about its return of one year."""

    office: Congress
    year: int
    text: str

    @property
    def address(self) -> str:
        """Return the address of the page that corrects the return."""
        return reverse("return_typed", query={"year": self.year, "office": self.office.code})


def questions_about(account: Account) -> list[Question]:
    """Return the questions about this year's returns, and about earlier ones that lack names."""
    this_year = {row.office: row.contents for row in account.lower}
    questions = []
    for sent in account.returns_of_term:
        office, year = sent.stored.sender, sent.stored.year
        contents = this_year[office] if year == account.year else None
        for row in rows_of(contents, sent.confirmed) if contents else sent.rows:
            texts = list(_against_names(account, sent, row))
            if contents:
                texts += [*_against_earlier_years(account, row), *_against_roster(account, row)]
            questions += [Question(office, year, f"{deputies_of_level(row.level)}：{text}") for text in texts]
    return questions


def _against_names(account: Account, sent: ConfirmedReturn, row: Row) -> Iterator[str]:
    """Hold the number who reported against the return's own list, and against the names that are confirmed."""
    stated = row.figure("reported")
    listed = persons_in([result for result in sent.stored.contents.named if result.level == row.level])
    confirmed = len({(each.deputy, each.listed.name) for each in sent.confirmed if each.level == row.level})
    if stated is None and listed:
        yield _("The return lists %s deputies, and does not say how many reported.") % listed
    elif stated is None and row.level in account.roster:
        yield _("The return does not say how many reported. Enter 0 if nobody did.")
    elif row.level in account.roster and stated != confirmed:
        text = _("The return says that %(stated)s reported. Names confirmed: %(confirmed)s.")
        yield text % {"stated": stated, "confirmed": confirmed}
    elif account.roster and not row.level and row.lacks_names:
        yield _("Some of these deputies may be on your roster. Ask for the figures of each level.")


def _against_earlier_years(account: Account, row: Row) -> Iterator[str]:
    """Name the highest figure for the term that the office stated earlier, if this year's is lower."""
    stated = row.figures.reported_in_term
    earlier = [
        (before.figures.reported_in_term or before.figures.reported or 0, sent.stored.year)
        for sent in account.returns_of_term
        if sent.stored.year < account.year and sent.stored.sender.name == row.office
        for before in sent.rows
        if before.level == row.level
    ]
    most, year = max(earlier, default=(0, 0))
    if stated is not None and stated < most:
        text = _("The return says that %(stated)s have reported this term. That of %(year)s already had %(most)s.")
        yield text % {"stated": stated, "year": year, "most": most}


def _against_roster(account: Account, row: Row) -> Iterator[str]:
    """Hold the office's deputies, and those who have reported in the term, against the roster."""
    roster = account.roster.get(row.level)
    if roster is None:
        return
    if beyond := roster.beyond_names.get(row.office):
        text = _("The return says that %(stated)s have reported this term. Without a confirmed name: %(beyond)s.")
        yield text % {"stated": row.figures.reported_in_term, "beyond": beyond}
    stated = row.figures.deputies
    place = short_name(place_of(row.office, account.congress))
    of_town = sum(count for town, count in roster.by_town.items() if short_name(town) == place)
    in_all = stated_sum(other.figures.deputies for other in account.by_level[row.level].rows if not other.is_own) or 0
    if stated is not None and of_town and stated != of_town:
        text = _("The return has %(stated)s deputies. The roster has %(roster)s there.")
        yield text % {"stated": stated, "roster": of_town}
    elif stated and not of_town and in_all > roster.deputies:
        text = _("The return has %(stated)s deputies, and all returns have %(all)s. The roster has %(roster)s.")
        yield text % {"stated": stated, "all": in_all, "roster": roster.deputies}
