"""The clock of the background work on servers: `celery -A config.beat beat`.

It only sends the name of a task every few seconds. So it reads the settings and loads none of Django's apps, which
would take three times the memory.
"""

import logging.config

from celery import Celery
from django.conf import settings

import config.background.folder_broker  # noqa: F401 - registers folder://

logging.config.dictConfig(settings.LOGGING)
app = Celery("duty", fixups=[])
app.config_from_object("django.conf:settings", namespace="CELERY")
