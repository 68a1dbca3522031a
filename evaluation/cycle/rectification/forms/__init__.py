"""The forms of an item and of a paper ledger."""
