"""Collects the facts for the papers about a whole year: the bulletin (通报) and the report upward (工作报告).

Start with `year.py`.
"""
