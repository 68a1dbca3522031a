"""Shows notices and delivers them: by e-mail, through group chat bots, or by a list of people to telephone."""
