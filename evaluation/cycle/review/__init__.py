"""Adds the steps that a review (工作评议) of departments, officials or reports needs beyond the yearly stages.

Start with `states.py`, which lists those steps, and `actions.py`.
"""
