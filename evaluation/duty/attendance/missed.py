"""The ledger has somebody at an activity that they missed by its attendance list. Both would score."""

from collections.abc import Collection, Sequence
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.core.wording import join_words
from evaluation.duty.attendance.near_days import Occasion, kinds_alike, ledger_of
from evaluation.roster.models import Congress
from evaluation.roster.queries.names import names_by_mandate
from evaluation.table_reader.findings import Findings

BY_ATTENDANCE, BOTH = "以考勤为准", "两项都保留"  # answers are kept, and read in either language


def ask_about_missed(findings: Findings, title: str, day: date, names: Sequence[str], *choices: str) -> str | None:
    """The office's answer, which is remembered. Until there is one, the preview asks."""
    question = f"value:missed:{day} {'、'.join(names)}"[:71]
    if (answer := findings.answers.get(question)) in choices:
        return answer
    reason = _(
        "By the attendance list %(names)s missed “%(title)s” on %(day)s, but the ledger has such work on that day. "
        "If you keep both, both count until you correct the one that is wrong."
    ) % {"names": join_words(names), "title": title, "day": date_format(day)}
    findings.warn("refused", 0, "", reason=reason, question=question, choices="\n".join(choices), doubt=1)
    return None


def check_missed(congress: Congress, every: Sequence[tuple[Occasion, Collection[int]]], findings: Findings) -> None:
    """Hold a file's absences against the ledger that is stored. `every`: each with the mandate IDs on its list."""
    ledger = ledger_of(congress)
    for occasion, marked in every if ledger.exists() else ():
        kinds = kinds_alike(congress, occasion.first.year, occasion.kind)
        came = (each.came for each, _marked in every if each.first == occasion.first and each.kind in kinds)
        absent = set(marked).difference(*came)
        rows = ledger.filter(mandate__in=absent, kind__in=kinds, day__range=(occasion.first, occasion.last))
        if listed := set(rows.values_list("mandate", flat=True)):
            names = names_by_mandate(congress.pk)
            ask_about_missed(findings, occasion.title, occasion.first, sorted(names[pk] for pk in listed), BOTH)
