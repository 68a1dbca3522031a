"""One step of `story.py` in a data folder of its own.

python -m tests.evaluation.outcomes.figures.county.laptop FOLDER STEP MAIL
"""

import os
import sys
from importlib import import_module
from pathlib import Path

import django
from django.conf import settings
from django.core.management import call_command
from django.test.utils import setup_test_environment


def main(folder: str, step: str, mail: str) -> None:
    os.environ |= {
        "DJANGO_SETTINGS_MODULE": "config.settings",
        "DATA_DIR": folder,
        "CELERY_BROKER_URL": "memory://",
        "DATABASE_URL": f"sqlite:///{folder}/db.sqlite3",
    }
    settings.STORAGES["staticfiles"] = {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}
    django.setup()
    setup_test_environment()
    if step == "install":
        call_command("migrate", verbosity=0)
    else:
        import_module("tests.evaluation.outcomes.figures.county.story").do_step(step, Path(mail))


if __name__ == "__main__":
    main(*sys.argv[1:])
