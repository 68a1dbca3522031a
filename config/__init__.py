"""Settings, addresses, the server and the design system."""

import gc

from config.celery import app as celery_app

# Python looks for cycles after every 700 new objects: far too often while modules load or a list is read
gc.set_threshold(20_000)

__all__ = ["celery_app"]
