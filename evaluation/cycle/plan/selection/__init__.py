"""Proposes who reports under a plan (`proposal.py`), and picks who reviews each report (`reviewers.py`)."""
