"""How an entry that was made by mistake is taken back."""
