"""Loads the scheme (实施方案) that a plan starts from: a preset (`shipped.py`) or an office's text (`from_text.py`)."""
