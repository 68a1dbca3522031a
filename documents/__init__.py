"""Facts in, Word files out; text from uploaded files; archive bundles."""
