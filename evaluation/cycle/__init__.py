"""The annual cycle: plan, reports, opinions, meeting, results, rectification and archive."""
