"""The site as a program of an office's desktop: what its menu entries do. `python -m config.desktop ACTION`.

Nothing here loads Django's settings, so that it can still say why they cannot be loaded. It speaks Chinese only.
"""
