"""Encrypts, signs and stores ballots until the box is opened. Start with `sealing.py` and `store.py`."""
