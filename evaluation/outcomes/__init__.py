"""What is made of the work and the cycle: points, appraisal, succession, statistics and public pages."""
