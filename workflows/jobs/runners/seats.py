"""Registers the sweep that applies the end of a mandate, entered in advance, once its date has come."""

from evaluation.cycle.meeting.actions.follow import follow_seats
from workflows.jobs.sweeper import on_sweep

on_sweep(follow_seats)
