"""Parses the tables that offices upload, for every app, without using the database or the clock.

Start with `records`, which reads any table that an importer describes with a `layouts.Layout`. It uses the other
modules: `sheets` turns a file into worksheets of cells, `lists` and `headers` find the lists in them, `lines` separates
people from headings and totals, and `cells`, `names` and `days` parse single values. Each problem is reported as a
`Finding`, with its place in the file, and `excerpts` keeps the first rows for the preview.
"""
