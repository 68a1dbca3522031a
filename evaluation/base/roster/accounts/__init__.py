"""Helpers for accounts and roles: initial passwords, personal links, and the lapse of a role when its seat ends."""
