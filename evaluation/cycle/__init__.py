"""The apps of the yearly evaluation, in order: plan, report, opinion, meeting, result, rectification and archive.

Start with `plan`. `single` and `review` reuse these apps for a single meeting and for a review (工作评议).
"""
