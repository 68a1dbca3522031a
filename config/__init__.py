"""The Django project: settings, URLs, the server, backups and the shared design of the pages.

Start with `settings.py` and `urls.py`. `command.py` is the entry point of the `duty-evaluation` command.
"""

import atexit
import gc
import os

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")

# By default Python collects garbage after every 700 new objects, which slows down imports and long lists.
gc.set_threshold(20_000)
atexit.register(gc.freeze)  # saves half a second of garbage collection at exit
