"""Reads what earlier releases stored, so that other code sees today's formats."""
