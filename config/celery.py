"""The Celery application: `celery -A config worker`. Its clock is config/beat.py; `serve` has config/worker.py."""

from celery import Celery

import config.background.folder_broker  # noqa: F401 - registers folder://

app = Celery("duty")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks(["workflows.jobs"])
