"""Builds the files that an office installs: `make packages`. `config.desktop` is what their menu entries start."""
