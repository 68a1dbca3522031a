"""The sheet on which the reports of a plan are received and reviewed."""
