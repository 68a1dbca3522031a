"""What lists need beside `tables`: the order of names, and Excel files with the office's columns."""
