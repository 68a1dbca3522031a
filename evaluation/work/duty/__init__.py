"""Activities, attendance, and the record of what each deputy did."""
