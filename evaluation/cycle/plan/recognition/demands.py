"""Which of the stages that are always on offer a scheme names. Pure: no Django."""

import re
from collections.abc import Iterator

from evaluation.cycle.plan.recognition.findings import Finding
from evaluation.cycle.plan.recognition.results import OF_THE_YEAR, report_to
from evaluation.cycle.plan.recognition.schedule import naming
from evaluation.cycle.plan.recognition.text import SchemeText
from evaluation.cycle.plan.recognition.vocabulary import plain, takes_reports


def demanded(text: SchemeText) -> Iterator[Finding]:
    """Whoever is to be handed the reports reviews them. A deputy's own report to a committee is no report upward."""
    named = {
        "review": [finding.sentences[0] for finding in takes_reports(text)]
        + [each for each in text.sentences if naming("review", plain(each)) and re.search("报告|材料|稿", each.text)],
        "archive": [each for each in text.sentences if naming("archive", plain(each))],
        "reporting": [finding.sentences[0] for finding in report_to(text)]
        + [each for each in text.sentences if naming("reporting", plain(each)) and OF_THE_YEAR.search(each.text)],
    }
    if stages := [stage for stage, sentences in named.items() if sentences]:
        yield Finding(stages, tuple(dict.fromkeys(named[stage][0] for stage in stages)))
