"""The war room: the player sets up a scenario, chooses who plays each part, and plays it on the usual board.

A screen shows the fields of a `Form`, gets a `Setting` from it, and opens that with `open_war_room`.
"""

from engine.protocols import PROTOCOLS
from levels.war_room.examples import Example, example
from levels.war_room.form import Field, Form, fields, initial, with_value
from levels.war_room.opening import ID, Sandbox, open_war_room, replay_war_room, resume_war_room, title_of
from levels.war_room.saving import NotALevel, Verb, goals, save_as_level
from levels.war_room.setting import Controller, InvalidSetting, PartField, Setting, parts, setting_of_file
from levels.war_room.typed import format_value, parse_value

__all__ = [
    "ID",
    "PROTOCOLS",
    "Controller",
    "Example",
    "Field",
    "Form",
    "InvalidSetting",
    "NotALevel",
    "PartField",
    "Sandbox",
    "Setting",
    "Verb",
    "example",
    "fields",
    "format_value",
    "goals",
    "initial",
    "open_war_room",
    "parse_value",
    "parts",
    "replay_war_room",
    "resume_war_room",
    "save_as_level",
    "setting_of_file",
    "title_of",
    "with_value",
]
