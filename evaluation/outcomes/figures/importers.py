"""The importers of this app, for `importer_of` to find."""

from evaluation.outcomes.figures.term.importer import ReportsImporter

__all__ = ["ReportsImporter"]
