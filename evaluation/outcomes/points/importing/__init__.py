"""Parses an office's Excel ledger of deputies' work for import, and compares it with the stored duty records.

Start with `kept_files.py`, which defines the columns.
"""
