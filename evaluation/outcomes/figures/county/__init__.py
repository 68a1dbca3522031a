"""Lists a county's towns, turns an office's own year into a return, and adds the returns up.

Start with `account.py`. `disclosure.py` decides which results may leave an office.
"""
