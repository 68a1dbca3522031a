"""Parses uploaded returns, in the product's layout or an office's own, without using the database or the clock.

Start with `files`, which handles all files of one upload, and `assembling`, which finds the returns in one file.
`parts` reads the text outside a worksheet's tables, `tables` reads their rows, and `one_office` turns one office's rows
into a return. `merged` counts a merged cell only once, and `enclosures` recognises files that are not returns, such as
a 活动总结.
"""
