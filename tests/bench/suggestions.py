"""Pages about suggestions where ten years have 50,000 of them, and the search through their words.

    python -m tests.bench.suggestions

In process, on a throwaway SQLite; SUGGESTIONS sets another number, BENCH_DATA names a folder kept for the next run,
DATABASE_URL an empty PostgreSQL database on this machine.
"""

import os
import random
import sys
import tempfile
import time
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from tests.bench.pages import age_database, set_up, within

SUGGESTIONS = int(os.environ.get("SUGGESTIONS", "50000"))
DEPUTIES, YEARS = 10_000, 10
SUBJECTS = (
    "路灯",
    "校车",
    "饮水管网",
    "排水沟",
    "公交",
    "垃圾分类",
    "养老服务",
    "停车位",
    "河道",
    "古树",
    "农村道路",
    "图书馆",
)
VERBS = ("修复", "增加", "改造", "清理", "延长", "保护", "规范")
WORDS = (
    "村民反映夜间行人不便请有关部门在冬季来临前到现场查看并确定以后由谁维护经费从哪里来什么时候完成"
    "去年已经提过一次至今没有解决"
)
FAR_BACK = ("solved",) * 17 + ("explained", "withdrawn", "letter")
THIS_YEAR = ("submitted", "numbered", "handed_over", "handling", "handling", "answered", "promised", "solved")


def fill(people: Any) -> None:
    """Written by 10,000 deputies, most with a co-signer; answered by forty departments."""
    from django.db import transaction  # noqa: PLC0415 - after django.setup()
    from django.utils import timezone  # noqa: PLC0415

    from evaluation.base.cases.models import Case, CaseText, Promise  # noqa: PLC0415
    from evaluation.base.core.free_text.search import pairs_of  # noqa: PLC0415
    from evaluation.base.roster.models import Department, Deputy, Mandate  # noqa: PLC0415
    from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer  # noqa: PLC0415
    from evaluation.work.suggestion.queries import word_of  # noqa: PLC0415
    from tests.factories import add_suggestion  # noqa: PLC0415

    chance, today = random.Random(7), timezone.localdate()  # noqa: S311 - made-up data, the same every time
    deputies = Deputy.objects.bulk_create(Deputy(congress=people.town, name=f"代表{n}") for n in range(DEPUTIES))
    mandates = Mandate.objects.bulk_create(Mandate(deputy=one, term=people.term, level="town") for one in deputies)
    mandates[::200] = [people.deputy_mandate] * (DEPUTIES // 200)  # whose pages are opened signs the most
    bureaus = Department.objects.bulk_create(Department(congress=people.town, name=f"第{n}局") for n in range(40))
    for number in range(YEARS):
        year, count = today.year - YEARS + 1 + number, SUGGESTIONS // YEARS
        titles = [f"关于{chance.choice(VERBS)}第{n}村{chance.choice(SUBJECTS)}的建议" for n in range(count)]
        cases = Case.objects.bulk_create(Case(congress=people.town, title=title) for title in titles)
        states = FAR_BACK if year < today.year else THIS_YEAR
        with transaction.atomic():
            made = [
                add_suggestion(
                    case,
                    people.term,
                    state=chance.choice(states),
                    series=f"{year}年会议",
                    number=n + 1,
                    accepted_on=date(year, 3, 1),
                    clock_from=today - timedelta(days=n % 90),
                    turn=1,
                    field="农业农村",
                    situation="".join(chance.choices(WORDS, k=160)),
                    proposal="".join(chance.choices(WORDS, k=80)),
                )
                for n, case in enumerate(cases)
            ]
            CaseText.objects.bulk_create(
                CaseText(case=one, pairs=pairs_of(one.title, one.situation, one.proposal, word_of(one.congress_id)))
                for one in made
            )
            now = timezone.now()
            signers = Signer.objects.bulk_create(
                Signer(suggestion=one, mandate=mandates[(one.pk + k) % len(mandates)], leads=not k, signed_at=now)
                for n, one in enumerate(made)
                for k in range(1 + n % 2)
            )
            Handling.objects.bulk_create(
                Handling(suggestion=one, department=bureaus[n % 40], leads=True) for n, one in enumerate(made)
            )
            answered = [one for one in made if one.state in {"solved", "answered", "promised", "explained"}]
            Reply.objects.bulk_create(
                Reply(
                    suggestion=one,
                    turn=1,
                    text="已办理。",
                    letter="AB"[one.pk % 2],
                    class_words="已解决",
                    due_on=today + timedelta(days=one.pk % 50 - 1),
                    by=people.insider,
                )
                for one in answered
            )
            rated = {one.pk for one in answered if one.state != "answered"}
            Rating.objects.bulk_create(
                Rating(signer=one, turn=1, process="satisfied", result="satisfied")
                for one in signers
                if one.suggestion_id in rated
            )
            Promise.objects.bulk_create(
                Promise(
                    case=one, text="按计划完成", due_on=today, outcome="open" if one.state == "promised" else "kept"
                )
                for one in answered
            )
    age_database()


def main() -> int:
    with tempfile.TemporaryDirectory() as throwaway:
        folder = Path(os.environ.get("BENCH_DATA", throwaway))
        set_up(folder)
        from django.urls import reverse  # noqa: PLC0415 - after django.setup()

        from evaluation.base.roster.models import Membership  # noqa: PLC0415
        from evaluation.work.suggestion.figures.yearly import SECTIONS  # noqa: PLC0415
        from evaluation.work.suggestion.models import Suggestion  # noqa: PLC0415
        from tests.people import make_people, sign_in  # noqa: PLC0415

        if not Suggestion.objects.exists():
            started = time.monotonic()
            fill(make_people())
            sys.stdout.write(f"{SUGGESTIONS} suggestions: made in {time.monotonic() - started:.0f} s\n")
        office, deputy = (Membership.objects.get(user__username=name) for name in ("heqing", "tangxiaoxi"))
        one, listed = Suggestion.objects.filter(state="promised").first(), reverse("suggestions")
        assert one
        assert "路灯的建议" in sign_in(office).get(listed, {"q": "路灯"}).content.decode(), "the search finds nothing"
        pages = [
            (deputy, reverse("write_suggestion")),
            *((office, f"{listed}?show={show}") for show in ("open", "over", "key", "motions")),
            *((deputy, f"{listed}?show={show}") for show in ("own", "open", "over")),
            *((who, reverse("suggestion", args=[one.code])) for who in (office, deputy)),
            (office, reverse("promises")),
            (office, reverse("hand_over_meeting")),
            *((office, reverse("handling_report", query={"show": show})) for show in SECTIONS),
            *((who, f"{listed}?q={words}") for who in (office, deputy) for words in ("路灯", "建议", "农村道路 柳")),
        ]
        quick = within(pages)
    return 0 if quick else 1


if __name__ == "__main__":
    raise SystemExit(main())
