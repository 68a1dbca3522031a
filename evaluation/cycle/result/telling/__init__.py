"""The sheet on which the results of a plan are recorded as told, with their letters beside it."""
