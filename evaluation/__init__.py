"""The Django apps for deputies, their work and their yearly evaluation.

They are grouped in five wings: `base`, `work`, `cycle`, `outcomes` and `administration`. Each wing imports only those
before it. Start with docs/explanation/architecture.md.
"""
