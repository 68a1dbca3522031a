"""Every button that saves takes the file that was chosen in its form, or keeps it on the page, or names it."""

import io
from collections import Counter
from contextlib import closing
from functools import cache

import docx
import pytest
from django.contrib.messages import get_messages
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from PIL import Image

from tests.architecture.test_permissions import STAGES
from tests.architecture.test_stale_pages import (
    STOPS,
    _signed_in_overnight,  # noqa: F401 - a fixture
    _target,
    complete,
    forms_by_links,
    forms_in_table,
    undone,
)
from tests.table_habits import xlsx

pytestmark = pytest.mark.sweep
NAME = "所选文件"
# forms of which a button must have saved, or the filling has gone wrong
EXPECTED = {
    "archive": "final_version",
    "duty": "import_attendance record_for_claimant",
    "opinion": "close_collection import_opinions",
    "public": "edit_article my_public_page",
    "rectification": "plan_item",
    "report": "upload_reports",
    "result": "record_reply talks upload_tally",
    "station": "hear move_concern",
    "succession": "correct_exit_step record_exit_step",
    "suggestion": "edit_suggestion move_suggestion write_suggestion",
}


@cache
def content_of(ending):
    file = io.BytesIO()
    if ending == "jpg":
        Image.new("RGB", (40, 40), "white").save(file, "JPEG")
    elif ending == "docx":
        document = docx.Document()
        document.add_paragraph(f"{NAME}的正文。")
        document.save(file)
    return file.getvalue() or xlsx([["姓名"], [NAME]])


def file_for(control):
    accepted = control.get("accept", ".docx")
    ending = "xlsx" if ".xlsx" in accepted and "image" not in accepted else "docx"
    ending = "jpg" if "image" in accepted or ".jpg" in accepted else ending
    return SimpleUploadedFile(f"{NAME}.{ending}", content_of(ending))


def outcome(tab, words, control, stored_files):
    """What became of the file: "dropped" or "taken"; "refused" if nothing was saved."""
    before = len(stored_files())
    with undone(), CaptureQueriesContext(connection) as queries:
        answer = complete(tab.copy()).press(words, {control.get("name"): file_for(control)})
        written = [query["sql"] for query in queries if query["sql"].startswith(("INSERT", "UPDATE", "DELETE"))]
        told = " ".join(map(str, get_messages(answer.response.wsgi_request)))
    tab.client.cookies.pop("messages", None)
    if answer.status >= 400 or all('"account_session"' in sql for sql in written):
        return "refused"
    is_named = any(NAME in text for text in (*written, told, answer.text))
    return "taken" if is_named or len(stored_files()) > before else "dropped"


def sweep(tabs, stored_files):
    """The forms that took a file, and the buttons that dropped one."""
    taking, faults, tried = set(), [], Counter()
    with closing(tabs):
        for tab in tabs:
            controls = {control.get("name"): control for control in tab.form.xpath(".//input[@type='file']")}
            if tab.form.xpath(".//input[@type='password']"):
                continue
            for button in tab.form.xpath(".//button[not(@type='button' or @hx-post or @data-download)]"):
                words = "".join(button.itertext()).strip()
                for name, control in list(controls.items())[:3]:
                    tried[key := (_target(tab), words, name)] += 1
                    result = outcome(tab, words, control, stored_files) if tried[key] == 1 else ""
                    taking |= {_target(tab)} if result == "taken" else set()
                    faults += [f"{_target(tab)}: “{words}” drops {name}"] * (result == "dropped")
    return taking, faults


@pytest.fixture
def stored_files(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return lambda: list(tmp_path.rglob("*.*"))


@pytest.mark.parametrize("stage", STAGES)
def test_no_button_drops_a_chosen_file(people, stage, stored_files):
    taking, faults = sweep(forms_in_table(stage, people), stored_files)
    assert not faults, "\n".join(faults)
    assert taking >= set(EXPECTED.get(stage, "").split())


@pytest.mark.timeout(1200)
@pytest.mark.parametrize("until", STOPS)
def test_nor_does_one_that_only_a_year_under_way_offers(rehearsed, signed_in, stored_files, until):
    taking, faults = sweep(forms_by_links(signed_in(rehearsed(until).people["organiser"])), stored_files)
    assert not faults, "\n".join(faults)
    assert taking
