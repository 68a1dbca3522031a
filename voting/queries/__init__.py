"""Queries on a poll's figures, results and tellers' entries."""
