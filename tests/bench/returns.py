"""From a zip of 150 returns to the county's report, against 15.

    python -m tests.bench.returns

Processor time of the server and the sandbox: the upload, its preview, saving, the page that confirms the county's own
deputies, the page of the sum, the 汇总表 and the report. Each size has a county of its own on a throwaway SQLite.
"""

import io
import os
import sys
import tempfile
import zipfile
from importlib import import_module
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from tests.bench.budgets import TENFOLD
from tests.bench.pages import set_up


def seconds_for(towns: int) -> float:
    made_up, story = (
        import_module(f"tests.evaluation.outcomes.figures.county.{name}") for name in ("made_up", "story")
    )
    clerk, browser = story.office(f"county{towns}", "云岚县人大", "county")
    names, term, packed = list(map(made_up.town_name, range(towns))), clerk.congress.terms.get(), io.BytesIO()
    browser.post(reverse("send_down"), {"names": "\n".join(names)})
    with zipfile.ZipFile(packed, "w") as bundle:
        for number, name in enumerate(names):
            bundle.writestr(f"{name}.xlsx", made_up.return_file(number, timezone.localdate().year))
            for deputy in made_up.deputy_names(number):
                story.make_deputy(clerk.congress, term, deputy, level="county")
    began = sum(os.times()[:4])
    browser.post(reverse("returns_in"), {"returns": SimpleUploadedFile("统计表.zip", packed.getvalue())}, follow=True)
    last = import_module("evaluation.outcomes.figures.models").ReturnFile.objects.filter(waits_for=clerk).last()
    browser.post(reverse("returns_preview"), {"save": last.pk}, follow=True)
    answers = [browser.get(reverse(name)) for name in ("subordinates", "returns_summary", "county_report")]
    taken = sum(os.times()[:4]) - began
    assert {answer.status_code for answer in answers} == {200}
    assert f"已报{towns}/{towns}" in answers[0].text
    return taken


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        set_up(Path(folder), f"sqlite:///{folder}/db.sqlite3")
        _warming, few, many = map(seconds_for, (1, 15, 150))
    sys.stdout.write(f"15 returns: {few:.1f} s; 150 returns: {many:.1f} s, {many / few:.1f} times as long\n")
    return int(many > few * TENFOLD)


if __name__ == "__main__":
    sys.exit(main())
