"""The entry sheet on which the office records that deputies were told their results and given their letters.

Start with `sheet.py`.
"""
