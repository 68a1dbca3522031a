"""Re-exports all actions on a meeting. Start with `prepare.py`, then `run_sheet.py` and `vote.py`."""
