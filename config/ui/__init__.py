"""The parts that all pages share: the menu, search, help pages and date formats. Start with `navigation.py`."""
