"""Prepares papers for sending: as numbered official letters (`issuing.py`), or as a zip for a meeting (`kit.py`)."""
