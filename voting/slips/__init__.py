"""Generates the PDF of voting slips. Start with `sheet.py`, which lays out a page of slips.

The slips hold secret codes, so the PDF is only streamed: it is never written to a file, held whole in memory or put in
a queue.
"""
