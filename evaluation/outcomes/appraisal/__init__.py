"""Combines each deputy's scores into a yearly appraisal (年度考核). Start with `models.py` and `working_out.py`."""
