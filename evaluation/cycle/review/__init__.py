"""工作评议: what a review of departments, officials or reports has beyond the stages of the yearly cycle."""
