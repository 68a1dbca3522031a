"""The ledger has somebody at an activity that they missed by its attendance list. Both would score."""

from collections.abc import Collection, Sequence
from datetime import date

from django.db.models import Exists, Q
from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.queries.lists import names_by_mandate
from evaluation.base.table_reader.findings import Findings
from evaluation.work.duty.attendance.near_days import Occasion, attended_that_day, days_near, kinds_alike, ledger_of

BY_ATTENDANCE, BOTH = "以考勤为准", "两项都保留"  # answers are kept, and read in either language


def missed_question(day: str, *about: str) -> str:
    """Its answer is remembered."""
    return f"value:missed:{day} {' '.join(about)}"[:71]


def ask_about_missed(findings: Findings, question: str, title: str, day: date, names: str, *choices: str) -> None:
    if findings.answers.get(question) in choices:
        return
    reason = _(
        "By the attendance list %(names)s missed “%(title)s” on %(day)s, but the ledger has such work about then. "
        "If you keep both, both count until you import the wrong one again, corrected."
    ) % {"names": names, "title": title, "day": date_format(day)}
    findings.warn("refused", 0, "", reason=reason, question=question, choices="\n".join(choices), doubt=1)


def check_missed(congress: Congress, every: Sequence[tuple[Occasion, Collection[int]]], findings: Findings) -> None:
    """Hold a file's absences against the ledger that is stored. `every`: each with the mandate IDs on its list."""
    ledger = ledger_of(congress)
    for occasion, marked in every if ledger.exists() else ():
        kinds = kinds_alike(congress, occasion.first.year, occasion.kind)
        came = {(pk, each.first) for each, _marked in every if each.kind in kinds for pk in each.came}
        near = Q(~Exists(attended_that_day(kinds)), day__in=days_near(occasion.kind, occasion.first, occasion.last))
        rows = ledger.filter(Q(day=occasion.first) | near, mandate__in={*marked} - {*occasion.came}, kind__in=kinds)
        if listed := {pk for pk, day in rows.values_list("mandate", "day") if (pk, day) not in came}:
            names = names_by_mandate(congress.pk)
            who = sorted(names[pk] for pk in listed)
            question = missed_question(str(occasion.first), *who)
            ask_about_missed(findings, question, occasion.title, occasion.first, join_words(who), BOTH)
