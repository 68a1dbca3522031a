"""A whole term: the table of all deputies by year (届内履职一览表), and the office's list of earlier reports.

`account` has rows and coverage; `tables` and `papers` show them. `columns` reads the list; `actions` saves it.
"""
