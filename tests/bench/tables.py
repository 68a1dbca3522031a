"""Reading a roster of 3,000 rows and a ledger of 50,000, and replacing that ledger, against a tenth of each.

Also refusing tables past each limit.

    python -m tests.bench.tables [refusals | replacing]

Processor time of both processes: the sandbox, and the one that reads its cells. Replacing is the upload, its
preview, the confirmation and the worker's count, for 500 deputies on a throwaway SQLite, each size in a new process.
A refusal is timed by the clock, as the user waits for it.
"""

import io
import os
import re
import resource
import subprocess
import sys
import tempfile
import time
import zipfile
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import date, timedelta
from pathlib import Path

import django

from documents.sandbox.tables import grid
from evaluation.base.roster.parsing import ReadOptions, read_table
from evaluation.base.table_reader.records import read_records
from evaluation.base.table_reader.sheets import UnreadableFile, open_file
from evaluation.outcomes.points.schemes import presets
from evaluation.outcomes.points.trial.ledger_file import ledger_layout, ledger_of
from tests.bench import idle
from tests.bench.budgets import MOST_MEGABYTES, TENFOLD
from tests.bench.pages import set_up
from tests.table_habits import delimited, web_page, word_file, xlsx

REFUSAL_SECONDS = 2


def name(number: int) -> str:
    return f"柳{chr(0x4E30 + number // 60)}{chr(0x6C30 + number % 60)}"


def roster(rows: int) -> Callable[[], int]:
    lines = [[n + 1, name(n), "男女"[n % 2], "1975.03", f"139{n:08}", f"第{n % 40 + 1}代表小组"] for n in range(rows)]
    data = xlsx([["序号", "姓名", "性别", "出生年月", "联系电话", "代表小组"], *lines])
    return lambda: len(read_table(data, ReadOptions("deputies", "city")).rows)


def ledger(rows: int) -> Callable[[], int]:
    lines = [[name(n % 500), date(2025, 1, 1) + timedelta(n % 365), "走访选民", n % 3 + 1] for n in range(rows)]
    data, table = xlsx([["姓名", "日期", "项目", "数量"], *lines]), presets()["shigu"]
    return lambda: sum(map(len, ledger_of(read_records(data, ledger_layout(table)), table).people.values()))


def seconds(read: Callable[[], int], rows: int) -> float:
    before = sum(os.times()[:4])
    assert read() == rows
    return sum(os.times()[:4]) - before


def with_part(data: bytes, name: str, xml: str) -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as old, zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as new:
        for each in old.namelist():
            new.writestr(each, xml if each == name else old.read(each))
    return packed.getvalue()


def workbook(rows: int, columns: int) -> bytes:
    """Written as XML: a library would take a minute."""
    letters = [f"{chr(64 + n // 26) if n >= 26 else ''}{chr(65 + n % 26)}" for n in range(columns)]
    row = '<row r="#">' + "".join(f'<c r="{letter}#"><v>7</v></c>' for letter in letters) + "</row>"
    lines = "".join(row.replace("#", str(number + 1)) for number in range(rows))
    sheet = f'<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>{lines}'
    return with_part(xlsx([[1]]), "xl/worksheets/sheet1.xml", f"{sheet}</sheetData></worksheet>")


def past_limits() -> Iterator[tuple[str, str, bytes]]:
    """(format, the limit that must be named, file), each just past it."""
    rows, wide = grid.MOST_ROWS + 1, grid.MOST_CELLS // 100 + 1
    yield "csv", "file", b"a" * (grid.LARGEST_FILE + 1)
    yield "xlsx", "unpacked", with_part(xlsx([[1]]), "xl/styles.xml", " " * grid.LARGEST_UNPACKED)
    yield "xlsx", "sheets", xlsx(*[[[1]]] * (grid.MOST_SHEETS + 1))
    yield "xlsx", "rows", workbook(rows, 10)
    yield "xlsx", "cells", workbook(wide, 100)
    lines = [[name(number % 500), "2025-03-05", "走访选民", 1] for number in range(rows)]
    yield "csv", "rows", delimited(lines)
    yield "csv", "cells", delimited([[7] * 100] * wide)
    yield "html", "rows", web_page(lines)
    line = "<w:tr>" + "<w:tc><w:p><w:r><w:t>7</w:t></w:r></w:p></w:tc>" * 4 + "</w:tr>"
    body = f'<w:document xmlns:w="urn:w"><w:body><w:tbl>{line * rows}</w:tbl></w:body></w:document>'
    yield "docx", "rows", with_part(word_file([[1]]), "word/document.xml", body)


def refusals() -> int:
    missed = 0
    for kind, limit, data in past_limits():
        began, named = time.perf_counter(), "nothing"
        try:
            open_file(data)
        except UnreadableFile as refusal:
            named = refusal.limit
        taken = time.perf_counter() - began
        missed += named != limit or taken > REFUSAL_SECONDS
        sys.stdout.write(f"{kind} past the limit of {limit}: names {named} after {taken:.2f} s\n")
    return int(missed > 0)


