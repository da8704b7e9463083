"""Scenes about the order of events: fault schedules, crashes in rounds and step-by-step runs."""
