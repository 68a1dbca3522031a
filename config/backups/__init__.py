"""Makes and restores backups, and has the pages for doing so without a terminal.

Start with `file.py`, the format of an encrypted backup. `routine.py` decides when a laptop makes its own copies.
"""
