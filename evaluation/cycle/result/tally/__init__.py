"""Records a vote that was counted by hand. The office types or uploads the signed tally sheet, and can correct it.

Start with `form.py` and `actions.py`.
"""
