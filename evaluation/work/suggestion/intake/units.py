"""The handling units that a list names. A name that the office does not know is asked about once."""

import re
from difflib import get_close_matches

from django.utils.translation import gettext as _

from documents.spelling import comparable
from evaluation.base.roster.models import Department
from evaluation.base.table_reader.records import Reading, Record

LONGEST_UNIT = 60
ANOTHER = "不是，是另一个单位"
COLUMNS = ("unit", "supporting")
_ROLE = re.compile(r"[(（](?:主办|会办|协办|分办|牵头)[)）]|(?:主办|会办|协办)(?:单位)?[:：]")


class UnitNames:
    """The question does not hold up the import: without an answer the name becomes a new unit."""

    def __init__(self, reading: Reading, congress_id: int) -> None:
        self.reading = reading
        names = Department.objects.filter(congress=congress_id).values_list("name", flat=True)
        self.known = {comparable(name): name for name in names}
        written = (name for record in reading.records for key in COLUMNS for name in self._written(record, key))
        self.all = list(dict.fromkeys([*self.known.values(), *map(self._meant, written)]))
        self.mentioned: set[str] = set()

    def of(self, record: Record) -> list[str]:
        """The units of a row, the lead first. The preview shows the cells as they are understood."""
        units: list[str] = []
        for key in COLUMNS if record.values["unit"] else ():
            written = self._written(record, key)
            meant = [self._meant(name) for name in written]
            if meant != written:
                record.values[key] = "、".join(meant)
            for name in meant:
                self._check(record, key, name)
            units += meant
        return list(dict.fromkeys(units))

    def named(self, record: Record) -> list[str]:
        """As `of`, without a finding."""
        written = (name for key in (COLUMNS if record.values["unit"] else ()) for name in self._written(record, key))
        return list(dict.fromkeys(map(self._meant, written)))

    def _written(self, record: Record, key: str) -> list[str]:
        text = str(record.values.get(key) or "")
        names = [text] if comparable(text) in self.known else re.split(r"[\s、,，;；/]+", _ROLE.sub(" ", text))
        return list(filter(None, names))

    def _meant(self, name: str) -> str:
        """Follow the answers: the name that was chosen may itself have been corrected."""
        passed = set()
        while comparable(name) not in self.known and name not in passed:
            passed.add(name)
            answer = self.reading.findings.answers.get(_question(name))
            name = answer if answer and answer != ANOTHER else name
        return self.known.get(comparable(name), name)

    def _check(self, record: Record, key: str, name: str) -> None:
        findings, column = self.reading.findings, self.reading.word(key)
        if len(name) > LONGEST_UNIT:
            findings.error("too_long", record.row, column, longest=LONGEST_UNIT, field=key)
        elif comparable(name) not in self.known and name not in self.mentioned:
            self.mentioned.add(name)
            others = [other for other in self.all if other != name and len(other) <= LONGEST_UNIT]
            is_another = findings.answers.get(_question(name)) == ANOTHER
            alike = [] if is_another else get_close_matches(name, others, cutoff=0.7)
            about = {"name": name, "names": "、".join(alike)}
            if alike:
                reason = _("%(name)s will be added as a new handling unit. Is it the same as %(names)s?")
            else:
                reason = _("%(name)s will be added as a new handling unit.")
            asked = {"question": _question(name), "choices": "\n".join(dict.fromkeys([*alike, ANOTHER, *others]))}
            asks = (alike or self.known) and not is_another  # the first list of an office has only new units
            findings.warn("refused", record.row, column, reason=reason % about, field=key, **(asked if asks else {}))


def _question(name: str) -> str:
    return f"value:unit_name:{name[:LONGEST_UNIT]}"
