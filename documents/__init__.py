"""Writes Word files, reads uploaded files and packs archive bundles. It also holds the shared form fields.

This layer has no models. To follow a paper, read `facts` (its data), `statements` and `wording` (its text), and
`templates` (which fills in the Word file).
"""
