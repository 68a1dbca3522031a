"""The top layer of the product: the processes that plans follow, the overview pages, notices and background jobs.

`flows/` defines the processes for the viewflow engine. After each action, `advancing.py` refreshes the to-dos, and
`position.py` moves the plan's process to match the data.
"""
