"""The append-only ledger of points, and the duty facts from which it is counted."""
