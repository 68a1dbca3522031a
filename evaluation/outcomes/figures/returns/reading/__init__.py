"""Reads returns, in our layout or an office's own, with the reader of all tables. No database, no clock.

`parts` finds what a sheet says outside its tables, `tables` reads their rows, `one_office` makes a return of an
office's rows, `assembling` finds the returns of a file, and `files` does so for everything that was dropped at once.
`merged` counts a merged cell once, and `enclosures` tells a 活动总结 from a return.
"""
