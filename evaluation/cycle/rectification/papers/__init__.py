"""Collects the facts for the rectification papers (`items.py`), and the problems that other papers quote."""
