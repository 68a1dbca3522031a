"""A deputy's second report after a poor result (重新述职).

It is a single meeting that belongs to the first plan's year, and its assessments name the first ones in `repeats`.
"""
