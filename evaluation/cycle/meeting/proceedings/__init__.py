"""Works out what happened at a meeting and who took part, for its minutes and other papers. Start with `course.py`."""
