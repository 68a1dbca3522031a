"""Congresses, terms, deputies, voters and accounts."""
