from pathlib import Path
from threading import Thread

from django.apps import apps
from django.core.wsgi import get_wsgi_application
from django.template.loader import get_template
from django.urls import get_resolver

FOR_A_HALL = ("voting", "meeting", "config")  # the apps with its pages and their frames

application = get_wsgi_application()
# A worker listens once this file is read. It loads all views first, while the one that it replaces still answers.
get_resolver().reverse_dict  # noqa: B018 - reading it loads them


def compile_templates() -> None:
    """Now, and not when a hall waits for the first page of its kind: a worker may have started a minute ago."""
    for label in FOR_A_HALL:
        folder = Path(apps.get_app_config(label).path) / "templates"
        for file in folder.rglob("*.html"):
            get_template(file.relative_to(folder).as_posix())


def watch_for_sleep() -> None:
    from workflows.health import SLEEP  # noqa: PLC0415 - it imports models

    SLEEP.start()


def do_chores() -> None:
    from config.serving.chores import do_if_asked  # noqa: PLC0415 - it imports models

    do_if_asked()


do_chores()
Thread(target=compile_templates, daemon=True).start()
watch_for_sleep()
