"""A mandate that was ended with a day in the future takes effect when that day comes."""

from evaluation.cycle.meeting.actions.follow import follow_seats
from workflows.jobs.sweeper import on_sweep

on_sweep(follow_seats)
