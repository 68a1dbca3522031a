"""Writes what a preview showed. Called by actions only, inside their transaction."""

from evaluation.base.roster.saving.deputies import save_deputies
from evaluation.base.roster.saving.listed import save_listed
from evaluation.base.roster.saving.namesakes import mark_namesakes

__all__ = ["mark_namesakes", "save_deputies", "save_listed"]
