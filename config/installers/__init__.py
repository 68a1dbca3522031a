"""Builds the installers for Windows and Linux: `make packages`. Start with `__main__.py`.

The menu entries that they install run `config.desktop`.
"""
