"""What an office does with its package, on any of the computers."""

import io
import re
import shutil
import socket
import sqlite3
import subprocess
from contextlib import closing
from functools import cache

import docx

from tests.packages.computer import WORK, outcome, wait_until
from tests.upgrade.running import unpack
from tests.windows import clerk
from voting.verify import verify

STORED_PASSWORD = "Qingfeng-2026-yu"  # of the made-up people in tests/upgrade/releases
LIBRARIES = """
import _pillow_heif, argon2, bz2, cryptography.x509, lzma, nacl.public, psycopg, pyrage, python_calamine, ssl, uuid
import apprise, holidays, PIL.Image, zoneinfo
assert "国庆节" in holidays.country_holidays("CN", years=2027, language="zh_CN").values()
assert apprise.Apprise().add("json://127.0.0.1/")
zoneinfo.ZoneInfo("Asia/Shanghai")
print(len(ssl.create_default_context().get_ca_certs()))
"""


def first_day(computer):
    """Returns the clerk, signed in to the running site."""
    assert int(computer.python("-c", LIBRARIES)) > 50 or computer.name == "Wine"  # which has no store of its own
    computer.done("its compiled libraries load")
    with socket.create_server(("127.0.0.1", 8000)):
        office = computer.start()
    assert office.site == "http://127.0.0.1:8001"
    office.opens("/")
    assert "/set-up/" in office.page.base_url
    clerk.set_up(office)
    assert (computer.data / "db.sqlite3").stat().st_size
    computer.done("starts beside a program on port 8000, and an office is set up")

    meeting = clerk.plan_a_meeting(office)
    pack = docx.Document(io.BytesIO(office.opens(f"/hold/{meeting}/pack/").content))
    assert "柳承安" in pack.element.xml
    computer.done("gives a meeting's pack")
    return office


def vote(computer, office):
    """Returns the meeting's path."""
    meeting, read_out, book = clerk.hold_a_vote(office)
    assert verify(book) == []
    assert f"柳承安代表：“优秀”{clerk.VOTERS}票" in read_out
    computer.done("a vote of six is counted, and its ballot book is valid")
    return meeting


def daily_use(computer, office):
    before, programs = computer.opened(), computer.pythons("config serve")
    assert outcome(computer.click("start"))[0] == 0
    wait_until(lambda: computer.opened() == [*before, office.site], "the browser opens again")
    assert computer.pythons("config serve") == programs
    computer.done("a second start opens the running site")

    for report in _reports():
        assert ": 7" in computer.python("-m", "documents.wordcount", "-", given=report)
    computer.done("a .docx and a .doc are read in a process of their own, without LibreOffice")

    computer.stop()
    assert computer.start().site == office.site
    computer.stop()
    with socket.create_server(("127.0.0.1", 8001)):
        office = computer.start()
    clerk.sign_in(office)
    assert "8001端口被其他程序占用，本系统已改用8002端口" in office.words
    computer.done("stops, keeps to its port, and says what to print again when that is taken")


def upgrade(computer, meeting):
    """While the site runs."""
    computer.install()
    assert not computer.pythons("config serve")
    office = computer.start()
    clerk.sign_in(office)
    office.opens(meeting)
    assert "柳承安" in office.words
    computer.done("installing again stops the site and keeps the data")

    status, said = outcome(computer.click("reset-password"), "heqing\n")
    assert status == 0, said
    visitor = clerk.Visitor(office.site)
    clerk.sign_in(visitor, password=re.search(r"^    (\S+)\s*$", said, re.MULTILINE)[1])
    assert visitor.page.xpath("//input[@name='again']"), visitor.words
    computer.done("重设密码 lets the administrator in")
    computer.stop()
    assert "Traceback" not in computer.log()

    unpack("0.4.0", "running_year", computer.home / "earlier")
    shutil.rmtree(computer.data)
    (computer.home / "earlier" / "data").rename(computer.data)
    computer.hand_over(computer.data)
    _sign_in_to_stored_office(computer.start())
    assert list(computer.data.glob("copies/*/db.sqlite3"))
    computer.done("data of an earlier release is copied, then migrated")


def take_over(computer):
    """While the site runs."""
    portable = computer.home / "原来的 文件夹"
    unpack("0.5.0", "running_measures", portable)
    (portable / "start.sh").write_text('[ -n "$PORT" ] || export PORT=8123\n')
    computer.hand_over(portable)
    before = _contents(portable)
    status, said = outcome(computer.click("take-over"), f'"{computer.inside(portable)}"\ny\n')
    assert status == 0, said
    assert _contents(portable) == before
    assert _contents(computer.data / "files").items() >= _contents(portable / "data" / "files").items()
    assert list(computer.data.parent.glob("duty-evaluation-2*/db.sqlite3"))
    office = computer.start()
    assert office.site.endswith(":8123")
    _sign_in_to_stored_office(office)
    computer.stop()
    computer.done("takes over the data and the port of a portable folder of 0.5.0")


def newer_data(computer):
    database = computer.data / "db.sqlite3"
    with closing(sqlite3.connect(database, isolation_level=None)) as rows:
        rows.execute("INSERT INTO django_migrations (app, name, applied) VALUES ('plan', '9999_later', '2099-01-01')")
    before = database.read_bytes()
    status, said = outcome(computer.click("start"))
    assert status == 1
    assert "这些数据由更新的版本写入" in said
    assert "start.log" in said
    assert database.read_bytes() == before
    computer.done("data of a newer version gets a sentence, and stays as it is")


def removal(computer):
    before = _contents(computer.data)
    computer.remove()
    assert _contents(computer.data) == before
    computer.done("removing the program leaves the data, and nothing else")


@cache
def _reports():
    report, file = docx.Document(), WORK / "report.docx"
    report.add_paragraph("走访选民十二次")
    report.save(file)
    command = ["soffice", f"-env:UserInstallation={(WORK / 'libreoffice').as_uri()}", "--convert-to", "doc", file]
    subprocess.run(command, cwd=WORK, check=True, capture_output=True)
    return file.read_bytes(), file.with_suffix(".doc").read_bytes()


def _contents(folder):
    return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def _sign_in_to_stored_office(office):
    clerk.sign_in(office, username="qinghe-organiser", password=STORED_PASSWORD)
    if office.page.xpath("//input[@name='again']"):
        office.sends(office.page.base_url, old=STORED_PASSWORD, new=clerk.PASSWORD, again=clerk.PASSWORD)
    office.opens("/")
    assert "年度述职评议" in office.page.text_content(), "the menu names the stored plan"
    assert office.page.xpath("//a[starts-with(@href, '/year/')]"), office.words
