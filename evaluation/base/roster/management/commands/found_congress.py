from evaluation.base.roster.management.commands.create_congress import Command

__all__ = ["Command"]  # the former name of `create_congress`
