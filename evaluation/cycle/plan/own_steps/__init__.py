"""The steps that an office adds to its plan: what they are, and how they are added, changed and ended.

What the office records on them is in `evaluation.cycle.result.own_steps`, because it depends on meetings and results.
"""
