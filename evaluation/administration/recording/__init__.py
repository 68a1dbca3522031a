"""Pages about recordings, which are actions that the office entered on somebody's behalf.

They list the recordings, show their scans, and let that person dispute one. Start with `urls.py`.
"""
