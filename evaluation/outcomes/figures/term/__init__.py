"""Builds the table of all deputies' reports in a term (届内履职一览表), and imports the office's list of earlier
reports.

Start with `account`, which computes the rows and the coverage; `tables` and `papers` show them. `columns` parses the
imported list, and `actions` saves it.
"""
