"""Reaches the voters at home through a survey tool: writes the questionnaire, and reads the tool's export."""
