"""Settings, addresses, the server and the design system."""

import atexit
import gc

from config.celery import app as celery_app

# Python looks for cycles after every 700 new objects: far too often while modules load or a list is read
gc.set_threshold(20_000)
atexit.register(gc.freeze)  # or it would spend half a second on taking every module apart

__all__ = ["celery_app"]
