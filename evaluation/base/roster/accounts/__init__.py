"""Accounts and roles: passwords, personal links, and when a role lapses."""
