"""The released name of what `documents.sandbox.tables.markup` now does."""
