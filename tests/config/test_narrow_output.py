"""Commands whose output goes where there is no Chinese, such as a file on an English Windows."""

import os
import subprocess
import sys

import pytest

from config.places import ROOT


@pytest.mark.slow
def test_a_new_key_is_shown_all_the_same(tmp_path):
    own = {"DATA_DIR": str(tmp_path), "PYTHONIOENCODING": "cp1252", "DJANGO_SETTINGS_MODULE": "config.settings"}
    command = [sys.executable, "manage.py", "back_up", "--new-key", "--skip-checks"]
    shown = subprocess.run(command, env=os.environ | own, cwd=ROOT, capture_output=True, check=True).stdout
    assert b"AGE-SECRET-KEY-" in shown
