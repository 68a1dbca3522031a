"""The subject: people, their duty and suggestions, and the yearly evaluation."""
