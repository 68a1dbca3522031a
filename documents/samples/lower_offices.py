"""A county's report on its towns."""

from dataclasses import replace
from datetime import date

from documents.facts import CountyReport, Round
from documents.facts.county import OfficeFiguresRow
from documents.statements.county import Figure, ScaleSum, Share, YearSum

_COLUMNS = ("office", "meetings", "deputies", "reported", "in_term", "coverage", "raised", "solved")
_VOTES = {3: (157, 15, 4), 4: (95, 62, 15, 4)}  # by the number of grades
_ROWS = (
    ("松溪镇", "2", "18", "6", "12", "66.7%", "8", "5"),
    ("柳岸街道", "1", "6", "2", "6", "100%", "2", "2"),
    ("桐湾乡（未报送）",),
    ("合计", "3", "24", "8", "18", "75%", "10", "7"),
)


def county_report(shared: Round, level: str) -> CountyReport:
    """`level`: 县 or 区."""
    votes = tuple(zip(shared.grades, _VOTES[len(shared.grades)], strict=True))
    better = shared.grades[: len(votes) // 2]
    figures = YearSum(
        received=2,
        missing=("桐湾乡",),
        meetings=Figure(3),
        voters=Figure(85),
        reported=Figure(8),
        levels=((f"{level}人大代表", 2), ("乡镇人大代表", 6)),
        orally=7,
        in_writing=1,
        coverage=Share(18, 24, "75%"),
        complete=("柳岸街道",),
        withheld=2,
        raised=Figure(10),
        solved=Share(7, 10, "70%"),
        scales=(ScaleSum(votes=votes, abstained=1, deputies=6, better=better, share="88.7%"),),
    )
    return CountyReport(
        round=replace(shared, organiser=f"{level}人大常委会", work_office=f"{level}人大常委会代表工委"),
        made_on=date(2026, 12, 20),
        area=f"全{level}",
        units="乡镇（街道）",
        figures=figures,
        offices=tuple(OfficeFiguresRow(**dict(zip(_COLUMNS, row, strict=False))) for row in _ROWS),
    )
