"""Replies in bulk: the Excel sheet, and which suggestion each of its rows is about."""
