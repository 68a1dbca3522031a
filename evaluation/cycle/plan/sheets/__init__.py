"""The shared entry sheet: a page on which the office enters a whole stage, a row for each entry, and saves once.

Start with `forms.py`. The apps of the later stages build their entry sheets on it.
"""
