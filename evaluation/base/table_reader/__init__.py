"""Reads the tables that offices send, for every app: no database, no clock.

`sheets` turns a file into lines of cells, `lists` and `headers` find the lists in them, `lines` tells people from
headings and totals, and `cells`, `names` and `days` read single values. `records` reads with these every kind of table
that an importer declares as a `layouts.Layout`. What is wrong becomes a `Finding` with its place.
"""
