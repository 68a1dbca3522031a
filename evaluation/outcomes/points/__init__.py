"""Awards points for deputies' duty records, according to the congress's points table.

Start with `rules.py` for the table, and `ledger/posting.py` for how points are stored.
"""
