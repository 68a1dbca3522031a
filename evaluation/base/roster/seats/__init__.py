"""Works out who held which seat on a given day, in which term and at which level. Start with `holding.py`."""
