import os
from contextlib import suppress
from pathlib import Path
from threading import Thread

from django.core.wsgi import get_wsgi_application
from django.template import TemplateSyntaxError
from django.template.loader import get_template
from django.template.utils import get_app_template_dirs
from django.urls import get_resolver

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
application = get_wsgi_application()
# A worker listens once this file is read. It loads all views first, while the one that it replaces still answers.
get_resolver().reverse_dict  # noqa: B018 - reading it loads them


def compile_templates() -> None:
    """Now, and not when a hall waits for the first page of its kind: a worker may have started a minute ago."""
    for folder in get_app_template_dirs("templates"):
        for file in Path(folder).rglob("*.html"):
            with suppress(TemplateSyntaxError):  # libraries bring some for tools that are not installed
                get_template(file.relative_to(folder).as_posix())


def watch_for_sleep() -> None:
    from workflows.health import SLEEP  # noqa: PLC0415 - it imports models

    SLEEP.start()


Thread(target=compile_templates, daemon=True).start()
watch_for_sleep()
