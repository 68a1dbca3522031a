"""A meeting: agenda, sign-in, run sheet, wall and minutes. It calls the vote."""
