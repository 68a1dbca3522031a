"""Lets deputies write and submit their duty reports (述职报告), and reviewers accept or return them.

Start with `models.py`, then `submit_report` in `actions.py`.
"""
