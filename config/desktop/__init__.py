"""Runs the site as a desktop program. Its menu entries call `python -m config.desktop ACTION`.

Start with `__main__.py`. Nothing here loads Django's settings, so that it can still report why they fail to load. Its
messages are in Chinese only.
"""
