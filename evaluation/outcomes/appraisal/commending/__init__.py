"""Records which deputies a meeting chose as outstanding (优秀代表) from a ranked list. Start with `candidates.py`."""
