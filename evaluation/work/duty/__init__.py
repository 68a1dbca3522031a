"""Records activities, attendance and each deputy's other work. Start with `Activity` and `Record` in `models.py`."""
