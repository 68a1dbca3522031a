"""What somebody raised and somebody must solve: its steps, promises and deadline."""