def growth() -> int:
    worst = 0.0
    for table, rows in ((roster, 3_000), (ledger, 50_000)):
        tenth, whole = seconds(table(rows // 10), rows // 10), seconds(table(rows), rows)
        worst = max(worst, whole / tenth)
        sys.stdout.write(f"{table.__name__}: {tenth:.2f} s, {whole:.2f} s, {whole / tenth:.1f} times\n")
    megabytes = (
        sum(resource.getrusage(who).ru_maxrss for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)) // 1024
    )
    sys.stdout.write(f"at most {megabytes} MB in both processes\n")
    return int(worst > TENFOLD or megabytes > MOST_MEGABYTES)


def ledger_lines(rows: int, *, corrected: bool) -> list[list[object]]:
    """Of every ten rows a correction deletes one, and gives one another day and one another quantity."""
    return [
        [
            name(n % 500),
            date(2025, 1, 1) + timedelta(n % 363 + (corrected and n // 7 % 10 == 1)),
            "走访选民",
            n % 3 + 1 + (corrected and n // 7 % 10 == 2),
        ]
        for n in range(rows)
        if not corrected or n // 7 % 10
    ]


def import_ledger(folder: Path, button: str) -> int:
    """Import the folder's file `button`.xlsx by that button. Prints seconds, megabytes and the stored quantity."""
    is_first = button == "confirm"
    if is_first:
        set_up(folder)
    else:
        django.setup()
    from django.core.files.uploadedfile import SimpleUploadedFile  # noqa: PLC0415 - after django.setup()
    from django.db.models import Sum  # noqa: PLC0415
    from django.urls import reverse  # noqa: PLC0415

    from evaluation.base.roster.models import TableImport  # noqa: PLC0415
    from evaluation.work.duty.models import Record  # noqa: PLC0415
    from tests.evaluation.outcomes.points.office import adopt  # noqa: PLC0415
    from tests.people import make_deputy, make_people, sign_in  # noqa: PLC0415
    from workflows.jobs.run import run_due  # noqa: PLC0415

    if is_first:
        people = make_people()
        for number in range(500):
            make_deputy(people.town, people.term, name(number))
        adopt(people)
    clerk = sign_in(people.insider if is_first else TableImport.objects.get().by)
    file, page = SimpleUploadedFile("台账.xlsx", (folder / f"{button}.xlsx").read_bytes()), reverse("import_ledger")
    clerk.get(page)
    began = sum(os.times()[:4])
    upload = f"{page}?year=2025" if is_first else reverse("replace_table_import", args=[TableImport.objects.get().pk])
    address = clerk.post(upload, {"table": file}).url
    clerk.post(address, {button: re.findall(rf'name="{button}" value="(\w+)"', clerk.get(address).text)[0]})
    run_due()
    taken, own = sum(os.times()[:4]) - began, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    stored = Record.objects.filter(state="verified").aggregate(sum=Sum("quantity"))["sum"]
    sys.stdout.write(f"{taken} {own / 1024} {stored}\n")
    return 0


def replace_ledger(rows: int) -> tuple[float, float]:
    """Seconds, and the most megabytes: the server's own peak, or server and sandbox as seen ten times a second."""
    with tempfile.TemporaryDirectory() as folder:
        environment = os.environ | {
            "DJANGO_SETTINGS_MODULE": "config.settings",
            "DATA_DIR": folder,
            "CELERY_BROKER_URL": "memory://",
            "DATABASE_URL": f"sqlite:///{folder}/db.sqlite3",
        }
        for button in ("confirm", "replace"):
            lines = ledger_lines(rows, corrected=button == "replace")
            Path(folder, f"{button}.xlsx").write_bytes(xlsx([["姓名", "日期", "项目", "数量"], *lines]))
            command = [sys.executable, "-m", "tests.bench.tables", button, folder]
            together = 0.0
            with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE) as server:
                while server.poll() is None:
                    with suppress(OSError, TypeError):  # one of them has just ended
                        together = max(together, sum(map(idle.megabytes, idle.family(server.pid))))
                    time.sleep(0.1)
                taken, own, stored = map(float, server.communicate()[0].split()[-3:])
            assert stored == sum(line[3] for line in lines)
            sys.stdout.write(f"{button}, {rows} rows: {taken:.1f} s, {max(own, together):.0f} MB\n")
    return taken, max(own, together)


def replacing() -> int:
    (few, small), (many, large) = map(replace_ledger, (5_000, 50_000))
    sys.stdout.write(f"replacing: {many / few:.1f} times as long; {small:.0f} MB, {large:.0f} MB\n")
    return int(many > few * TENFOLD or large > min(small * TENFOLD, MOST_MEGABYTES))


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["refusals"]:
            sys.exit(refusals())
        case ["replacing"]:
            sys.exit(replacing())
        case ["confirm" | "replace" as button, folder]:
            sys.exit(import_ledger(Path(folder), button))
    sys.exit(growth() | replacing() | refusals())
