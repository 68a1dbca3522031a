"""The meeting that passed a scheme, as its text names it. Pure: no Django."""

import re
from dataclasses import dataclass
from datetime import date

from evaluation.cycle.plan.recognition.quantities import NUMBER, number

_PASSED = re.compile(
    r"(?P<through>经)?(?P<year>20\d\d)年(?P<month>\d{1,2})月(?P<day>\d{1,2})日，?经?(?P<body>[^，。；（）\n]{0,40}?)"
    rf"(?:第(?P<number>{NUMBER})次)?(?P<kind>主任会议|会议)"
    r"(?(through)(?:审议|讨论|研究|同意|通过)|(?:审议|讨论|研究)?通过)"
)


@dataclass(frozen=True, slots=True)
class Passed:
    body: str
    number: int | None
    decided_on: date


def passed_by(text: str) -> Passed | None:
    """（2026年8月20日云岚县人大常委会第45次主任会议通过）; the date after a law's name is not the scheme's."""
    match = _PASSED.search(re.sub(r"》（[^）]*）", "》", text))
    if match is None:
        return None
    try:
        day = date(int(match["year"]), int(match["month"]), int(match["day"]))
    except ValueError:
        return None
    return Passed(match["body"] + match["kind"], number(match["number"]) if match["number"] else None, day)
