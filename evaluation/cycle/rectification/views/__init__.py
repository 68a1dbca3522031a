"""The views for rectification items and lists. Start with `items.py`; the entry sheets have `sheets/views.py`."""
