"""年度代表工作统计表, an annex to the annual report. Documents are always in Chinese, whatever the user's language."""

from django.utils import timezone

from documents.facts import AnnualFigures, FigureRow
from documents.speaking import in_chinese
from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import facts_of_office
from evaluation.outcomes.figures.statistics import all_parts


def annual_figures(congress: Congress, year: int) -> AnnualFigures:
    with in_chinese():
        return AnnualFigures(
            round=facts_of_office(congress, year),
            made_on=timezone.localdate(),
            figures=tuple(
                FigureRow(group="" if number else part.title, words=line.words, count=line.count, share=line.share)
                for part in all_parts(congress, year)
                for number, line in enumerate(part.lines)
            ),
        )
