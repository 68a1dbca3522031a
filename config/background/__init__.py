"""Celery's settings, scheduler and file-based broker for background jobs. Start with `settings.py`."""
