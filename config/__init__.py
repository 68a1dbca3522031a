"""Settings, addresses, the server and the design system."""

import atexit
import gc

from config.celery import app as celery_app
from documents.moved import keep_names, now_in

# Python looks for cycles after every 700 new objects: far too often while modules load or a list is read
gc.set_threshold(20_000)
atexit.register(gc.freeze)  # or it would spend half a second on taking every module apart

keep_names({f"config.backends.{name}.base": f"django.db.backends.{name}.base" for name in ("postgresql", "sqlite3")})
keep_names(
    {
        "config.management.commands.serve": now_in(
            "config.management.commands.prepare_site", "refuse_data_of_a_trial_version"
        ),
        "config.ui.finding": now_in("config.former", "KINDS"),
    }
)

__all__ = ["celery_app"]
