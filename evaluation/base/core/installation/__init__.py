"""What the product knows of the computer and the data folder on which it runs."""
