"""The sheet on which the office enters a whole stage: a row for each entry, and one save."""
