"""The apps that use deputies' work and evaluations: points, appraisal, succession, public pages and statistics."""
