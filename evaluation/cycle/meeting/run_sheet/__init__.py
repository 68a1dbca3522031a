"""What the steps of the run sheet (`meeting.steps`) check, and how a run-off goes on within them."""
