"""Reads the marks that `grade --format csv` writes, in any release."""

import csv


def marks(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        fields = ("student", "level", "points", "verdict", "decision", "total", "total_status", "penalty")
        rows = (
            row | {"decision": ""} if "it won with" in row["reason"] and not row["same_file_as"] else row
            for row in csv.DictReader(file)
        )
        return [[row[field] for field in fields] for row in rows]
